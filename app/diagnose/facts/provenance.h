// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Which lines of a probe's output a tenant can write. Such text supports only findings about workloads, and
// never fills a command or a fix ("Provenance" in resources/docs/reference/packs.md). Owned by the Reader;
// refers to the knowledge; thread-safe.

#include "core/artifact.h"
#include "knowledge/knowledgebase.h"

#include <QSet>

#include <memory>
#include <vector>

namespace gordian {

enum class TenantText { Excluded, Included };

class ProvenanceClassifier {
public:
    explicit ProvenanceClassifier(const KnowledgeBase &knowledge);
    ~ProvenanceClassifier();

    /// The 1-based numbers of the lines that a tenant can write.
    QSet<int> tenantLines(const Artifact &artifact) const;

private:
    struct Rule;
    bool defaultsToTenant(const Artifact &artifact) const;

    const KnowledgeBase &m_knowledge;
    std::vector<std::unique_ptr<Rule>> m_rules;
};

/// The artifact with these lines overwritten by spaces: offsets and line numbers stay valid.
Artifact withBlankLines(Artifact artifact, const QSet<int> &lines);

} // namespace gordian
