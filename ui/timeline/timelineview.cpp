// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "timeline/timelineview.h"

#include "shared/labels.h"
#include "shared/style/colors.h"
#include "shared/style/healthstyle.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"
#include "timeline/timelinelegend.h"

#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

#include <algorithm>
#include <cmath>

namespace gordian::ui {

namespace {

constexpr int kHitRadius = 10;
constexpr double kMaxZoom = 60;
constexpr double kZoomStep = 1.5;
constexpr int kPlotPadding = 16;

} // namespace

TimelineView::TimelineView(const TimelineModel &model, QWidget *parent)
    : QAbstractScrollArea(parent),
      m_model(model)
{
    setObjectName(QStringLiteral("timelineView"));
    setFocusPolicy(Qt::StrongFocus);
    setProperty("rows", true);
    connect(&model, &QAbstractItemModel::modelReset, this, [this] { m_current = -1; });
}

void TimelineView::setAxis(const TimeAxis &axis)
{
    if (axis.to - axis.from != m_axis.to - m_axis.from) {
        m_zoom = 1;
    }
    m_axis = axis;
    updateRanges();
}

int TimelineView::rowHeight() const
{
    return fontMetrics().height() + kSpaceLg;
}

QRect TimelineView::plot() const
{
    return viewport()->rect().adjusted(std::min(26 * fontMetrics().height(), viewport()->width() * 45 / 100),
                                       rowHeight(), 0, 0);
}

QRect TimelineView::rowBounds(int row) const
{
    return {0, (row + 1) * rowHeight() - verticalScrollBar()->value(), viewport()->width(), rowHeight()};
}

int TimelineView::rowAt(int y) const
{
    return y < rowHeight() ? -1 : (y + verticalScrollBar()->value()) / rowHeight() - 1;
}

qint64 TimelineView::timeOf(int event) const
{
    return m_model.events().at(event).time.toMSecsSinceEpoch();
}

int TimelineView::xOf(qint64 time) const
{
    const QRect area = plot();
    const double position = std::clamp(m_axis.position(time), 0.0, 1.0);
    return area.left() + kPlotPadding + qRound(position * (area.width() * m_zoom - 2 * kPlotPadding))
        - horizontalScrollBar()->value();
}

QPoint TimelineView::eventPosition(int event) const
{
    return {xOf(timeOf(event)), rowBounds(m_model.chartRowOf(event)).top() + rowHeight() / 2};
}

int TimelineView::eventAt(const QPoint &at) const
{
    int best = -1;
    int bestDistance = kHitRadius;
    const ChartRow row = m_model.chartRows().value(plot().contains(at) ? rowAt(at.y()) : -1);
    for (const int event : row.lane.events) {
        const int distance = std::abs(xOf(timeOf(event)) - at.x());
        if (distance < bestDistance && m_axis.contains(timeOf(event))) {
            best = event;
            bestDistance = distance;
        }
    }
    return best;
}

void TimelineView::updateRanges()
{
    const QRect area = plot();
    verticalScrollBar()->setRange(0,
                                  std::max(0, int(m_model.chartRows().size()) * rowHeight() - area.height()));
    verticalScrollBar()->setPageStep(area.height());
    verticalScrollBar()->setSingleStep(rowHeight());
    horizontalScrollBar()->setRange(0, int(area.width() * (m_zoom - 1)));
    horizontalScrollBar()->setPageStep(area.width());
    horizontalScrollBar()->setSingleStep(rowHeight());
    viewport()->update();
}

void TimelineView::setCurrent(int event)
{
    if (std::exchange(m_current, event) == event) {
        return;
    }
    setAccessibleDescription(event < 0 ? QString() : m_model.sentence(event));
    emit currentChanged(event); // may change the axis
    if (m_model.chartRowOf(event) >= 0) {
        reveal(event);
    }
    viewport()->update();
}

void TimelineView::reveal(int event)
{
    const QRect area = plot();
    if (const int x = xOf(timeOf(event)); x < area.left() + kHitRadius || x > area.right() - kHitRadius) {
        horizontalScrollBar()->setValue(horizontalScrollBar()->value() + x - area.center().x());
    }
    const QRect row = rowBounds(m_model.chartRowOf(event));
    verticalScrollBar()->setValue(verticalScrollBar()->value() + std::min(0, row.top() - area.top())
                                  + std::max(0, row.bottom() - area.bottom()));
}

void TimelineView::stepInTime(int from, int step)
{
    for (int event = from + step; event >= 0 && event < m_model.rowCount(); event += step) {
        if (m_model.chartRowOf(event) >= 0 && m_axis.contains(timeOf(event))) {
            return setCurrent(event);
        }
    }
}

void TimelineView::stepLane(int step)
{
    const QVector<ChartRow> &rows = m_model.chartRows();
    const qint64 here = m_current < 0 ? m_axis.to : timeOf(m_current);
    for (int row = m_model.chartRowOf(m_current) + step; row >= 0 && row < rows.size(); row += step) {
        QVector<int> events = rows.at(row).lane.events;
        events.removeIf([this](int event) { return !m_axis.contains(timeOf(event)); });
        if (!events.isEmpty()) {
            return setCurrent(
                std::ranges::min(events, {}, [&](int event) { return std::abs(timeOf(event) - here); }));
        }
    }
}

void TimelineView::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return stepInTime(m_current < 0 ? m_model.rowCount() : m_current, -1);
    case Qt::Key_Right:
        return stepInTime(m_current, 1);
    case Qt::Key_Up:
        return stepLane(-1);
    case Qt::Key_Down:
        return stepLane(1);
    case Qt::Key_Home:
        return stepInTime(-1, 1);
    case Qt::Key_End:
        return stepInTime(m_model.rowCount(), -1);
    case Qt::Key_Plus:
    case Qt::Key_Equal:
        return zoom(kZoomStep, xOf(m_current < 0 ? m_axis.to : timeOf(m_current)));
    case Qt::Key_Minus:
        return zoom(1 / kZoomStep, plot().center().x());
    case Qt::Key_0:
        return zoom(0, 0);
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (m_current >= 0) {
            emit activated(m_current);
        }
        return;
    default:
        QAbstractScrollArea::keyPressEvent(event);
    }
}

void TimelineView::mousePressEvent(QMouseEvent *event)
{
    setCurrent(eventAt(event->position().toPoint()));
}

void TimelineView::mouseDoubleClickEvent(QMouseEvent *event)
{
    if (const int hit = eventAt(event->position().toPoint()); hit >= 0) {
        emit activated(hit);
    }
}

void TimelineView::wheelEvent(QWheelEvent *event)
{
    if (event->modifiers() & Qt::ControlModifier) {
        zoom(std::pow(1.002, event->angleDelta().y()), int(event->position().x()));
        event->accept();
        return;
    }
    QAbstractScrollArea::wheelEvent(event);
}

// Keeps the time at `x` in place.
void TimelineView::zoom(double factor, int x)
{
    const int left = xOf(m_axis.from);
    const double position = double(x - left) / std::max(1, xOf(m_axis.to) - left);
    const qint64 anchor = m_axis.from + qint64(position * double(m_axis.to - m_axis.from));
    m_zoom = std::clamp(m_zoom * factor, 1.0, kMaxZoom);
    updateRanges();
    horizontalScrollBar()->setValue(horizontalScrollBar()->value() + xOf(anchor) - x);
}

bool TimelineView::viewportEvent(QEvent *event)
{
    if (event->type() != QEvent::ToolTip) {
        return QAbstractScrollArea::viewportEvent(event);
    }
    const auto *help = static_cast<QHelpEvent *>(event);
    const ChartRow row = m_model.chartRows().value(rowAt(help->y()));
    const bool isOnLabel = help->x() < plot().left() && !row.title.isEmpty();
    QToolTip::showText(help->globalPos(),
                       isOnLabel ? safeToolTip(row.title + u'\n' + row.status)
                                 : m_model.index(eventAt(help->pos()), 0).data(Qt::ToolTipRole).toString(),
                       viewport());
    return true;
}

void TimelineView::resizeEvent(QResizeEvent *event)
{
    QAbstractScrollArea::resizeEvent(event);
    updateRanges();
}

void TimelineView::changeEvent(QEvent *event)
{
    QAbstractScrollArea::changeEvent(event);
    if (event->type() == QEvent::FontChange) {
        updateRanges();
    }
}

void TimelineView::paintEvent(QPaintEvent *)
{
    const DesignTokens colors = tokens();
    const QRect area = plot();
    QPainter painter(viewport());
    paintAxis(painter, colors);
    painter.setRenderHint(QPainter::Antialiasing);
    for (int row = rowAt(area.top()); row <= rowAt(area.bottom()) && row < m_model.chartRows().size();
         ++row) {
        painter.setClipRect(area.adjusted(-area.left(), 0, 0, 0));
        paintLabel(painter, row, colors);
        painter.setClipRect(area);
        paintLane(painter, row, colors);
    }
    painter.setPen(QPen(colors.accent, 2));
    painter.setBrush(Qt::NoBrush);
    if (m_model.chartRowOf(m_current) >= 0 && m_axis.contains(timeOf(m_current))) {
        painter.drawEllipse(QPointF(eventPosition(m_current)) + QPointF(0.5, 0), kHitRadius + 1,
                            kHitRadius + 1);
    }
    if (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
        painter.setClipping(false);
        painter.drawRoundedRect(viewport()->rect().adjusted(1, 1, -1, -1), 4, 4);
    }
}

void TimelineView::paintAxis(QPainter &painter, const DesignTokens &colors) const
{
    const QRect area = plot();
    painter.setFont(fontFor(FontRole::Small));
    painter.setPen(colors.mutedText);
    painter.drawText(QRect(kSpaceLg, 0, area.left(), area.top()), Qt::AlignVCenter,
                     tr("Component and current status"));
    const int spacing = 5 * fontMetrics().height();
    const auto ticks = m_axis.ticks(int(area.width() * m_zoom) / spacing);
    for (const TimeAxis::Tick &tick : ticks) {
        const int x = xOf(tick.time);
        if (x >= area.left() && x <= area.right()) {
            const int labelWidth = painter.fontMetrics().horizontalAdvance(tick.label);
            painter.drawText(QRect(std::min(x - labelWidth / 2, area.right() - labelWidth - kSpaceXs), 0,
                                   spacing, area.top()),
                             Qt::AlignVCenter, tick.label);
            painter.fillRect(x, area.top() - kSpaceXs, 1,
                             int(m_model.chartRows().size()) * rowHeight() + kSpaceXs, colors.divider);
        }
    }
}

void TimelineView::paintLabel(QPainter &painter, int row, const DesignTokens &colors) const
{
    const ChartRow &shown = m_model.chartRows().at(row);
    const QRect bounds = rowBounds(row);
    const bool isCause = shown.state == ComponentState::RootCause || shown.state == ComponentState::Suspected;
    if (shown.isNodeHeading() || shown.state == ComponentState::RootCause) {
        painter.fillRect(bounds, isCause ? colors.redTint : colors.fill);
    }
    const QRect icon(kSpaceLg, bounds.center().y() - 6, 14, 14);
    if (shown.state && !isCause) {
        paintHealth(painter, icon, healthOf(*shown.state), QPalette());
    } else {
        const char *name = isCause ? "target" : shown.isNodeHeading() ? "host" : "cube";
        painter.drawPixmap(icon,
                           iconPixmap(QLatin1String(name), icon.width(),
                                      isCause ? colors.red : colors.mutedText, devicePixelRatioF()));
    }
    QRect area(QPoint(icon.right() + kSpaceSm, bounds.top()), QPoint(plot().left() - 1, bounds.bottom()));
    painter.setFont(fontFor(shown.isNodeHeading() ? FontRole::Strong : FontRole::Medium));
    painter.setPen(colors.text);
    const QString title =
        painter.fontMetrics().elidedText(shown.title, Qt::ElideMiddle, area.width() * 3 / 4);
    painter.drawText(area, Qt::AlignVCenter, title);
    area.setLeft(area.left() + painter.fontMetrics().horizontalAdvance(title) + kSpaceSm);
    painter.setFont(fontFor(FontRole::Small));
    painter.setPen(isCause ? colors.red : colors.mutedText);
    painter.drawText(area, Qt::AlignVCenter | Qt::AlignRight,
                     painter.fontMetrics().elidedText(shown.status, Qt::ElideRight, area.width()));
}

void TimelineView::paintLane(QPainter &painter, int row, const DesignTokens &colors) const
{
    const TimelineLane &lane = m_model.chartRows().at(row).lane;
    const int y = rowBounds(row).top() + rowHeight() / 2;
    if (!lane.events.isEmpty()) {
        painter.fillRect(QRect(QPoint(xOf(m_axis.from), y), QPoint(xOf(m_axis.to), y)), colors.divider);
    }
    for (const TimelineRun &run : lane.runs) {
        const QRect bar(xOf(run.from), y - 4, xOf(run.to) - xOf(run.from), 8);
        painter.fillRect(bar, colors.panel);
        painter.fillRect(bar, symbolColor(run.symbol, colors));
    }
    for (const int event : marksOf(lane, m_model.events(), m_axis)) {
        paintTimelineSymbol(painter, QPointF(xOf(timeOf(event)) + 0.5, y),
                            timelineSymbol(m_model.events().at(event).kind), colors);
    }
}

} // namespace gordian::ui
