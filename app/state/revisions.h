// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Finds the revision of a workload that is known to work, for a cluster without a baseline. The objects are
// untrusted. Pure; any thread.

#include "kube/kinds.h"
#include "state/nodestate.h"

namespace gordian {

/// For each workload of `item` in `current` whose template has no ready pod: its spec with the template of
/// the newest of its `revisions` (ReplicaSets) that has one. A rollout that has finished leaves no such
/// revision.
QVector<EarlierState> workingRevisions(const kube::StoredList &revisions, const ObjectGroups &current,
                                       const QString &item);

} // namespace gordian
