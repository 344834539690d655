// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "casefile/casestore.h"

#include "casefile/casebudget.h"
#include "casefile/casepack.h"
#include "casefile/caserecords.h"
#include "casefile/deflate.h"
#include "casefile/fixrunrecords.h"
#include "casefile/migration.h"
#include "core/json.h"
#include "core/privatefile.h"
#include "guard/secretfilter.h"

#include <QCryptographicHash>
#include <QRegularExpression>
#include <QtEndian>

#include <algorithm>

namespace gordian {

namespace {

// Layout of the outer frame: magic, version, length of the contents, SHA-256 of the contents, zlib stream.
constexpr qsizetype kVersionOffset = 8;
constexpr qsizetype kLengthOffset = 12;
constexpr qsizetype kHashOffset = 20;
constexpr qsizetype kStreamOffset = 52;
constexpr qint64 kMaxContentBytes = qint64(512) * 1024 * 1024;
constexpr qint64 kMaxRecordBytes = qint64(128) * 1024 * 1024;
constexpr qsizetype kMaxRecords = 1'000'000;
constexpr qsizetype kRecordHeader = 12; // four letters and a length

template <typename Integer> void appendBigEndian(QByteArray &to, Integer value)
{
    const Integer swapped = qToBigEndian(value);
    to.append(reinterpret_cast<const char *>(&swapped), sizeof swapped);
}

void appendRecord(QByteArray &to, const char *tag, const QByteArray &bytes)
{
    to.append(tag, 4);
    appendBigEndian<quint64>(to, static_cast<quint64>(bytes.size()));
    to.append(bytes);
}

void appendArtifact(QByteArray &to, Artifact artifact)
{
    if (to.size() + artifact.output.size() > kMaxContentBytes - kMaxRecordBytes / 2) {
        artifact.output.clear();
        artifact.sections.clear();
        artifact.state = ArtifactState::NotCollected;
        artifact.note = QStringLiteral("too-large-to-embed");
    }
    // Data precedes its metadata, so that a reader can validate sections as soon as it sees them.
    appendRecord(to, "OUTP", artifact.output);
    appendRecord(to, "ERRS", artifact.errors);
    appendRecord(to, "ARTI", compactJson(artifactToJson(artifact)));
}

/// Splits a chunked stream into records and builds the case from them.
class RecordReader {
public:
    explicit RecordReader(int format) : m_fixTag(fixTagOf(format)), m_budget(kMaxContentBytes, format) { }

    Result<void> take(const char *bytes, qsizetype size)
    {
        m_hash.addData(QByteArrayView(bytes, size));
        m_buffer.append(bytes, size);
        while (m_buffer.size() - m_at >= kRecordHeader) {
            const QByteArray tag = m_buffer.mid(m_at, 4);
            const auto length = qFromBigEndian<quint64>(m_buffer.constData() + m_at + 4);
            if (length > quint64(kMaxRecordBytes) || ++m_records > kMaxRecords + 1) {
                return std::unexpected(tooLarge({}, QStringLiteral("records"), kMaxRecords));
            }
            const auto whole = kRecordHeader + static_cast<qsizetype>(length);
            if (m_buffer.size() - m_at < whole) {
                --m_records;
                break;
            }
            auto taken = record(tag, m_buffer.mid(m_at + kRecordHeader, static_cast<qsizetype>(length)));
            if (!taken) {
                return taken;
            }
            m_at += whole;
        }
        m_buffer.remove(0, m_at);
        m_at = 0;
        return {};
    }

    bool isComplete() const { return m_buffer.isEmpty() && m_hasCaseHeader; }
    QByteArray hash() const { return m_hash.result(); }
    Case &result() { return m_case; }

private:
    Result<void> record(const QByteArray &tag, const QByteArray &bytes)
    {
        if (tag == "OUTP") {
            m_output = bytes;
            return {};
        }
        if (tag == "ERRS") {
            m_errors = bytes;
            return {};
        }
        if (tag != "HEAD" && tag != "NODE" && tag != "RUNE" && tag != m_fixTag && tag != "ARTI") {
            return {}; // from a later minor version: skip it and read the known records
        }
        const auto json = m_budget.record(bytes);
        return json ? described(tag, *json).and_then([this] { return CaseBudget::checkCounts(m_case); })
                    : std::unexpected(json.error());
    }

    Result<void> described(const QByteArray &tag, const Json &json)
    {
        if (tag == "HEAD") {
            headerFromJson(json, m_case);
            m_hasCaseHeader = true;
        } else if (tag == "RUNE") {
            m_case.runs.append(runFromJson(json));
        } else if (tag == m_fixTag) {
            auto fixRun = fixRunFromJson(json);
            if (!fixRun) {
                return std::unexpected(fixRun.error());
            }
            m_case.fixRuns.append(*std::move(fixRun));
        } else if (tag == "NODE") {
            auto node = nodeFromJson(json);
            if (!node) {
                return std::unexpected(node.error());
            }
            m_case.nodes.append(*std::move(node));
        } else {
            auto artifact = artifactFromJson(json, std::exchange(m_output, {}), std::exchange(m_errors, {}));
            if (!artifact) {
                return std::unexpected(artifact.error());
            }
            m_case.artifacts.append(*std::move(artifact));
        }
        return {};
    }

    QCryptographicHash m_hash{QCryptographicHash::Sha256};
    QByteArray m_fixTag;
    CaseBudget m_budget;
    QByteArray m_buffer;
    QByteArray m_output;
    QByteArray m_errors;
    Case m_case;
    qsizetype m_at = 0;
    qsizetype m_records = 0;
    bool m_hasCaseHeader = false;
};

} // namespace

bool isPackedCase(const QByteArray &start)
{
    return start.startsWith(kPackMagic);
}

QString exportedNotes(const Case &whole)
{
    // People write "**password**: X" or "password - X", which no program prints.
    static const QRegularExpression emphasis(QStringLiteral(R"([*`]|\b_+|_+\b)"));
    static const QRegularExpression dash(QStringLiteral(R"((?<=\w) [-\x{2013}\x{2014}] )"));
    QStringList lines = withoutSecrets(whole.notes).split(u'\n');
    for (QString &line : lines) {
        const QString plain = QString(line).remove(emphasis).replace(dash, QStringLiteral(": "));
        if (const QString filtered = withoutSecrets(plain); filtered != plain) {
            line = filtered;
        }
    }
    return lines.join(u'\n');
}

QByteArray packCase(const Case &whole)
{
    QByteArray contents;
    Case head = whole;
    head.notes = exportedNotes(whole);
    appendRecord(contents, "HEAD", compactJson(headerToJson(head)));
    for (const NodeRecord &node : whole.nodes) {
        appendRecord(contents, "NODE", compactJson(nodeToJson(node)));
    }
    for (const RunEntry &entry : whole.runs) {
        appendRecord(contents, "RUNE", compactJson(runToJson(entry)));
    }
    for (const FixRunRecord &record : whole.fixRuns) {
        appendRecord(contents, fixTagOf(kCaseFormat), compactJson(fixRunToJson(record)));
    }
    for (const Artifact &artifact : whole.artifacts) {
        appendArtifact(contents, artifact);
    }
    QByteArray packed(kPackMagic);
    appendBigEndian<quint32>(packed, kCaseFormat);
    appendBigEndian<quint64>(packed, static_cast<quint64>(contents.size()));
    packed += QCryptographicHash::hash(contents, QCryptographicHash::Sha256);
    // Level 9 takes twice as long for 2 % less.
    return packed + deflated(contents, 6);
}

Result<Case> unpackCase(const QByteArray &bytes)
{
    if (!isPackedCase(bytes) || bytes.size() < kStreamOffset) {
        return failure(ErrorCode::NotAGordianFile);
    }
    const auto version = qFromBigEndian<quint32>(bytes.constData() + kVersionOffset);
    if (version > quint32(kCaseFormat)) {
        return failure(ErrorCode::NewerFormat, {}, {{QStringLiteral("version"), QString::number(version)}});
    }
    const auto length = qFromBigEndian<quint64>(bytes.constData() + kLengthOffset);
    if (length > quint64(kMaxContentBytes)) {
        return std::unexpected(tooLarge({}, QStringLiteral("unpacked"), kMaxContentBytes));
    }
    RecordReader reader(static_cast<int>(version));
    const auto done =
        inflateInChunks(bytes.mid(kStreamOffset), static_cast<qint64>(length),
                        [&](const char *piece, qsizetype size) { return reader.take(piece, size); });
    if (!done) {
        return std::unexpected(done.error());
    }
    if (!reader.isComplete() || reader.hash() != bytes.mid(kHashOffset, kStreamOffset - kHashOffset)) {
        return failure(ErrorCode::Malformed, QStringLiteral("checksum"));
    }
    return CaseBudget::checked(std::move(reader.result()));
}

} // namespace gordian
