// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The pod list of the API server, for deciding where a line belongs and whether it is history. Owned by the
// FactStore; immutable after construction. Lines are untrusted.

#include <QHash>
#include <QSet>
#include <QString>
#include <memory>

namespace gordian {

class FactStore;
namespace kube {
class Store;
}

/// "NAMESPACE/NAME" of the first object in a line from the API, without the suffixes that controllers
/// generate. All replicas, their ReplicaSet and their Deployment give the same. Empty if there is none.
QString workloadIn(QByteArrayView line);

class PodStates {
public:
    /// Reads the API objects, and the facts `pod.node` and `pod.ready`, whose subjects are "NAMESPACE NAME".
    explicit PodStates(const FactStore &facts);
    ~PodStates();

    /// "NAMESPACE NAME" of the pod, or the name of the Node object, that the line is about. Empty if none.
    QString objectIn(QByteArrayView line) const;
    /// The ID of the node that the line's pod or Node object is on. Empty if unknown.
    QString nodeOf(QByteArrayView line) const;
    /// The ID of the case's node for the name of a Node object. Empty if it was not diagnosed.
    QString nodeNamed(const QString &name) const { return m_nodes.value(name); }
    /// The line is about a pod that is ready now, or is an event of a pod that no longer exists.
    bool hasRecovered(QByteArrayView line) const;
    /// The line is about a deleted pod, while another pod of its workload is not ready.
    bool isSuperseded(QByteArrayView line) const;
    /// The line is about a pod that exists and is not ready.
    bool isUnready(QByteArrayView line) const { return m_unready.contains(objectIn(line)); }

private:
    void addPodsOf(const kube::Store &store, bool isQueried);

    struct Pattern;

    std::unique_ptr<Pattern> m_pattern;
    QHash<QString, QString> m_nodes; ///< by pod and by node name
    QSet<QString> m_ready;
    QSet<QString> m_unready;
    bool m_listsAll = false;
};

} // namespace gordian
