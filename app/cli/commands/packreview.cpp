// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/commands/packreview.h"

#include "cli/clitext.h"

namespace gordian {

namespace {

bool recordApproval(const QString &hash, const PackApprovals &approvals, Terminal &terminal,
                    const Phrases &phrases)
{
    const auto approved = approvals.approve(hash);
    if (!approved) {
        terminal.say(
            approved.error().code == ErrorCode::NothingToDo
                ? CliText::tr(
                      "No pack matches hash %1; the pack may have changed. Review it with gordianctl packs.")
                      .arg(hash)
                : phrases.error(approved.error()));
    }
    return approved.has_value();
}

QString reviewText(const PackCommands &pack)
{
    return CliText::tr("The knowledge pack in %1 needs approval to run these commands as root on your nodes:")
               .arg(pack.directory)
        + u'\n' + pack.text;
}

bool diagnosesNodes(const Arguments &arguments)
{
    return arguments.command == Command::Diagnose || arguments.command == Command::Discover
        || (arguments.command == Command::Fix && arguments.fixVerb < FixVerb::Resume);
}

} // namespace

bool reviewPacks(const Arguments &arguments, const PackApprovals &approvals, Terminal &terminal,
                 const Phrases &phrases)
{
    if (arguments.readsFiles() || arguments.command == Command::Causes) {
        return true; // no command of a pack is run or printed
    }
    for (const QString &hash : arguments.approvedPacks) {
        if (!recordApproval(hash, approvals, terminal, phrases)) {
            return false;
        }
    }
    for (const PackCommands &pack : approvals.pending()) {
        // The count reveals commands that have scrolled off the screen.
        const QString question =
            CliText::tr("Approve these commands (%1 lines)? (yes/no)").arg(pack.text.count(u'\n'));
        if (diagnosesNodes(arguments) && terminal.confirm(reviewText(pack) + question)) {
            if (!recordApproval(pack.hash, approvals, terminal, phrases)) {
                return false;
            }
            continue;
        }
        if (arguments.command == Command::Packs) {
            terminal.say(reviewText(pack));
        }
        const QStringList skipped = pack.probes + pack.distributions + pack.fixes;
        terminal.say(CliText::tr("The pack in %1 is not approved; skipping: %2. Review it with gordianctl "
                                 "packs, then pass --approve-pack %3")
                         .arg(pack.directory, skipped.join(QStringLiteral(", ")), pack.hash));
    }
    return true;
}

} // namespace gordian
