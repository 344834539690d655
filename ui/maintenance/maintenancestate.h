// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What the Maintenance page knows about the open case. Plain values in one language, and pure functions; any
// thread. Texts are untrusted.

#include "overview/overview.h"
#include "report/summary/preflightsummary.h"
#include "session/exportedcase.h"

namespace gordian {
class Investigation;
struct FixRun;
} // namespace gordian

namespace gordian::ui {

struct PreflightResult {
    PreflightSummary summary; ///< has no quotes once the case has newer output
    bool isOutdated = false; ///< it is a day old, or the cluster has changed since
    QMap<QString, QString> targets = {}; ///< the names of the nodes that it is for, by ID
};

struct MaintenanceState {
    QDateTime now; ///< for a saved case, the time of its collection
    bool hasLiveNodes = false;
    bool isOld = false; ///< it was collected more than a day before `now`
    bool hasGaps = false; ///< a node or a relevant output is missing
    Situation situation = Situation::NothingCollected;
    Headline headline; ///< of the diagnosis
    ClusterOverview overview; ///< the days left count from `now`
    QVector<DatastoreSnapshot> downloads; ///< on this computer, the latest copy first
    QVector<CauseVerdict> causes; ///< the stated ones, best first
    QVector<RecoveryRule> recoveries;
    QMap<QString, PreflightResult> checks; ///< by PlannedChange::kind

    bool isOutage() const { return headline.health == Health::Failed; }
    /// The first with that purpose; may be null.
    const RecoveryRule *recoveryFor(RecoveryPurpose purpose) const;
    /// The cause for which `rule` is the next step; may be null.
    const CauseVerdict *causeFor(const RecoveryRule &rule) const;
    /// The first certificate to expire that the cluster needs; may be null.
    const CertificateExpiry *nextExpiry() const;
    /// What is known about the options of `rule`, for its dialog.
    QVector<FixOption> optionsFor(const RecoveryRule &rule, const Phrases &phrases) const;
};

/// Whether checks and recoveries can run: a node was collected in this session, and it is not the demo.
bool hasLiveNodes(const Investigation &investigation);

/// The files that `runs` copied from a node of `shown` to this computer, and that still exist. Reads the
/// disk.
QVector<DatastoreSnapshot> downloadedSnapshots(const Case &shown, const QVector<FixRun> &runs);

/// `checked`: the case as it was after the latest preflight check of each kind. `liveAt`: the present, if the
/// case has live nodes.
MaintenanceState maintenanceStateOf(const ReportInput &input, const QMap<QString, ExportedCase> &checked,
                                    const Phrases &phrases, const std::optional<QDateTime> &liveAt);

} // namespace gordian::ui
