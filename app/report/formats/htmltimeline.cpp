// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/formats/htmlsections.h"

#include "core/lists.h"
#include "drawing/timelinepicture.h"
#include "report/timelinetexts.h"
#include "report/visibletext.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr double kLabelWidth = 210;
constexpr double kWidth = 1000;
constexpr double kLaneHeight = 34;
constexpr double kAxisHeight = 30;
constexpr int kTicks = 8;
constexpr qsizetype kMaxTimelineLanes = 20;

QString coordinate(double value)
{
    return QString::number(value, 'f', 1);
}

double xForPosition(double position)
{
    constexpr double kAxisPadding = 32;
    return kLabelWidth + kAxisPadding
        + std::clamp(position, 0.0, 1.0) * (kWidth - kLabelWidth - 2 * kAxisPadding);
}

Html placedText(double x, double y, const char *classes, const QString &text, const char *anchor = "start")
{
    return element("text",
                   {{"class", QLatin1String(classes)},
                    {"x", coordinate(x)},
                    {"y", coordinate(y)},
                    {"text-anchor", QLatin1String(anchor)}},
                   Html::text(text));
}

Html line(double x1, double y1, double x2, double y2, const char *classes)
{
    return element("line",
                   {{"class", QLatin1String(classes)},
                    {"x1", coordinate(x1)},
                    {"y1", coordinate(y1)},
                    {"x2", coordinate(x2)},
                    {"y2", coordinate(y2)}});
}

/// The style sheet colors each class like symbolColor().
Html symbolPolygon(TimelineSymbol symbol, const QPolygonF &shape)
{
    static const char *const classes[] = {"run",  "open-run", "open-run", "start", "restart",
                                          "exit", "change",   "expiry",   "error"};
    const QStringList points = mapped(
        shape, [&](const QPointF &point) { return coordinate(point.x()) + u',' + coordinate(point.y()); });
    return element("polygon",
                   {{"class", QStringLiteral("event-") + QLatin1String(classes[int(symbol)])},
                    {"points", points.join(u' ')}});
}

Html marker(TimelineSymbol symbol, double x, double y)
{
    return symbolPolygon(symbol, symbolShape(symbol).translated(x, y));
}

Html eventDrawing(const ReportContext &context, const TimelineEvent &event, double x, double y)
{
    QStringList words{context.phrases.timePoint(event.time), event.subject,
                      context.phrases.timelineKind(event.kind)};
    if (event.attempt >= 0) {
        words << context.say(QT_TRANSLATE_NOOP("report", "attempt %1")).arg(event.attempt);
    }
    Html inner = element("title", {}, Html::text(words.join(QStringLiteral(" · "))));
    inner << marker(timelineSymbol(event.kind), x, y);
    return element("g", {}, inner);
}

/// Paths and pod names differ at both ends.
QString shortened(const QString &title)
{
    constexpr qsizetype kLengthLimit = 27;
    return title.size() <= kLengthLimit
        ? title
        : title.left(kLengthLimit / 2) + QChar(0x2026) + title.right(kLengthLimit / 2);
}

struct TimelinePicture {
    QVector<TimelineEvent> events;
    TimeAxis axis;
    QVector<TimelineLane> lanes;
    qsizetype omittedLanes = 0;
};

TimelinePicture timelinePicture(Diagnosis diagnosis)
{
    diagnosis.timeline = diagnosis.timeline.last(std::min(diagnosis.timeline.size(), kMaxEventsListed));
    const QVector<TimelineEvent> &events = diagnosis.timeline;
    const TimeAxis axis = timeAxis(events, kTimelineSpans.at(size_t(defaultTimelineSpan(events))));
    QVector<TimelineLane> lanes = timelineLanes(diagnosis);
    lanes.removeIf([&](const TimelineLane &lane) { return marksOf(lane, events, axis).isEmpty(); });
    return {events, axis, lanes.mid(0, kMaxTimelineLanes),
            std::max<qsizetype>(0, lanes.size() - kMaxTimelineLanes)};
}

Html axisDrawing(const TimeAxis &axis, double bottom)
{
    Html drawn;
    for (const TimeAxis::Tick &tick : axis.ticks(kTicks)) {
        const double x = xForPosition(axis.position(tick.time));
        drawn << line(x, kAxisHeight - 6, x, bottom, "grid")
              << placedText(x, 16, "tick", tick.label, "middle");
    }
    return drawn;
}

Html lanesDrawing(const ReportContext &context, const TimelinePicture &picture)
{
    const auto xOf = [&](qint64 time) { return xForPosition(picture.axis.position(time)); };
    Html drawn;
    double y = kAxisHeight + kLaneHeight / 2;
    for (const TimelineLane &lane : picture.lanes) {
        const QString title =
            lane.component.isEmpty() ? lane.pod.section(u'/', -1) : context.componentName(lane.component);
        drawn << line(xForPosition(0), y, xForPosition(1), y, "lane")
              << placedText(0, y, "lane-title", shortened(visibleLine(title)))
              << placedText(0, y + 13, "lane-node", context.nodeName(lane.node));
        for (const TimelineRun &run : lane.runs) {
            drawn << symbolPolygon(run.symbol, QRectF(xOf(run.from), y - 4, xOf(run.to) - xOf(run.from), 8));
        }
        for (const int index : marksOf(lane, picture.events, picture.axis)) {
            const TimelineEvent &event = picture.events.at(index);
            drawn << eventDrawing(context, event, xOf(event.time.toMSecsSinceEpoch()), y);
        }
        y += kLaneHeight;
    }
    return drawn;
}

Html drawing(const ReportContext &context, const TimelinePicture &picture)
{
    const double height = kAxisHeight + kLaneHeight * double(picture.lanes.size()) + 6;
    Html inner = element("title", {{"id", QStringLiteral("timeline-name")}},
                         Html::text(context.say(QT_TRANSLATE_NOOP("report", "Restart timeline"))));
    inner << axisDrawing(picture.axis, height) << lanesDrawing(context, picture);
    return element("svg",
                   {{"class", QStringLiteral("timeline")},
                    {"role", QStringLiteral("img")},
                    {"aria-labelledby", QStringLiteral("timeline-name")},
                    {"viewBox", QStringLiteral("0 0 %1 %2").arg(coordinate(kWidth), coordinate(height))}},
                   inner);
}

Html legend(const ReportContext &context, const TimelinePicture &picture)
{
    Html items;
    for (const TimelineSymbol symbol : symbolsShown(picture.lanes, picture.events, picture.axis)) {
        Html item = element("svg",
                            {{"class", QStringLiteral("icon timeline")},
                             {"viewBox", QStringLiteral("0 0 16 16")},
                             {"aria-hidden", QStringLiteral("true")}},
                            marker(symbol, 8, 8));
        item << Html::text(symbolName(symbol, context.phrases));
        items << element("li", {}, element("span", {{"class", QStringLiteral("badge")}}, item));
    }
    if (picture.omittedLanes > 0) {
        items << element(
            "li", {},
            Html::text(
                context.say(QT_TRANSLATE_NOOP("report", "Rows omitted: %1")).arg(picture.omittedLanes)));
    }
    return element("ul",
                   {{"class", QStringLiteral("legend")},
                    {"aria-label", context.say(QT_TRANSLATE_NOOP("report", "Legend"))}},
                   items);
}

} // namespace

Html timelineDrawing(const ReportContext &context)
{
    const TimelinePicture picture = timelinePicture(context.diagnosis());
    if (picture.lanes.isEmpty()) {
        return {};
    }
    return element("div",
                   {{"class", QStringLiteral("scroller")},
                    {"tabindex", QStringLiteral("0")},
                    {"role", QStringLiteral("group")},
                    {"aria-label", context.say(QT_TRANSLATE_NOOP("report", "Restart timeline"))}},
                   drawing(context, picture))
        << legend(context, picture);
}

} // namespace gordian
