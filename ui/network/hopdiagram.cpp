// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/hopdiagram.h"

#include "report/summary/hopicon.h"
#include "shared/labels.h"
#include "shared/pill.h"
#include "shared/style/colors.h"
#include "shared/style/healthstyle.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"

#include <QPainter>

#include <algorithm>
#include <numeric>

namespace gordian::ui {

namespace {

/// A hop is eight lines high: two for its node, two for its tile, three for text, and spacing.
int hopLine()
{
    return QFontMetrics(fontFor(FontRole::Body)).height() + 2;
}

QFont hopDetailFont()
{
    QFont font = fontFor(FontRole::Mono);
    font.setPixelSize(QFontInfo(fontFor(FontRole::Small)).pixelSize() - 1);
    return font;
}

/// The network between the nodes is only a label on the link, unless it drops the packets. Otherwise empty.
QString linkLabel(const ReportedHop &hop)
{
    if (!hop.node.isEmpty() || hop.health == Health::Failed) {
        return {};
    }
    return safeText(hop.detail.isEmpty() ? hop.title : hop.detail);
}

int hopWidth(const ReportedHop &hop)
{
    if (!linkLabel(hop).isEmpty()) {
        return pillSize(linkLabel(hop)).width();
    }
    const int widest =
        std::max({QFontMetrics(fontFor(FontRole::Strong)).horizontalAdvance(hop.title),
                  QFontMetrics(hopDetailFont()).horizontalAdvance(hop.detail),
                  QFontMetrics(fontFor(FontRole::Small)).horizontalAdvance(hop.status) + hopLine()});
    return std::min(widest, 14 * hopLine()) + kSpaceSm;
}

QRect hopTile(const QRect &box)
{
    const int line = hopLine();
    return {box.center().x() - line, box.top() + 2 * line, 2 * line, 2 * line};
}

/// Returns the bounds of the text.
QRect paintHopText(QPainter &painter, const QRect &box, const QString &text, const QFont &font,
                   const QColor &color, int alignment = Qt::AlignCenter)
{
    QRect bounds;
    painter.setFont(font);
    painter.setPen(color);
    painter.drawText(box, alignment | Qt::TextSingleLine,
                     painter.fontMetrics().elidedText(safeText(text), Qt::ElideMiddle, box.width()), &bounds);
    return bounds;
}

void paintHop(QPainter &painter, const QRect &box, const ReportedHop &hop, const DesignTokens &colors)
{
    const int line = hopLine();
    const QRect tile = hopTile(box);
    if (const QString label = linkLabel(hop); !label.isEmpty()) {
        QRect pill(QPoint(), pillSize(label));
        pill.moveCenter(tile.center());
        return paintPill(painter, pill, PillTone::Neutral, label);
    }
    const bool isUnknown = hop.health == Health::Unknown;
    const bool isDrop = hop.health == Health::Failed;
    const QColor color = colors.iconOf(hop.health);
    if (isDrop) {
        QColor halo = color;
        halo.setAlphaF(0.25F);
        painter.setPen(Qt::NoPen);
        painter.setBrush(halo);
        painter.drawRoundedRect(tile.adjusted(-5, -5, 5, 5), 13, 13);
    }
    painter.setPen(QPen(color, 1.2, isUnknown ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(isDrop ? color : colors.panel);
    painter.drawRoundedRect(tile, 9, 9);
    painter.drawPixmap(tile.topLeft() + QPoint(line / 2, line / 2),
                       iconPixmap(hopIcon(hop.kind), line, isDrop ? colors.panel : color,
                                  painter.device()->devicePixelRatioF()));
    const QRect row(box.left() + 2, tile.bottom() + kSpaceSm, box.width() - 4, line);
    paintHopText(painter, row, hop.title, fontFor(FontRole::Strong),
                 hop.health == Health::Healthy ? colors.text : colors.textOf(hop.health));
    paintHopText(painter, row.translated(0, line), hop.detail, hopDetailFont(), colors.mutedText);
    const int side = 2 * line / 3;
    const QRect status = paintHopText(painter, row.adjusted(side + kSpaceXs, 2 * line, 0, 2 * line),
                                      hop.status, fontFor(FontRole::Small), colors.textOf(hop.health));
    paintHealth(painter,
                QRect(status.left() - side - kSpaceXs, status.center().y() + 1 - side / 2, side, side),
                hop.health, QPalette());
}

void paintHopLane(QPainter &painter, const QRect &lane, const QString &node, const QString &role)
{
    const DesignTokens colors = tokens();
    const int side = hopLine() - 4;
    painter.setPen(Qt::NoPen);
    painter.setBrush(colors.sunken);
    painter.drawRoundedRect(lane, 8, 8);
    QRect row(lane.left() + kSpaceMd, lane.top() + kSpaceSm, lane.width() - 2 * kSpaceMd, hopLine());
    painter.drawPixmap(
        row.left(), row.top() + 2,
        iconPixmap(QStringLiteral("host"), side, colors.mutedText, painter.device()->devicePixelRatioF()));
    row.adjust(side + kSpaceSm, 0, 0, 0);
    row.setLeft(
        paintHopText(painter, row, node, fontFor(FontRole::Strong), colors.text, Qt::AlignVCenter).right()
        + kSpaceSm);
    paintHopText(painter, row, role, fontFor(FontRole::Small), colors.mutedText, Qt::AlignVCenter);
}

void paintHopLink(QPainter &painter, int left, const QRect &tile, bool isTraveled, const DesignTokens &colors)
{
    const QPoint tip(tile.left() - 2, tile.center().y());
    painter.setPen(isTraveled ? QPen(colors.green, 2) : QPen(colors.stroke, 1.5, Qt::DashLine));
    painter.drawLine(QPoint(left, tip.y()), tip);
    if (isTraveled) {
        painter.setBrush(colors.green);
        painter.drawPolygon(QPolygon{tip, tip + QPoint(-5, -3), tip + QPoint(-5, 3)});
    }
}

} // namespace

HopDiagram::HopDiagram(QWidget *parent) : QWidget(parent)
{
    setObjectName(QStringLiteral("networkHops"));
    useFont(this, FontRole::Body);
}

void HopDiagram::setHops(const QVector<ReportedHop> &hops)
{
    m_hops = hops;
    QStringList lines;
    for (const ReportedHop &hop : hops) {
        lines << QStringLiteral("%1 %2 %3: %4").arg(hop.node, hop.title, hop.detail, hop.status).simplified();
    }
    setAccessibleName(safeText(lines.join(u'\n')));
    setToolTip(safeToolTip(accessibleName()));
    setVisible(!hops.isEmpty());
    updateGeometry();
    update();
}

QVector<QRect> HopDiagram::boxes(int available) const
{
    QVector<int> widths;
    std::ranges::transform(m_hops, std::back_inserter(widths), hopWidth);
    const bool wraps = std::reduce(widths.cbegin(), widths.cend()) > available;
    QVector<QVector<int>> rows;
    for (qsizetype index = 0; index < m_hops.size(); ++index) {
        const QString &node = m_hops.at(index).node;
        if (index == 0 || (wraps && !node.isEmpty() && node != m_hops.at(index - 1).node)) {
            rows.emplace_back();
        }
        rows.last() << widths.at(index);
    }
    QVector<QRect> result;
    int top = 0;
    for (const QVector<int> &row : std::as_const(rows)) {
        const int spare = (available - std::reduce(row.cbegin(), row.cend())) / int(row.size());
        int left = 0;
        for (const int needed : row) {
            result << QRect(left, top, needed + spare, 8 * hopLine());
            left += needed + spare;
        }
        result.last().setRight(available - 1);
        top += 8 * hopLine() + kSpaceSm;
    }
    return result;
}

std::optional<int> HopDiagram::dropPosition() const
{
    const QVector<QRect> places = boxes(width());
    for (qsizetype index = 0; index < m_hops.size(); ++index) {
        const Health health = m_hops.at(index).health;
        if ((health == Health::Failed || health == Health::Blocked)
            && places.at(index).top() == places.last().top()) {
            return places.at(index).center().x();
        }
    }
    return std::nullopt;
}

int HopDiagram::heightForWidth(int available) const
{
    return m_hops.isEmpty() ? 0 : boxes(available).constLast().bottom() + 1;
}

void HopDiagram::paintEvent(QPaintEvent *)
{
    const DesignTokens colors = tokens();
    const QVector<QRect> places = boxes(width());
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    QRect lane;
    for (qsizetype index = 0; index < m_hops.size(); ++index) {
        const QString &node = m_hops.at(index).node;
        lane = node.isEmpty() ? QRect() : lane.united(places.at(index));
        if (!node.isEmpty() && node != m_hops.value(index + 1).node) {
            const bool isSource = node == m_hops.constFirst().node;
            const bool isDestination = node == m_hops.constLast().node;
            paintHopLane(painter, lane, node,
                         isSource == isDestination ? QString()
                             : isSource            ? tr("Source")
                                                   : tr("Destination"));
            lane = {};
        }
    }
    // Backward, so that a label covers the links on both of its sides.
    for (qsizetype index = m_hops.size() - 1; index >= 0; --index) {
        const QRect &box = places.at(index);
        if (index > 0) {
            paintHopLink(painter, box.left() == 0 ? 0 : hopTile(places.at(index - 1)).right() + 2,
                         hopTile(box), m_hops.at(index).health != Health::Unknown, colors);
        }
        paintHop(painter, box, m_hops.at(index), colors);
    }
}

} // namespace gordian::ui
