// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Extracts facts (via the plugins' parsers and the packs' patterns) and log hits from artifacts. Results are
// cached while an artifact's bytes are unchanged, so a growing case is parsed once. Enforces the limits for
// all parsers: an artifact that hits one is "unread". Thread-safe: const throughout.

#include "core/artifact.h"
#include "core/fact.h"
#include "core/finding.h"
#include "core/text/linetime.h"
#include "diagnose/facts/parserwatchdog.h"
#include "diagnose/facts/provenance.h"
#include "knowledge/knowledgebase.h"
#include "kube/relations.h"
#include "match/matcher.h"
#include "sdk/parser.h"

#include <functional>
#include <memory>
#include <vector>

namespace gordian {

class SignaturePatterns;

/// One artifact's parsed content. Holds the artifact, sharing its bytes with the case.
struct ParsedArtifact {
    Artifact artifact;
    QVector<Fact> facts; ///< without those taken from tenant text
    QSet<int> tenantLines; ///< 1-based
    QVector<Fact> tenantFacts; ///< pattern facts that need those lines
    bool unparsable = false;
    UnknownReason unread = UnknownReason::None; ///< the limit that stopped parsing, if any
    QVector<SignatureHits> hits;
    QMap<int, qsizetype> cleared; ///< see match/laterevents.h
    std::optional<RawTime> newestLine; ///< of the last lines that carry a time

    bool isVisible(int line, TenantText text) const
    {
        return text == TenantText::Included || !tenantLines.contains(line);
    }
    const QVector<Hit> *hitsOf(qsizetype signature) const;
};

/// The API objects in one artifact.
struct ParsedObjects {
    kube::Store store;
    QVector<kube::Relation> relations = {};
};

class Reader {
public:
    Reader(const KnowledgeBase &knowledge, const std::vector<std::unique_ptr<Parser>> &parsers,
           const ParserLimits &limits = {});
    ~Reader();

    /// In input order; null if still being parsed when `timeout` expires: call again. `distributionOf`: a
    /// node's distribution, from the knowledge.
    QVector<std::shared_ptr<const ParsedArtifact>>
    read(const QVector<Artifact> &artifacts,
         const std::function<const Distribution *(const QString &node)> &distributionOf,
         const QDeadlineTimer &timeout) const;
    /// For an artifact with API objects that read() has seen. `readAt` and `isLive` are arguments of the
    /// Store, and `space` is one of kube::relationsIn().
    std::shared_ptr<const ParsedObjects> objectsIn(const Artifact &artifact, const Distribution *distribution,
                                                   const QDateTime &readAt, bool isLive,
                                                   const QString &space) const;
    /// Evicts all other cached artifacts; called after evaluating a case.
    void keepOnly(const QVector<Artifact> &artifacts) const;

    const Matcher &matcher() const;
    /// In the order of KnowledgeBase::errorPatterns().
    const SignaturePatterns &errorPatterns() const;
    /// The probes whose artifacts may hold the fact.
    QStringList probesOfFact(const QString &key) const;
    /// The probes whose artifacts are searched for the signature. Equal lists share their data.
    QStringList probesOfSignature(const QString &id) const;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace gordian
