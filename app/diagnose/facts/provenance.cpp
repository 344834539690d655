// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/facts/provenance.h"

#include "core/completeness.h"
#include "core/text/glob.h"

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

/// Assigns a writer to whole log records, since any of a record's lines may be the one that names the pod.
class RecordReader {
public:
    bool isTenantByDefault = false;
    bool isTenant = false; ///< of the current record
    QSet<int> tenantLines;

    void addRule(const RE2 &pattern, Provenance writer)
    {
        if (writer != Provenance::Undeclared) {
            m_writers.emplace_back(&pattern, writer);
        } else {
            (pattern.NumberOfCapturingGroups() > 0 ? m_openers : m_continuations).push_back(&pattern);
        }
    }

    void read(int number, re2::StringPiece line)
    {
        const auto matches = [&](const RE2 *each) { return RE2::PartialMatch(line, *each); };
        const auto rule = std::ranges::find_if(m_writers, matches, &Writer::first);
        const bool isKnown = rule != m_writers.end();
        const bool namesTenant = isKnown && rule->second == Provenance::Tenant;
        const bool hasPrefix = !m_prefix.empty() && line.substr(0, m_prefix.size()) == m_prefix;
        if (hasPrefix || std::ranges::any_of(m_continuations, matches)) {
            isTenant = isTenant || (namesTenant && !m_isTrusted);
        } else {
            isTenant = isKnown ? namesTenant : isTenantByDefault;
            m_isTrusted = isKnown && !namesTenant;
            m_firstUnmarked = number;
            m_prefix = isTenant ? prefixOpenedBy(line) : re2::StringPiece();
        }
        while (isTenant && m_firstUnmarked <= number) {
            tenantLines.insert(m_firstUnmarked++);
        }
    }

private:
    re2::StringPiece prefixOpenedBy(re2::StringPiece line) const
    {
        for (const RE2 *opener : m_openers) {
            if (re2::StringPiece prefix; RE2::PartialMatch(line, *opener, &prefix)) {
                return prefix;
            }
        }
        return {};
    }

    using Writer = std::pair<const RE2 *, Provenance>;
    std::vector<Writer> m_writers;
    std::vector<const RE2 *> m_continuations;
    std::vector<const RE2 *> m_openers;
    re2::StringPiece m_prefix; ///< prefix of the current record's continuation lines
    bool m_isTrusted = true; ///< also before the first record, so that an indented paste stays as it is
    int m_firstUnmarked = 1;
};

} // namespace

struct ProvenanceClassifier::Rule {
    ProvenanceRule declared;
    std::once_flag once;
    std::optional<RE2> compiled; ///< on first use: most pasted texts need few rules

    const RE2 &pattern()
    {
        // Latin-1, so that invalid UTF-8 cannot hide a line from a rule.
        std::call_once(once, [this] { compiled.emplace(declared.line.toStdString(), RE2::Latin1); });
        return *compiled;
    }
};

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
    return probe->writer == Provenance::Undeclared ? m_knowledge.component(probe->component)->tenant
                                                   : probe->writer == Provenance::Tenant;
}

QSet<int> ProvenanceClassifier::tenantLines(const Artifact &artifact) const
{
    RecordReader reader;
    for (const auto &rule : m_rules) {
        if (anyGlobMatches(rule->declared.in, artifact.probe)) {
            reader.addRule(rule->pattern(), rule->declared.writer);
        }
    }
    reader.isTenantByDefault = defaultsToTenant(artifact);
    reader.isTenant = artifact.note != PastedNote; // a log may be cut in the middle of a multi-line record
    forEachLine(artifact.output, [&](int number, qsizetype begin, qsizetype length) {
        reader.read(number, {artifact.output.constData() + begin, std::size_t(length)});
    });
    return reader.tenantLines;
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
