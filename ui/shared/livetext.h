// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <functional>

namespace gordian::ui {

/// Writes a text in the current language. It is kept and called again after a language switch, so it captures
/// values, not references to locals. GUI thread.
using LiveText = std::function<QString()>;

} // namespace gordian::ui
