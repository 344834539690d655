// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/changes/changesummary.h"

#include "core/lists.h"
#include "core/text/join.h"
#include "report/reportcontext.h"

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

/// In the order of Relevance.
constexpr std::array kSectionTitles{"",
                                    QT_TRANSLATE_NOOP("report", "Related to the failure"),
                                    QT_TRANSLATE_NOOP("report", "Not in effect yet"),
                                    QT_TRANSLATE_NOOP("report", "No link to a failure found"),
                                    QT_TRANSLATE_NOOP("report", "Reverting did not help"),
                                    QT_TRANSLATE_NOOP("report", "Marked as expected"),
                                    QT_TRANSLATE_NOOP("report", "Effects of failures"),
                                    QT_TRANSLATE_NOOP("report", "Routine churn")};

/// In the order of RevertObstacle.
constexpr std::array kObstacles{
    "",
    QT_TRANSLATE_NOOP("report",
                      "Only the change that most likely explains a failure has its revert offered as a fix."),
    QT_TRANSLATE_NOOP("report",
                      "Gordian offers no revert of data, credentials or versions: the cluster may already "
                      "depend on the new value."),
    QT_TRANSLATE_NOOP("report",
                      "This is reverted only if it is suspected by itself, and only to the state that this "
                      "node had in an earlier check."),
    QT_TRANSLATE_NOOP("report",
                      "The earlier content was not kept, has secrets, or cannot be restored by itself."),
    QT_TRANSLATE_NOOP("report", "Gordian has no automated revert for this change."),
    QT_TRANSLATE_NOOP("report",
                      "Gordian made this change to repair a fault, which returns if it is reverted.")};

/// In the order of ObjectKind.
constexpr std::array kIcons{"file",      "file",      "file", "file",        "power",    "package",
                            "settings",  "cpu",       "disk", "certificate", "firewall", "network",
                            "interface", "container", "cube", "cube",        "host"};
static_assert(kIcons.size() == kObjectKindNames.size());

bool isIn(ChangeView view, const AssessedChange &change, bool hasBaseline)
{
    using enum ChangeReference;
    switch (view) {
    case ChangeView::Baseline:
        return change.reference == Baseline || (change.reference == Timestamp && hasBaseline);
    case ChangeView::Peers:
        return change.reference != Baseline && change.reference != NextBoot
            && !(change.reference == Timestamp && hasBaseline);
    case ChangeView::NextBoot:
        break;
    }
    return change.reference == NextBoot || change.relevance == Relevance::Pending;
}

QVector<FaultRow> reasonsOf(const AssessedChange &change, const CaseFormatter &words)
{
    const QString reader = change.reader.isEmpty()
        ? QString()
        : words.on(words.componentName(change.reader, change.node), {change.node});
    const QString use = change.relevance <= Relevance::Related
        ? words.say(QT_TRANSLATE_NOOP("report", "%1, which is on the path of the failure"))
        : change.relevance == Relevance::Pending
        ? words.say(QT_TRANSLATE_NOOP("report", "%1, at its next start"))
        : u"%1"_s;
    QVector<FaultRow> rows{
        {words.say(QT_TRANSLATE_NOOP("report", "Made by")),
         change.fixRun.isEmpty() ? QString()
                                 : words.say(QT_TRANSLATE_NOOP("report", "Gordian, with the fix %1 (run %2)"))
                                       .arg(change.fix, change.fixRun)},
        {words.say(QT_TRANSLATE_NOOP("report", "Read by")), reader.isEmpty() ? reader : use.arg(reader)},
        {words.say(QT_TRANSLATE_NOOP("report", "Named by")), change.citation.lines.value(0)},
        {words.say(QT_TRANSLATE_NOOP("report", "Compared with")),
         change.reference == ChangeReference::Defaults
             ? words.say(QT_TRANSLATE_NOOP("report", "The defaults of the installer"))
             : change.referenceName},
        {words.say(QT_TRANSLATE_NOOP("report", "Unchanged on")),
         change.reference == ChangeReference::Baseline ? words.list(change.unchangedOn) : QString()}};
    rows.removeIf([](const FaultRow &each) { return each.value.isEmpty(); });
    return rows;
}

void addTimes(ReportedChange &shown, const CaseFormatter &words)
{
    const AssessedChange &change = shown.first;
    const Phrases &phrases = words.phrases();
    const QDateTime &since = words.input().diagnosis.stateChanges.baselineTime;
    const QDateTime now = reportTime(words.input().investigated);
    const bool isSince = change.reference == ChangeReference::Baseline;
    const QString range = words.say(QT_TRANSLATE_NOOP("report", "Between %1 and %2"))
                              .arg(phrases.timePoint(since), phrases.timePoint(now));
    shown.time = change.modified.isValid() ? phrases.timePoint(change.modified) : isSince ? range : QString();
    QVector<std::pair<QDateTime, const char *>> events{
        {since, QT_TRANSLATE_NOOP("report", "Baseline check")},
        {change.modified, QT_TRANSLATE_NOOP("report", "File last modified")},
        {change.tookEffect, QT_TRANSLATE_NOOP("report", "Its reader last started")},
        {now, QT_TRANSLATE_NOOP("report", "This check")}};
    events.removeIf([&](const auto &each) { return !isSince || !each.first.isValid(); });
    std::ranges::stable_sort(events, {}, &std::pair<QDateTime, const char *>::first);
    shown.course = mapped(events, [&](const auto &each) {
        return FaultRow{words.say(each.second), phrases.timePoint(each.first)};
    });
}

void describe(ReportedChange &shown, const CaseFormatter &words)
{
    const AssessedChange &change = shown.first;
    shown.values = describeValues(change, words.phrases());
    shown.origin = !change.fixRun.isEmpty()
        ? words.say(QT_TRANSLATE_NOOP("report", "made by Gordian's fix %1")).arg(change.fix)
        : change.hasPassedCheck ? words.say(QT_TRANSLATE_NOOP("report", "passed a healthy check"))
                                : QString();
    shown.subject = words.on(change.label, shown.nodes)
        + (shown.origin.isEmpty() ? QString() : u" (%1)"_s.arg(shown.origin));
    shown.place = dotSeparated({change.node.isEmpty() ? words.say(QT_TRANSLATE_NOOP("report", "API object"))
                                                      : words.nodeNames(shown.nodes),
                                change.label.startsWith(change.object.in) ? QString() : change.object.in});
    shown.icon = QLatin1String(kIcons.at(std::size_t(change.object.kind)));
    shown.obstacle = words.say(kObstacles.at(std::size_t(change.obstacle)));
    shown.reasons = reasonsOf(change, words);
    addTimes(shown, words);
    if (const CauseVerdict *cause = findIf(words.input().diagnosis.causes, [&](const CauseVerdict &each) {
            return each.changes.contains(change.id);
        })) {
        shown.sentence = words.in(cause->sentence);
        shown.cause = cause->id;
        shown.causeNode = cause->node;
        shown.isRevert = cause->id.section(u'.', 1) == change.item;
    }
}

QString headlineOf(ChangeView view, qsizetype count, const CaseFormatter &words)
{
    const ChangeAssessment &changes = words.input().diagnosis.stateChanges;
    const QString number = words.phrases().number(count);
    if (view == ChangeView::Peers) {
        return count == 0
            ? words.say(QT_TRANSLATE_NOOP("report", "No differences from peers or earlier copies"))
            : words.say(QT_TRANSLATE_NOOP("report", "Differences from peers and earlier copies: %1"))
                  .arg(number);
    }
    if (view == ChangeView::NextBoot) {
        return count == 0
            ? words.say(QT_TRANSLATE_NOOP("report", "No changes are known to wait for a restart"))
            : words.say(QT_TRANSLATE_NOOP("report", "Changes that wait for a restart: %1")).arg(number);
    }
    if (!changes.baselineTime.isValid()) {
        return words.say(
            words.input().investigated.baseline.exists()
                ? QT_TRANSLATE_NOOP("report", "The baseline has none of these machines, and was ignored")
                : QT_TRANSLATE_NOOP("report", "No earlier check to compare with"));
    }
    const QString time = words.phrases().timePoint(changes.baselineTime);
    return count == 0 ? words.say(QT_TRANSLATE_NOOP("report", "No changes since %1")).arg(time)
        : changes.isLastHealthy
        ? words.say(QT_TRANSLATE_NOOP("report", "Changes since the last healthy check: %1")).arg(number)
        : words.say(QT_TRANSLATE_NOOP("report", "Changes since the chosen check: %1")).arg(number);
}

QString detailOf(ChangeView view, const ChangeSummary &summary, const CaseFormatter &words)
{
    const ChangeAssessment &changes = words.input().diagnosis.stateChanges;
    if (view == ChangeView::Peers) {
        return words.say(
            QT_TRANSLATE_NOOP("report",
                              "Nodes are compared with healthy nodes of the same role, and "
                              "files with the copies that the cluster has kept, or with the defaults."));
    }
    if (view == ChangeView::NextBoot) {
        return words.say(QT_TRANSLATE_NOOP("report",
                                           "Saved sysctls, and files edited since the baseline that their "
                                           "reader has not loaded. The reboot preflight check tests more."));
    }
    if (!changes.baselineTime.isValid()) {
        return words.say(QT_TRANSLATE_NOOP("report",
                                           "Save the cluster and check it while it is healthy. Later "
                                           "diagnoses are then compared with that check."));
    }
    const QString compared = words.say(QT_TRANSLATE_NOOP("report", "Baseline: %1. Values compared: %2."))
                                 .arg(words.phrases().timePoint(changes.baselineTime),
                                      words.phrases().number(changes.comparedValues));
    return summary.unfolded().value(0).cause.isEmpty()
        ? compared
        : QString(words.say(QT_TRANSLATE_NOOP("report", "The first one likely explains a failure.")) + u' '
                  + compared);
}

} // namespace

QVector<ReportedChange> ChangeSummary::unfolded() const
{
    QVector<ReportedChange> all;
    for (const ChangeSection &section : sections) {
        all += section.isFolded() ? QVector<ReportedChange>() : section.changes;
    }
    return all;
}

QString kindOfChange(const ObjectChange &change, const Phrases &phrases)
{
    const QLatin1String icon(kIcons.at(std::size_t(change.object.kind)));
    return phrases.say(change.nodes.isEmpty() ? QT_TRANSLATE_NOOP("report", "API objects")
                           : icon == u"file" || icon == u"certificate" ? QT_TRANSLATE_NOOP("report", "Files")
                           : icon == u"package" ? QT_TRANSLATE_NOOP("report", "Packages")
                           : icon == u"firewall" || icon == u"network" || icon == u"interface"
                           ? QT_TRANSLATE_NOOP("report", "Network")
                           : QT_TRANSLATE_NOOP("report", "Units and kernel"));
}

QString describeValues(const ObjectChange &change, const Phrases &phrases)
{
    const auto shown = [&](const QString &value) {
        return value.isEmpty()  ? phrases.say(QT_TRANSLATE_NOOP("report", "not set"))
            : value == kPresent ? phrases.say(QT_TRANSLATE_NOOP("report", "valid"))
            : value == kInvalid ? phrases.say(QT_TRANSLATE_NOOP("report", "invalid"))
                                : value;
    };
    if (change.before == kPresent && change.after == kModified) {
        return phrases.say(QT_TRANSLATE_NOOP("report", "modified; the earlier content is not known"));
    }
    if (change.before + change.after == kPresent) {
        return phrases.say(change.after.isEmpty() ? QT_TRANSLATE_NOOP("report", "removed")
                                                  : QT_TRANSLATE_NOOP("report", "added"));
    }
    return u"%1 → %2"_s.arg(shown(change.before), shown(change.after));
}

ChangeSummary summarizeChanges(const CaseFormatter &words, ChangeView view)
{
    const ChangeAssessment &changes = words.input().diagnosis.stateChanges;
    ChangeSummary summary;
    QHash<QString, qsizetype> places;
    for (const AssessedChange &change : changes.all) {
        const Relevance relevance = std::max(change.relevance, Relevance::Related);
        if (!isIn(view, change, changes.baselineTime.isValid())) {
            continue;
        }
        if (summary.sections.isEmpty() || summary.sections.last().relevance != relevance) {
            summary.sections.append({relevance, words.say(kSectionTitles.at(std::size_t(relevance))), {}});
            places.clear();
        }
        QVector<ReportedChange> &listed = summary.sections.last().changes;
        const QString key =
            QStringList{change.object.in, change.label, change.before, change.after, change.fix}.join(u'\n');
        if (!places.contains(key)) {
            places.insert(key, listed.size());
            listed.emplace_back().first = change;
        }
        listed[places.value(key)].ids << change.id;
        listed[places.value(key)].nodes << change.node;
    }
    for (ChangeSection &section : summary.sections) {
        for (ReportedChange &each : section.changes) {
            each.nodes.removeDuplicates();
            describe(each, words);
        }
    }
    summary.headline = headlineOf(view, summary.unfolded().size(), words);
    summary.detail = detailOf(view, summary, words);
    QStringList gaps =
        view == ChangeView::Baseline && changes.baselineTime.isValid() ? changes.notCompared : QStringList();
    if (changes.omitted > 0) {
        gaps << words.say(QT_TRANSLATE_NOOP("report", "%1 further changes"))
                    .arg(words.phrases().number(changes.omitted));
    }
    summary.notCompared = gaps.isEmpty()
        ? QString()
        : words.say(QT_TRANSLATE_NOOP("report", "Not compared: %1")).arg(words.list(gaps));
    return summary;
}

ChangeSummary reportedChanges(const CaseFormatter &words)
{
    if (words.input().diagnosis.stateChanges.baselineTime.isValid()) {
        return summarizeChanges(words, ChangeView::Baseline);
    }
    ChangeSummary summary = summarizeChanges(words, ChangeView::Peers);
    summary.sections.removeIf([](const ChangeSection &each) { return each.relevance != Relevance::Related; });
    summary.headline = headlineOf(ChangeView::Peers, summary.unfolded().size(), words);
    return !summary.sections.isEmpty()                 ? summary
        : words.input().investigated.baseline.exists() ? summarizeChanges(words, ChangeView::Baseline)
                                                       : ChangeSummary();
}

} // namespace gordian
