// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The timeline as lanes of runs and marks on a linear time axis. The window and the report both draw it from
// here. Times are milliseconds since the epoch. Pure functions and plain values; any thread.

#include "core/diagnosis.h"
#include "drawing/designtokens.h"

#include <QPolygonF>

#include <array>

namespace gordian {

/// The appendix lists this many of the latest events, and its drawing shows no others.
inline constexpr qsizetype kMaxEventsListed = 300;

/// The selectable lengths of the axis in seconds; 0: all events.
inline constexpr std::array<qint64, 5> kTimelineSpans{900, 3600, 21'600, 86'400, 0};

/// In the order of the legend.
enum class TimelineSymbol { Run, OpenRun, NoRun, Start, Restart, Exit, Change, Expiry, Error };

TimelineSymbol timelineSymbol(TimelineKind kind);
/// Centered on the origin, within 16 by 16.
QPolygonF symbolShape(TimelineSymbol symbol);
/// Logged errors are neutral: the earliest one is rarely the cause.
QColor symbolColor(TimelineSymbol symbol, const DesignTokens &colors);

struct TimelineRun {
    qint64 from = 0;
    qint64 to = 0;
    TimelineSymbol symbol = TimelineSymbol::Run; ///< OpenRun: it may have ended before `to`
    friend bool operator==(const TimelineRun &, const TimelineRun &) = default;
};

struct TimelineLane {
    QString node;
    QString component; ///< empty for a pod that belongs to no component
    QString pod; ///< untrusted; "namespace/name" of such a pod
    QVector<int> events; ///< indexes into Diagnosis::timeline
    QVector<TimelineRun> runs;
};

/// By node, that of the leading cause first. Within a node: the cause, lanes with exits or restarts, the
/// rest.
QVector<TimelineLane> timelineLanes(const Diagnosis &diagnosis);

struct TimeAxis {
    struct Tick {
        qint64 time = 0;
        QString label; ///< in UTC
    };

    qint64 from = 0;
    qint64 to = 1;

    double position(qint64 time) const { return double(time - from) / double(to - from); } ///< 0 to 1
    bool contains(qint64 time) const { return time >= from && time <= to; }
    /// Evenly spaced round times, at most `intervals` + 1.
    QVector<Tick> ticks(int intervals) const;
};

/// The last `seconds` up to the collection, or all events for 0.
TimeAxis timeAxis(const QVector<TimelineEvent> &events, qint64 seconds);
/// The index of the shortest of kTimelineSpans with most events, so that an old boot does not squeeze the
/// rest.
int defaultTimelineSpan(const QVector<TimelineEvent> &events);

/// The events of `lane` on `axis` in the order of painting: starts and errors never cover other marks.
QVector<int> marksOf(const TimelineLane &lane, const QVector<TimelineEvent> &events, const TimeAxis &axis);
/// The symbols that `lanes` show on `axis`, for the legend.
QVector<TimelineSymbol> symbolsShown(const QVector<TimelineLane> &lanes, const QVector<TimelineEvent> &events,
                                     const TimeAxis &axis);

} // namespace gordian
