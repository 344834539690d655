// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/commands/recoverycatalog.h"

#include "cli/clitext.h"

namespace gordian {

namespace {

QVector<TextLine> catalogLines(const RecoveryRule &rule, const QString &language)
{
    QVector<TextLine> lines{
        {Tone::Heading, 0, QStringLiteral("%1: %2").arg(rule.id, rule.title.in(language))},
        {Tone::Plain, 2, rule.effect.in(language)}};
    for (const FixOption &option : rule.options) {
        const QString form =
            option.isRequired ? QStringLiteral("--set %1=...  %2") : QStringLiteral("[--set %1=...]  %2");
        lines.append({Tone::Evidence, 4, form.arg(option.id, option.title.in(language))});
    }
    return lines;
}

QString optionError(const RecoveryRule &rule, Labels given)
{
    for (const FixOption &option : rule.options) {
        if (given.take(option.id).isEmpty() && option.isRequired) {
            return CliText::tr("%1 requires --set %2=VALUE").arg(rule.id, option.id);
        }
    }
    return given.isEmpty() ? QString() : CliText::tr("%1 has no option %2").arg(rule.id, given.firstKey());
}

} // namespace

std::optional<ExitCode> checkRecoveryRequest(const Arguments &arguments, const QVector<RecoveryRule> &rules,
                                             Terminal &terminal, const Phrases &phrases)
{
    if (arguments.fix.isEmpty()) {
        for (const RecoveryRule &rule : rules) {
            terminal.print(catalogLines(rule, phrases.language()));
        }
        return arguments.targets.isEmpty() && arguments.cluster.isEmpty() ? ExitCode::NoProblems
                                                                          : ExitCode::UsageOrInternal;
    }
    const auto rule = std::ranges::find(rules, arguments.fix, &RecoveryRule::id);
    const QString error = rule == rules.cend() ? CliText::tr("Unknown recovery %1").arg(arguments.fix)
                                               : optionError(*rule, arguments.answers);
    if (error.isEmpty()) {
        return std::nullopt;
    }
    terminal.say(CliText::tr("%1; see gordianctl recover").arg(error));
    return ExitCode::UsageOrInternal;
}

} // namespace gordian
