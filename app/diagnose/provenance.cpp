// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/provenance.h"

#include "core/glob.h"
#include "core/wholeness.h"

#include <re2/re2.h>

#include <algorithm>
#include <mutex>
#include <optional>

namespace gordian {

namespace {

template <typename Visit> void forEachLine(const QByteArray &text, Visit visit)
{
    int number = 0;
    for (qsizetype begin = 0, end = 0; begin < text.size(); begin = end + 1) {
        end = text.indexOf('\n', begin);
        end = end < 0 ? text.size() : end;
        visit(++number, begin, end - begin);
    }
}

} // namespace

struct ProvenanceClassifier::Rule {
    ProvenanceRule declared;
    std::once_flag once;
    std::optional<RE2> compiled; ///< on first use: most pasted texts need few rules

    bool matches(re2::StringPiece line)
    {
        // Latin-1, so that invalid UTF-8 cannot hide a line from a rule.
        std::call_once(once, [this] { compiled.emplace(declared.line.toStdString(), RE2::Latin1); });
        return RE2::PartialMatch(line, *compiled);
    }
};

TenantText tenantTextFor(const QString &component)
{
    return component == QLatin1String("workloads") ? TenantText::Included : TenantText::Excluded;
}

ProvenanceClassifier::ProvenanceClassifier(const KnowledgeBase &knowledge) : m_knowledge(knowledge)
{
    for (const ProvenanceRule &rule : knowledge.provenance()) {
        m_rules.emplace_back(std::make_unique<Rule>())->declared = rule;
    }
}

ProvenanceClassifier::~ProvenanceClassifier() = default;

bool ProvenanceClassifier::defaultsToTenant(const Artifact &artifact) const
{
    // The operator chose the pasted lines, and their probe is only a guess from their format.
    const Probe *probe = m_knowledge.probe(artifact.probe);
    if (!probe || artifact.note == PastedNote) {
        return false;
    }
    return probe->writer == Provenance::Undeclared ? tenantTextFor(probe->component) == TenantText::Included
                                                   : probe->writer == Provenance::Tenant;
}

QSet<int> ProvenanceClassifier::tenantLines(const Artifact &artifact) const
{
    std::vector<Rule *> rules;
    for (const auto &rule : m_rules) {
        if (anyGlobMatches(rule->declared.in, artifact.probe)) {
            rules.push_back(rule.get());
        }
    }
    const bool byDefault = defaultsToTenant(artifact);
    QSet<int> found;
    bool isTenant = artifact.note != PastedNote; // a log may be cut in the middle of a multi-line record
    forEachLine(artifact.output, [&](int number, qsizetype begin, qsizetype length) {
        const re2::StringPiece line(artifact.output.constData() + begin, std::size_t(length));
        const auto rule = std::ranges::find_if(rules, [&](Rule *each) { return each->matches(line); });
        if (rule == rules.end()) {
            isTenant = byDefault;
        } else if ((*rule)->declared.writer != Provenance::Undeclared) {
            isTenant = (*rule)->declared.writer == Provenance::Tenant;
        }
        if (isTenant) {
            found.insert(number);
        }
    });
    return found;
}

Artifact withBlankLines(Artifact artifact, const QSet<int> &lines)
{
    forEachLine(artifact.output, [&](int number, qsizetype begin, qsizetype length) {
        if (lines.contains(number)) {
            std::fill_n(artifact.output.data() + begin, length, ' ');
        }
    });
    return artifact;
}

} // namespace gordian
