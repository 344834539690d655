// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/changes/comparison.h"

#include "core/overallhealth.h"
#include "report/formats/jsonvalues.h"
#include "report/summary/caseformatter.h"
#include "report/summary/clustercheck.h"
#include "report/summary/failurechain.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

struct SavedCheck {
    ClusterSnapshot snapshot;
    QMap<QString, QString> failures; ///< by node name and check
    QHash<QString, Health> results; ///< the same keys
    QMap<QString, QString> causes; ///< by node name and cause
    bool hasGaps = false;
};

SavedCheck savedCheckOf(const ReportInput &input, const Phrases &phrases)
{
    const Diagnosis &diagnosis = input.diagnosis;
    const CaseFormatter words(input, phrases);
    SavedCheck check{snapshotOf(input.investigated, diagnosis, input.knowledge),
                     {},
                     {},
                     {},
                     hasRelevantGaps(diagnosis.coverage)};
    for (const Finding &each : diagnosis.findings) {
        const QString key = words.nodeName(each.node) + u'/' + each.id;
        check.results.insert(key, each.health);
        if (each.health == Health::Failed || each.health == Health::Blocked) {
            check.failures.insert(
                key, u"%1: %2"_s.arg(words.on(words.in(each.title), {each.node}), words.in(each.says)));
        }
    }
    for (const CauseVerdict &each : diagnosis.causes) {
        if (isStatedCause(each)) {
            check.causes.insert(words.nodeName(each.node) + u'/' + each.id, words.in(each.sentence));
        }
    }
    return check;
}

QStringList addedIn(const QMap<QString, QString> &after, const QMap<QString, QString> &before)
{
    QStringList added;
    for (const auto &[key, text] : after.asKeyValueRange()) {
        if (!before.contains(key)) {
            added << text;
        }
    }
    return added;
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
    const SavedCheck before = savedCheckOf(earlier, phrases);
    const SavedCheck after = savedCheckOf(later, phrases);
    CheckDifference found;
    found.settings = compareChecks(before.snapshot, after.snapshot, later.knowledge);
    found.period =
        u"%1 → %2"_s.arg(phrases.timePoint(before.snapshot.time), phrases.timePoint(after.snapshot.time));
    found.appeared = addedIn(after.failures, before.failures);
    if (found.appeared.isEmpty() && !after.failures.isEmpty()) {
        found.appeared = addedIn(after.causes, before.causes); // the same checks fail for another reason
    }
    for (const auto &[key, text] : before.failures.asKeyValueRange()) {
        const Health now = after.results.value(key, Health::Unknown);
        if (now == Health::Healthy && !namesAny(text, found.settings.unmatchedNodes)) {
            found.resolved << text;
        } else if (now == Health::Healthy || now == Health::Unknown) {
            found.unverified << text;
        }
    }
    found.isComplete = found.settings.unmatchedNodes.isEmpty() && found.unverified.isEmpty()
        && !found.settings.isCut && !before.hasGaps && !after.hasGaps;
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
