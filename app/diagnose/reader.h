// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads artifacts: their facts (by the plugins' parsers and the packs' patterns) and their log hits. What was
// read is kept for as long as the artifact's bytes are the same, so that a case that grows is read once.
// Here are the bounds of it, for all parsers: what reaches one is "unread". Thread-safe: const throughout.

#include "core/artifact.h"
#include "core/fact.h"
#include "core/finding.h"
#include "core/linetime.h"
#include "diagnose/parserwatch.h"
#include "diagnose/provenance.h"
#include "knowledge/knowledgebase.h"
#include "match/matcher.h"
#include "sdk/parser.h"

#include <functional>
#include <memory>
#include <vector>

namespace gordian {

/// What one artifact holds. Holds the artifact, whose bytes are shared with the case's.
struct Reading {
    Artifact artifact;
    QVector<Fact> facts; ///< without those taken from tenant text
    QSet<int> tenantLines; ///< 1-based
    QVector<Fact> tenantFacts; ///< what patterns find only with those lines
    bool notUnderstood = false;
    UnknownReason unread = UnknownReason::None; ///< the limit at which reading ended, if one did
    QVector<SignatureHits> hits;
    std::optional<RawTime> newestLine; ///< of the last lines that carry a time

    bool isVisible(int line, TenantText text) const
    {
        return text == TenantText::Included || !tenantLines.contains(line);
    }
    const QVector<Hit> *hitsOf(qsizetype signature) const;
};

class Reader {
public:
    Reader(const KnowledgeBase &knowledge, const std::vector<std::unique_ptr<Parser>> &parsers,
           const ParserLimits &limits = {});
    ~Reader();

    /// Each in its place; null is what is still being read when `patience` ends: ask again.
    /// `distributionOf`: of Kubernetes on a node, one of the knowledge's.
    QVector<std::shared_ptr<const Reading>>
    read(const QVector<Artifact> &artifacts,
         const std::function<const Distribution *(const QString &node)> &distributionOf,
         const QDeadlineTimer &patience) const;
    /// Forgets what belongs to none of them: called when a case has been judged.
    void keepOnly(const QVector<Artifact> &artifacts) const;

    const Matcher &matcher() const;
    /// The probes whose artifacts may hold the fact.
    QStringList probesOfFact(const QString &key) const;
    /// The probes whose artifacts are searched for the signature.
    QStringList probesOfSignature(const QString &id) const;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace gordian
