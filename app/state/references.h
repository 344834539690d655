// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Lists how the state of a cluster differs from each reference: its baseline, healthy peers, copies of its
// files, the defaults and the next boot. It does not know what fails (diagnose/hypotheses/changecauses.h
// does). Pure; any thread.

#include "state/diff.h"

namespace gordian {

/// The nodes of `state` need their health and role. Each change has its identity, reference, texts and
/// source, and the relevance that the packs and the marks give it. In a large cluster only the first nodes,
/// the unhealthy ones before the others, are compared with their peers.
ChangeAssessment differencesFromReferences(const ClusterState &state, const Baseline &baseline,
                                           const KnowledgeBase &knowledge);

/// A cluster that looks healthy right after a change may only not have failed yet.
bool isSettling(const QDateTime &change, const QDateTime &check);

/// What becomes the baseline if `check` is healthy: a file whose change is `pending` keeps its content in
/// `baseline`, since that is what runs, and what was not collected keeps its last known value.
ClusterSnapshot advancedBaseline(const ClusterSnapshot &baseline, ClusterSnapshot check,
                                 const QVector<AssessedChange> &pending);

/// Whether a node's value is of no use to its peers: the item says so, or it has the node's name or address.
bool isOnlyFor(const NodeSnapshot &node, const StateItem &item, const QString &name, const QString &value);

} // namespace gordian
