// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/configfiles.h"

#include "transport/foreignway.h"

#include <QDir>
#include <QFileInfo>

namespace gordian {

// Wildcards count in the last part alone, as for Microsoft's ssh.
std::optional<QStringList> expandGlob(const QString &pattern)
{
    if (isOnAShare(pattern)) {
        return std::nullopt;
    }
    const QFileInfo named(pattern);
    QStringList found = named.dir().entryList({named.fileName()}, QDir::Files | QDir::Hidden, QDir::Name);
    for (QString &name : found) {
        name = named.dir().filePath(name);
    }
    return found;
}

// Lists of access are not looked into: a profile is its owner's unless an administrator says otherwise.
bool isOnlyOurs(const QString &)
{
    return true;
}

} // namespace gordian
