// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A list of shapes and texts that a painter or an SVG writer only has to copy. A plain value; any thread.

#include "drawing/componentcard.h"
#include "drawing/designtokens.h"
#include "drawing/graphtext.h"

#include <QPainterPath>

namespace gordian {

inline constexpr double kFigureDash = 4; ///< the length of a dash and of a gap

struct FigureStroke {
    QColor color = {}; ///< invalid: none
    double width = 1;
    bool isDashed = false;
};

struct Figure {
    enum class Form { Box, Path, Text };

    Form form = Form::Box;
    QColor fill = {}; ///< invalid: none
    FigureStroke stroke = {};
    QRectF box = {}; ///< a text is centered in it vertically
    double radius = 0;
    QPainterPath path = {};
    QString text = {};
    GraphFont font = {};
    Qt::AlignmentFlag align = Qt::AlignLeft;

    double baseline() const { return qRound(box.center().y() + font.size * 0.36); }
};

struct Drawing {
    DesignTokens colors;
    TextWidth widthOf = estimatedWidth;
    QVector<Figure> figures = {}; ///< in the order of painting

    /// The stroke is inside the box.
    void addBox(const QRectF &box, double radius, const QColor &fill, const FigureStroke &stroke = {});
    void addDisc(const QPointF &center, double radius, const QColor &fill, const FigureStroke &stroke = {});
    void addPath(const QPainterPath &path, const QColor &fill, const FigureStroke &stroke = {});
    /// Elides the text to fit.
    void addText(const QRectF &box, const QString &text, GraphFont font, const QColor &color,
                 Qt::AlignmentFlag align = Qt::AlignLeft);
    void addIcon(const QPointF &center, const QString &name, const QColor &color);
    /// Each state has its own shape, so color never carries the meaning alone. `color` overrides the state's.
    void addState(const QPointF &center, ComponentState state, QColor color = {});
    /// With rounded corners and a head at the last point.
    void addArrow(const QVector<QPointF> &points, const FigureStroke &stroke);
};

} // namespace gordian
