// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What is kept of one check of a cluster, to compare later checks with (overview/snapshot.h). It contains no
// secrets, but its strings come from nodes and are untrusted. JsonOf<ClusterSnapshot> serializes it. A plain
// value, any thread.

#include "core/finding.h"
#include "core/record.h"

#include <optional>

namespace gordian {

struct NodeSnapshot {
    QString id; ///< Node::id
    QString name;
    Health health = Health::Unknown;
    QMap<QString, QString> settings; ///< by name, which may start with a group: "kubelet maxPods"
    QStringList completeGroups = {}; ///< those whose settings are all listed

    /// An empty string: not set on the node. No value: not collected.
    std::optional<QString> setting(const QString &key) const
    {
        const bool isKnown = settings.contains(key)
            || (key.contains(u' ') && completeGroups.contains(key.section(u' ', 0, -2)));
        return isKnown ? std::optional(settings.value(key)) : std::nullopt;
    }

    friend bool operator==(const NodeSnapshot &, const NodeSnapshot &) = default;
};

struct ClusterSnapshot {
    QDateTime time; ///< of the collection, UTC
    QString kubernetesVersion; ///< "1.34.1"; empty if unknown
    QString distribution; ///< "kubeadm"; empty if unknown
    QVector<NodeSnapshot> nodes;
    QDateTime certificateExpiry; ///< the earliest one; invalid if unknown
    QString certificateName; ///< "apiserver.crt"

    friend bool operator==(const ClusterSnapshot &, const ClusterSnapshot &) = default;
};

template <>
inline constexpr auto kFields<NodeSnapshot> =
    recordfields::all(fieldOf("id", &NodeSnapshot::id), fieldOf("name", &NodeSnapshot::name),
                      fieldOf("health", &NodeSnapshot::health), fieldOf("settings", &NodeSnapshot::settings),
                      fieldOf("completeGroups", &NodeSnapshot::completeGroups));

template <>
inline constexpr auto kFields<ClusterSnapshot> = recordfields::all(
    fieldOf("time", &ClusterSnapshot::time),
    fieldOf("kubernetesVersion", &ClusterSnapshot::kubernetesVersion),
    fieldOf("distribution", &ClusterSnapshot::distribution), fieldOf("nodes", &ClusterSnapshot::nodes),
    fieldOf("certificateExpiry", &ClusterSnapshot::certificateExpiry),
    fieldOf("certificateName", &ClusterSnapshot::certificateName));

} // namespace gordian
