// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// UI spacing, all on a 4 px grid. Device-independent pixels.

namespace gordian::ui {

inline constexpr int kSpaceXs = 4; ///< between a shape and its text
inline constexpr int kSpaceSm = 8; ///< between related items
inline constexpr int kSpaceMd = 12; ///< inside a card
inline constexpr int kSpaceLg = 16; ///< between groups
inline constexpr int kSpaceXl = 24; ///< page margin

inline constexpr int kCompactWidth = 1280; ///< a narrower window uses the compact layouts
inline constexpr int kTextColumn = 760; ///< longer lines are hard to read

} // namespace gordian::ui
