// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Which constraint keeps a pod off which nodes. The scheduler only counts the nodes for each reason; this
// names them. Where the two disagree, the scheduler is right. Refers to a Store, and shares its thread.

#include "kube/problem.h"

namespace gordian::kube {

using Resources = QMap<QString, double>; ///< in the units of quantityOf()

/// The API's smallest unit is a thousandth; sums of doubles are off by far less.
inline constexpr double kRounding = 1e-4;

/// Null if the node has none of it.
const nlohmann::json &allocatable(const Object &node, const QString &resource);
/// What the pod takes of a node, including one of its "pods".
Resources requestsOf(const nlohmann::json &pod);
/// "PORT/PROTOCOL"
QStringList hostPortsOf(const nlohmann::json &pod);
/// The key of a taint that keeps a pod with these tolerations off the node; a cordon does not count.
QString lastingTaint(const Object &node, const std::vector<nlohmann::json> &tolerations);
/// What keeps a new pod like this one off the node, whatever else runs there: "taint KEY", "nodeSelector
/// KEY". Empty if nothing does.
QString unmetConstraint(const Store &store, const Object &pod, const Object &node);

class Placement {
public:
    explicit Placement(const Store &store) : m_store(store) { }

    /// `rejection` is the pod's condition PodScheduled. Unschedulable if the objects add nothing to its
    /// message.
    Problem explain(const Object &pod, const nlohmann::json &rejection);

private:
    struct Usage {
        Resources requested;
        QHash<QString, const Object *> hostPorts; ///< by "PORT/PROTOCOL"
    };

    struct Obstacle {
        Problem problem;
        QString reason; ///< in the scheduler's message
        int distance = 0; ///< how unlikely it is that the pod was meant for a node with this obstacle
        double shortfall = 0; ///< of a resource
    };

    const Usage &usageOf(const Object &node);
    Obstacle unmatchedLabels(const Object &pod) const;
    std::optional<Obstacle> oversizedRequest(const Object &pod, const Objects &nodes) const;
    static QVector<Obstacle> taintsOn(const Object &node, const Object &pod);
    QVector<Obstacle> shortagesOn(const Object &node, const Object &pod);
    QVector<Obstacle> volumesOutside(const Object &node, const Object &pod) const;
    std::optional<Obstacle> nearestObstacle(const Object &pod);

    const Store &m_store;
    QHash<const Object *, Usage> m_usage;
};

} // namespace gordian::kube
