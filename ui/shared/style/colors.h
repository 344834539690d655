// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Colors derived from a palette, so that light, dark, high-contrast and system themes all work: callers
// request a role and a contrast, never a fixed value. Pure functions; any thread.

#include "drawing/designtokens.h"

#include <QColor>
#include <QPalette>

namespace gordian::ui {

inline constexpr double kShapeContrast = 3.0; ///< WCAG 2.1, 1.4.11 non-text contrast
inline constexpr double kTextContrast = 4.5; ///< WCAG 2.1, 1.4.3 contrast (minimum)

/// WCAG 2.1 relative luminance and contrast ratio (https://www.w3.org/TR/WCAG21/#dfn-contrast-ratio).
double luminance(const QColor &color);
double contrast(const QColor &one, const QColor &other);

bool isDark(const QPalette &palette);

/// `wanted`, made lighter or darker until it stands out from Base and Window by `ratio`.
QColor readable(const QColor &wanted, const QPalette &palette, double ratio);

QColor mix(const QColor &one, const QColor &other, double share);
/// The design colors for the light or dark theme; derived from the palette if the desktop chose its own.
DesignTokens tokens(const QPalette &palette = {});

QColor mutedText(const QPalette &palette); ///< secondary text, still kTextContrast
QColor hairline(const QPalette &palette); ///< separator lines; decorative only
QColor borderColor(const QPalette &palette); ///< border of inputs and buttons

} // namespace gordian::ui
