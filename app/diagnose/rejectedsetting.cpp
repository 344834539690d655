// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/rejectedsetting.h"

#include "core/text/editdistance.h"
#include "core/text/glob.h"

#include <algorithm>
#include <utility>

namespace gordian {

namespace {

constexpr qsizetype kMaxTypos = 2;
constexpr qsizetype kLettersPerTypo = 4; // short names are all close to each other

QString lettersOf(const QString &name)
{
    return name.toLower().remove(u'-').remove(u'_');
}

/// Empty if none is close enough, or if two are equally close.
QString nearest(const QString &name, const QStringList &candidates)
{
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

} // namespace

QMap<QString, QString> classifyRejected(const QVector<SettingTable> &tables, const QString &probe,
                                        QString name)
{
    while (name.startsWith(u'-')) {
        name.remove(0, 1);
    }
    QStringList candidates;
    QMap<QString, QString> renamed;
    for (const SettingTable &table : tables) {
        if (!anyGlobMatches(table.in, probe)) {
            continue;
        }
        if (table.obsolete.contains(name)) {
            return {{QStringLiteral("obsolete"), name}};
        }
        // Older versions still accept the obsolete names.
        candidates += table.known + table.obsolete;
        renamed.insert(table.renamed);
    }
    candidates.removeDuplicates();
    const QString corrected = renamed.value(name, nearest(name, candidates));
    if (corrected.isEmpty() || corrected == name) {
        return {};
    }
    return {{QStringLiteral("rejected"), name}, {QStringLiteral("corrected"), corrected}};
}

} // namespace gordian
