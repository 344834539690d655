// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/textsource.h"

#include "core/privatefile.h"
#include "core/system.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

namespace gordian {

namespace {

constexpr qsizetype kBlock = 1024 * 1024;
// A transcript has two waves of at most 48 MiB each.
constexpr qsizetype kMaxFullTextBytes = 128 * 1024 * 1024;
constexpr int kMaxSeconds = 60; // from the first byte: until then, the user may be typing a password

} // namespace

Result<void> TextSource::open()
{
    if (m_path != QLatin1String("-")) {
        if (auto opened = openForReading(m_file); !opened) {
            return opened;
        }
    } else if (!m_file.open(STDIN_FILENO, QIODevice::ReadOnly)) {
        return failure(ErrorCode::FileNotReadable, m_file.errorString(), {{QStringLiteral("path"), name()}});
    }
    struct stat about = {};
    // Stdin may be a kernel pseudo-file: these are regular files of size 0, and some never end.
    m_isStream = ::fstat(m_file.handle(), &about) != 0 || !S_ISREG(about.st_mode) || about.st_size == 0;
    return about.st_size > kMaxTextSize
        ? std::unexpected(tooLarge(name(), QStringLiteral("bytes"), kMaxTextSize))
        : Result<void>();
}

QString TextSource::name() const
{
    return m_path == QLatin1String("-") ? QStringLiteral("/dev/stdin") : m_path;
}

/// False on timeout.
bool TextSource::waitForMore() const
{
    const qint64 left = m_end.remainingTime(); // -1: forever
    return left != 0 && awaitInput(m_file.handle(), static_cast<int>(left));
}

Result<QByteArray> TextSource::rest()
{
    QByteArray text;
    auto block = next();
    for (; block && !block->isEmpty(); block = next()) {
        text += *block;
        if (text.size() > kMaxFullTextBytes) {
            return std::unexpected(tooLarge(name(), QStringLiteral("bytes"), kMaxFullTextBytes));
        }
    }
    return block.transform([&](const QByteArray &) { return text; });
}

Result<QByteArray> TextSource::next()
{
    QByteArray block(kBlock, Qt::Uninitialized);
    qsizetype filled = 0;
    while (filled < kBlock) {
        if (!waitForMore()) {
            return std::unexpected(tooLarge(name(), QStringLiteral("seconds"), kMaxSeconds));
        }
        const ssize_t got = ::read(m_file.handle(), block.data() + filled, unsigned(kBlock - filled));
        if (got < 0 && errno == EBADF) { // main() leaves a missing stdin this way
            return failure(ErrorCode::FileNotReadable, {},
                           {{QStringLiteral("bound"), QStringLiteral("silent")}});
        }
        if (got < 0 && errno != EINTR) {
            return failure(ErrorCode::FileNotReadable, qt_error_string(errno),
                           {{QStringLiteral("path"), name()}});
        }
        if (got == 0) {
            break;
        }
        filled += std::max<ssize_t>(got, 0);
        // No timeout for interactive input.
        if (m_isStream && m_end.isForever() && ::isatty(m_file.handle()) == 0) {
            m_end.setRemainingTime(kMaxSeconds * 1000);
        }
    }
    m_read += filled;
    if (m_read > kMaxTextSize) { // a file may grow while it is read
        return std::unexpected(tooLarge(name(), QStringLiteral("bytes"), kMaxTextSize));
    }
    block.truncate(filled);
    return m_text.take(block);
}

} // namespace gordian
