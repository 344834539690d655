// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/summary/preflightsummary.h"
#include "core/lists.h"
#include "report/reportcontext.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxPreflightQuotes = 4;

PreflightEntry preflightEntryOf(const PreflightItem &item, const CaseFormatter &words)
{
    const Finding &finding = item.finding;
    PreflightEntry entry;
    entry.id = finding.id;
    entry.health = finding.health;
    entry.nodes = QStringList{finding.node};
    entry.title = finding.title.isEmpty() ? words.say(QT_TRANSLATE_NOOP("report", "All checks"))
                                          : words.in(finding.title);
    entry.message = finding.says.isEmpty() ? words.phrases().reason(finding.reason) : words.in(finding.says);
    if (entry.message.startsWith(entry.title + u':')) {
        entry.message = entry.message.mid(entry.title.size() + 1).trimmed();
    }
    if (finding.health == Health::Healthy) {
        return entry;
    }
    const Check *check = words.input().knowledge.check(finding.id);
    if (finding.health != Health::Unknown && (!check || check->before.isEmpty())) {
        entry.title = words.say(QT_TRANSLATE_NOOP("report", "Current issue: %1")).arg(entry.title);
    }
    const QStringList names = mapped(item.dependents, [&](const QString &component) {
        return words.componentName(component, finding.node);
    });
    if (!names.isEmpty()) {
        entry.impact = words.say(QT_TRANSLATE_NOOP("report", "Also affects: %1")).arg(words.list(names));
    }
    for (const Evidence &evidence : finding.evidence) {
        if (evidence.source.firstLine > 0 && entry.quotes.size() < kMaxPreflightQuotes) {
            entry.quotes << words.quote(evidence);
        }
    }
    for (const FixStep &step : item.steps) {
        entry.steps.append({words.in(step.text), step.command, words.in(step.risk)});
    }
    entry.sources = item.sources;
    entry.recovery = check ? check->recovery : QString();
    return entry;
}

/// A node that could not be reached is listed with its connection error, in place of the general gap.
QVector<PreflightEntry> preflightEntries(const Preflight &preflight, const CaseFormatter &words)
{
    QVector<PreflightEntry> entries;
    QStringList unreached;
    for (const NodeRecord &record : words.input().investigated.nodes) {
        if (record.failure && record.failure->layer != ConnectLayer::Cancelled) {
            const Phrases::Explanation error = words.phrases().failure(*record.failure);
            PreflightEntry &entry = entries.emplace_back();
            entry.nodes = QStringList{record.node.id};
            entry.title = words.say(QT_TRANSLATE_NOOP("report", "All checks"));
            entry.message = error.title;
            entry.steps.append({error.advice, {}, {}});
            unreached << record.node.id;
        }
    }
    for (const PreflightItem &item : preflight.items) {
        if (!item.finding.id.isEmpty() || !unreached.contains(item.finding.node)) {
            entries << preflightEntryOf(item, words);
        }
    }
    std::ranges::stable_partition(entries, [](const auto &each) { return each.health == Health::Failed; });
    return entries;
}

QString preflightSubject(const Preflight &preflight, const CaseFormatter &words)
{
    if (preflight.change.kind == kUpgrade) {
        return words.say(QT_TRANSLATE_NOOP("report", "upgrade to Kubernetes %1"))
            .arg(preflight.change.version);
    }
    if (preflight.change.kind == kExpiry) {
        return words.say(QT_TRANSLATE_NOOP("report", "certificate expiry"));
    }
    if (preflight.nodes.isEmpty()) {
        const QStringList checked =
            mapped(words.input().investigated.nodes, [](const NodeRecord &record) { return record.node.id; });
        return words
            .say(QT_TRANSLATE_NOOP("report", "the node to reboot is not among the checked nodes (%1)"))
            .arg(words.nodeNames(checked));
    }
    return words
        .say(preflight.nodes.size() == 1 ? QT_TRANSLATE_NOOP("report", "reboot of %1")
                                         : QT_TRANSLATE_NOOP("report", "reboot of %1, one at a time"))
        .arg(words.nodeNames(preflight.nodes));
}

/// The verdict and the next step.
std::pair<const char *, const char *> preflightVerdict(Health health)
{
    switch (health) {
    case Health::Healthy:
        return {QT_TRANSLATE_NOOP("report", "Go: %1"),
                QT_TRANSLATE_NOOP("report",
                                  "No blocker was found. Only the listed checks ran: they do not cover how "
                                  "your applications and scripts behave.")};
    case Health::Degraded:
        return {QT_TRANSLATE_NOOP("report", "Go with warnings: %1"),
                QT_TRANSLATE_NOOP("report",
                                  "Review the warnings first. Only the listed checks ran: they do not cover "
                                  "how your applications and scripts behave.")};
    case Health::Failed:
        return {QT_TRANSLATE_NOOP("report", "No-go: %1"),
                QT_TRANSLATE_NOOP("report", "Fix the blockers, then run this check again.")};
    default:
        return {QT_TRANSLATE_NOOP("report", "Could not check: %1"),
                QT_TRANSLATE_NOOP(
                    "report",
                    "Include every node, with root privileges, and verify the unchecked items manually.")};
    }
}

} // namespace

Overall overallResult(const Diagnosis &diagnosis)
{
    static const QMap<Health, Overall> byVerdict{{Health::Healthy, Overall::NoProblems},
                                                 {Health::Degraded, Overall::Warnings},
                                                 {Health::Failed, Overall::Failures}};
    return diagnosis.preflight && diagnosis.overall != Overall::NothingDiagnosed
        ? byVerdict.value(diagnosis.preflight->verdict, Overall::PartlyDiagnosedNoProblems)
        : diagnosis.overall;
}

QString preflightGroupTitle(Health health, const Phrases &phrases)
{
    return phrases.say(health == Health::Failed         ? QT_TRANSLATE_NOOP("report", "Blockers")
                           : health == Health::Degraded ? QT_TRANSLATE_NOOP("report", "Warnings")
                           : health == Health::Healthy  ? QT_TRANSLATE_NOOP("report", "Checks passed")
                                                        : QT_TRANSLATE_NOOP("report", "Not checked"));
}

PreflightSummary summarizePreflight(const Preflight &preflight, const CaseFormatter &words)
{
    PreflightSummary summary;
    for (const PreflightEntry &entry : preflightEntries(preflight, words)) {
        const auto same = std::ranges::find_if(summary.entries, [&](const PreflightEntry &other) {
            return other.id == entry.id && other.health == entry.health && other.message == entry.message;
        });
        if (same == summary.entries.end()) {
            summary.entries << entry;
        } else {
            same->nodes << entry.nodes;
        }
    }
    QStringList totals;
    for (PreflightEntry &entry : summary.entries) {
        entry.title = words.on(entry.title, entry.nodes);
        totals << QStringLiteral("%1: %2")
                      .arg(preflightGroupTitle(entry.health, words.phrases()))
                      .arg(std::ranges::count(summary.entries, entry.health, &PreflightEntry::health));
    }
    totals.removeDuplicates();
    totals << words.phrases().timePoint(reportTime(words.input().investigated));
    const auto [verdict, next] = preflightVerdict(preflight.verdict);
    static const QMap<Health, Situation> situations{{Health::Healthy, Situation::Healthy},
                                                    {Health::Degraded, Situation::Warnings},
                                                    {Health::Failed, Situation::Cause}};
    summary.situation = situations.value(preflight.verdict, Situation::Inconclusive);
    summary.headline.health = preflight.verdict;
    summary.headline.what = words.say(verdict).arg(preflightSubject(preflight, words));
    summary.headline.why = totals.join(QStringLiteral(" · "));
    summary.headline.next.text = words.say(next);
    return summary;
}

} // namespace gordian
