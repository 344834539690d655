// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What one Collector runs, and on which nodes. Used on the thread of the Investigation.

#include "collect/collector.h"

#include <QSet>

namespace gordian {

struct CollectionPlan {
    QVector<Node> nodes;
    CollectOptions options;
    Collector::Planner planner;
};

/// Leaves each cluster-wide probe to the first node that is due to run it.
void runClusterProbesOnce(CollectionPlan &plan);

/// A path has two ends, so the other nodes of the previous tests join for the tests only. The `unverified`
/// ones are never contacted unasked. `investigated` must outlive the collection.
void addNetworkTests(CollectionPlan &plan, const Case &investigated, const QSet<QString> &unverified,
                     const QVector<Probe> &probes, const std::function<void(const Artifact &)> &store);

} // namespace gordian
