// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// The full snapshots of one saved cluster: its baseline, and those of its latest checks. Each is a compressed
// file that only its owner can read. A cheap value; write only under the lock of the ClusterStore.

#include "core/result.h"
#include "report/summary/clustercheck.h"

namespace gordian {

class SnapshotStore {
public:
    static constexpr qsizetype kMaxChecks = 30;

    SnapshotStore(QString directory, QString cluster)
        : m_directory(std::move(directory)),
          m_cluster(std::move(cluster))
    {
    }

    /// Without a time if there is none yet. Errors: Malformed (damaged, or of another cluster).
    Result<ClusterSnapshot> baseline() const;
    /// The same for the check at that time.
    Result<ClusterSnapshot> ofCheck(const QDateTime &time) const;
    QVector<QDateTime> checks() const; ///< the latest first

    /// Also removes the oldest ones.
    Result<void> addCheck(const ClusterSnapshot &snapshot) const;
    Result<void> setBaseline(const ClusterSnapshot &snapshot) const;
    /// Adds the check of `checked`, and moves the baseline forward if it is healthy. Returns whether it did.
    Result<bool> keep(const ClusterCheck &check, const Case &checked, const ChangeAssessment &changes) const;
    bool removeAll() const;

private:
    QString pathOf(const QDateTime &time) const; ///< an invalid time: of the baseline
    Result<void> write(const QString &path, const ClusterSnapshot &snapshot) const;

    QString m_directory;
    QString m_cluster; ///< its ID
};

/// A check becomes the baseline if none of the cluster's components fails. A workload that has begun to fail,
/// or missing data, holds the baseline back for a week, so that one broken application does not freeze it.
bool becomesBaseline(const ClusterCheck &check, const ClusterSnapshot &baseline);

} // namespace gordian
