// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "drawing/drawing.h"

#include "drawing/iconoutline.h"

namespace gordian {

void Drawing::addBox(const QRectF &box, double radius, const QColor &fill, const FigureStroke &stroke)
{
    const double inset = stroke.color.isValid() ? stroke.width / 2 : 0;
    figures.append(
        {Figure::Form::Box, fill, stroke, box.adjusted(inset, inset, -inset, -inset), radius - inset});
}

void Drawing::addDisc(const QPointF &center, double radius, const QColor &fill, const FigureStroke &stroke)
{
    const QPointF corner(radius, radius);
    addBox({center - corner, center + corner}, radius, fill, stroke);
}

void Drawing::addPath(const QPainterPath &path, const QColor &fill, const FigureStroke &stroke)
{
    figures.append({.form = Figure::Form::Path, .fill = fill, .stroke = stroke, .path = path});
}

void Drawing::addText(const QRectF &box, const QString &text, GraphFont font, const QColor &color,
                      Qt::AlignmentFlag align)
{
    figures.append({.form = Figure::Form::Text,
                    .fill = color,
                    .box = box,
                    .text = elidedTo(box.width(), text, font, widthOf),
                    .font = font,
                    .align = align});
}

void Drawing::addIcon(const QPointF &center, const QString &name, const QColor &color)
{
    addPath(iconOutline(name).translated(center - QPointF(8, 8)), {}, {color, 1.4});
}

void Drawing::addState(const QPointF &center, ComponentState state, QColor color)
{
    color = color.isValid() ? color : colors.iconOf(healthOf(state));
    const auto outline = [&](const char *data) { return svgOutline(QLatin1String(data)).translated(center); };
    const FigureStroke mark{colors.panel, 1.6};
    switch (state) {
    case ComponentState::RootCause:
    case ComponentState::Suspected:
        addDisc(center, 7, {}, {color, 1.6});
        addDisc(center, 2.6, color);
        break;
    case ComponentState::Down:
        addBox({center - QPointF(6, 6), QSizeF(12, 12)}, 2.5, color);
        addPath(outline("M-2.2-2.2l4.4 4.4m0-4.4l-4.4 4.4"), {}, mark);
        break;
    case ComponentState::Degraded:
        addPath(outline("M0-5.5l6.2 11h-12.4z"), color, {color, 1.4});
        addPath(outline("M0-1.6v2.6m0 2.6v.1"), {}, mark);
        break;
    case ComponentState::Blocked:
        addPath(outline("M0-6l6 6-6 6-6-6zM-1.7 0h3.4"), {}, {color, 1.4});
        break;
    case ComponentState::NotChecked:
        addDisc(center, 7, {}, {color, 1.3, true});
        break;
    case ComponentState::Healthy:
        addDisc(center, 6.5, color);
        addPath(outline("M-2.7.2l1.9 1.9 3.5-3.9"), {}, mark);
        break;
    }
}

void Drawing::addArrow(const QVector<QPointF> &points, const FigureStroke &stroke)
{
    if (points.size() < 2) {
        return;
    }
    const auto toward = [](const QPointF &from, const QPointF &to, double distance, double share) {
        return from + (to - from) * std::min(share, distance / std::max((to - from).manhattanLength(), 1.0));
    };
    const QPointF tip = points.last();
    const QPointF base = toward(tip, points.at(points.size() - 2), 5 + 1.6 * stroke.width, 1);
    QPainterPath line(points.first());
    for (qsizetype i = 1; i + 1 < points.size(); ++i) {
        line.lineTo(toward(points.at(i), points.at(i - 1), 8, 0.5));
        line.quadTo(points.at(i), toward(points.at(i), points.at(i + 1), 8, 0.5));
    }
    line.lineTo(base);
    addPath(line, {}, stroke);
    const QPointF wing = QPointF(tip.y() - base.y(), base.x() - tip.x()) * 0.55;
    QPainterPath head(tip);
    head.lineTo(base + wing);
    head.lineTo(base - wing);
    addPath(head, stroke.color);
}

} // namespace gordian
