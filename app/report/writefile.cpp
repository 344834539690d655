// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/report.h"

#include "core/untrustedfile.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFileInfo>
#include <QSaveFile>
#include <QStandardPaths>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <iterator>

namespace gordian {

namespace {

constexpr qint64 kBlock = 256 * 1024;

/// Uses markers present in all report versions: the HTML generator, the JSON schema, the PDF creator in
/// UTF-16, the iCalendar product ID, the Markdown footer.
bool isGordianFile(QFile &file)
{
    static const struct {
        QByteArray start;
        QByteArray mark;
    } kinds[] = {{"<!DOCTYPE html>", R"(<meta name="generator" content="Gordian )"},
                 {"{", R"("schema": "gordian.)"},
                 {"BEGIN:VCALENDAR", "\nPRODID:-//Gordian//"},
                 {"%PDF", QByteArray("\0G\0o\0r\0d\0i\0a\0n\0 ", 16)}};
    QByteArray read = file.read(kBlock);
    const auto *const kind = std::find_if(std::begin(kinds), std::end(kinds),
                                          [&](const auto &each) { return read.startsWith(each.start); });
    if (kind == std::end(kinds)) {
        file.seek(std::max(qint64(0), file.size() - kBlock));
        return file.readAll().contains(" \xc2\xb7 Gordian ");
    }
    while (!read.contains(kind->mark) && !file.atEnd()) {
        read = read.right(kind->mark.size()) + file.read(kBlock);
    }
    return read.contains(kind->mark);
}

/// resources/docs/reference/case-format.md: an SQLite file with our application ID.
bool isCaseFile(const QString &path)
{
    QFile file(path);
    const QByteArray start = file.open(QIODevice::ReadOnly) ? file.read(72) : QByteArray();
    return start.startsWith("SQLite format 3") && start.endsWith("GORD");
}

/// Missing or empty files qualify.
bool mayBeReplaced(const QString &path)
{
    QFile file(path);
    return !file.exists() || file.size() == 0 || (file.open(QIODevice::ReadOnly) && isGordianFile(file));
}

Error writeError(const QFileDevice &file, const QString &path)
{
    const ErrorCode code =
        file.error() == QFileDevice::ResourceError ? ErrorCode::DiskFull : ErrorCode::FileNotWritable;
    return {code, file.errorString(), {{QStringLiteral("path"), path}}};
}

/// When the disk fills up, one call does a short write and only the next one reports the error.
bool writeAll(QFileDevice &file, const QByteArray &bytes)
{
    qint64 written = 0;
    while (written < bytes.size()) {
        const qint64 more = file.write(bytes.constData() + written, bytes.size() - written);
        if (more <= 0) {
            return false;
        }
        written += more;
    }
    return true;
}

/// Also for /dev/stdout, whatever its target: it has other writers.
Result<void> writeToDevice(const QString &path, const QByteArray &bytes)
{
    QFile device(path);
    if (auto opened = openForAppending(device); !opened) {
        return opened;
    }
    return writeAll(device, bytes) ? Result<void>{} : std::unexpected(writeError(device, path));
}

/// Renaming would replace a device or pipe with a file: root could replace /dev/null.
bool isDevice(const QString &path)
{
    const QFileInfo there(path);
    return (path.startsWith(QLatin1String("/dev/")) && there.isSymLink())
        || (there.exists() && !there.isFile() && !there.isDir());
}

Result<void> checkOverwrite(const QString &path)
{
    if (!QFileInfo(path).isFile() || mayBeReplaced(path)) {
        return {};
    }
    Error error{ErrorCode::UnrelatedFile, path, {{QStringLiteral("path"), path}}};
    if (isCaseFile(path)) {
        error.context.insert(QStringLiteral("bound"), QStringLiteral("case"));
    }
    return std::unexpected(error);
}

/// One digest per line, of the latest exports. They are not in the files themselves, because not every format
/// has a place for one. Losing them costs only a needless copy.
QString exportDigestsPath()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation)
        + QStringLiteral("/gordian/export-digests");
}

QByteArray exportDigests()
{
    QFile file(exportDigestsPath());
    return openForReading(file).transform([&] { return file.readAll(); }).value_or(QByteArray());
}

QByteArray digestLineOf(const QByteArray &bytes)
{
    return QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex() + '\n';
}

void rememberExport(const QByteArray &bytes)
{
    constexpr qsizetype kMaxDigests = 2000;
    const QByteArray line = digestLineOf(bytes);
    QDir().mkpath(QFileInfo(exportDigestsPath()).path());
    std::ignore = writeFile(exportDigestsPath(),
                            (exportDigests().replace(line, "") + line).right(kMaxDigests * line.size()),
                            OverwritePolicy::Anything);
}

/// Whether replacing the file with `bytes` loses nothing of the user's.
bool isUntouchedExport(const QString &path, const QByteArray &bytes)
{
    constexpr qint64 kMaxExportBytes = qint64(512) * 1024 * 1024;
    QFile file(path);
    const auto there = openForReading(file).and_then([&] { return readAtMost(file, kMaxExportBytes); });
    return there && (*there == bytes || exportDigests().contains(digestLineOf(*there)));
}

} // namespace

Result<QString> exportFile(const QString &path, const QByteArray &bytes, OverwritePolicy replacing)
{
    if (isOwnedByOtherUser(path) || isDevice(path)) {
        return writeFile(path, bytes, replacing).transform([] { return QString(); });
    }
    const QFileInfo there(path);
    const bool mustKeep = there.isFile() && there.size() > 0 && !isUntouchedExport(path, bytes);
    return (replacing == OverwritePolicy::GordianFilesOnly ? checkOverwrite(path) : Result<void>())
        .and_then([&] { return mustKeep ? keepBeside(path) : QString(); })
        .and_then([&](const QString &kept) -> Result<QString> {
            if (const auto written = writeFile(path, bytes, OverwritePolicy::Anything); !written) {
                if (mustKeep) {
                    QFile::remove(kept); // the original is intact
                }
                return std::unexpected(written.error());
            }
            rememberExport(bytes);
            return kept;
        });
}

Result<void> mayWriteFile(const QString &path)
{
    if (isOwnedByOtherUser(path)) {
        return failure(ErrorCode::UnrelatedFile, path, {{QStringLiteral("path"), path}});
    }
    if (isDevice(path)) {
        return {}; // checking would open it
    }
    const QFileInfo there(path);
    const QFileInfo directory(there.absolutePath());
    const int reason = there.isDir()                   ? EISDIR
        : !directory.isDir()                           ? ENOENT
        : there.isWritable() || directory.isWritable() ? 0
                                                       : EACCES;
    return reason == 0 ? checkOverwrite(path)
                       : failure(ErrorCode::FileNotWritable, QString::fromLocal8Bit(std::strerror(reason)),
                                 {{QStringLiteral("path"), path}});
}

Result<void> writeFile(const QString &path, const QByteArray &bytes, OverwritePolicy replacing)
{
    if (isOwnedByOtherUser(path)) {
        return failure(ErrorCode::UnrelatedFile, path, {{QStringLiteral("path"), path}});
    }
    if (isDevice(path)) {
        return writeToDevice(path, bytes);
    }
    if (const auto kept =
            replacing == OverwritePolicy::GordianFilesOnly ? checkOverwrite(path) : Result<void>();
        !kept) {
        return kept;
    }
    QSaveFile file(path);
    // Write in place if the file is writable but its directory does not allow new files.
    file.setDirectWriteFallback(true);
    // Set before writing any data, and also over a world-readable file, whose mode would be inherited.
    if (!file.open(QIODevice::WriteOnly | QIODevice::Unbuffered) || !file.setPermissions(kOwnerOnly)
        || !writeAll(file, bytes) || !file.commit()) {
        return std::unexpected(writeError(file, path));
    }
    return {};
}

} // namespace gordian
