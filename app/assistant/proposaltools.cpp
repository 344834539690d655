// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/proposaltools.h"

#include "core/json.h"
#include "core/lists.h"
#include "core/vertexstate.h"
#include "knowledge/knowledgebase.h"
#include "remedy/changejson.h"
#include "remedy/changetext.h"
#include "remedy/reverts.h"
#include "state/apifields.h"

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

std::unexpected<Error> proposalMistake(const LocalizedText &why)
{
    return failure(ErrorCode::Malformed, why.in(u"en"_s));
}

/// As the model gave it, but with the IDs of its nodes.
Result<Change> proposedChange(const Json &json, const Remedies &remedies)
{
    static const QStringList members{u"node"_s,      u"kind"_s,  u"name"_s,   u"in"_s,
                                     u"operation"_s, u"value"_s, u"current"_s};
    for (const auto &member : jsonMembers(json)) {
        if (!members.contains(QString::fromStdString(member.first))) {
            return failure(ErrorCode::Malformed,
                           u"Unknown member. A change has: %1."_s.arg(members.join(u", ")));
        }
    }
    auto change = changeFromJson(json);
    if (!change) {
        return proposalMistake(change.error());
    }
    change->source = ValueSource::Assistant;
    change->current = change->operation == Operation::Replace ? change->current : QString();
    if (change->value.contains(u"withheld") || change->current.contains(u"withheld")) {
        return failure(ErrorCode::Malformed,
                       u"The word withheld stands for text that you were not shown. Change one setting, "
                       "replace a shorter text, or use fetch or regenerate."_s);
    }
    const auto remedy = remedies.remedyFor({*change});
    if (!remedy) {
        return proposalMistake(remedy.error());
    }
    change->node = remedy->fix().node;
    if (change->operation == Operation::Fetch) {
        change->value = remedy->fix().changes.first().value;
    }
    return *change;
}

Error explainedStoreError(Error error)
{
    error.detail = error.code == ErrorCode::NothingToDo
        ? u"Too many proposals are waiting. Ask the user to apply or decline them."_s
        : Phrases(u"en"_s).error(error);
    return error;
}

QString proposalOutcomeText(FixOutcome outcome)
{
    switch (outcome) {
    case FixOutcome::Resolved:
        return u"It resolved the failures."_s;
    case FixOutcome::Progress:
        return u"It helped, but something still fails."_s;
    case FixOutcome::NoEffect:
        return u"It did not help."_s;
    case FixOutcome::Worse:
        break;
    }
    return u"It did not help, and something new failed."_s;
}

QString proposalStatusText(const Proposal &proposal)
{
    switch (proposal.status) {
    case ProposalStatus::Waiting:
        return u"Nothing has changed yet. A person must approve it before %1, in Gordian's window or with: "
               "gordianctl fix apply NODES --fix %2\nTell the user, then call get_proposals."_s.arg(
                   proposal.expiresAt().toString(Qt::ISODate), proposal.id);
    case ProposalStatus::Refused:
        return u"Its preview on the nodes was refused, and nothing has changed."_s;
    case ProposalStatus::Declined:
        return u"The user declined it."_s;
    case ProposalStatus::Expired:
        return u"Nobody approved it in time."_s;
    case ProposalStatus::Applying:
        return u"It is being applied or rolled back, or was interrupted."_s;
    case ProposalStatus::Applied:
        return u"It is in place. Whether it has helped is not known yet."_s;
    case ProposalStatus::Kept:
        return u"It is in place. Call diagnose with refresh to see the cluster now."_s;
    case ProposalStatus::RolledBack:
        return proposal.outcome && passes(Trial::MustHelp, *proposal.outcome)
            ? u"The user rolled it back later."_s
            : u"It was rolled back. Changes that only work together belong in one proposal."_s;
    case ProposalStatus::Failed:
        break;
    }
    return u"It was not completed. Call diagnose with refresh to see the cluster now."_s;
}

QString changeArgument(Change change, const CaseFormatter &words)
{
    change.node = change.node.isEmpty() ? QString() : words.nodeName(change.node);
    change.value = change.operation == Operation::Fetch ? words.nodeName(change.value)
        : change.operation == Operation::Revert         ? QString()
                                                        : change.value;
    change.current = change.operation == Operation::Replace ? change.current : QString();
    Json json = changeToJson(change);
    json.erase("source");
    json.erase("sourceName");
    return QString::fromUtf8(compactJson(json));
}

/// The text of a whole file has what read_file would withhold.
bool isBriefChange(const Change &change)
{
    constexpr qsizetype kMaxLength = 300;
    return change.value.size() <= kMaxLength && !change.value.contains(u'\n')
        && (change.object.kind != ObjectKind::File
            || (change.operation != Operation::Set && change.operation != Operation::Replace));
}

QString underHeading(const QString &heading, const QStringList &lines)
{
    return lines.isEmpty() ? QString() : u"\n\n%1\n%2"_s.arg(heading, lines.join(u'\n'));
}

} // namespace

Result<Proposal> storeProposal(const Json &changes, const QString &reason, const ReportInput &input,
                               const ProposalStore &store)
{
    const Remedies remedies(input.investigated, input.diagnosis, input.knowledge);
    QVector<Change> all;
    for (const Json &json : jsonItems(changes)) {
        const auto change = proposedChange(json, remedies);
        if (!change) {
            return failure(ErrorCode::Malformed,
                           u"Change %1: %2"_s.arg(QString::number(all.size() + 1), change.error().detail));
        }
        all << *change;
    }
    if (const auto whole = remedies.remedyFor(all); !whole) {
        return proposalMistake(whole.error());
    }
    return store.add(reason, all, input.investigated).transform_error(explainedStoreError);
}

QString describeProposal(const Proposal &proposal, const KnowledgeBase &knowledge)
{
    QStringList lines{u"%1: %2"_s.arg(proposal.id, nameOf(proposal.status))};
    for (const Change &change : proposal.changes) {
        const Node *node = findBy(proposal.nodes, change.node, &Node::id);
        lines << u"- %1: %2"_s.arg(node ? node->name : change.node, titleOf(change).in(u"en"_s));
        if (const LocalizedText caution = cautionAbout(change, knowledge.settings());
            proposal.isOpen() && !caution.isEmpty()) {
            lines << u"  Flagged for the user: "_s + caution.in(u"en"_s);
        }
    }
    lines << (proposal.outcome ? proposalOutcomeText(*proposal.outcome) : QString())
          << proposalStatusText(proposal) << proposal.detail;
    lines.removeAll(QString());
    return lines.join(u'\n');
}

QString describeEditors(const CaseFormatter &words)
{
    constexpr qsizetype kMaxCandidates = 3;
    QStringList lines;
    for (const CauseVerdict &cause : words.input().diagnosis.causes) {
        if (!cause.editor || !isStatedCause(cause)) {
            continue;
        }
        lines << u"[%1] %2"_s.arg(cause.id, changeArgument(cause.editor->draft, words));
        for (const Change &each : cause.editor->candidates.mid(0, kMaxCandidates)) {
            if (isBriefChange(each)) {
                lines << u"  %1: %2"_s.arg(words.in(sourceOf(each)), changeArgument(each, words));
            }
        }
    }
    return underHeading(u"The object of each cause and its candidates, for propose_change:"_s, lines);
}

QString describeReverts(const CaseFormatter &words)
{
    QStringList lines;
    for (const AssessedChange &each : words.input().diagnosis.stateChanges.all) {
        // A revert names the difference, whose earlier text Remedies looks up.
        const Change named{
            each.node,
            {each.object.kind, nameOfObjectAt(each.object.name), nameOfObjectAt(each.object.in)},
            Operation::Revert};
        for (const Change &change : changesReverting({each}, words.input().knowledge)) {
            if (change.operation == Operation::Revert || isBriefChange(change)) {
                lines << changeArgument(change.operation == Operation::Revert ? named : change, words);
            }
        }
    }
    lines.removeDuplicates();
    return underHeading(u"To revert one with propose_change:"_s, lines);
}

} // namespace gordian
