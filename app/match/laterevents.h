// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Finds the errors in a text that a later success of the same object has ended. A pure function; any thread;
// the text is untrusted.

#include "knowledge/rules.h"

#include <QMap>

namespace gordian {

class SignaturePatterns;

/// For each such line (1-based), the index in `errorPatterns` of the success whose `clears` matches it.
/// `patterns` are those of `errorPatterns`. The object is the group `name`; without one, it is that of the
/// table, as in `kubectl describe`. Events are ordered by their age, and other lines as they stand.
QMap<int, qsizetype> clearedLines(const QByteArray &text, const QVector<ErrorPattern> &errorPatterns,
                                  const SignaturePatterns &patterns);

} // namespace gordian
