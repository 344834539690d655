// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "casefile/casebudget.h"

#include "casefile/deflate.h"
#include "casefile/migration.h"
#include "core/json.h"
#include "core/privatefile.h"

#include <QSet>

#include <algorithm>

namespace gordian {

namespace {

constexpr qint64 kMaxOutputSize = qint64(256) * 1024 * 1024;
// Logs compress 10:1 to 40:1; zlib can reach 1000:1 on zeros.
constexpr qint64 kMaxCompressionRatio = 64;
// A node's name is copied into each of its findings.
constexpr qsizetype kMaxCaseNameLength = 1024;
constexpr qsizetype kMaxListEntries = 1'000'000;
constexpr qsizetype kMaxArtifacts = 500'000;
constexpr qsizetype kMaxRuns = 500'000;
constexpr qsizetype kMaxFixRuns = 10'000;

qsizetype listEntriesIn(const Json &value)
{
    qsizetype count = std::ssize(jsonItems(value));
    for (const Json &item : jsonItems(value)) {
        count += listEntriesIn(item);
    }
    for (const auto &[key, member] : jsonMembers(value)) {
        count += listEntriesIn(member);
    }
    return count;
}

} // namespace

Result<void> CaseBudget::chargeStored(qint64 bytes)
{
    m_stored -= bytes;
    return m_stored >= 0 ? Result<void>()
                         : failure(ErrorCode::Malformed, QStringLiteral("overlapping records"));
}

Result<std::optional<QByteArray>> CaseBudget::unpacked(const QByteArray &stream, qint64 declared)
{
    m_unpacked += kMaxCompressionRatio * stream.size();
    const qint64 most = std::min(kMaxOutputSize, m_unpacked);
    const bool isKnown = declared >= 0 && declared < most;
    auto bytes = inflated(stream, isKnown ? declared : most);
    if (!bytes && isKnown && bytes.error().code == ErrorCode::TooLarge) {
        return failure(ErrorCode::Malformed, QStringLiteral("output over its declared size"));
    }
    if (!bytes && bytes.error().code != ErrorCode::TooLarge) {
        return std::unexpected(bytes.error());
    }
    m_unpacked -= bytes ? bytes->size() : most; // failures cost too
    return bytes ? std::optional(*std::move(bytes)) : std::nullopt;
}

Result<void> CaseBudget::checkCounts(const Case &whole)
{
    const struct {
        const char *bound;
        qsizetype count;
        qsizetype most;
    } bounds[] = {{"nodes", whole.nodes.size(), kMaxCaseNodes},
                  {"records", whole.artifacts.size(), kMaxArtifacts},
                  {"records", whole.runs.size(), kMaxRuns},
                  {"records", whole.fixRuns.size(), kMaxFixRuns}};
    for (const auto &each : bounds) {
        if (each.count > each.most) {
            return std::unexpected(tooLarge({}, QLatin1String(each.bound), each.most));
        }
    }
    return {};
}

Result<Case> CaseBudget::checked(Case whole)
{
    qsizetype longest = 0;
    QSet<QString> nodes;
    for (const NodeRecord &record : std::as_const(whole.nodes)) {
        const Node &node = record.node;
        longest = std::max({longest, node.id.size(), node.name.size(), node.endpoint.host.size(),
                            node.endpoint.user.size(), record.account.size(), record.distribution.size()});
    }
    for (const Artifact &artifact : std::as_const(whole.artifacts)) {
        longest = std::max({longest, artifact.node.size(), artifact.probe.size()});
        nodes.insert(artifact.node);
    }
    if (longest > kMaxCaseNameLength) {
        return std::unexpected(tooLarge({}, QStringLiteral("names"), kMaxCaseNameLength));
    }
    if (nodes.size() > kMaxCaseNodes) {
        return std::unexpected(tooLarge({}, QStringLiteral("nodes"), kMaxCaseNodes));
    }
    return checkCounts(whole).transform([&] { return std::move(whole); });
}

Result<Json> CaseBudget::record(const QByteArray &json)
{
    if (json.size() > kMaxRecordBytes) {
        return std::unexpected(tooLarge({}, QStringLiteral("bytes"), kMaxRecordBytes));
    }
    auto parsed = parseJsonObject(json);
    if (parsed) {
        m_entries += listEntriesIn(*parsed);
        migrateRecord(*parsed, m_format);
    }
    if (m_entries > kMaxListEntries) {
        return std::unexpected(tooLarge({}, QStringLiteral("records"), kMaxListEntries));
    }
    return parsed;
}

} // namespace gordian
