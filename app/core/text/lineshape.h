// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The shape of a log line: the line with every digit replaced by '0'. Repeats of a message that differ only
// in times, PIDs and counts have the same shape. Also line numbers. Plain functions, any thread.

#include <QByteArrayView>

namespace gordian {

/// `shape` must be as large as `text`.
void foldDigits(QByteArrayView text, char *shape);

/// The 1-based line of `text` that holds the byte at `offset`, which is clamped to the text.
int lineNumberAt(QByteArrayView text, qsizetype offset);

} // namespace gordian
