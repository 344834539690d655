// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/timeline.h"

#include "core/overallhealth.h"
#include "core/utc.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxEvents = 2'000;
constexpr qint64 kSoonMs = 30LL * 24 * 60 * 60 * 1000;

TimelineKind kindOf(TimelineUse use, int attempt)
{
    switch (use) {
    case TimelineUse::Finished:
        return TimelineKind::Stopped;
    case TimelineUse::Killed:
        return TimelineKind::Killed;
    case TimelineUse::Changed:
        return TimelineKind::ConfigChanged;
    case TimelineUse::Expires:
        return TimelineKind::CertificateExpiry;
    case TimelineUse::Booted:
        return TimelineKind::Boot;
    case TimelineUse::Started:
    case TimelineUse::None:
        break;
    }
    return attempt > 0 ? TimelineKind::Restarted : TimelineKind::Started;
}

class Timeline {
public:
    explicit Timeline(RuleEvaluator &eval) : m_eval(eval), m_knowledge(eval.facts().knowledge()) { }

    QVector<TimelineEvent> run();

private:
    void addFact(const QString &node, const Fact &fact, TimelineUse use);
    void addFirstErrors(const QString &node);
    QString componentOf(const Fact &fact, const QString &subject) const;
    TimelineEvent &add(const QString &node, qint64 time, TimelineKind kind, const SourceRef &source);

    RuleEvaluator &m_eval;
    const KnowledgeBase &m_knowledge;
    QVector<TimelineEvent> m_events;
};

TimelineEvent &Timeline::add(const QString &node, qint64 time, TimelineKind kind, const SourceRef &source)
{
    const auto corrected = QDateTime::fromMSecsSinceEpoch(time - m_eval.facts().clockOffset(node), kUtc);
    return m_events.emplace_back(TimelineEvent{corrected, node, {}, {}, kind, -1, source, {}});
}

/// The component of the subject's pod ("NAMESPACE/POD[/CONTAINER]") or file, else the probe's. Other pods
/// have none: their restarts are not restarts of the runtime that lists them.
QString Timeline::componentOf(const Fact &fact, const QString &subject) const
{
    const bool isPod = subject.indexOf(u'/') > 0;
    const QString pod = isPod ? subject.section(u'/', 1, 1) : subject.section(u'/', -1);
    for (const Component &component : m_knowledge.components()) {
        if (pod.startsWith(component.id + u'-') || pod.startsWith(component.name.in({}) + u'-')) {
            return component.id;
        }
    }
    const Probe *probe = m_knowledge.probe(fact.source.probe);
    return probe && !isPod ? probe->component : QString();
}

void Timeline::addFact(const QString &node, const Fact &fact, TimelineUse use)
{
    const auto timePoint = parseTimestamp(displayValue(fact.value));
    if (!timePoint || (use == TimelineUse::Expires && *timePoint > m_eval.facts().now(node) + kSoonMs)) {
        return;
    }
    const qsizetype hash = fact.subject.lastIndexOf(QLatin1Char('#'));
    bool numbered = false;
    const int attempt = hash < 0 ? -1 : fact.subject.mid(hash + 1).toInt(&numbered);
    TimelineEvent &event = add(node, *timePoint, kindOf(use, attempt), fact.source);
    event.subject = numbered ? fact.subject.left(hash) : fact.subject;
    event.attempt = numbered ? attempt : -1;
    event.component = componentOf(fact, event.subject);
}

/// Errors before the last healthy check or the last fix belong to an earlier failure.
QDateTime earliestStart(const Case &investigated)
{
    QDateTime start = investigated.baseline.isLastHealthy ? investigated.baseline.snapshot.time : QDateTime();
    for (const FixRunRecord &run : investigated.fixRuns) {
        if (!run.events.isEmpty() && (!start.isValid() || run.events.last().at > start)) {
            start = run.events.last().at;
        }
    }
    return start;
}

/// So do those before a pause that is longer than the longest back-off of the kubelet.
void Timeline::addFirstErrors(const QString &node)
{
    constexpr qint64 kLongestRetryMs = 6 * 60 * 1000;
    const QDateTime start = earliestStart(m_eval.facts().investigated());
    for (const Signature &signature : m_knowledge.signatures()) {
        if (signature.noise || !isFaulty(signature.health)) {
            continue;
        }
        QVector<LogLine> lines = m_eval.log().lines(node, signature.id);
        lines.removeIf([&](const LogLine &line) {
            return line.history || !line.time
                || (start.isValid()
                    && *line.time - m_eval.facts().clockOffset(node) < start.toMSecsSinceEpoch());
        });
        std::ranges::stable_sort(lines, {}, &LogLine::time);
        qsizetype first = lines.size() - 1;
        while (first > 0 && *lines.at(first).time - *lines.at(first - 1).time <= kLongestRetryMs) {
            --first;
        }
        if (first >= 0) {
            const LogLine &line = lines.at(first);
            TimelineEvent &event = add(node, *line.time, TimelineKind::FirstError, m_eval.log().source(line));
            event.component = signature.component;
            event.subject = signature.id;
            event.line = m_eval.textRenderer().evidence(LogEvidence{&signature, {line}}).lines.value(0);
        }
    }
}

QVector<TimelineEvent> Timeline::run()
{
    for (const QString &node : m_eval.facts().nodes()) {
        for (const FactDeclaration &declared : m_knowledge.facts()) {
            if (declared.timeline == TimelineUse::None) {
                continue;
            }
            for (const Fact *fact : m_eval.facts().facts(node, declared.key)) {
                addFact(node, *fact, declared.timeline);
            }
        }
        addFirstErrors(node);
        if (m_eval.facts().inspected(node)) {
            add(node, m_eval.facts().now(node), TimelineKind::Collected, {});
        }
    }
    std::ranges::stable_sort(m_events, [](const TimelineEvent &one, const TimelineEvent &other) {
        return std::tie(one.time, one.node, one.component, one.kind, one.subject, one.attempt)
            < std::tie(other.time, other.node, other.component, other.kind, other.subject, other.attempt);
    });
    m_events.remove(0, std::max<qsizetype>(0, m_events.size() - kMaxEvents));
    for (TimelineEvent &event : m_events) { // deferred: a line lookup scans the whole output
        if (event.line.isEmpty() && !event.source.isNull()) {
            event.line = m_eval.textRenderer().evidence(event.source).lines.value(0);
        }
    }
    return m_events;
}

} // namespace

QVector<TimelineEvent> timelineOf(RuleEvaluator &eval)
{
    return Timeline(eval).run();
}

} // namespace gordian
