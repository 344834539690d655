// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// When a saved cluster is checked, and what its checks report. The window and `gordianctl clusters check`
// share these rules and their state. Pure functions, on any thread, unless stated.

#include "session/clusters/clusterstore.h"

namespace gordian {

inline constexpr int kMinScheduleMinutes = 15;

/// "30m", "12h" or "7d" in minutes; nullopt for anything else, or more than a year.
std::optional<int> parseMinutes(const QString &text);
/// 0 turns the checks off. None is missed before `now`.
void setInterval(CheckSchedule &schedule, int minutes, const QDateTime &now);

bool isCheckDue(const SavedCluster &cluster, const QDateTime &now);
/// A check has been due for longer than a timer and a slow check take.
bool isCheckMissed(const SavedCluster &cluster, const QDateTime &now);

/// Replaces an earlier one of the same finding.
void addSilence(CheckSchedule &schedule, const Silence &silence);
/// Null if none applies now. Points into `cluster`.
const Silence *silenceOf(const SavedCluster &cluster, const CheckFinding &finding, const QDateTime &now);
/// Each gets a finding once, whichever process has checked the cluster.
enum class Channel { Desktop, Terminal, Webhook };

/// Those of the latest check that the schedule asks for, and that are neither reported nor silenced.
QVector<CheckFinding> newFindings(const SavedCluster &cluster, Channel channel, const QDateTime &now);
/// Also forgets the silences that have ended.
void markReported(SavedCluster &cluster, Channel channel, const QVector<CheckFinding> &reported,
                  const QDateTime &now);
/// Hands the new findings to `deliver`, if there are any. They count as reported once it has succeeded. On
/// the thread of `store`.
Result<void> reportNewFindings(ClusterStore &store, const SavedCluster &cluster, Channel channel,
                               const std::function<Result<void>(const QVector<CheckFinding> &)> &deliver);
/// Those that the latest check no longer has, although it checked their node. They are new if they come back.
void forgetResolvedFindings(SavedCluster &cluster);
/// For a cluster whose checks cannot be saved: its file may not know that an outage had ended.
void forgetReportedOutages(SavedCluster &cluster);

/// For the textfile collector of the node exporter. It has only the names of the clusters, and numbers.
/// https://prometheus.io/docs/instrumenting/exposition_formats/
QByteArray prometheusText(const QVector<SavedCluster> &clusters, const QDateTime &now);

} // namespace gordian
