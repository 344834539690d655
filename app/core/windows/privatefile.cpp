// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/privatefile.h"

#include <QDir>
#include <QFile>

#include <windows.h>

namespace gordian {

// Accounts share no temp directory here, and links require an administrator.
bool isOwnedByOtherUser(const QString &)
{
    return false;
}

Result<void> makePrivateFile(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::WriteOnly | QIODevice::NewOnly)
        ? Result<void>()
        : failure(ErrorCode::FileNotWritable, file.errorString(), {{QStringLiteral("path"), path}});
}

Result<void> replaceAtomically(const QString &result, const QString &path)
{
    const auto native = [](const QString &name) { return QDir::toNativeSeparators(name).toStdWString(); };
    if (::MoveFileExW(native(result).c_str(), native(path).c_str(),
                      MOVEFILE_REPLACE_EXISTING | MOVEFILE_WRITE_THROUGH)
        != 0) {
        return {};
    }
    const DWORD problem = ::GetLastError();
    return failure(problem == ERROR_DISK_FULL ? ErrorCode::DiskFull : ErrorCode::FileNotWritable,
                   qt_error_string(int(problem)), {{QStringLiteral("path"), path}});
}

} // namespace gordian
