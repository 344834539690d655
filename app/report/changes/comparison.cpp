// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/changes/comparison.h"

#include "core/lists.h"
#include "core/overallhealth.h"
#include "report/formats/jsonvalues.h"
#include "report/summary/caseformatter.h"
#include "report/summary/clustercheck.h"
#include "state/results.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

/// An ID depends on how the node was addressed, so the nodes of two cases are paired by name.
LaterNodeIds laterIdsOf(const ClusterSnapshot &before, const ClusterSnapshot &after)
{
    LaterNodeIds ids;
    for (const NodeSnapshot &node : before.nodes) {
        const NodeSnapshot *same = sameNodeIn(after, NodeSnapshot{node.id, node.name, node.health, {}});
        // The ID of a node that is gone may now be that of another.
        ids.insert(node.id, same ? same->id : u"gone %1"_s.arg(node.id));
    }
    return ids;
}

QStringList linesOf(const QVector<const Finding *> &failures, const CaseFormatter &words)
{
    QStringList lines = mapped(failures, [&](const Finding *each) {
        return u"%1: %2"_s.arg(words.on(words.in(each->title), {each->node}), words.in(each->says));
    });
    lines.sort();
    return lines;
}

/// A failure may involve another node, such as the target of a network test.
bool namesAny(const QString &failure, const QStringList &nodes)
{
    static const QRegularExpression separator(uR"([^\w.-]+)"_s);
    return std::ranges::any_of(failure.split(separator),
                               [&](const QString &word) { return nodes.contains(word); });
}

} // namespace

CheckDifference differenceOf(const ReportInput &earlier, const ReportInput &later, const Phrases &phrases)
{
    const ClusterSnapshot before = snapshotOf(earlier.investigated, earlier.diagnosis, earlier.knowledge);
    const ClusterSnapshot after = snapshotOf(later.investigated, later.diagnosis, later.knowledge);
    const LaterNodeIds ids = laterIdsOf(before, after);
    const FailureChanges failures = failuresBetween(earlier.diagnosis, later.diagnosis, ids);
    const CaseFormatter earlierWords(earlier, phrases);
    const CaseFormatter words(later, phrases);
    CheckDifference found;
    found.settings = compareChecks(before, after, later.knowledge);
    found.period = u"%1 → %2"_s.arg(phrases.timePoint(before.time), phrases.timePoint(after.time));
    found.appeared = linesOf(failures.appeared, words);
    if (found.appeared.isEmpty() && failures.hasFailures) { // the same checks fail for another reason
        for (const CauseChange &each : changesBetween(earlier.diagnosis, later.diagnosis, ids).appeared) {
            found.appeared += each.isStated ? QStringList{words.in(each.sentence)} : QStringList();
        }
    }
    found.unverified = linesOf(failures.unverified, earlierWords);
    for (const QString &line : linesOf(failures.resolved, earlierWords)) {
        (namesAny(line, found.settings.unmatchedNodes) ? found.unverified : found.resolved) << line;
    }
    found.isComplete = found.settings.unmatchedNodes.isEmpty() && found.unverified.isEmpty()
        && !found.settings.isCut && !hasRelevantGaps(earlier.diagnosis.coverage)
        && !hasRelevantGaps(later.diagnosis.coverage);
    return found;
}

Json differenceAsJson(const CheckDifference &found)
{
    const auto change = [](const ObjectChange &each) {
        return Json{{"setting", each.label},    {"kind", QString(nameOf(each.object.kind))},
                    {"name", each.object.name}, {"in", each.object.in},
                    {"before", each.before},    {"after", each.after},
                    {"nodes", each.nodes}};
    };
    return {{"newFailures", found.appeared},
            {"resolvedFailures", found.resolved},
            {"failuresNotChecked", found.unverified},
            {"changes", jsonArray(found.settings.unexpected, change)},
            {"expectedChanges", jsonArray(found.settings.expected, change)},
            {"nodesNotCompared", found.settings.unmatchedNodes},
            {"complete", found.isComplete}};
}

DocumentPart comparisonPart(const CheckDifference &found, const Phrases &phrases)
{
    DocumentPart part{u"comparison"_s,
                      phrases.say(QT_TRANSLATE_NOOP("report", "Changes since the earlier check")),
                      {TextBlock{found.period, TextEmphasis::Quiet}}};
    const auto addList = [&](const char *title, const QStringList &lines) {
        ListBlock list;
        for (const QString &line : lines) {
            list.entries.append({{}, line});
        }
        part.blocks << TextBlock{u"%1: %2"_s.arg(phrases.say(title)).arg(lines.size()), TextEmphasis::Strong}
                    << list;
    };
    QStringList changes;
    for (const ObjectChange &each : found.settings.unexpected) {
        const ClusterChange text = describeSettingChange(each);
        changes << u"%1: %2"_s.arg(text.subject.in(phrases.language()), text.detail.in(phrases.language()));
    }
    addList(QT_TRANSLATE_NOOP("report", "New failures"), found.appeared);
    addList(QT_TRANSLATE_NOOP("report", "Resolved failures"), found.resolved);
    if (!found.unverified.isEmpty()) {
        addList(QT_TRANSLATE_NOOP("report", "Earlier failures that were not checked again"),
                found.unverified);
    }
    addList(QT_TRANSLATE_NOOP("report", "Changed settings"), changes);
    if (!found.settings.expected.isEmpty()) {
        part.blocks << TextBlock{
            phrases
                .say(QT_TRANSLATE_NOOP("report", "Expected changes of the upgrade: %1 (the JSON lists them)"))
                .arg(found.settings.expected.size())};
    }
    if (!found.settings.unmatchedNodes.isEmpty()) {
        addList(QT_TRANSLATE_NOOP("report", "Some data is missing. Nodes not compared"),
                found.settings.unmatchedNodes);
    } else if (!found.isComplete) {
        part.blocks << TextBlock{phrases.say(QT_TRANSLATE_NOOP(
            "report",
            "One of the checks is incomplete, so changes may be missing. Its report lists the gaps."))};
    }
    return part;
}

} // namespace gordian
