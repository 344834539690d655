// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "casefile/casebudget.h"

#include "casefile/caserecords.h"
#include "casefile/deflate.h"
#include "core/privatefile.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr qint64 kLargestOutput = qint64(256) * 1024 * 1024;
// Logs become a tenth to a fortieth; zlib can make a thousandth of zeroes.
constexpr qint64 kHonestRatio = 64;
constexpr qsizetype kMostNodes = 5'000;
constexpr qsizetype kMostArtifacts = 500'000;
constexpr qsizetype kMostRuns = 500'000;
constexpr qsizetype kMostRepairs = 10'000;

} // namespace

Result<void> CaseBudget::takeStored(qint64 bytes)
{
    m_stored -= bytes;
    return m_stored >= 0 ? Result<void>()
                         : failure(ErrorCode::Malformed, QStringLiteral("records that overlap"));
}

Result<std::optional<QByteArray>> CaseBudget::unpacked(const QByteArray &stream, qint64 declared)
{
    m_unpacked += kHonestRatio * stream.size();
    const qint64 most = std::min(kLargestOutput, m_unpacked);
    const bool isKnown = declared >= 0 && declared < most;
    auto bytes = inflated(stream, isKnown ? declared : most);
    if (!bytes && isKnown && bytes.error().code == ErrorCode::TooLarge) {
        return failure(ErrorCode::Malformed, QStringLiteral("an output longer than it says"));
    }
    if (!bytes && bytes.error().code != ErrorCode::TooLarge) {
        return tl::unexpected(bytes.error());
    }
    m_unpacked -= bytes ? bytes->size() : most; // trying took as long
    return bytes ? std::optional(*std::move(bytes)) : std::nullopt;
}

Result<void> CaseBudget::checkCounts(const Case &whole)
{
    const struct {
        const char *bound;
        qsizetype count;
        qsizetype most;
    } bounds[] = {{"nodes", whole.nodes.size(), kMostNodes},
                  {"records", whole.artifacts.size(), kMostArtifacts},
                  {"records", whole.runs.size(), kMostRuns},
                  {"records", whole.repairs.size(), kMostRepairs}};
    for (const auto &each : bounds) {
        if (each.count > each.most) {
            return tl::unexpected(tooLarge({}, QLatin1String(each.bound), each.most));
        }
    }
    return {};
}

Result<QJsonObject> CaseBudget::record(const QByteArray &json)
{
    return json.size() > kLargestRecord
        ? tl::unexpected(tooLarge({}, QStringLiteral("bytes"), kLargestRecord))
        : parseJsonObject(json);
}

} // namespace gordian
