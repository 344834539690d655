// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/options/optionscope.h"

#include <algorithm>
#include <iterator>

namespace gordian {

QVector<Command> commandsAccepting(const QString &option)
{
    static const QVector<Command> live{Command::Diagnose, Command::Discover, Command::Fix, Command::Mcp,
                                       Command::SecondOpinion};
    static const QVector<Command> reporting{Command::Diagnose, Command::Report, Command::Triage, Command::Fix,
                                            Command::SecondOpinion};
    static const struct {
        QVector<Command> commands;
        QStringList options;
    } groups[] = {
        {live, {QStringLiteral("--cluster")}},
        {live + QVector{Command::ClustersAdd}, QStringLiteral("--sudo --ask-sudo --no-sudo").split(u' ')},
        {live + QVector{Command::Nodes, Command::ClustersAdd},
         QStringLiteral("--inventory --identity --jump --ssh-config").split(QLatin1Char(' '))},
        {reporting + QVector{Command::Nodes, Command::Compare}, {QStringLiteral("--json")}},
        {live,
         QStringLiteral("--local --demo --allow-command --known-hosts --password-fd "
                        "--jump-password-fd --sudo-password-fd --connect-timeout")
             .split(QLatin1Char(' '))},
        {reporting + QVector{Command::Compare},
         QStringLiteral("--html --pdf --appendix --embed-case").split(QLatin1Char(' '))},
        {{Command::Diagnose, Command::Report, Command::Triage, Command::SecondOpinion},
         {QStringLiteral("--anonymize"), QStringLiteral("--brief")}},
        {{Command::Mcp, Command::SecondOpinion},
         QStringLiteral("--from --audit-log --share-application-data").split(u' ')},
        {{Command::SecondOpinion},
         QStringLiteral("--endpoint --model --api-key-fd --save --question --max-tool-calls --timeout "
                        "--real-names --send --show-request")
             .split(u' ')},
        {reporting + QVector{Command::Causes, Command::Compare}, {QStringLiteral("--markdown")}},
        {reporting + QVector{Command::Discover}, {QStringLiteral("--case")}},
        {{Command::Diagnose}, QStringLiteral("--demo-healthy --upgrade --reboot --certificates").split(u' ')},
        {{Command::Diagnose, Command::Report}, {QStringLiteral("--ical")}},
        {{Command::Diagnose, Command::Fix, Command::Mcp, Command::SecondOpinion},
         {QStringLiteral("--no-network-tests")}},
        {{Command::Explain}, {QStringLiteral("--cause")}},
        {{Command::Fix}, QStringLiteral("--fix --yes --set --dry-run --show-script --confirm").split(u' ')},
        {live + QVector{Command::Packs, Command::Probes}, {QStringLiteral("--approve-pack")}},
        {{Command::Probes}, {QStringLiteral("--script")}},
    };
    const auto *const found = std::find_if(std::begin(groups), std::end(groups),
                                           [&](const auto &group) { return group.options.contains(option); });
    return found == std::end(groups) ? QVector<Command>() : found->commands;
}

} // namespace gordian
