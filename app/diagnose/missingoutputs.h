// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Missing outputs that would resolve an unknown, by node and probe. A comparison with all other nodes lacks
// the same outputs wherever it is evaluated, so such lists are shared. Plain values, any thread.

#include <QHash>
#include <QSet>
#include <QStringList>
#include <QVector>

namespace gordian {

class MissingOutputs {
public:
    MissingOutputs() = default;
    /// Each of the `probes` on each of the `nodes`.
    MissingOutputs(const QStringList &nodes, const QStringList &probes);

    bool isEmpty() const { return m_blocks.isEmpty(); }
    void add(const MissingOutputs &other);
    /// A copy without one node's entries; the lists stay shared.
    MissingOutputs without(const QString &node) const;
    /// Merges lists with the same probes.
    void gather();
    QStringList probes() const; ///< in order, deduplicated

private:
    friend class PendingOutputs;
    struct Block {
        QStringList nodes;
        QStringList probes;
        QString except; ///< of `nodes`
    };
    QVector<Block> m_blocks;
};

/// All missing outputs in a case. A list shared by many findings is traversed once.
class PendingOutputs {
public:
    void add(const MissingOutputs &missing);
    bool contains(const QString &node, const QString &probe) const;

private:
    void insert(const QString &node, const QStringList &probes);

    QHash<QString, QSet<QString>> m_probes; ///< by node
    QHash<std::pair<QString, const QString *>, QStringList> m_inserted; ///< by node and list address
    QHash<std::pair<const void *, const void *>, MissingOutputs::Block> m_shared; ///< by list addresses
};

} // namespace gordian
