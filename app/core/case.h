// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// All data of one investigation: inventory, probes run and their results. Downstream code does not know
// whether artifacts came over SSH, from a saved case or from pasted lines. A plain value, any thread.

#include "core/artifact.h"
#include "core/clustersnapshot.h"
#include "core/connection.h"
#include "core/fixing/fixrunrecord.h"
#include "core/node.h"
#include "core/plannedchange.h"

#include <QDateTime>
#include <QVector>

#include <optional>

namespace gordian {

/// The probe whose artifact holds API objects, as kube/kinds.h writes them.
inline constexpr QLatin1String kObjectsProbe("workloads.api-objects");
/// The probe with the logs of failing applications, in sections "NAMESPACE/POD/current" and ".../previous".
inline constexpr QLatin1String kPodLogsProbe("workloads.log");

/// A cluster that was read through a kubeconfig. It takes the place of a node, and has only API objects.
struct ApiSource {
    QString context;
    QString kubeconfig; ///< empty: the user's own
    QString focus; ///< the object or namespace that was asked about, as "Pod shop/web"; may be empty

    /// The options that make kubectl talk to this cluster.
    QStringList kubectlOptions() const;
};

struct NodeRecord {
    Node node;
    ConnectState state = ConnectState::Idle;
    std::optional<ConnectFailure> failure;
    ConnectionInfo connection;
    Privilege privilege = Privilege::None;
    QString account; ///< user that ran probes
    QString distribution; ///< Distribution::id; empty: not probed
    std::optional<qint64> clockOffsetMs; ///< node's clock minus the workstation's, measured at login
    int clockUncertaintyMs = 0; ///< half the round trip, or of the shell's start if that is unknown
    PlannedChange change; ///< what its latest collection was for
    bool isChangeTarget = false; ///< the change applies to this node
    std::optional<ApiSource> api = {};

    /// No machine was probed: it has only what a text or the API showed.
    bool isSecondhand() const { return node.origin == NodeOrigin::Pasted || api; }
};

/// One audit log entry: operation, node, time and outcome.
struct RunEntry {
    QDateTime at; ///< UTC
    QString node;
    QString what; ///< "connect", "script wave 1: 61 probes", "cancel", ...
    QString outcome; ///< "ok", "exit 1", "link-lost", ...
};

/// What a damaged case file lacked. It stays with the case until all nodes are collected again, because the
/// fault may have been in the missing part. Untrusted.
struct CaseDamage {
    bool lostHeader = false; ///< the title, the notes and the baseline
    QStringList lostOutputs = {}; ///< "NODE: PROBE"
    QStringList lostRecords = {}; ///< the IDs of nodes and fix runs
    int lostLogEntries = 0;
    bool isInFile = false; ///< false: this file is intact, and was saved from the damaged one

    friend bool operator==(const CaseDamage &, const CaseDamage &) = default;
};

struct Case {
    QString id; ///< random, 128 bits, hex
    QString title;
    QDateTime createdAt; ///< UTC
    QString gordianVersion;
    bool unfinished = false; ///< collection was still in progress when this was written
    QVector<NodeRecord> nodes;
    QVector<Artifact> artifacts; ///< latest one per node and probe
    QVector<RunEntry> runs;
    QVector<FixRunRecord> fixRuns; ///< oldest first
    Baseline baseline = {};
    QString notes = {}; ///< the operator's own, as typed; an export uses exportedNotes()
    std::optional<CaseDamage> damage = {};

    const NodeRecord *node(const QString &id) const;
    NodeRecord *node(const QString &id);
    const Artifact *artifact(const QString &node, const QString &probe) const;
    /// Adds it, or replaces the one of the same node and probe.
    void put(const Artifact &artifact);
    /// Adds it, or replaces the one of the same id.
    void put(const FixRunRecord &record);
};

Case newCase(const QString &title);

/// It has API objects, and nothing from a node or a log.
bool hasOnlyObjects(const Case &investigated);

} // namespace gordian
