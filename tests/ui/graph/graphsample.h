// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Clusters built from the real packs' components, to detect a pack that outgrows the graph layout.

#include "core/diagnosis.h"
#include "knowledge/knowledgebase.h"
#include "support/shorthands.h"

namespace gordian::test {

/// Adds a failed check that the first cause explains.
void failBecauseOf(Diagnosis &diagnosis, const QString &id, const QString &blocker);

/// "cp1" and the workers "w1", "w2" ..., all healthy.
Diagnosis healthyCluster(const KnowledgeBase &knowledge, int nodes);
/// The runtime of cp1 is the confirmed cause. Its kubelet and static pods look healthy; etcd, the API server
/// and the first three nodes' pod network are blocked; the API server seems to need the pod network.
Diagnosis brokenCluster(const KnowledgeBase &knowledge, int nodes);
void makeUnreachable(Diagnosis &diagnosis, const QString &node);

} // namespace gordian::test
