// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The window stylesheet: frames, corners and padding only, with all colors taken from the palette. Pure
// function.

#include <QPalette>
#include <QString>

namespace gordian::ui {

QString styleSheetFor(const QPalette &palette);

} // namespace gordian::ui
