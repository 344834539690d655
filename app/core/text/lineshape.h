// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The shape of a log line: the line with every digit, and every character of a hex identifier (container ID,
// pod UID), replaced by '0'. Repeats of a message that differ only in times, PIDs, counts and containers have
// the same shape. Plain functions, any thread.

#include <QByteArrayView>

namespace gordian {

/// `shape` must be as large as `text`. Digits only.
void foldDigits(QByteArrayView text, char *shape);

/// Digits and identifiers: eight or more of 0-9 and a-f with no adjacent letter or digit, plus adjoining
/// groups of four between dashes. Some that look like words may be missed.
void foldIdentifiers(QByteArrayView text, char *shape);

/// Can lines of this shape differ in more than digits?
bool mayContainIdentifiers(QByteArrayView shape);
/// Overwrites every possible identifier with `mark`.
void markIdentifiers(QByteArrayView shape, char mark, char *marked);

} // namespace gordian
