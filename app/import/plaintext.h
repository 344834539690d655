// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Restores pasted text to the original output by removing formatting from terminals, web pages, editors and
// email. Pure functions; any thread.

#include <QByteArray>

namespace gordian {

/// Removes colors, HTML entities, typographic quotes, quote markers, line numbers, Markdown around a line,
/// and fixed-width line wrapping. Other text is returned unchanged.
QByteArray plainText(const QByteArray &pasted);

} // namespace gordian
