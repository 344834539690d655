// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Paints drawings in the window and on paper. Needs a QGuiApplication.

#include "drawing/graphfigures.h"

class QFont;
class QImage;
class QPainter;

namespace gordian {

/// Width in `font`'s family, as in paintFigures(). It caches its results, so use it on one thread.
TextWidth widthIn(const QFont &font);

/// The scale at which the text of the graph is as large as `bodyFont`.
double graphScaleFor(const QFont &bodyFont);

/// In the family of the painter's font.
void paintFigures(QPainter &painter, const QVector<Figure> &figures);

/// With its legend; `scale` pixels per picture unit, bounded.
QImage paintGraph(const GraphPicture &picture, double scale, const DesignTokens &colors = lightTokens());

} // namespace gordian
