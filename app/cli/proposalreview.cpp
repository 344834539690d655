// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/proposalreview.h"

#include "cli/clitext.h"
#include "core/lists.h"
#include "remedy/changetext.h"
#include "report/visibletext.h"

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

/// The reason stays on one line, so that it cannot pass for a line of Gordian's.
QVector<TextLine> proposalHeading(const Proposal &proposal)
{
    return {{Tone::Heading, 0, CliText::tr("Proposed by an AI assistant: %1").arg(proposal.id)},
            {Tone::Plain, 2,
             CliText::tr("Its reason, not verified: %1").arg(visibleLine(proposal.reason.simplified())), 2}};
}

QString noOpenProposal(const QString &id)
{
    return CliText::tr("%1 is not waiting for approval; see gordianctl fix list").arg(visibleLine(id));
}

} // namespace

QVector<TextLine> proposalLines(const Proposal &proposal, const Arguments &arguments,
                                const KnowledgeBase &knowledge, const Phrases &phrases)
{
    QVector<TextLine> lines = proposalHeading(proposal);
    for (const Change &change : proposal.changes) {
        const Node *node = findBy(proposal.nodes, change.node, &Node::id);
        const QString title =
            u"%1: %2"_s.arg(node ? node->name : change.node, titleOf(change).in(phrases.language()));
        lines.append({Tone::Plain, 2, visibleLine(title), 2});
        if (const LocalizedText caution = cautionAbout(change, knowledge.settings()); !caution.isEmpty()) {
            lines.append({Tone::Degraded, 4,
                          CliText::tr("Check with care: a log can mislead a model. %1")
                              .arg(caution.in(phrases.language()))});
        }
    }
    lines.append({Tone::Command, 2, fixCommandLine(arguments, u"apply"_s, proposal.id)});
    lines.append({Tone::Command, 2, u"gordianctl fix decline "_s + proposal.id});
    lines.append(TextLine());
    return lines;
}

std::expected<Remedy, QString> proposedRemedy(const Arguments &arguments, const Investigation &investigation,
                                              Terminal &terminal, const Phrases &phrases)
{
    const QVector<Proposal> all = ProposalStore().allFor(investigation.currentCase());
    const Proposal *proposal = findBy(all, arguments.fix, &Proposal::id);
    if (!proposal) {
        return std::unexpected(
            CliText::tr("There is no %1 for these nodes. Specify the nodes that the assistant works on.")
                .arg(visibleLine(arguments.fix)));
    }
    if (!proposal->isOpen()) {
        return std::unexpected(noOpenProposal(proposal->id));
    }
    if (!arguments.outputs.jsonToStandardOutput && arguments.yes.isEmpty()) {
        terminal.print(proposalHeading(*proposal) << TextLine());
    }
    const Remedies remedies(investigation.currentCase(), investigation.diagnosis(),
                            investigation.knowledge());
    return remedyOf(*proposal, remedies).transform_error([&](const LocalizedText &why) {
        return why.in(phrases.language());
    });
}

ExitCode declineProposal(const QString &id, Terminal &terminal, const Phrases &phrases)
{
    const auto declined = ProposalStore().decline(id);
    if (!declined) {
        terminal.say(declined.error().code == ErrorCode::FileNotWritable ? phrases.error(declined.error())
                                                                         : noOpenProposal(id));
    }
    return declined ? ExitCode::NoProblems : ExitCode::UsageOrInternal;
}

} // namespace gordian
