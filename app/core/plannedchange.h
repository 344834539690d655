// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The maintenance, fix or recovery that a preflight check is about. Plain values, any thread.

#include <QStringList>

namespace gordian {

inline constexpr QLatin1String kUpgrade("upgrade");
inline constexpr QLatin1String kReboot("reboot");
inline constexpr QLatin1String kExpiry("certificates"); ///< the change is the passing of time
inline constexpr QLatin1String kPlanning("planning"); ///< a fix or a recovery is being planned
inline constexpr QLatin1String kResume("resume"); ///< one that has begun is continued or rolled back

/// What a fix or a recovery can do to a node. The preconditions of each are the checks that name it in
/// `before`.
namespace disruption {
inline constexpr QLatin1String kEtcdRestart("etcd-restart"); ///< also a stop or a start
inline constexpr QLatin1String kEtcdWrite("etcd-write"); ///< to the data directory
inline constexpr QLatin1String kEtcdMembership("etcd-membership"); ///< changed through this member
inline constexpr QLatin1String kApiServerRestart("apiserver-restart");
inline constexpr QLatin1String kKubeletRestart("kubelet-restart");
inline constexpr QLatin1String kRuntimeRestart("runtime-restart");
inline constexpr QLatin1String kManifestRewrite("manifest-rewrite"); ///< by kubeadm, from kubeadm-config
inline constexpr QLatin1String kAll[] = {kEtcdRestart,    kEtcdWrite,      kEtcdMembership, kApiServerRestart,
                                         kKubeletRestart, kRuntimeRestart, kManifestRewrite};
} // namespace disruption

/// Probes of this wave run with wave 2, and only for a preflight check.
inline constexpr int kPreflightWave = 4;

struct PlannedChange {
    QString kind; ///< one of the constants above; empty: an ordinary diagnosis
    QString version; ///< the target of an upgrade: "1.35" or "1.35.2"
    // For kPlanning and kResume, which are never saved in a case:
    QStringList disruptions = {};
    QString fix = {}; ///< ID; empty for a recovery
    QString recovery = {}; ///< ID; empty for a fix
    QStringList paths = {}; ///< that the fix changes

    bool isValid() const;
    bool isFixRun() const { return kind == kPlanning || kind == kResume; }
    /// Whether a check that a pack declares `before` these changes applies to this one.
    bool selects(const QStringList &before) const;
    friend bool operator==(const PlannedChange &, const PlannedChange &) = default;
};

} // namespace gordian
