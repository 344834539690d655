// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/requiredpaths.h"

#include "guard/executables.h"
#include "guard/referencedpaths.h"

#include <QRegularExpression>
#include <QStringList>

namespace gordian {

namespace {

QStringList pathsInCommand(const QString &shell)
{
    // Skips root-owned kernel filesystems, except world-writable /dev/shm.
    static const QRegularExpression place(QStringLiteral(
        R"re((?<![\w/.*?\])}\\:-])/(?!(?:proc|sys|dev(?!/shm))(?:/|\b))[\w.][\w.*?+\[\]!@%=,-]*)re"
        R"re((?:/[\w.*?\[][\w.*?+\[\]!@%=,-]*)*)re"));
    QStringList places;
    const QString text = expandDirectories(shell);
    for (auto found = place.globalMatch(text); found.hasNext();) {
        places.append(found.next().captured(0));
    }
    return places;
}

} // namespace

QByteArray neededBy(const QString &shell)
{
    QStringList needed;
    const QChar kind = loadsKubeconfig(shell) ? u'k' : u'r';
    for (const QString &path : pathsInCommand(shell)) {
        needed.append(kind + path);
    }
    for (const QString &name : namesIn(shell)) {
        needed.append(u'x' + name);
    }
    for (const QString &path : literalPathsIn(shell)) {
        needed.append(u'p' + path);
    }
    needed.removeDuplicates();
    needed.sort();
    return needed.join(QLatin1Char(' ')).toUtf8();
}

} // namespace gordian
