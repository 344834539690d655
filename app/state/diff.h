// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Compares the state of nodes with an earlier check, and with each other. Strings come from nodes and are
// untrusted. Pure functions, any thread.

#include "state/nodestate.h"

namespace gordian {

/// The values that both groups know, and that differ. Without nodes.
QVector<ObjectChange> changesOfGroup(const ObjectGroup &before, const ObjectGroup &after);

/// The same for a saved group, whose text another version of Gordian may have read differently.
QVector<ObjectChange> changesSince(const ObjectGroup &saved, const ObjectGroup &current);

/// Whether a glob of a StateItem matches "IN NAME" or "HOW IN NAME=VALUE", where HOW is added, removed or
/// changed. An object that is in no file has no IN.
bool describesChange(const QStringList &globs, const ObjectChange &change);
/// "added", "removed" or "changed": of the file if it is about a whole one, and of any other object by
/// itself.
QString directionOf(const ObjectChange &change);

/// The same machine in another check; null if there is none. Points into `snapshot`.
const NodeSnapshot *sameNodeIn(const ClusterSnapshot &snapshot, const NodeSnapshot &node);
const NodeSnapshot *sameNodeIn(const ClusterSnapshot &snapshot, const NodeRecord &record);

/// Ordered by label, those that were removed last; the same change on several nodes is one. A node or a value
/// that only one of the checks collected is not a change.
QVector<ObjectChange> changesBetween(const ClusterSnapshot &before, const ClusterSnapshot &after);

struct ClusterComparison {
    QVector<ObjectChange> unexpected;
    QVector<ObjectChange> expected; ///< of the upgrade between the two checks; empty if there was none
    QStringList unmatchedNodes; ///< names of those that only one check has any state for
    bool isCut = false; ///< a list was too long to compare in full
};

/// Without routine changes, and those that failures bring about.
ClusterComparison compareChecks(const ClusterSnapshot &before, const ClusterSnapshot &after,
                                const KnowledgeBase &knowledge);

/// `current`, with the values of `earlier` that it did not collect. A change is then found even if the node
/// was unreachable during the checks in between.
ClusterSnapshot withLastKnownValues(ClusterSnapshot current, const ClusterSnapshot &earlier);

struct SettingValue {
    QString value; ///< empty: not set
    QStringList nodes; ///< names
    SourceRef source; ///< on the first of them
};

struct ComparedSetting {
    QString name; ///< as ObjectChange::label
    QVector<SettingValue> values; ///< the most common first
};

/// The objects that are known on at least two nodes, by name.
struct Drift {
    QVector<ComparedSetting> different;
    QVector<ComparedSetting> identical;
};

/// Leaves out what belongs to one node or to one role.
Drift driftBetween(const QVector<NodeState> &nodes, const KnowledgeBase &knowledge);

} // namespace gordian
