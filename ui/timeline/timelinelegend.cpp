// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "timeline/timelinelegend.h"

#include "report/timelinetexts.h"
#include "shared/style/colors.h"
#include "shared/style/metrics.h"

#include <QPainter>

namespace gordian::ui {

void paintTimelineSymbol(QPainter &painter, QPointF center, TimelineSymbol symbol, const DesignTokens &colors)
{
    const QPolygonF shape = symbolShape(symbol).translated(center);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(colors.panel, 2));
    painter.setBrush(Qt::NoBrush);
    painter.drawPolygon(shape);
    painter.setPen(Qt::NoPen);
    painter.setBrush(symbolColor(symbol, colors));
    painter.drawPolygon(shape);
}

void TimelineLegend::setSymbols(const QVector<TimelineSymbol> &symbols, const Phrases &phrases)
{
    m_symbols = symbols;
    m_names.clear();
    for (const TimelineSymbol symbol : symbols) {
        m_names << symbolName(symbol, phrases);
    }
    setAccessibleName(tr("Legend: %1").arg(m_names.join(QStringLiteral(", "))));
    updateGeometry();
    update();
}

QVector<QRect> TimelineLegend::itemBounds() const
{
    QVector<QRect> bounds;
    QRect item(kSpaceLg, kSpaceSm, 0, fontMetrics().height() + kSpaceXs);
    for (const QString &name : m_names) {
        item.setWidth(kSpaceXl + fontMetrics().horizontalAdvance(name) + kSpaceMd);
        if (item.right() > width() && !bounds.isEmpty()) {
            item.moveTo(kSpaceLg, item.bottom() + 1);
        }
        bounds << item;
        item.translate(item.width(), 0);
    }
    return bounds;
}

QSize TimelineLegend::minimumSizeHint() const
{
    return {0, itemBounds().value(m_names.size() - 1).bottom() + kSpaceSm};
}

void TimelineLegend::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const DesignTokens colors = tokens();
    const QVector<QRect> bounds = itemBounds();
    for (int index = 0; index < bounds.size(); ++index) {
        const QRectF item = bounds.at(index);
        paintTimelineSymbol(painter, {item.left() + kSpaceSm + 0.5, item.center().y()}, m_symbols.at(index),
                            colors);
        painter.setPen(colors.secondaryText);
        painter.drawText(item.adjusted(kSpaceLg + 5, 0, 0, 0), Qt::AlignVCenter, m_names.at(index));
    }
}

} // namespace gordian::ui
