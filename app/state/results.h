// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// How the results changed between two checks: causes, failed checks, and the health of components and nodes.
// For the window, the history of a cluster and `compare`. Pure; any thread.

#include "core/clustersnapshot.h"
#include "core/diagnosis.h"

namespace gordian {

struct CauseChange {
    QString id;
    QString node;
    LocalizedText sentence;
    bool isStated = false; ///< confirmed or likely
    friend bool operator==(const CauseChange &, const CauseChange &) = default;
};

struct HealthChange {
    QString vertex;
    QString node;
    QString component; ///< empty: the node as a whole
    LocalizedText name;
    Health before = Health::Unknown;
    Health after = Health::Unknown;
    friend bool operator==(const HealthChange &, const HealthChange &) = default;
};

struct Changes {
    QDateTime since; ///< UTC: when the previous diagnosis ended
    QVector<CauseChange> gone;
    QVector<CauseChange> undetermined; ///< no longer reported, but its component could not be evaluated now
    QVector<CauseChange> appeared;
    QVector<CauseChange> persisted;
    QVector<HealthChange> health; ///< in diagnosis order; only components present in both

    bool any() const
    {
        return !gone.isEmpty() || !undetermined.isEmpty() || !appeared.isEmpty() || !health.isEmpty();
    }
    friend bool operator==(const Changes &, const Changes &) = default;
};

/// Checks that fail in only one of two diagnoses. They point into those.
struct FailureChanges {
    QVector<const Finding *> appeared;
    QVector<const Finding *> resolved; ///< their check has now passed
    QVector<const Finding *> unverified; ///< their check has no result now
    bool hasFailures = false; ///< the later diagnosis has any, new or not
};

/// The Node::id in the later case by that in the earlier one, for the nodes where they differ.
using LaterNodeIds = QHash<QString, QString>;

/// A guess that has become a stated cause counts as appeared.
Changes changesBetween(const Diagnosis &before, const Diagnosis &after, const LaterNodeIds &ids = {});
FailureChanges failuresBetween(const Diagnosis &before, const Diagnosis &after, const LaterNodeIds &ids);
/// All that can be told once the diagnoses are gone.
QVector<HealthChange> nodeHealthBetween(const ClusterSnapshot &before, const ClusterSnapshot &after);

} // namespace gordian
