// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Reads the state of a cluster from the outputs of a case: what the packs declare under `state`. It runs no
// probe of its own, so a case from an older version can be compared too. Pure; any thread.

#include "core/case.h"
#include "core/diagnosis.h"
#include "core/distribution.h"

namespace gordian {

class KnowledgeBase;

/// Where the values of a group were read.
struct GroupSource {
    SourceRef start; ///< of the file, or of the output
    QHash<QString, int> lines; ///< by name; 1 is the line of `start`
    QHash<QString, SourceRef> facts = {}; ///< by name, in place of `lines`

    SourceRef of(const QString &name) const;
};

/// An earlier state that the cluster itself has kept: a copy of a file, a revision, or values in a log.
struct EarlierState {
    QString original; ///< the path of the file, the name of the API object, or else the StateItem::id
    ObjectGroup settings; ///< `in` is where it was kept
    QHash<QString, QDateTime> changedAt = {}; ///< by name, where a log says so; UTC
};

struct NodeState {
    NodeSnapshot snapshot; ///< without health and messages
    NodeRole role = NodeRole::Unknown; ///< as the inventory says
    QHash<QString, GroupSource> sources; ///< by the keys of NodeSnapshot::groups
    QVector<EarlierState> copies;
    ObjectGroups atBoot; ///< what the next boot loads, where the packs know it
    const Distribution *distribution = nullptr; ///< in the KnowledgeBase
    ObjectGroup modified; ///< the files that were modified lately, with their times on the node's clock
    QHash<QString, QStringList> unusualLines; ///< by file; see StateItem::unusualIn
};

struct ClusterState {
    QVector<NodeState> nodes; ///< in the order of the case
    NodeState objects; ///< what belongs to no node; it has no ID and no name
};

/// Only the ID, the name and the host key.
NodeSnapshot identityOf(const NodeRecord &record);

/// An output that is not whole is left out, since its last value may be cut off. A value that looks like a
/// secret reads "withheld".
ClusterState readClusterState(const Case &source, const QVector<Fact> &facts, const KnowledgeBase &knowledge);

/// The key in ObjectGroups of the settings of one file or API object.
QString groupKey(const QString &item, const QString &file);

} // namespace gordian
