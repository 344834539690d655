// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/untrustedfile.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>
#ifdef Q_OS_LINUX
#include <linux/magic.h>
#include <sys/vfs.h>
#endif

#include <cerrno>

namespace gordian {

namespace {

bool isInheritedFd(const QString &path)
{
    return path == QLatin1String("/dev/stdin") || path.startsWith(QLatin1String("/dev/fd/"))
        || path.startsWith(QLatin1String("/proc/self/fd/"));
}

/// Kernel pseudo-files report as regular, and some never reach EOF.
bool isOnPseudoFs([[maybe_unused]] int descriptor)
{
#ifdef Q_OS_LINUX
    struct statfs about = {};
    if (::fstatfs(descriptor, &about) != 0) {
        return false;
    }
    const auto type = static_cast<unsigned long>(about.f_type);
    return type == PROC_SUPER_MAGIC || type == SYSFS_MAGIC || type == DEBUGFS_MAGIC || type == TRACEFS_MAGIC;
#else
    return false;
#endif
}

/// `kind` is a key in report/phrases.cpp.
std::unexpected<Error> noFile(const QString &path, const char *kind, const char *detail)
{
    return failure(ErrorCode::FileNotReadable, QLatin1String(detail),
                   {{QStringLiteral("path"), path}, {QStringLiteral("bound"), QLatin1String(kind)}});
}

std::unexpected<Error> systemError(ErrorCode code, const QString &path)
{
    return failure(code, qt_error_string(errno), {{QStringLiteral("path"), path}});
}

/// Only open() must not block.
void clearNonBlocking(int descriptor)
{
    ::fcntl(descriptor, F_SETFL, ::fcntl(descriptor, F_GETFL) & ~O_NONBLOCK);
}

} // namespace

Result<void> openForReading(QFile &file)
{
    const QString path = file.fileName();
    const int descriptor =
        ::open(QFile::encodeName(path).constData(), O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
    if (descriptor < 0) {
        return systemError(errno == ENOENT ? ErrorCode::FileNotFound : ErrorCode::FileNotReadable, path);
    }
    struct stat about = {};
    ::fstat(descriptor, &about);
    const bool isDirectory = S_ISDIR(about.st_mode);
    const bool isRegular = S_ISREG(about.st_mode) && !isOnPseudoFs(descriptor);
    if (isDirectory || (!isRegular && !isInheritedFd(path))) {
        ::close(descriptor);
        return isDirectory ? noFile(path, "directory", "is a directory")
                           : noFile(path, "special", "not a regular file");
    }
    clearNonBlocking(descriptor);
    const bool isOpen = file.open(descriptor, QIODevice::ReadOnly, QFileDevice::AutoCloseHandle);
    return isOpen ? Result<void>() : systemError(ErrorCode::FileNotReadable, path);
}

Result<void> openForAppending(QFile &device)
{
    const QString path = device.fileName();
    const int descriptor =
        ::open(QFile::encodeName(path).constData(), O_WRONLY | O_APPEND | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
    if (descriptor < 0) {
        const bool isUnread = errno == ENXIO; // fifo(7)
        auto failed = systemError(ErrorCode::FileNotWritable, path);
        if (isUnread) {
            failed.error().context.insert(QStringLiteral("bound"), QStringLiteral("unread"));
        }
        return failed;
    }
    clearNonBlocking(descriptor);
    // Not QIODevice::Append: that seeks, which no pipe can.
    const bool isOpen =
        device.open(descriptor, QIODevice::WriteOnly | QIODevice::Unbuffered, QFileDevice::AutoCloseHandle);
    return isOpen ? Result<void>() : systemError(ErrorCode::FileNotWritable, path);
}

} // namespace gordian
