// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "casefile/database/caselock.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

#include <cerrno>
#include <cstring>

namespace gordian {

namespace {

/// Such files are removed as stale. Ours are known by their first bytes:
/// https://www.sqlite.org/fileformat2.html
QString untrustedSiblingFile(const QString &path)
{
    static const std::pair<const char *, const char *> beginnings[] = {
        {".lock", R"(^\d+\n.*\n.*\n[\da-f-]*\n)"},
        {"-wal", R"(^\x37\x7f\x06)"},
        {"-journal", R"(^\xd9\xd5\x05|^\0{8})"},
        {"-shm", R"(^\x18\xe2\x2d|^\0)"}};
    for (const auto &[suffix, beginning] : beginnings) {
        QFile file(path + QLatin1String(suffix));
        if (QFileInfo(file).isFile() && file.size() > 0 && file.open(QIODevice::ReadOnly)
            && !QString::fromLatin1(file.read(512)).contains(QRegularExpression(QLatin1String(beginning)))) {
            return file.fileName();
        }
        if (file.isOpen() && QLatin1String(suffix) == QLatin1String(".lock")) {
            break; // a case is or was open here, and closing SQLite's files would release its locks on them
        }
    }
    return {};
}

} // namespace

Result<CaseLock> acquireLockFor(const QString &path)
{
    if (const QString foreign = untrustedSiblingFile(path); !foreign.isEmpty()) {
        return failure(ErrorCode::UnrelatedFile, foreign, {{QStringLiteral("path"), foreign}});
    }
    auto lock = std::make_unique<QLockFile>(path + QStringLiteral(".lock"));
    lock->setStaleLockTime(0); // age alone proves nothing: a case may be open for days
    if (lock->tryLock()) {
        return lock;
    }
    if (lock->error() != QLockFile::LockFailedError) {
        const bool hasDirectory = QFileInfo(path).absoluteDir().exists();
        const bool isFull = hasDirectory && lock->error() == QLockFile::UnknownError;
        return failure(isFull ? ErrorCode::DiskFull : ErrorCode::FileNotWritable,
                       QString::fromLocal8Bit(std::strerror(hasDirectory ? EACCES : ENOENT)),
                       {{QStringLiteral("path"), path}});
    }
    qint64 process = 0;
    QString host;
    QString program;
    const bool isNamed = lock->getLockInfo(&process, &host, &program);
    // The process was killed before it wrote its name; a live one would also have the file locked.
    if (!isNamed && lock->removeStaleLockFile() && lock->tryLock()) {
        return lock;
    }
    return failure(ErrorCode::InUse, path,
                   {{QStringLiteral("path"), path},
                    {QStringLiteral("process"), QString::number(process)},
                    {QStringLiteral("holder"), QStringLiteral("%1 (%2)").arg(program).arg(process)}});
}

} // namespace gordian
