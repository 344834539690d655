// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The values a fact is compared with: from the same node, other nodes, or the majority. Built once per
// condition for all nodes: most have the same values, and equal ones are compared once. Refers to the
// FactStore and the condition; one thread.

#include "diagnose/facts/evidenceset.h"
#include "knowledge/expression.h"

#include <QHash>

#include <optional>

namespace gordian {

class PeerValues {
public:
    /// For `condition` (one that has an `otherKey`), with the facts of `nodes`.
    PeerValues(const FactStore &facts, const Expression &condition, const QStringList &nodes);

    struct Verdict {
        const Fact *with = nullptr; ///< the fact that decided; null: there is none to compare with
        std::optional<bool> holds;
    };
    Verdict compare(const Fact &fact, const QString &node);
    /// The result for nodes that did not report whether they have the fact, as seen from `node`: unknown if
    /// any, else false.
    EvalResult silence(const QString &node) const;

private:
    struct Entry {
        const Fact *fact = nullptr;
        qsizetype place = -1; ///< of its node
    };
    struct Verdicts {
        Verdict best;
        Entry by;
        Verdict next; ///< used when `by` is excluded
    };
    /// All entries that a subject's facts are compared with, in node order.
    struct Row {
        QVector<Entry> entries;
        QHash<QString, QVector<qsizetype>> byText; ///< indexes of each string
        QVector<qsizetype> others; ///< non-strings
        QHash<QString, Verdicts> known; ///< by value
    };

    Row &rowOf(const QString &subject);
    QVector<Entry> entriesFor(const QString &subject) const;
    static QVector<Entry> majorityOf(const QVector<Entry> &entries);
    /// Whether `entry` counts for `asking`.
    bool counts(const Entry &entry, const Entry &asking) const;
    Verdict bestFor(const Row &row, const FactValue &value, const Entry &asking, Entry *by) const;

    const Expression &m_condition;
    QHash<QString, qsizetype> m_places;
    NodeResults m_silent;
    QVector<Entry> m_first; ///< of each node
    QVector<Entry> m_chosen; ///< by the condition's own subject
    QHash<QString, QVector<Entry>> m_bySubject;
    QHash<QString, Row> m_rows;
};

} // namespace gordian
