// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Takes snapshots of a cluster and compares them. Pure functions, any thread.

#include "core/case.h"
#include "core/clustersnapshot.h"
#include "core/diagnosis.h"

namespace gordian {

class KnowledgeBase;

/// The same change of one setting on one or more nodes.
struct SettingChange {
    QString setting; ///< "kubelet maxPods"; an identifier, never translated
    QString before; ///< empty: not set
    QString after; ///< empty: not set
    QStringList nodes; ///< names

    friend bool operator==(const SettingChange &, const SettingChange &) = default;
};

ClusterSnapshot snapshotOf(const Case &source, const Diagnosis &diagnosis, const KnowledgeBase &knowledge);

/// Ordered by setting. A node or a value that only one of the checks collected is not a change.
QVector<SettingChange> changesBetween(const ClusterSnapshot &before, const ClusterSnapshot &after);

struct ClusterComparison {
    QVector<SettingChange> unexpected;
    QVector<SettingChange> expected; ///< of the upgrade between the two checks; empty if there was none
    QStringList unmatchedNodes; ///< names of those that only one check has settings for
};

ClusterComparison compareChecks(const ClusterSnapshot &before, const ClusterSnapshot &after,
                                const KnowledgeBase &knowledge);

} // namespace gordian
