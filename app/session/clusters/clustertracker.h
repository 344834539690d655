// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Ties the open case to a saved cluster, gives it the cluster's baseline, and records each completed
// diagnosis in its history. A stopped one is not recorded. Lives on the investigation's thread; its arguments
// outlive it.

#include "session/clusters/clusterstore.h"

#include <optional>

namespace gordian {

class Investigation;

class ClusterTracker : public QObject {
    Q_OBJECT

public:
    ClusterTracker(Investigation &investigation, ClusterStore &store, QObject *parent = nullptr);

    /// Until the case is replaced or the cluster is removed.
    void follow(const SavedCluster &cluster);
    QString name() const { return m_cluster.name; } ///< empty: the case is not a saved cluster
    const SavedCluster &cluster() const { return m_cluster; } ///< its ID is empty in that case
    /// The state before the latest check.
    std::optional<ClusterSnapshot> previousState() const;
    /// The checks of the history that can still be compared with, the latest first.
    QVector<ClusterCheck> comparableChecks() const;
    /// Compares the case with the check at that time, or for an invalid one with the last healthy check.
    Result<void> compareWith(const QDateTime &check);
    void compareWith(const ClusterSnapshot &snapshot); ///< such as that of another case
    const std::optional<ClusterCheck> &lastCheck() const { return m_lastCheck; } ///< of this case
    /// The nodes of the case can be saved, and differ from the saved ones.
    bool hasUnsavedNodes() const;
    /// Saves the nodes of the case. Any name other than name() creates a new cluster.
    Result<void> save(const QString &name, ShellPrivileges privileges);

signals:
    void changed();
    void failed(const gordian::Error &error); ///< a check could not be recorded, or the baseline not read

private:
    QVector<Node> caseNodes() const;
    QVector<Node> skippedNodes() const;
    void recordIfComplete();
    void addToHistory(const ClusterCheck &check);
    Result<void> keepSnapshot(const ClusterCheck &check, SavedCluster &cluster) const;
    void reload();

    Investigation &m_investigation;
    ClusterStore &m_store;
    SavedCluster m_cluster;
    ClusterSnapshot m_previousState;
    std::optional<ClusterCheck> m_lastCheck;
    QStringList m_duplicates; ///< IDs of nodes that were diagnosed under another name
    bool m_isUnrecorded = false;
    bool m_isBaselineChosen = false; ///< by the operator
};

} // namespace gordian
