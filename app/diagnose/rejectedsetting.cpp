// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/rejectedsetting.h"

#include "core/text/editdistance.h"
#include "core/text/glob.h"

#include <algorithm>
#include <utility>

namespace gordian {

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
    const QString corrected = renamed.value(name, nearestName(name, candidates));
    if (corrected.isEmpty() || corrected == name) {
        return {};
    }
    return {{QStringLiteral("rejected"), name}, {QStringLiteral("corrected"), corrected}};
}

} // namespace gordian
