// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The style of the graph: every color, shape and width is decided here. Pure; any thread.

#include "drawing/drawing.h"
#include "drawing/graphpicture.h"

namespace gordian {

/// Hover and selection, by vertex; not used in reports.
struct GraphEmphasis {
    QString current = {};
    QString hovered = {};

    bool touches(const GraphPlan &plan, const GraphArrow &arrow) const;
    bool shows(const GraphPlan &plan, const GraphArrow &arrow) const;
};

/// `heading` is the first line of a Large card.
void drawCard(Drawing &drawing, const GraphCard &card, const QString &heading = {});
void drawSelection(Drawing &drawing, const QRectF &card);
void drawGraph(Drawing &drawing, const GraphPicture &picture, const GraphEmphasis &emphasis = {});
/// The states and arrows that occur in the plan, from `top` down. Returns the height.
double drawLegend(Drawing &drawing, const GraphPlan &plan, double top, double width);
/// The graph with the legend below it. Returns the size.
QSizeF drawGraphWithLegend(Drawing &drawing, const GraphPicture &picture);

} // namespace gordian
