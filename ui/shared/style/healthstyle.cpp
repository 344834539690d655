// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/style/healthstyle.h"

#include "shared/style/colors.h"

#include <QCoreApplication>
#include <QPainter>
#include <QPainterPathStroker>

namespace gordian::ui {

namespace {

/// The check mark, exclamation mark, cross or dash inside a shape, on a 16 by 16 grid.
QPainterPath healthMark(Health health)
{
    QPainterPath path;
    const auto line = [&path](const QList<QPointF> &points) { path.addPolygon(points); };
    switch (health) {
    case Health::Healthy:
        line({{4.9, 8.2}, {7.1, 10.4}, {11.1, 5.9}});
        break;
    case Health::Degraded:
        line({{8, 6.8}, {8, 10.2}});
        line({{8, 13.2}, {8, 13.3}});
        break;
    case Health::Failed:
        line({{5.5, 5.5}, {10.5, 10.5}});
        line({{10.5, 5.5}, {5.5, 10.5}});
        break;
    case Health::Blocked:
        line({{6.2, 8}, {9.8, 8}});
        break;
    case Health::Unknown:
        break;
    }
    return path;
}

QPainterPath triangle(const QRectF &bounds)
{
    // Lowered by a twelfth: a triangle's weight sits in its lower half, and beside a disc it would seem to
    // float.
    const QRectF box = bounds.adjusted(0, bounds.height() / 12, 0, 0);
    QPainterPath path;
    path.moveTo(box.center().x(), box.top());
    path.lineTo(box.bottomRight());
    path.lineTo(box.bottomLeft());
    path.closeSubpath();
    return path;
}

QPainterPath diamond(const QRectF &bounds)
{
    QPainterPath path;
    path.moveTo(bounds.center().x(), bounds.top());
    path.lineTo(bounds.right(), bounds.center().y());
    path.lineTo(bounds.center().x(), bounds.bottom());
    path.lineTo(bounds.left(), bounds.center().y());
    path.closeSubpath();
    return path;
}

QPainterPath hollowDiamond(const QRectF &bounds)
{
    QPainterPath path = diamond(bounds);
    const qreal rim = bounds.width() * 0.14;
    path.addPath(diamond(bounds.adjusted(rim, rim, -rim, -rim)));
    path.setFillRule(Qt::OddEvenFill);
    return path;
}

QPainterPath dashedRing(const QRectF &bounds)
{
    const qreal width = bounds.width() * 0.11;
    const QRectF line = bounds.adjusted(width / 2, width / 2, -width / 2, -width / 2);
    QPainterPath circle;
    circle.addEllipse(line);
    QPainterPathStroker stroker;
    stroker.setWidth(width);
    stroker.setCapStyle(Qt::FlatCap);
    constexpr int kDashes = 6;
    const qreal period = circle.length() / width / kDashes;
    stroker.setDashPattern({period * 0.62, period * 0.38});
    return stroker.createStroke(circle);
}

} // namespace

QColor healthColor(Health health, const QPalette &palette)
{
    return tokens(palette).iconOf(health);
}

QColor healthTextColor(Health health, const QPalette &palette)
{
    return tokens(palette).textOf(health);
}

QPainterPath healthShape(Health health, const QRectF &bounds)
{
    const qreal side = std::min(bounds.width(), bounds.height());
    QRectF box(0, 0, side, side);
    box.moveCenter(bounds.center());
    QPainterPath path;
    switch (health) {
    case Health::Healthy:
        path.addEllipse(box.adjusted(side / 24, side / 24, -side / 24, -side / 24));
        return path;
    case Health::Degraded:
        return triangle(box);
    case Health::Failed:
        path.addRoundedRect(box.adjusted(side / 12, side / 12, -side / 12, -side / 12), side / 6, side / 6);
        return path;
    case Health::Blocked:
        return hollowDiamond(box);
    case Health::Unknown:
        break;
    }
    return dashedRing(box);
}

void paintHealth(QPainter &painter, const QRectF &bounds, Health health, const QPalette &palette)
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(healthColor(health, palette));
    painter.drawPath(healthShape(health, bounds));
    const qreal scale = std::min(bounds.width(), bounds.height()) / 16;
    painter.translate(bounds.center());
    painter.scale(scale, scale);
    painter.translate(-8, -8);
    const QColor mark = health == Health::Blocked ? painter.brush().color() : tokens(palette).panel;
    painter.strokePath(healthMark(health), QPen(mark, 1.7, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.restore();
}

QIcon healthIcon(Health health, const QPalette &palette)
{
    QIcon icon;
    for (const int side : {16, 32}) {
        QPixmap pixmap(side, side);
        pixmap.fill(Qt::transparent);
        QPainter painter(&pixmap);
        const qreal margin = side / 16.0;
        paintHealth(painter, QRectF(pixmap.rect()).adjusted(margin, margin, -margin, -margin), health,
                    palette);
        painter.end();
        icon.addPixmap(pixmap);
        icon.addPixmap(pixmap, QIcon::Selected);
    }
    return icon;
}

QString healthMeaning(Health health)
{
    switch (health) {
    case Health::Healthy:
        return QCoreApplication::translate("HealthMeaning", "Healthy: all completed checks passed");
    case Health::Degraded:
        return QCoreApplication::translate("HealthMeaning", "Warning: working, but needs attention");
    case Health::Failed:
        return QCoreApplication::translate("HealthMeaning", "Failed: at least one check failed");
    case Health::Blocked:
        return QCoreApplication::translate("HealthMeaning", "Blocked: waiting on a failed dependency");
    case Health::Unknown:
        break;
    }
    return QCoreApplication::translate("HealthMeaning", "Unknown: could not be fully checked");
}

QString healthLetter(Health health)
{
    switch (health) {
    case Health::Healthy:
        return QCoreApplication::translate("HealthStyle", "H", "one letter: healthy");
    case Health::Degraded:
        return QCoreApplication::translate("HealthStyle", "W", "one letter: degraded");
    case Health::Failed:
        return QCoreApplication::translate("HealthStyle", "F", "one letter: failed");
    case Health::Blocked:
        return QCoreApplication::translate("HealthStyle", "B", "one letter: blocked");
    case Health::Unknown:
        break;
    }
    return QStringLiteral("?");
}

} // namespace gordian::ui
