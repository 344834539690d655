// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "casefile/casestore.h"

#include "casefile/casepack.h"
#include "casefile/database/casedatabase.h"
#include "casefile/database/casedatabasereader.h"
#include "casefile/jsonreport.h"
#include "core/privatefile.h"
#include "core/untrustedfile.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QtEndian>

#include <algorithm>

namespace gordian {

namespace {

// A report embeds its case packed to a tenth of its size; base64 adds a third.
constexpr qint64 kMaxCaseFileBytes = qint64(256) * 1024 * 1024;
constexpr qint64 kMaxDamagedFileBytes = qint64(1024) * 1024 * 1024;
constexpr int kPeekedBytes = 1024;
constexpr qint64 kSearchedBytes = 1024 * 1024;

Result<QByteArray> decoded(const QByteArray &base64)
{
    const auto bytes = QByteArray::fromBase64Encoding(base64, QByteArray::AbortOnBase64DecodingErrors);
    return bytes ? Result<QByteArray>(*bytes) : failure(ErrorCode::Malformed, QStringLiteral("base64"));
}

std::unexpected<Error> cutOff()
{
    return failure(ErrorCode::Malformed, QStringLiteral("truncated"),
                   {{QStringLiteral("bound"), QStringLiteral("cut")}});
}

std::unexpected<Error> reportWithoutCase()
{
    return failure(ErrorCode::NotAGordianFile, {}, {{QStringLiteral("bound"), QStringLiteral("caseless")}});
}

bool isHtmlReport(const QByteArray &start)
{
    return start.contains(R"(<meta name="generator" content="Gordian )");
}

/// The data block that renderHtml() writes. Text from a node cannot hold one: its '<' is escaped.
Result<Case> fromHtml(const QByteArray &page)
{
    const qsizetype block = page.indexOf(QByteArray("<script type=\"") + kEmbeddedCaseType + '"');
    const qsizetype start = block < 0 ? -1 : page.indexOf('>', block);
    const qsizetype end = start < 0 ? -1 : page.indexOf("</script>", start);
    if (end < 0) {
        return block >= 0                           ? cutOff()
            : isHtmlReport(page.left(kPeekedBytes)) ? reportWithoutCase()
                                                    : failure(ErrorCode::NotAGordianFile);
    }
    QByteArray base64 = page.mid(start + 1, end - start - 1);
    base64.replace('\n', "").replace('\r', "");
    const auto packed = decoded(base64);
    return packed ? unpackCase(*packed) : std::unexpected(packed.error());
}

Result<Case> fromJson(const QByteArray &text)
{
    const auto packed = packedCaseIn(text);
    return packed && packed->isEmpty() ? reportWithoutCase() : packed.and_then(decoded).and_then(unpackCase);
}

Result<Case> fromDatabase(const QString &path)
{
    const auto database = CaseDatabase::open(path, CaseDatabase::Mode::ReadOnly);
    return database ? readCase(**database) : std::unexpected(database.error());
}

/// A process still writing the case replaces the file periodically; one opened at that moment no longer
/// matches the WAL.
Result<Case> fromLiveDatabase(const QString &path)
{
    constexpr int kTries = 5;
    Result<Case> read;
    for (int i = 0; i < kTries; ++i) {
        const QDateTime before = QFileInfo(path).lastModified();
        read = fromDatabase(path);
        if (read || QFileInfo(path).lastModified() == before) {
            break;
        }
    }
    return read;
}

/// Logs can be long and also start with "{" or "<", so search in blocks, up to the text size limit.
bool holds(QFile &file, const QByteArray &words)
{
    QByteArray block;
    while (!file.atEnd() && file.pos() < kMaxTextSize) {
        const QByteArray more = file.read(kSearchedBytes);
        block = block.right(words.size()) + more;
        if (more.isEmpty() || block.contains(words)) {
            return !more.isEmpty();
        }
    }
    return false;
}

/// Detects a report truncated before its case: `start` matches a report, but the trailer is missing.
bool isTruncatedReport(QFile &file, const QByteArray &start)
{
    constexpr qint64 kTailLength = 64;
    const bool isPage = isHtmlReport(start);
    const bool isJson =
        start.startsWith("{\n    \"appliedFixes\": [") || start.startsWith("{\n    \"anonymized\": ");
    return (isPage || isJson) && file.seek(std::max(qint64(0), file.size() - kTailLength))
        && !file.readAll().trimmed().endsWith(isPage ? "</html>" : "\n}");
}

/// Uses the page count in the header (https://www.sqlite.org/fileformat2.html#the_database_header).
bool isTruncatedDatabase(const QString &path)
{
    QFile file(path);
    const QByteArray head =
        file.open(QIODevice::ReadOnly) ? file.read(CaseDatabase::kDbHeaderBytes) : QByteArray();
    if (head.size() < 32) {
        return true;
    }
    const auto pageSize = qFromBigEndian<quint16>(head.constData() + 16);
    const qint64 pages = qFromBigEndian<quint32>(head.constData() + 28);
    return file.size() < pages * (pageSize == 1 ? 65536 : pageSize);
}

/// SQLite reports a damaged header as another kind of file, or as a feature that it lacks.
bool isDamage(const QString &path, const Error &error)
{
    return QList{ErrorCode::Malformed, ErrorCode::NotAGordianFile, ErrorCode::Internal}.contains(error.code)
        && CaseDatabase::isCaseFile(path) && !CaseDatabase::isForeignSchema(path, error);
}

Result<Case> fromFile(QFile &file)
{
    const QByteArray start = file.peek(kPeekedBytes);
    if (isPackedCase(start)) {
        return readAtMost(file, kMaxCaseFileBytes).and_then(unpackCase);
    }
    const bool isJson = start.trimmed().startsWith('{');
    if (!holds(file, isJson ? QByteArray("\"gordian.report/") : QByteArray(kEmbeddedCaseType))
        || !file.seek(0)) {
        return isTruncatedReport(file, start) ? cutOff()
            : isHtmlReport(start)             ? reportWithoutCase()
                                              : failure(ErrorCode::NotAGordianFile);
    }
    if (file.size() > kMaxCaseFileBytes) {
        return std::unexpected(tooLarge({}, QStringLiteral("bytes"), kMaxCaseFileBytes));
    }
    const auto text = readAtMost(file, kMaxCaseFileBytes);
    return text ? isJson ? fromJson(*text) : fromHtml(*text) : std::unexpected(text.error());
}

} // namespace

Result<Case> CaseStore::read(const QString &path)
{
    QFile file(path);
    if (!file.exists()) {
        return failure(ErrorCode::FileNotFound, path, {{QStringLiteral("path"), path}});
    }
    // Peeking at a pipe consumes data, and opening one may block forever. So may reading a kernel
    // pseudo-file, which has no size.
    if (const QFileInfo there(path); !there.isDir() && (!there.isFile() || there.size() == 0)) {
        return failure(ErrorCode::NotAGordianFile, path, {{QStringLiteral("path"), path}});
    }
    if (!file.open(QIODevice::ReadOnly)) {
        auto closed =
            failure(ErrorCode::FileNotReadable, file.errorString(), {{QStringLiteral("path"), path}});
        if (QFileInfo(path).isDir()) {
            closed.error().context.insert(QStringLiteral("bound"), QStringLiteral("directory"));
        }
        return closed;
    }
    Result<Case> read;
    // https://www.sqlite.org/fileformat2.html#magic_header_string
    if (file.peek(16) == QByteArray("SQLite format 3", 16) || CaseDatabase::isCaseFile(path)) {
        file.close();
        if (QFileInfo(path + QStringLiteral("-wal")).size() > 0) {
            // Checkpoints the WAL of a killed process; a live one holds the lock.
            std::ignore = open(path);
        }
        read = fromLiveDatabase(path);
        if (!read && read.error().code != ErrorCode::NotAGordianFile && isTruncatedDatabase(path)) {
            read = cutOff();
        } else if (!read && isDamage(path, read.error()) && file.open(QIODevice::ReadOnly)) {
            read = readAtMost(file, kMaxDamagedFileBytes).and_then(readDamagedCase);
        }
    } else {
        read = fromFile(file);
    }
    if (!read) {
        read.error().context.insert(QStringLiteral("path"), path);
    }
    return read;
}

} // namespace gordian
