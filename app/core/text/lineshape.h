// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The shape of a log line: the line with every digit replaced by '0'. Repeats of a message that differ only
// in times, PIDs and counts have the same shape. Plain function, any thread.

#include <QByteArrayView>

namespace gordian {

/// `shape` must be as large as `text`.
void foldDigits(QByteArrayView text, char *shape);

} // namespace gordian
