// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "graph/graphview.h"

#include "drawing/graphpainter.h"
#include "graph/graphaccessible.h"
#include "shared/style/colors.h"
#include "shared/style/metrics.h"

#include <QContextMenuEvent>
#include <QGestureEvent>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QNativeGestureEvent>
#include <QPaintEvent>
#include <QPainter>
#include <QPinchGesture>
#include <QToolTip>
#include <QWheelEvent>
#include <cmath>

namespace gordian::ui {

namespace {

constexpr qreal kZoomStep = 1.25;
constexpr qreal kMinRegularScale = 0.9; // below it, the cards become compact, and then the view scrolls
constexpr qreal kMaxFitScale = 1.4;
constexpr qreal kPanStep = 48;
constexpr qreal kEdgeHitRadius = 5;
constexpr int kDragThreshold = 4;

bool isPinchGesture(QEvent *event)
{
    return event->type() == QEvent::NativeGesture
        && static_cast<QNativeGestureEvent *>(event)->gestureType() == Qt::ZoomNativeGesture;
}

QString sentenceOf(const GraphArrow &arrow, const GraphPicture &picture)
{
    const QString sentence = arrow.kind == EdgeKind::Apparent
        ? GraphView::tr("%1 only appears to depend on %2")
        : arrow.kind == EdgeKind::Circular ? GraphView::tr("%1 depends on %2, creating a cycle")
        : arrow.kind == EdgeKind::Reports  ? GraphView::tr("%1 gets its pods from %2")
        : arrow.isDependency               ? GraphView::tr("%1 depends on %2")
                                           : GraphView::tr("%1 is affected by %2");
    // Packs give either a clause or a sentence, and a name such as etcd cannot be capitalized.
    const bool isClause = !arrow.why.isEmpty() && arrow.why.front().isLower();
    return (isClause ? QStringLiteral("%1: %2") : QStringLiteral("%1. %2"))
        .arg(sentence.arg(picture.cards.at(arrow.target).name, picture.cards.at(arrow.source).name),
             arrow.why)
        .trimmed();
}

bool isOnCallout(const GraphPicture &picture, const QPointF &point)
{
    return picture.callout && picture.callout->box.contains(point);
}

QString toolTipAt(const GraphPicture &picture, const GraphEmphasis &emphasis, const QPointF &point)
{
    if (const GraphCard *card = picture.cardAt(point)) {
        return card->description;
    }
    if (const NodeChip *chip = picture.chipAt(point)) {
        return picture.content.nodesList(chip->group.nodes);
    }
    if (picture.callout && picture.callout->box.contains(point)) {
        return sentenceOf(picture.arrows.at(picture.callout->arrow), picture);
    }
    for (const GraphArrow &arrow : picture.arrows) {
        for (qsizetype i = 1; i < arrow.points.size() && emphasis.shows(picture, arrow); ++i) {
            const QRectF span = QRectF(arrow.points.at(i - 1), arrow.points.at(i)).normalized();
            if (span.marginsAdded(QMarginsF() + kEdgeHitRadius).contains(point)) {
                return sentenceOf(arrow, picture);
            }
        }
    }
    return {};
}

QVector<GraphCard> cardsByPriority(const GraphPlan &plan)
{
    QVector<GraphCard> cards = plan.cards;
    std::ranges::stable_sort(cards, hasHigherPriority);
    return cards;
}

} // namespace

GraphView::GraphView(QWidget *parent) : QWidget(parent)
{
    installGraphAccessibility();
    setFocusPolicy(Qt::NoFocus); // until there are items to navigate
    setProperty("focusRing", true);
    setMouseTracking(true);
    setMinimumSize(160, 120);
    setObjectName(QStringLiteral("graphView"));
    grabGesture(Qt::PinchGesture);
    setAccessibleName(tr("Component graph"));
}

void GraphView::setContent(const GraphContent &content)
{
    if (content == m_plan.content) {
        return;
    }
    // Keep the item the user moved to or hovers over in place.
    const QString anchor = m_hovered.isEmpty() ? m_current : m_hovered;
    const QRectF before = screenBox(anchor);
    m_plan = planGraph(content, content.nodeNames.contains(m_plan.node) ? m_plan.node : QString());
    m_widths = widthIn(font());
    compose();
    setFocusPolicy(content.boxes.isEmpty() ? Qt::NoFocus : Qt::StrongFocus);
    const QRectF after = m_picture.placeOf(anchor);
    if ((!m_fitted || !m_hovered.isEmpty()) && !before.isNull() && !after.isNull()) {
        m_camera.anchor(after.center(), before.center());
    }
    if (!content.box(m_current)) {
        setCurrent({});
    }
}

void GraphView::compose()
{
    const qreal natural = graphScaleFor(font());
    Drawing legend{tokens(), m_widths};
    m_legendHeight = drawLegend(legend, m_plan, 0, room().width() / natural) * natural;
    const auto scaleAt = [&](GraphDensity density) {
        const QSizeF least = minimumGraphSize(m_plan, density) * natural;
        return std::min(room().width() / least.width(), room().height() / least.height());
    };
    const qreal regular = scaleAt(GraphDensity::Regular);
    const bool isRegular = regular >= kMinRegularScale || regular >= scaleAt(GraphDensity::Compact);
    // Spare room widens the cards before it enlarges the text, which is sharpest at 100%.
    const qreal scale = natural
        * (regular > 1     ? std::clamp(std::floor(regular * 9.5) / 10, 1.0, kMaxFitScale)
               : isRegular ? regular
                           : std::min(scaleAt(GraphDensity::Compact), 1.0));
    const qreal shown = m_showsWhole ? scale : std::max(scale, natural * kMinRegularScale);
    m_picture = layOutGraph(m_plan, room().size() / shown,
                            isRegular ? GraphDensity::Regular : GraphDensity::Compact, m_widths);
    m_overflows = shown > scale;
    if (m_fitted) {
        const QSizeF needed = m_overflows ? m_picture.body.size() * shown : QSizeF();
        m_camera.fit(m_picture.body, {room().topLeft(), room().size().expandedTo(needed)},
                     std::max(shown, GraphCamera::kMinScale));
        if (m_overflows && !m_plan.cards.isEmpty()) {
            m_camera.reveal(m_picture.placeOf(cardsByPriority(m_plan).first().id),
                            QSizeF(width(), room().bottom()), 0);
        }
    }
    update();
    emit viewChanged();
}

int GraphView::zoomPercent() const
{
    return qRound(100 * m_camera.scale() / graphScaleFor(font()));
}

QRectF GraphView::screenBox(const QString &vertex) const
{
    const QRectF box = m_picture.placeOf(vertex);
    return box.isNull() ? QRectF() : m_camera.toScreen(box);
}

void GraphView::setCurrent(const QString &vertex)
{
    const GraphBox *box = m_plan.content.box(vertex);
    if (box && box->isReached
        && !std::ranges::contains(std::as_const(m_plan.cards), vertex, &GraphCard::id)) {
        showGroup(m_plan.content.path.contains(vertex) ? QString() : box->node);
    }
    const QRectF place = m_picture.placeOf(vertex);
    if ((!m_fitted || m_overflows) && !place.isNull() && !room().contains(m_camera.toScreen(place))) {
        m_camera.reveal(place, QSizeF(width(), room().bottom()), kSpaceMd);
    }
    update();
    if (vertex != m_current) {
        m_current = vertex;
        announceGraphCurrent(this);
        emit currentChanged(vertex);
    }
}

QRectF GraphView::room() const
{
    return {kSpaceMd, 0, width() - 2.0 * kSpaceMd,
            std::max(height() - m_legendHeight - kSpaceLg, height() / 2.0)};
}

void GraphView::fit()
{
    m_showsWhole = true;
    followSize();
}

void GraphView::followSize()
{
    m_fitted = true;
    m_hovered.clear();
    compose();
}

void GraphView::showGroup(const QString &node)
{
    m_plan = planGraph(m_plan.content, node);
    m_showsWhole = false;
    followSize();
}

void GraphView::startFresh()
{
    setCurrent({});
    showGroup({});
}

void GraphView::zoomIn()
{
    zoom(rect().center(), kZoomStep);
}

void GraphView::zoomOut()
{
    zoom(rect().center(), 1 / kZoomStep);
}

void GraphView::zoom(const QPointF &at, qreal factor)
{
    m_camera.zoomAt(at, factor);
    pan({});
    emit viewChanged();
}

void GraphView::pan(const QPointF &delta)
{
    m_fitted = false;
    m_camera.panBy(delta);
    m_camera.clampToView(m_picture.body, size());
    update();
}

void GraphView::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    Drawing graph{tokens(), m_widths};
    if (m_plan.content.boxes.isEmpty()) {
        painter.setPen(graph.colors.mutedText);
        painter.drawText(rect().adjusted(24, 24, -24, -24), Qt::AlignCenter | Qt::TextWordWrap,
                         tr("No components have been checked yet."));
        return;
    }
    const qreal natural = graphScaleFor(font());
    Drawing legend = graph;
    drawLegend(legend, m_plan, 0, room().width() / natural);
    drawGraph(graph, m_picture, {m_current, m_hovered});
    painter.setClipRect(QRectF(0, 0, width(), room().bottom() + kSpaceSm));
    painter.setTransform(m_camera.transform());
    paintFigures(painter, graph.figures);
    painter.setClipping(false);
    painter.setTransform({natural, 0, 0, natural, room().left(), room().bottom() + kSpaceSm});
    paintFigures(painter, legend.figures);
}

bool GraphView::event(QEvent *event)
{
    switch (event->type()) {
    case QEvent::ToolTip:
        showToolTip(static_cast<QHelpEvent *>(event)->pos(), static_cast<QHelpEvent *>(event)->globalPos());
        return true;
    case QEvent::Gesture:
        if (auto *pinch = static_cast<QPinchGesture *>(
                static_cast<QGestureEvent *>(event)->gesture(Qt::PinchGesture))) {
            zoom(mapFromGlobal(pinch->centerPoint()), pinch->scaleFactor());
            return true;
        }
        break;
    case QEvent::Leave:
        hover({-1, height() + 1.0});
        if (m_fitted) {
            compose(); // hovering may have deferred the layout
        }
        break;
    case QEvent::Resize:
        m_fitted ? compose() : pan({});
        break;
    case QEvent::FontChange:
        m_widths = widthIn(font());
        compose();
        break;
    case QEvent::LanguageChange:
        setAccessibleName(tr("Component graph"));
        break;
    default:
        break;
    }
    if (isPinchGesture(event)) {
        const auto *gesture = static_cast<QNativeGestureEvent *>(event);
        zoom(gesture->position(), 1 + gesture->value());
        return true;
    }
    return QWidget::event(event);
}

void GraphView::wheelEvent(QWheelEvent *event)
{
    if (event->modifiers() & Qt::ControlModifier) {
        zoom(event->position(), std::pow(1.0015, event->angleDelta().y()));
    } else if (m_fitted && !m_overflows) {
        event->ignore(); // there is nothing to scroll to
        return;
    } else if (!event->pixelDelta().isNull()) {
        pan(event->pixelDelta());
    } else {
        pan(QPointF(event->angleDelta()) * (kPanStep / 120));
    }
    event->accept();
}

void GraphView::mousePressEvent(QMouseEvent *event)
{
    m_pressed = m_last = event->position();
    // The first click may have opened another node: ignore the item now there.
    m_isDoubleClick = event->type() == QEvent::MouseButtonDblClick;
    if (m_isDoubleClick && m_current.isEmpty()) {
        fit();
    }
}

void GraphView::mouseMoveEvent(QMouseEvent *event)
{
    if (!(event->buttons() & (Qt::LeftButton | Qt::MiddleButton))) {
        hover(event->position());
        return;
    }
    if (!m_dragging && (event->position() - m_pressed).manhattanLength() > kDragThreshold) {
        m_dragging = true;
        setCursor(Qt::ClosedHandCursor);
    }
    if (m_dragging) {
        pan(event->position() - m_last);
    }
    m_last = event->position();
}

void GraphView::mouseReleaseEvent(QMouseEvent *event)
{
    if (m_dragging) {
        m_dragging = false;
        unsetCursor();
    } else if (event->button() == Qt::LeftButton && !m_isDoubleClick
               && event->position().y() <= room().bottom()) {
        click(m_camera.toScene(event->position()));
    }
}

void GraphView::click(const QPointF &at)
{
    const NodeChip *chip = m_picture.chipAt(at);
    if (isOnCallout(m_picture, at)) {
        emit cycleRequested();
    } else if (chip && chip->kind == NodeChip::Kind::More) {
        emit listRequested();
    } else if (chip && chip->group.lead.isReached) {
        showGroup(chip->group.nodes.value(0));
        setCurrent({});
    } else {
        const GraphBox *hit = chip ? &chip->group.lead : m_picture.cardAt(at);
        const QString vertex = hit ? hit->id : QString();
        setCurrent(vertex);
        if (!vertex.isEmpty()) {
            emit vertexActivated(vertex);
        }
    }
}

void GraphView::contextMenuEvent(QContextMenuEvent *event)
{
    if (event->reason() == QContextMenuEvent::Keyboard) {
        const QRectF box = screenBox(m_current);
        emit menuRequested(m_current, mapToGlobal(box.isNull() ? rect().center() : box.center().toPoint()));
        return;
    }
    const GraphCard *hit = m_picture.cardAt(m_camera.toScene(event->pos()));
    const QString vertex = hit ? hit->id : QString();
    if (hit) {
        setCurrent(vertex);
    }
    emit menuRequested(vertex, event->globalPos());
}

void GraphView::hover(const QPointF &at)
{
    const QPointF scene = m_camera.toScene(at);
    const GraphCard *hit = at.y() <= room().bottom() ? m_picture.cardAt(scene) : nullptr;
    setCursor(hit || m_picture.chipAt(scene) || isOnCallout(m_picture, scene) ? Qt::PointingHandCursor
                                                                              : Qt::ArrowCursor);
    if (const QString vertex = hit ? hit->id : QString(); vertex != m_hovered) {
        m_hovered = vertex;
        update();
    }
}

void GraphView::showToolTip(const QPoint &at, const QPoint &global)
{
    const QString text = toolTipAt(m_picture, {m_current}, m_camera.toScene(at));
    if (text.isEmpty() || at.y() > room().bottom()) {
        QToolTip::hideText();
        return;
    }
    // As rich text so that long reasons wrap; escaped, because names may come from a node.
    QToolTip::showText(global, QStringLiteral("<p>%1</p>").arg(text.toHtmlEscaped()), this);
}

void GraphView::switchNode(int by)
{
    QVector<NodeGroup> views = m_plan.content.groups;
    views.removeIf([](const NodeGroup &group) { return !group.lead.isReached; });
    views.prepend({{QString()}, {}});
    const auto here = std::ranges::find_if(
        views, [&](const NodeGroup &group) { return group.nodes.contains(m_plan.node); });
    if (const qsizetype next = here - views.begin() + by; next >= 0 && next < views.size()) {
        showGroup(views.at(next).nodes.first());
        setCurrent(views.at(next).lead.id);
    }
}

bool GraphView::moveByKey(int key)
{
    static const QHash<int, QPair<NavDirection, QPointF>> moves{
        {Qt::Key_Left, {NavDirection::Left, {kPanStep, 0}}},
        {Qt::Key_Right, {NavDirection::Right, {-kPanStep, 0}}},
        {Qt::Key_Up, {NavDirection::Up, {0, kPanStep}}},
        {Qt::Key_Down, {NavDirection::Down, {0, -kPanStep}}},
    };
    const auto move = moves.constFind(key);
    if (move == moves.constEnd()) {
        return false;
    }
    if (m_current.isEmpty()) {
        pan(move->second);
        return true;
    }
    QHash<QString, QRectF> boxes;
    for (const GraphCard &card : std::as_const(m_picture.cards)) {
        boxes.insert(card.id, card.box);
    }
    const QString next = nearestNeighbor(boxes, m_current, move->first);
    if (!next.isEmpty()) {
        setCurrent(next);
    }
    return true;
}

void GraphView::keyPressEvent(QKeyEvent *event)
{
    if (moveByKey(event->key())) {
        return;
    }
    switch (event->key()) {
    case Qt::Key_Plus:
    case Qt::Key_Equal:
        zoomIn();
        return;
    case Qt::Key_Minus:
        zoomOut();
        return;
    case Qt::Key_0:
    case Qt::Key_F:
        fit();
        return;
    case Qt::Key_PageUp:
        switchNode(-1);
        return;
    case Qt::Key_PageDown:
        switchNode(1);
        return;
    case Qt::Key_Home:
        setCurrent(cardsByPriority(m_plan).value(0).id);
        return;
    case Qt::Key_D:
        if (m_picture.callout) {
            emit cycleRequested();
        }
        return;
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        if (!m_current.isEmpty()) {
            emit vertexActivated(m_current);
        }
        return;
    case Qt::Key_Escape:
        if (!m_current.isEmpty()) {
            setCurrent({});
            return;
        }
        break;
    default:
        break;
    }
    QWidget::keyPressEvent(event);
}

// Tab visits unhealthy vertices, worst first, then leaves: no focus trap across hundreds of boxes.
bool GraphView::focusNextPrevChild(bool next)
{
    if (hasFocus()) {
        QStringList stops;
        for (const GraphCard &card : cardsByPriority(m_plan)) {
            if (card.state <= ComponentState::Degraded) {
                stops << card.id;
            }
        }
        const qsizetype at = stops.indexOf(m_current) + (next ? 1 : -1);
        if (at >= 0 && at < stops.size() && (next || !m_current.isEmpty())) {
            setCurrent(stops[at]);
            return true;
        }
    }
    return QWidget::focusNextPrevChild(next);
}

} // namespace gordian::ui
