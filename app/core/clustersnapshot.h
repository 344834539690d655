// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What is kept of one check of a cluster, to compare later checks with (state/diff.h). It contains no
// secrets, but its strings come from nodes and are untrusted. casefile/snapshotrecords.h serializes it.
// A plain value, any thread.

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
    QString item = {}; ///< StateItem::id
    QString text = {}; ///< of a file, redacted, or the JSON of an API object: what a revert restores from
    bool isCut = false; ///< it had more objects than are kept

    /// An empty string: not set on the node. No value: not collected.
    std::optional<QString> value(const QString &name) const
    {
        return isComplete || values.contains(name) ? std::optional(values.value(name)) : std::nullopt;
    }

    friend bool operator==(const ObjectGroup &, const ObjectGroup &) = default;
};

/// By the ID of their StateItem, followed by " PATH" for the settings of one file or API object.
using ObjectGroups = QMap<QString, ObjectGroup>;

struct NodeSnapshot {
    QString id; ///< Node::id
    QString name;
    Health health = Health::Unknown;
    ObjectGroups groups;
    QString hostKey = {}; ///< its SHA-256; a machine with another key is another machine
    QStringList messages = {}; ///< the kinds of messages in its logs (state/messages.h), the latest first

    friend bool operator==(const NodeSnapshot &, const NodeSnapshot &) = default;
};

struct ClusterSnapshot {
    QDateTime time; ///< of the collection, UTC
    QString kubernetesVersion; ///< "1.34.1"; empty if unknown
    QString distribution; ///< "kubeadm"; empty if unknown
    QVector<NodeSnapshot> nodes;
    QDateTime certificateExpiry; ///< the earliest one; invalid if unknown
    QString certificateName; ///< "apiserver.crt"
    ObjectGroups objects = {}; ///< of the API
    QStringList failures = {}; ///< of the cluster's components, as "node/check"
    QStringList failingWorkloads = {}; ///< "Deployment shop/web"
    /// Of a baseline: the changes that were in effect at a healthy check, but too new to become part of it.
    QStringList passedChanges = {};

    friend bool operator==(const ClusterSnapshot &, const ClusterSnapshot &) = default;
};

/// What the operator and earlier reverts have said about single changes, by AssessedChange::id.
struct ChangeMarks {
    QStringList expected;
    QStringList ruledOut; ///< reverting them did not help

    bool has(const QString &id) const { return expected.contains(id) || ruledOut.contains(id); }

    /// Without `isExpected`, those changes have no mark at all.
    ChangeMarks withExpected(const QStringList &ids, bool isExpected) const
    {
        ChangeMarks marks = *this;
        for (const QString &id : ids) {
            marks.expected.removeAll(id);
            marks.ruledOut.removeAll(id);
        }
        marks.expected += isExpected ? ids : QStringList();
        return marks;
    }

    friend bool operator==(const ChangeMarks &, const ChangeMarks &) = default;
};

/// One step of a fix that Gordian carried out, and has not rolled back.
struct OwnEdit {
    QString fixRun; ///< FixRunRecord::id
    QString fix; ///< its ID
    QString node; ///< Node::id
    QStringList paths; ///< of the files and directories that it changed
    QString change; ///< the command, or the unified diff
    bool isDiff = false;
    QDateTime began; ///< UTC
    QDateTime ended;

    friend bool operator==(const OwnEdit &, const OwnEdit &) = default;
};

/// The earlier check that a case is compared with.
struct Baseline {
    ClusterSnapshot snapshot;
    bool isLastHealthy = false; ///< false: the operator chose it
    ChangeMarks marks; ///< they also apply without a snapshot, to the differences from other references
    QVector<OwnEdit> ownEdits = {}; ///< from the workstation's journals; they apply without a snapshot too

    bool exists() const { return snapshot.time.isValid(); }
    friend bool operator==(const Baseline &, const Baseline &) = default;
};

template <>
inline constexpr auto kFields<ObjectGroup> = recordfields::all(
    fieldOf("kind", &ObjectGroup::kind), fieldOf("in", &ObjectGroup::in),
    fieldOf("owner", &ObjectGroup::owner), fieldOf("values", &ObjectGroup::values),
    fieldOf("isComplete", &ObjectGroup::isComplete), fieldOf<FieldForm::IfSet>("item", &ObjectGroup::item),
    fieldOf<FieldForm::IfSet>("text", &ObjectGroup::text),
    fieldOf<FieldForm::IfSet>("isCut", &ObjectGroup::isCut));

// casefile/snapshotrecords.h writes the groups.
template <>
inline constexpr auto kFields<NodeSnapshot> = recordfields::all(
    fieldOf("id", &NodeSnapshot::id), fieldOf("name", &NodeSnapshot::name),
    fieldOf("health", &NodeSnapshot::health), fieldOf<FieldForm::Omitted>("groups", &NodeSnapshot::groups),
    fieldOf<FieldForm::IfSet>("hostKey", &NodeSnapshot::hostKey),
    fieldOf<FieldForm::IfSet>("messages", &NodeSnapshot::messages));

template <>
inline constexpr auto kFields<ClusterSnapshot> = recordfields::all(
    fieldOf("time", &ClusterSnapshot::time),
    fieldOf("kubernetesVersion", &ClusterSnapshot::kubernetesVersion),
    fieldOf("distribution", &ClusterSnapshot::distribution), fieldOf("nodes", &ClusterSnapshot::nodes),
    fieldOf("certificateExpiry", &ClusterSnapshot::certificateExpiry),
    fieldOf("certificateName", &ClusterSnapshot::certificateName),
    fieldOf<FieldForm::IfSet>("objects", &ClusterSnapshot::objects),
    fieldOf<FieldForm::IfSet>("failures", &ClusterSnapshot::failures),
    fieldOf<FieldForm::IfSet>("failingWorkloads", &ClusterSnapshot::failingWorkloads),
    fieldOf<FieldForm::IfSet>("passedChanges", &ClusterSnapshot::passedChanges));

template <>
inline constexpr auto kFields<OwnEdit> =
    recordfields::all(fieldOf("fixRun", &OwnEdit::fixRun), fieldOf("fix", &OwnEdit::fix),
                      fieldOf("node", &OwnEdit::node), fieldOf("paths", &OwnEdit::paths),
                      fieldOf("change", &OwnEdit::change), fieldOf("isDiff", &OwnEdit::isDiff),
                      fieldOf("began", &OwnEdit::began), fieldOf("ended", &OwnEdit::ended));

template <>
inline constexpr auto kFields<ChangeMarks> = recordfields::all(fieldOf("expected", &ChangeMarks::expected),
                                                               fieldOf("ruledOut", &ChangeMarks::ruledOut));

} // namespace gordian
