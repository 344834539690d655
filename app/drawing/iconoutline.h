// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads the line icons in resources/icons as paths. Reports cannot use Qt SVG, which is not built for every
// platform. Any thread.

#include <QPainterPath>

namespace gordian {

/// On a 16 by 16 grid, to be stroked. Empty if there is no such icon.
QPainterPath iconOutline(const QString &name);
/// SVG path data with lines, cubic curves and circular arcs. Stops at anything else.
QPainterPath svgOutline(const QString &data);

} // namespace gordian
