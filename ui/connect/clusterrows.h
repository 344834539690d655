// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The texts of the saved clusters table, in the window's language. Pure functions; GUI thread.

#include "session/clusters/clusterstore.h"

#include <QCoreApplication>

#include <optional>

namespace gordian::ui {

struct ClusterCell {
    QString text; ///< untrusted
    QString detail = {}; ///< the second line; untrusted
    std::optional<Health> health = {}; ///< colors the text and precedes it
    QVector<Health> nodes = {}; ///< drawn instead of the text
};

struct ClusterRow {
    enum Column { Name, Status, Version, Nodes, Changes, Certificate, LastCheck, Action, ColumnCount };

    QString id;
    QVector<ClusterCell> cells; ///< by Column
};

class ClusterRows {
    Q_DECLARE_TR_FUNCTIONS(gordian::ui::ClusterRows)

public:
    static ClusterRow rowOf(const SavedCluster &cluster, const Phrases &phrases, const QDateTime &now);
    static QString tally(const QVector<SavedCluster> &clusters); ///< "2 down · 1 healthy"

private:
    static QString age(const QDateTime &time, const QDateTime &now);
    static ClusterCell status(const SavedCluster &cluster, const Phrases &phrases, const QDateTime &now);
    static ClusterCell nodes(const SavedCluster &cluster, const Phrases &phrases);
    static ClusterCell changes(const ClusterCheck &check, const Phrases &phrases);
    static ClusterCell lastCheck(const SavedCluster &cluster, const Phrases &phrases, const QDateTime &now);
    static ClusterCell certificate(const SavedCluster &cluster, const QDateTime &now);
};

} // namespace gordian::ui
