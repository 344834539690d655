// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/system.h"

#include <QDir>

#include <io.h>
#include <windows.h>

namespace gordian {

namespace {

HANDLE handleOf(QFile &file)
{
    return reinterpret_cast<HANDLE>(::_get_osfhandle(file.handle()));
}

QString below(const char *variable, const char *rest)
{
    return QDir::fromNativeSeparators(qEnvironmentVariable(variable)) + QLatin1String(rest);
}

} // namespace

// In lower case, as Microsoft's ssh sends it.
QString localAccount()
{
    return qEnvironmentVariable("USERNAME").toLower();
}

qint64 localUserId()
{
    return 0;
}

void setPrivateUmask()
{
}

QString systemSshDirectory()
{
    return below("ProgramData", "/ssh");
}

QString hostsFile()
{
    return below("SystemRoot", "/System32/drivers/etc/hosts");
}

// Locked ranges block other readers, so lock a byte far past the end.
bool lockExclusive(QFile &file)
{
    OVERLAPPED place = {};
    place.OffsetHigh = MAXLONG;
    return ::LockFileEx(handleOf(file), LOCKFILE_EXCLUSIVE_LOCK | LOCKFILE_FAIL_IMMEDIATELY, 0, 1, 0, &place)
        != 0;
}

bool syncFile(QFile &file)
{
    return ::FlushFileBuffers(handleOf(file)) != 0;
}

// NTFS journals file names.
void syncDirectory(const QString &)
{
}

bool awaitInput(int, int)
{
    return true;
}

std::chrono::milliseconds cpuTime(std::thread::native_handle_type thread)
{
    FILETIME unused = {};
    FILETIME kernel = {};
    FILETIME user = {};
    ::GetThreadTimes(thread, &unused, &unused, &kernel, &user);
    const auto ticks = [](const FILETIME &time) {
        return qint64(time.dwHighDateTime) << 32 | time.dwLowDateTime;
    };
    constexpr int kTicksPerMillisecond = 10'000;
    return std::chrono::milliseconds{(ticks(kernel) + ticks(user)) / kTicksPerMillisecond};
}

void setIdlePriority(std::thread::native_handle_type thread)
{
    ::SetThreadPriority(thread, THREAD_PRIORITY_IDLE);
}

} // namespace gordian
