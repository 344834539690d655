// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Ties the open case to a saved cluster, and records each completed diagnosis in its history. A stopped one
// is not recorded. Lives on the investigation's thread; its arguments outlive it.

#include "session/clusters/clusterstore.h"

#include <optional>

namespace gordian {

class Investigation;

class ClusterTracker : public QObject {
    Q_OBJECT

public:
    ClusterTracker(const Investigation &investigation, ClusterStore &store, QObject *parent = nullptr);

    /// Until the case is replaced or the cluster is removed.
    void follow(const SavedCluster &cluster);
    QString name() const { return m_cluster.name; } ///< empty: the case is not a saved cluster
    /// The state before the latest check.
    std::optional<ClusterSnapshot> baseline() const;
    const std::optional<ClusterCheck> &lastCheck() const { return m_lastCheck; } ///< of this case
    /// The nodes of the case can be saved, and differ from the saved ones.
    bool hasUnsavedNodes() const;
    /// Saves the nodes of the case. Any name other than name() creates a new cluster.
    Result<void> save(const QString &name, ShellPrivileges privileges);

signals:
    void changed();
    void failed(const gordian::Error &error); ///< a check could not be recorded

private:
    QVector<Node> caseNodes() const;
    QVector<Node> skippedNodes() const;
    void recordIfComplete();
    void reload();

    const Investigation &m_investigation;
    ClusterStore &m_store;
    SavedCluster m_cluster;
    ClusterSnapshot m_baseline;
    std::optional<ClusterCheck> m_lastCheck;
    QStringList m_duplicates; ///< IDs of nodes that were diagnosed under another name
    bool m_isUnrecorded = false;
};

} // namespace gordian
