// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/config/sshrules.h"

#include "core/text/glob.h"
#include "transport/config/hostpattern.h"

namespace gordian {

namespace {

// Keep unknown names: a newer libssh may support them.
QStringList namedBy(const QStringList &patterns, const QStringList &known)
{
    QStringList names;
    for (const QString &pattern : patterns) {
        if (!isGlob(pattern)) {
            names.append(pattern);
            continue;
        }
        for (const QString &name : known) {
            if (matchesPatternList(name, {pattern})) {
                names.append(name);
            }
        }
    }
    return names;
}

} // namespace

QStringList allowedAlgorithms(const QString &list, const QStringList &usual, const QStringList &known)
{
    const QChar sign = list.isEmpty() ? QChar() : list.at(0);
    const bool isChange = sign == QLatin1Char('+') || sign == QLatin1Char('-') || sign == QLatin1Char('^');
    const QStringList patterns = list.mid(isChange ? 1 : 0).split(QLatin1Char(','), Qt::SkipEmptyParts);
    QStringList allowed = usual;
    if (sign == QLatin1Char('-')) {
        allowed.removeIf([&](const QString &name) { return matchesPatternList(name, patterns); });
    } else if (sign == QLatin1Char('+')) {
        allowed += namedBy(patterns, known);
    } else if (sign == QLatin1Char('^')) {
        allowed = namedBy(patterns, known) + usual;
    } else if (!list.isEmpty()) {
        allowed = namedBy(patterns, known);
    }
    allowed.removeDuplicates();
    return allowed;
}

} // namespace gordian
