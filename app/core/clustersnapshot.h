// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What is kept of one check of a cluster, to compare later checks with (state/diff.h). It contains no
// secrets, but its strings come from nodes and are untrusted. JsonOf<ClusterSnapshot> serializes it. A plain
// value, any thread.

#include "core/fault.h"
#include "core/finding.h"
#include "core/record.h"

#include <optional>

namespace gordian {

/// Objects that one output lists together: the settings of a file, the packages, the routes.
struct ObjectGroup {
    ObjectKind kind = ObjectKind::Setting;
    QString in; ///< as in ObjectRef
    QString owner; ///< stands before each name in a label: "kubelet"; may be empty
    QMap<QString, QString> values; ///< by name; empty: not set
    bool isComplete = false; ///< an object that it does not list does not exist

    /// An empty string: not set on the node. No value: not collected.
    std::optional<QString> value(const QString &name) const
    {
        return isComplete || values.contains(name) ? std::optional(values.value(name)) : std::nullopt;
    }

    friend bool operator==(const ObjectGroup &, const ObjectGroup &) = default;
};

struct NodeSnapshot {
    QString id; ///< Node::id
    QString name;
    Health health = Health::Unknown;
    QMap<QString, ObjectGroup> groups; ///< by the ID of their StateItem, and " PATH" for a file's settings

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
inline constexpr auto kFields<ObjectGroup> =
    recordfields::all(fieldOf("kind", &ObjectGroup::kind), fieldOf("in", &ObjectGroup::in),
                      fieldOf("owner", &ObjectGroup::owner), fieldOf("values", &ObjectGroup::values),
                      fieldOf("isComplete", &ObjectGroup::isComplete));

template <>
inline constexpr auto kFields<NodeSnapshot> = recordfields::all(
    fieldOf("id", &NodeSnapshot::id), fieldOf("name", &NodeSnapshot::name),
    fieldOf("health", &NodeSnapshot::health), fieldOf<FieldForm::IfSet>("groups", &NodeSnapshot::groups));

template <>
inline constexpr auto kFields<ClusterSnapshot> = recordfields::all(
    fieldOf("time", &ClusterSnapshot::time),
    fieldOf("kubernetesVersion", &ClusterSnapshot::kubernetesVersion),
    fieldOf("distribution", &ClusterSnapshot::distribution), fieldOf("nodes", &ClusterSnapshot::nodes),
    fieldOf("certificateExpiry", &ClusterSnapshot::certificateExpiry),
    fieldOf("certificateName", &ClusterSnapshot::certificateName));

} // namespace gordian
