// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Measures, wraps and elides the text of the graph. Pure; any thread.

#include <QStringList>

#include <functional>

namespace gordian {

struct GraphFont {
    int size = 12; ///< in picture units, which are pixels at 100% zoom
    int weight = 400;
};
inline constexpr double kGraphLineHeight = 16;

using TextWidth = std::function<double(const QString &, GraphFont)>;

/// For when the viewer picks the font: close to Inter.
double estimatedWidth(const QString &line, GraphFont font);

QString elidedTo(double room, const QString &text, GraphFont font, const TextWidth &widthOf,
                 Qt::TextElideMode mode = Qt::ElideRight);
/// Breaks at spaces. The last line takes the rest of the text, even if it is too long.
QStringList wrappedTo(double room, const QString &text, qsizetype maxLines, const TextWidth &widthOf);

} // namespace gordian
