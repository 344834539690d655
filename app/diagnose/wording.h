// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Fills the packs' sentences with what was found, and turns grounds into evidence. Plain functions over the
// books; any thread that may read them.

#include "diagnose/evaluator.h"

#include <optional>

namespace gordian {

class Wording {
public:
    Wording(const FactBook &facts, const LogBook &log) : m_facts(facts), m_log(log) { }

    /// Placeholders take the facts of the grounds first, then the node's; "?" where there is none.
    LocalText fill(const LocalText &text, const QString &node, const QString &component,
                   const Grounds &grounds) const;
    static QString nothing() { return QStringLiteral("?"); }
    /// The same for a command: values are quoted for the shell.
    QString fillCommand(const QString &command, const QString &node, const QString &component,
                        const Grounds &grounds) const;

    /// The steps as they are done on the node. Where one begins "On k3s and RKE2:" with the name of its
    /// distribution, those that cannot be done there are left out: they would only mislead.
    QVector<RemedyStep> fillSteps(const QVector<RemedyStep> &steps, const QString &node,
                                  const QString &component, const Grounds &grounds) const;
    /// A command as a person types it on the node, with its places; empty: it is another distribution's.
    QString typedOn(const QString &command, const QString &node) const;
    /// What the command takes for granted and the node's distribution has not got; empty: nothing.
    QString lacking(const QString &command, const QString &node) const;

    /// The same without quotes. Nothing where a placeholder has no value, several, or one that is no plain
    /// word: a name of a file must not be guessed.
    enum class Quoting { None, Pattern /* of RE2 */ };
    std::optional<QString> fillPlain(const QString &text, const QString &node, const QString &component,
                                     const Grounds &grounds, Quoting quoting = Quoting::None) const;

    /// "Title: what the program said".
    static LocalText withWords(const LocalText &title, const QString &message);
    /// A placeholder of it found nothing to be filled with.
    static bool hasGaps(const LocalText &filled);

    QString nodeName(const QString &node) const; ///< its id where it has none
    /// A value from a node as one word of a command that a person pastes into a shell.
    static QString shellWord(const QString &value);

    QVector<Evidence> evidence(const Grounds &grounds) const;
    Evidence evidence(const SourceRef &source) const;
    Evidence evidence(const Fact &fact) const;
    Evidence evidence(const SeenGround &seen) const;
    /// Decoded and cut: at most a dozen lines of at most 2,000 characters.
    QStringList lines(const Artifact &artifact, int first, int last) const;

private:
    /// A step as it is done on the node; without its command, but with the reason, where that one is of
    /// another distribution's.
    RemedyStep fillStep(const RemedyStep &step, const QString &node, const QString &component,
                        const Grounds &grounds) const;
    /// Braces with another name in them are the shell's.
    bool isPlaceholder(const QString &name) const;
    QString value(const QString &placeholder, const QString &node, const QString &component,
                  const Grounds &grounds) const;
    QString otherValue(const QString &name, const Grounds &grounds) const;
    QString factValue(const QString &key, const QString &node, const Grounds &grounds) const;

    const FactBook &m_facts;
    const LogBook &m_log;
};

} // namespace gordian
