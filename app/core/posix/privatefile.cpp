// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/privatefile.h"

#include "core/system.h"

#include <QFile>
#include <QFileInfo>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

namespace gordian {

namespace {

Error systemError(const QString &path)
{
    return Error{errno == ENOSPC || errno == EDQUOT ? ErrorCode::DiskFull : ErrorCode::FileNotWritable,
                 qt_error_string(errno),
                 {{QStringLiteral("path"), path}}};
}

bool synced(const QString &path)
{
    const int descriptor = ::open(QFile::encodeName(path).constData(), O_RDONLY | O_CLOEXEC);
    const bool done = descriptor >= 0 && ::fsync(descriptor) == 0;
    if (descriptor >= 0) {
        ::close(descriptor);
    }
    return done;
}

} // namespace

bool isOwnedByOtherUser(const QString &path)
{
    struct stat entry = {};
    struct stat directory = {};
    // Under sudo another account owns the terminal too.
    return ::lstat(QFile::encodeName(path).constData(), &entry) == 0 && entry.st_uid != ::geteuid()
        && entry.st_uid != 0 && !S_ISCHR(entry.st_mode)
        && ::stat(QFile::encodeName(QFileInfo(path).absolutePath()).constData(), &directory) == 0
        && ((directory.st_mode & (S_IWGRP | S_IWOTH)) != 0 || directory.st_uid != entry.st_uid);
}

Result<void> makePrivateFile(const QString &path)
{
    // O_EXCL: never follow a planted symlink or mistake another user's file for ours.
    const int descriptor =
        ::open(QFile::encodeName(path).constData(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (descriptor < 0) {
        return std::unexpected(systemError(path));
    }
    ::close(descriptor);
    return {};
}

Result<void> replaceAtomically(const QString &result, const QString &path)
{
    if (!synced(result)
        || std::rename(QFile::encodeName(result).constData(), QFile::encodeName(path).constData()) != 0) {
        return std::unexpected(systemError(path));
    }
    // The file is already in place: a failed directory sync only risks losing the new name on power loss.
    syncDirectory(QFileInfo(path).absolutePath());
    return {};
}

} // namespace gordian
