// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads what is intact in a damaged cluster file. Pure; any thread.

#include "report/summary/clustercheck.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

struct CheckSchedule;

/// The intact parts of a file that is no longer JSON, with null for each damaged entry of the history. It has
/// no nodes if they are damaged, and of a damaged schedule only the interval and the use of a webhook.
nlohmann::json intactPartsOfCluster(const QByteArray &file);
/// Whether reading it took no default in place of a value.
bool isIntactSchedule(const nlohmann::json &stored, const CheckSchedule &read);
/// Empty if it is lost.
QString nameInClusterFile(const QByteArray &file);

struct ClusterHistory {
    QVector<ClusterCheck> checks;
    bool isDamaged = false; ///< some are damagedCheck()
};
ClusterHistory historyFromJson(const nlohmann::json &json);

} // namespace gordian
