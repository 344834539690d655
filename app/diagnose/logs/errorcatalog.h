// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Matches lines against the packs' error patterns. Made for one diagnosis over a FactStore, which must
// outlive it; one thread. Lines are untrusted.

#include "diagnose/logs/logtail.h"
#include "match/errorchain.h"

#include <map>
#include <memory>

namespace gordian {

/// A line and the error pattern that matches it.
struct ErrorMatch {
    const ErrorPattern *errorPattern = nullptr;
    TailLine line;
    int occurrences = 1;
    QMap<QString, QString> groups; ///< the error pattern's captures; empty ones are omitted
    QMap<QString, QString> operands = {}; ///< of a problem of API objects: what may fill its commands

    /// The object of the error: a path, a flag, an address. Empty if the line names none.
    QString object() const;
    bool isSymptom() const { return errorPattern->kind == ErrorPattern::Kind::Symptom; }
    /// The error has a known meaning.
    bool isClassified() const;
    /// It names something the user can change, not just a failure.
    bool namesCause() const { return !errorPattern->quotes && (isClassified() || !object().isEmpty()); }
    /// `pattern` (RE2) with this line's groups in it.
    QString filled(const QString &pattern) const;
    QString proofPattern() const { return filled(errorPattern->proof.line); }
};

class ErrorCatalog {
public:
    explicit ErrorCatalog(const FactStore &facts) : m_facts(facts) { }

    const FactStore &facts() const { return m_facts; }
    /// Uses the first pattern of that kind; Reason includes symptoms.
    std::optional<ErrorMatch> classifyLine(const TailLine &line, ErrorPattern::Kind kind) const;
    /// The first pattern, by order, for this problem of API objects whose `line` matches the record's
    /// message.
    std::optional<ErrorMatch> classifyProblem(const QString &problem, const TailLine &line) const;
    /// The node's facts for the patterns of that kind with a `fact`, if `line` matches their subject.
    QVector<ErrorMatch> classifyFacts(const QString &node, ErrorPattern::Kind kind) const;
    /// The known error that a log line, an event or an object's status wraps.
    std::optional<ErrorMatch> innerError(const ErrorMatch &outerError) const;
    /// The node's outputs listed in `in` by error patterns of that kind.
    QVector<const ParsedArtifact *> artifactsFor(const QString &node, ErrorPattern::Kind kind) const;
    /// False for an empty or broken `pattern` (RE2).
    bool matches(const QString &pattern, const QString &text) const;

private:
    std::optional<ErrorMatch> match(const ErrorPattern &errorPattern, const TailLine &line,
                                    const ErrorChain &chain) const;
    const re2::RE2 &compiled(const QString &pattern) const;

    const FactStore &m_facts;
    mutable std::map<QString, std::shared_ptr<re2::RE2>> m_patterns;
};

} // namespace gordian
