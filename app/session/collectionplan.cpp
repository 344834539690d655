// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/collectionplan.h"

#include "network/networksteps.h"

#include <algorithm>

namespace gordian {

void runClusterProbesOnce(CollectionPlan &plan)
{
    plan.planner = [taken = std::make_shared<QSet<QString>>(), ofNode = plan.planner](
                       const NodeRecord &record, int wave, const QVector<Artifact> &soFar) {
        QVector<Probe> planned = ofNode(record, wave, soFar);
        planned.removeIf([&](const Probe &probe) {
            // Without root, this node would take the probe from one that can run it.
            const bool canRun =
                probe.privilege == RequiredPrivilege::Any || record.privilege != Privilege::None;
            const bool isTaken = probe.isClusterWide && taken->contains(probe.id);
            if (probe.isClusterWide && canRun) {
                taken->insert(probe.id);
            }
            return isTaken;
        });
        return planned;
    };
}

void addNetworkTests(CollectionPlan &plan, const Case &investigated, const QSet<QString> &unverified,
                     const QVector<Probe> &probes, const std::function<void(const Artifact &)> &store)
{
    QSet<QString> peers;
    for (const NodeRecord &record : investigated.nodes) {
        const QString &id = record.node.id;
        if (!record.failure && !unverified.contains(id) && takesNetworkSteps(investigated, id)
            && !std::ranges::contains(plan.nodes, id, &Node::id)) {
            peers.insert(id);
            plan.nodes.append(record.node);
        }
    }
    plan.planner = [peers, first = firstNetworkStep(probes), passive = plan.planner](
                       const NodeRecord &record, int wave, const QVector<Artifact> &soFar) {
        const bool isPeer = peers.contains(record.node.id);
        const QVector<Probe> planned = isPeer ? QVector<Probe>() : passive(record, wave, soFar);
        return wave == (isPeer ? 1 : 2) ? planned + first : planned;
    };
    plan.options.takesSteps = [&investigated](const QString &node) {
        return takesNetworkSteps(investigated, node);
    };
    plan.options.nextStep = [&investigated, probes, store] {
        std::ranges::for_each(networkSummaries(investigated), store);
        return nextNetworkStep(investigated, probes);
    };
}

} // namespace gordian
