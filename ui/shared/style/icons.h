// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The application icons (resources/icons), drawn in a palette color. Pure functions; GUI thread.

#include <QColor>
#include <QIcon>
#include <QPalette>
#include <QString>

namespace gordian::ui {

/// `name` is a file in resources/icons without extension. Drawn in the palette's text colors.
QIcon actionIcon(const QString &name, const QPalette &palette);
QPixmap iconPixmap(const QString &name, int side, const QColor &color, qreal pixelRatio);
/// The cut knot.
QIcon programIcon();

} // namespace gordian::ui
