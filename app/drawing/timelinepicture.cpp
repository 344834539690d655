// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "drawing/timelinepicture.h"

#include "core/utc.h"

#include <QHash>
#include <QLineF>
#include <QSet>

#include <algorithm>
#include <set>

namespace gordian {

namespace {

bool startsRun(const TimelineEvent &event)
{
    return timelineSymbol(event.kind) == TimelineSymbol::Start || event.kind == TimelineKind::Restarted;
}

/// The runtime keeps only the last containers of a pod, so many starts have no matching exit. Such a run is
/// open: it extends to the next start or exit in the lane. `tail` gives the end and symbol of the last one.
QVector<TimelineRun> laneRuns(const TimelineLane &lane, const QVector<TimelineEvent> &events,
                              const TimelineRun &tail)
{
    QVector<TimelineRun> open;
    QVector<TimelineRun> known;
    QHash<QString, qint64> starts; // by subject
    const TimelineEvent *previous = nullptr;
    for (const int index : lane.events) {
        const TimelineEvent &event = events.at(index);
        const bool isExit = timelineSymbol(event.kind) == TimelineSymbol::Exit;
        if (!isExit && !startsRun(event)) {
            continue;
        }
        const qint64 time = event.time.toMSecsSinceEpoch();
        if (isExit && starts.contains(event.subject)) {
            known.append({starts.take(event.subject), time, TimelineSymbol::Run});
        } else if (previous && startsRun(*previous)) {
            open.append({previous->time.toMSecsSinceEpoch(), time, TimelineSymbol::OpenRun});
        }
        if (!isExit) {
            starts.insert(event.subject, time);
        }
        previous = &event;
    }
    if (previous && startsRun(*previous) && previous->time.toMSecsSinceEpoch() < tail.to) {
        const TimelineSymbol symbol =
            previous->kind == TimelineKind::Boot ? TimelineSymbol::Run : tail.symbol;
        known.append({previous->time.toMSecsSinceEpoch(), tail.to, symbol});
    }
    return open + known;
}

void sortTimelineLanes(QVector<TimelineLane> &lanes, const Diagnosis &diagnosis)
{
    const CauseVerdict cause = diagnosis.causes.value(0);
    const bool hasCause = cause.confidence != Confidence::Possible && !cause.isOtherIssue;
    std::ranges::stable_sort(lanes, {}, [&](const TimelineLane &lane) {
        const bool isCauseNode = hasCause && lane.node == cause.node;
        const bool isSteady = std::ranges::none_of(lane.events, [&](int index) {
            const TimelineSymbol symbol = timelineSymbol(diagnosis.timeline.at(index).kind);
            return symbol == TimelineSymbol::Exit || symbol == TimelineSymbol::Restart;
        });
        return std::tuple(!isCauseNode, lane.node, !isCauseNode || lane.component != cause.component,
                          isSteady, lane.component.isEmpty());
    });
}

/// Not the collection itself, or an expiry that can be in the future.
bool isClusterActivity(const TimelineEvent &event)
{
    return event.kind != TimelineKind::Collected && event.kind != TimelineKind::CertificateExpiry;
}

} // namespace

TimelineSymbol timelineSymbol(TimelineKind kind)
{
    switch (kind) {
    case TimelineKind::Restarted:
        return TimelineSymbol::Restart;
    case TimelineKind::Stopped:
    case TimelineKind::Killed:
        return TimelineSymbol::Exit;
    case TimelineKind::ConfigChanged:
        return TimelineSymbol::Change;
    case TimelineKind::CertificateExpiry:
        return TimelineSymbol::Expiry;
    case TimelineKind::FirstError:
        return TimelineSymbol::Error;
    case TimelineKind::Started:
    case TimelineKind::Boot:
    case TimelineKind::Collected:
        break;
    }
    return TimelineSymbol::Start;
}

QPolygonF symbolShape(TimelineSymbol symbol)
{
    switch (symbol) {
    case TimelineSymbol::Run:
    case TimelineSymbol::OpenRun:
        return QRectF(-8, -4, 16, 8);
    case TimelineSymbol::NoRun:
        return QRectF(-8, -0.5, 16, 1);
    case TimelineSymbol::Start:
        return QRectF(-1.5, -5, 3, 10);
    case TimelineSymbol::Exit:
        return QRectF(-1.5, -8, 3, 16);
    case TimelineSymbol::Restart:
        return QList<QPointF>{{-2, -7}, {8, 0}, {-2, 7}};
    case TimelineSymbol::Change:
        return QList<QPointF>{{0, -7}, {7, 0}, {0, 7}, {-7, 0}};
    case TimelineSymbol::Expiry:
        return QList<QPointF>{{-6, -7}, {6, -7}, {1, 0}, {6, 7}, {-6, 7}, {-1, 0}};
    case TimelineSymbol::Error:
        break;
    }
    QPolygonF dot;
    for (int degrees = 0; degrees < 360; degrees += 30) {
        dot << QLineF::fromPolar(3, degrees).p2();
    }
    return dot;
}

QColor symbolColor(TimelineSymbol symbol, const DesignTokens &colors)
{
    QColor faint = colors.stroke;
    faint.setAlphaF(0.35F);
    const QColor all[] = {colors.stroke,       faint,      faint,         colors.secondaryText,
                          colors.amberIcon,    colors.red, colors.accent, colors.amberIcon,
                          colors.secondaryText};
    return all[int(symbol)];
}

QVector<TimelineLane> timelineLanes(const Diagnosis &diagnosis)
{
    QVector<TimelineLane> lanes;
    QHash<QStringList, qsizetype> laneIndexes;
    QHash<QString, qint64> collected; // by node
    for (int index = 0; index < diagnosis.timeline.size(); ++index) {
        const TimelineEvent &event = diagnosis.timeline.at(index);
        if (event.kind == TimelineKind::Collected) {
            collected.insert(event.node, event.time.toMSecsSinceEpoch());
            continue;
        }
        const QString pod = event.component.isEmpty() ? event.subject.section(u'/', 0, 1) : QString();
        const QStringList key{event.node, event.component, pod};
        if (!laneIndexes.contains(key)) {
            laneIndexes.insert(key, lanes.size());
            lanes.append({event.node, event.component, pod, {}, {}});
        }
        lanes[laneIndexes.value(key)].events.append(index);
    }
    QSet<QString> healthy;
    for (const GraphVertex &vertex : diagnosis.vertices) {
        if (vertex.health == Health::Healthy && !vertex.isDown) {
            healthy.insert(vertex.id);
        }
    }
    for (TimelineLane &lane : lanes) {
        const bool isRunning = healthy.contains(lane.node + u'/' + lane.component);
        lane.runs = laneRuns(
            lane, diagnosis.timeline,
            {0, collected.value(lane.node), isRunning ? TimelineSymbol::Run : TimelineSymbol::OpenRun});
    }
    sortTimelineLanes(lanes, diagnosis);
    return lanes;
}

QVector<TimeAxis::Tick> TimeAxis::ticks(int intervals) const
{
    constexpr qint64 kMinuteMs = 60'000;
    constexpr qint64 kDayMs = 86'400'000;
    const qint64 least = (to - from) / std::max(1, intervals);
    qint64 step = (least / kDayMs + 1) * kDayMs;
    for (const qint64 seconds : {43'200, 21'600, 10'800, 3600, 1800, 900, 600, 300, 120, 60, 30, 10, 5, 1}) {
        step = seconds * 1000 >= least ? seconds * 1000 : step;
    }
    const QString clock = step < kMinuteMs ? QStringLiteral("HH:mm:ss") : QStringLiteral("HH:mm");
    QVector<Tick> result;
    for (qint64 time = (from + step - 1) / step * step; time <= to; time += step) {
        result.append({time,
                       QDateTime::fromMSecsSinceEpoch(time, kUtc)
                           .toString(time % kDayMs == 0 ? QStringLiteral("yyyy-MM-dd") : clock)});
    }
    return result;
}

TimeAxis timeAxis(const QVector<TimelineEvent> &events, qint64 seconds)
{
    constexpr qint64 kShortestMs = 60'000;
    const auto last = std::find_if(events.crbegin(), events.crend(), [seconds](const TimelineEvent &event) {
        return seconds == 0 || event.kind != TimelineKind::CertificateExpiry;
    });
    if (last == events.crend()) {
        return {};
    }
    const qint64 to = last->time.toMSecsSinceEpoch();
    return {seconds > 0 ? to - seconds * 1000
                        : std::min(events.first().time.toMSecsSinceEpoch(), to - kShortestMs),
            to};
}

int defaultTimelineSpan(const QVector<TimelineEvent> &events)
{
    const auto total = std::ranges::count_if(events, isClusterActivity);
    const auto span = std::ranges::find_if(kTimelineSpans, [&](qint64 seconds) {
        const TimeAxis axis = timeAxis(events, seconds);
        const auto inside = std::ranges::count_if(events, [&](const TimelineEvent &event) {
            return isClusterActivity(event) && axis.contains(event.time.toMSecsSinceEpoch());
        });
        return seconds == 0 || 2 * inside > total;
    });
    return int(span - kTimelineSpans.cbegin());
}

QVector<int> marksOf(const TimelineLane &lane, const QVector<TimelineEvent> &events, const TimeAxis &axis)
{
    QVector<int> marks = lane.events;
    marks.removeIf([&](int index) { return !axis.contains(events.at(index).time.toMSecsSinceEpoch()); });
    std::ranges::stable_sort(marks, {}, [&](int index) {
        const TimelineSymbol symbol = timelineSymbol(events.at(index).kind);
        return symbol == TimelineSymbol::Error ? TimelineSymbol::Start : symbol;
    });
    return marks;
}

QVector<TimelineSymbol> symbolsShown(const QVector<TimelineLane> &lanes, const QVector<TimelineEvent> &events,
                                     const TimeAxis &axis)
{
    std::set<TimelineSymbol> symbols{TimelineSymbol::NoRun};
    for (const TimelineLane &lane : lanes) {
        for (const TimelineRun &run : lane.runs) {
            if (run.to > axis.from) {
                symbols.insert(run.symbol);
            }
        }
        for (const int index : marksOf(lane, events, axis)) {
            symbols.insert(timelineSymbol(events.at(index).kind));
        }
    }
    return {symbols.cbegin(), symbols.cend()};
}

} // namespace gordian
