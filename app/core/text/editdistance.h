// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// How far one text is from being a typo of another. Pure, any thread.

#include <QString>
#include <QVector>

#include <algorithm>
#include <numeric>
#include <utility>

namespace gordian {

/// The fewest insertions, deletions and replacements of a letter. Takes quadratic time.
inline qsizetype editDistance(const QString &from, const QString &to)
{
    QVector<qsizetype> row(to.size() + 1);
    std::iota(row.begin(), row.end(), 0);
    for (const QChar letter : from) {
        qsizetype diagonal = row[0]++;
        for (qsizetype i = 1; i < row.size(); ++i) {
            const qsizetype replaced = diagonal + (letter == to.at(i - 1) ? 0 : 1);
            diagonal = std::exchange(row[i], std::min({replaced, row[i] + 1, row[i - 1] + 1}));
        }
    }
    return row.last();
}

} // namespace gordian
