// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Compares the state of nodes with an earlier check, and with each other. Strings come from nodes and are
// untrusted. Pure functions, any thread.

#include "state/nodestate.h"

namespace gordian {

/// The same change of one object on one or more nodes.
struct ObjectChange {
    ObjectRef object;
    QString label; ///< "kubelet maxPods"; an identifier, never translated
    QString before; ///< empty: not set
    QString after; ///< empty: not set
    QStringList nodes; ///< names
    QString item = {}; ///< StateItem::id
};

/// Ordered by label, those that were removed last. A node or a value that only one of the checks collected is
/// not a change.
QVector<ObjectChange> changesBetween(const ClusterSnapshot &before, const ClusterSnapshot &after);

struct ClusterComparison {
    QVector<ObjectChange> unexpected;
    QVector<ObjectChange> expected; ///< of the upgrade between the two checks; empty if there was none
    QStringList unmatchedNodes; ///< names of those that only one check has any state for
};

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
