// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Fills the packs' text templates with findings and turns grounds into evidence. Plain functions over the
// books; any thread that may read them.

#include "diagnose/facts/evaluator.h"

#include <optional>

namespace gordian {

class TextRenderer {
public:
    TextRenderer(const FactStore &facts, const LogIndex &log) : m_facts(facts), m_log(log) { }

    /// Placeholders take the facts of the grounds first, then the node's; "?" where there is none.
    LocalizedText fill(const LocalizedText &text, const QString &node, const QString &component,
                       const EvidenceSet &evidenceSet) const;
    static QString nothing() { return QStringLiteral("?"); }
    /// The same for a command: values are quoted for the shell.
    QString fillCommand(const QString &command, const QString &node, const QString &component,
                        const EvidenceSet &evidenceSet) const;

    /// The steps of a cause or a check, adapted to the node. A command meant for another distribution gives
    /// way to the reason; if the distribution has its own procedure for that `rule`, the whole step is
    /// omitted.
    QVector<FixStep> fillSteps(const QVector<FixStep> &steps, const QString &rule, const QString &node,
                               const QString &component, const EvidenceSet &evidenceSet) const;
    struct FilledCommand {
        QString command; ///< empty if it is for another distribution, or lacks a value on a live node
        QString missingPrerequisite;
    };
    /// One for each step. If a step with a risk lacks a value, no step with a risk has a command.
    QVector<FilledCommand> fillCommands(const QVector<FixStep> &steps, const QString &node,
                                        const QString &component, const EvidenceSet &evidenceSet) const;
    /// The command as typed on the node, with its paths; empty if it is for another distribution.
    QString commandForNode(const QString &command, const QString &node) const;
    /// A prerequisite of the command that the node's distribution lacks; empty if none.
    QString missingPrerequisite(const QString &command, const QString &node) const;

    /// The same, unquoted. nullopt if a placeholder has no value, several, or one that is not a plain word:
    /// file names must not be guessed.
    enum class Quoting { None, Pattern /* of RE2 */ };
    std::optional<QString> fillPlain(const QString &text, const QString &node, const QString &component,
                                     const EvidenceSet &evidenceSet, Quoting quoting = Quoting::None) const;

    /// The same for a value that is only displayed. Empty if a placeholder has no value.
    QString fillValue(const QString &text, const QString &node, const QString &component,
                      const EvidenceSet &evidenceSet) const;
    /// With its value or its candidates. nullopt if it needs them and the evidence has none.
    std::optional<FixOption> fillOption(FixOption option, const QString &node, const QString &component,
                                        const EvidenceSet &evidenceSet) const;

    /// "Title: process message".
    static LocalizedText withMessage(LocalizedText title, const QString &message);
    /// Whether a placeholder was left without a value.
    static bool hasGaps(const LocalizedText &filled);

    QString nodeName(const QString &node) const; ///< falls back to the id

    QVector<Evidence> evidence(const EvidenceSet &evidenceSet) const;
    Evidence evidence(const SourceRef &source) const; ///< at most 12 lines of 2,000 characters
    /// Adds the node's own lines behind each computed one, and moves the computed ones to the end.
    QVector<Evidence> withSources(const QVector<Evidence> &pieces) const;
    Evidence evidence(const Fact &fact) const;
    Evidence evidence(const LogEvidence &seen) const;

private:
    /// For the distribution and the programs of the node; placeholders stay unexpanded.
    QString adaptedCommand(const QString &command, const QString &node) const;
    /// Braces around any other name are shell syntax.
    bool isPlaceholder(const QString &name) const;
    QString substitute(const QString &text, const std::function<QString(const QString &)> &valueOf) const;
    QString value(const QString &placeholder, const QString &node, const QString &component,
                  const EvidenceSet &evidenceSet) const;
    QStringList listValues(const QString &placeholder, const QString &node,
                           const EvidenceSet &evidenceSet) const;
    QStringList wordsOf(const QString &placeholder, const QString &node, const QString &component,
                        const EvidenceSet &evidenceSet) const;
    QString otherValue(const QString &name, const EvidenceSet &evidenceSet) const;
    QStringList factValues(const QString &key, const QString &node, const EvidenceSet &evidenceSet) const;

    const FactStore &m_facts;
    const LogIndex &m_log;
};

} // namespace gordian
