// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// How far one text is from being a typo of another. Pure, any thread.

#include <QMap>
#include <QStringList>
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

/// The candidate of which `name` is a misspelling. Empty if none is close enough, or if two are equally
/// close.
inline QString nearestName(const QString &name, const QStringList &candidates)
{
    constexpr qsizetype kMaxTypos = 2;
    constexpr qsizetype kLettersPerTypo = 4; // short names are all close to each other
    const auto lettersOf = [](const QString &text) -> QString {
        return text.toLower().remove(u'-').remove(u'_');
    };
    const QString letters = lettersOf(name);
    const qsizetype limit = std::min(kMaxTypos, name.size() / kLettersPerTypo);
    QMap<qsizetype, QStringList> byDistance;
    for (const QString &candidate : candidates) {
        const QString other = lettersOf(candidate);
        if (qAbs(other.size() - letters.size()) <= limit) {
            byDistance[editDistance(letters, other)].append(candidate);
        }
    }
    const bool isClear =
        !byDistance.isEmpty() && byDistance.firstKey() <= limit && byDistance.first().size() == 1;
    return isClear ? byDistance.first().first() : QString();
}

} // namespace gordian
