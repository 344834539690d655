// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds the changes within lines of a single-file unified diff: one changed word in a long line of flags is
// hard to spot. Pure functions; any thread.

#include <QStringList>
#include <QVector>

namespace gordian::ui {

struct DiffPart {
    int line = 0; ///< of the diff, from 0
    bool isAdded = false; ///< else removed
    qsizetype from = 0; ///< in the line, after the +/-
    qsizetype length = 0; ///< 0: whole line added or removed
    friend bool operator==(const DiffPart &, const DiffPart &) = default;
};

/// One for each line that is added or removed, in their order.
QVector<DiffPart> diffParts(const QStringList &lines);

} // namespace gordian::ui
