// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Decides what the Maintenance page shows and offers. GUI thread; its arguments outlive it.

#include "maintenance/maintenancecontent.h"
#include "maintenance/maintenancestate.h"
#include "session/clusters/clusterstore.h"

#include <QCoreApplication>

namespace gordian::ui {

class MaintenanceFormatter {
    Q_DECLARE_TR_FUNCTIONS(gordian::ui::MaintenanceFormatter)

public:
    /// `cluster` has no ID if the case is not a saved cluster.
    MaintenanceFormatter(const MaintenanceState &state, const SavedCluster &cluster, const Phrases &phrases);

    MaintenanceContent content() const;
    MaintenanceAction recover(const RecoveryRule &rule, const QString &text) const;
    /// The checks of this kind that can be run, the usual one first.
    QVector<MaintenanceAction> checkChoices(const QString &kind) const;

private:
    MaintenanceRow lead() const;
    MaintenanceRow outageLead() const;
    std::optional<MaintenanceRow> dueItem() const;
    QStringList unchecked() const;
    MaintenanceSection check(const QString &kind, const QString &title) const;
    QVector<MaintenanceRow> checkRows(const QString &kind, const PreflightResult &result) const;
    MaintenanceSection certificates() const;
    MaintenanceSection snapshots() const;
    MaintenanceRow latestSnapshot() const;
    QVector<MaintenanceRow> nodeRows(const PreflightResult &result) const;
    MaintenanceRow snapshotRow(const DatastoreSnapshot &snapshot) const;
    MaintenanceSection schedule() const;
    MaintenanceRow lastScheduledCheck() const;
    MaintenanceSection recoveries() const;
    MaintenanceRow recoveryRow(const RecoveryRule &rule) const;
    /// Empty if no recovery has this purpose.
    QVector<MaintenanceAction> recover(RecoveryPurpose purpose, const QString &text) const;
    QString expiryText(const CertificateExpiry &certificate) const;
    QString in(const LocalizedText &text) const { return text.in(m_phrases.language()); }

    const MaintenanceState &m_state;
    const SavedCluster &m_cluster;
    const Phrases &m_phrases;
};

} // namespace gordian::ui
