// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// What a drain or a reboot would break, predicted from the objects of Purpose::Preflight. The preflight pack
// declares each risk as a fact, and has its words. The results point into the Store, and share its thread.

#include "kube/relations.h"

namespace gordian::kube {

/// Gathers the objects that have the same risk in the same place into one relation.
class Risks {
public:
    /// `place` becomes the value of the fact, and is usually a node. `what` is one item of its subject.
    /// Without a place, the items are the value. Only the first `what` with the same `identity` counts.
    void add(const char *key, const QString &place, const QString &what, const Object &object,
             const QString &identity = {});
    QVector<Relation> relations() const;

private:
    struct Entry {
        Relation relation;
        QStringList items;
    };
    QVector<Entry> m_entries;
    QHash<QString, qsizetype> m_places; ///< in m_entries
    QSet<QString> m_seen;
};

/// Pods that are not evicted, or whose replacements do not run or lack something.
void addDrainRisks(const Store &store, Risks &risks);
/// Pods that cannot start again on their own node.
void addRestartRisks(const Store &store, Risks &risks);

/// A drain leaves the pods of DaemonSets and static pods alone.
inline bool staysOnNode(const Object &pod)
{
    return pod.owner.kind == u"DaemonSet" || pod.owner.kind == u"Node";
}

/// All of them, and a fact for each node that they cover. Empty unless every list is complete, since most
/// risks rest on an absence.
QVector<Relation> risksIn(const Store &store);

} // namespace gordian::kube
