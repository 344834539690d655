// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/foreignfile.h"

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <utility>

namespace gordian {

namespace {

bool isHandedOver(const QString &path)
{
    return path == QLatin1String("/dev/stdin") || path.startsWith(QLatin1String("/dev/fd/"))
        || path.startsWith(QLatin1String("/proc/self/fd/"));
}

/// The kernel's own files call themselves regular, and some have no end.
bool isOfKernel(int descriptor)
{
    struct statfs about = {};
    if (::fstatfs(descriptor, &about) != 0) {
        return false;
    }
    const auto type = static_cast<unsigned long>(about.f_type);
    return type == PROC_SUPER_MAGIC || type == SYSFS_MAGIC || type == DEBUGFS_MAGIC || type == TRACEFS_MAGIC;
}

/// `kind` is a word of report/phrases.cpp.
tl::unexpected<Error> noFile(const QString &path, const char *kind, const char *detail)
{
    return failure(ErrorCode::FileNotReadable, QLatin1String(detail),
                   {{QStringLiteral("path"), path}, {QStringLiteral("bound"), QLatin1String(kind)}});
}

tl::unexpected<Error> systemError(ErrorCode code, const QString &path)
{
    return failure(code, qt_error_string(errno), {{QStringLiteral("path"), path}});
}

/// Only opening was not to wait.
void letWait(int descriptor)
{
    ::fcntl(descriptor, F_SETFL, ::fcntl(descriptor, F_GETFL) & ~O_NONBLOCK);
}

/// Without a mark, too, text that is mostly Latin shows: every second byte of it is zero.
std::optional<QStringConverter::Encoding> encodingOf(const QByteArray &start)
{
    const auto marked = QStringConverter::encodingForData(start);
    constexpr qsizetype kLooked = 4096;
    qsizetype zeros[2] = {0, 0};
    const qsizetype size = std::min(kLooked, start.size());
    for (qsizetype i = 0; i < size; ++i) {
        zeros[i % 2] += start.at(i) == '\0' ? 1 : 0;
    }
    const auto isEverySecond = [&](qsizetype here, qsizetype there) { return there == 0 && 4 * here > size; };
    return marked                           ? marked
        : isEverySecond(zeros[1], zeros[0]) ? std::optional(QStringConverter::Utf16LE)
        : isEverySecond(zeros[0], zeros[1]) ? std::optional(QStringConverter::Utf16BE)
                                            : std::nullopt;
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
    const bool isFolder = S_ISDIR(about.st_mode);
    const bool isRegular = S_ISREG(about.st_mode) && !isOfKernel(descriptor);
    if (isFolder || (!isRegular && !isHandedOver(path))) {
        ::close(descriptor);
        return isFolder ? noFile(path, "folder", "is a folder") : noFile(path, "special", "no regular file");
    }
    letWait(descriptor);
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
            failed.value().context.insert(QStringLiteral("bound"), QStringLiteral("unread"));
        }
        return failed;
    }
    letWait(descriptor);
    // Not QIODevice::Append: that seeks, which no pipe can.
    const bool isOpen =
        device.open(descriptor, QIODevice::WriteOnly | QIODevice::Unbuffered, QFileDevice::AutoCloseHandle);
    return isOpen ? Result<void>() : systemError(ErrorCode::FileNotWritable, path);
}

QByteArray Utf8Text::take(const QByteArray &block)
{
    if (!std::exchange(m_hasBegun, true)) {
        const auto encoding = encodingOf(block);
        if (encoding == QStringConverter::Utf8) {
            return block.mid(3);
        }
        if (encoding) {
            m_decoder.emplace(*encoding);
        }
    }
    return m_decoder ? QString(m_decoder->decode(block)).toUtf8() : block;
}

} // namespace gordian
