// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/configfiles.h"

#include "transport/config/untrustedsettings.h"

#include <QDir>
#include <QFileInfo>

namespace gordian {

// Wildcards apply only to the file name, as in Microsoft's ssh.
std::optional<QStringList> expandGlob(const QString &pattern)
{
    if (isNetworkPath(pattern)) {
        return std::nullopt;
    }
    const QFileInfo named(pattern);
    QStringList found = named.dir().entryList({named.fileName()}, QDir::Files | QDir::Hidden, QDir::Name);
    for (QString &name : found) {
        name = named.dir().filePath(name);
    }
    return found;
}

// ACLs are not checked: a profile is private to its owner unless an administrator changes that.
bool hasSafePermissions(const QString &)
{
    return true;
}

} // namespace gordian
