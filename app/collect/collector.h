// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Collects from many nodes in parallel: opens each, runs the waves, emits artifacts on arrival. Lives on its
// owner's thread; owns one NodeCollector (and so one Transport) per node. A dead node times out without
// delaying the others.

#include "collect/script.h"
#include "core/case.h"
#include "transport/transportfactory.h"

#include <QHash>
#include <QObject>

#include <functional>
#include <memory>

namespace gordian {

class NodeCollector;

/// A node's current activity, for progress display.
struct NodeProgress {
    ConnectState state = ConnectState::Idle;
    Endpoint hop; ///< while connecting: which hop
    int wave = 0; ///< 0 before the first
    int probesDone = 0;
    int probesTotal = 0; ///< of all waves planned so far
    qint64 bytes = 0; ///< received
    /// Equal for two addresses of one running system; empty: not known (yet). Includes the host key, so no
    /// node can impersonate another.
    QString system;
    bool waitsForUser = false; ///< at a host key or secret prompt
    bool isSlow = false; ///< it takes unusually long to start the script or to finish a wave
    bool waitsForNodes = false; ///< until all are ready for the next step
};

struct CollectOptions {
    ShellPrivileges privileges = ShellPrivileges::SudoIfPasswordless;
    AuthPrompter *authPrompter =
        nullptr; ///< outlives the collector; none: unknown keys and secrets are refused
    ScriptLimits limits;
    QVector<Distribution> distributions; ///< candidates to detect
    /// Total output limit for all nodes. Beyond it, a node that has used its share is cut off.
    qint64 maxTotalBytes = 192 * 1024 * 1024;
    int maxParallelNodes = 32; ///< connections being opened or running
    int maxParallelLogins = 5; ///< through the same first hop (sshd's MaxStartups drops beyond ten); lowered
                               ///< if one is still rejected
    bool networkTests = true; ///< Investigation also sends test packets (ADR 28)
    bool connectOnly = false; ///< runs no probes; only the name, privileges and distribution are learned
    PlannedChange change; ///< if valid, this is a preflight check
    QString changeTarget; ///< the ID, name or address of a node; empty: every node
    /// The nodes for which this is true stay connected after their waves.
    std::function<bool(const QString &node)> takesSteps;
    /// Whenever all of them are idle, returns the probe that each runs next, by node ID. Empty: done.
    std::function<QHash<QString, Probe>()> nextStep;
};

class Collector : public QObject {
    Q_OBJECT

public:
    /// Returns the probes to run on `node` in `wave` (1, 2), given the results so far. Empty: done. Called on
    /// the collector's thread.
    using Planner =
        std::function<QVector<Probe>(const NodeRecord &node, int wave, const QVector<Artifact> &soFar)>;

    Collector(TransportFactory &transports, Planner planner, QObject *parent = nullptr);
    ~Collector() override;

    void start(const QVector<Node> &nodes, const CollectOptions &options);
    /// Keeps results so far; every pending probe becomes an artifact NotCollected("cancelled").
    void cancel();
    void cancelNode(const QString &node);
    bool isRunning() const;
    NodeProgress progress(const QString &node) const;

signals:
    void progressChanged(const QString &node);
    /// The node's connection, privileges and clock (or its failure) are known; emitted whenever one changes.
    void nodeChanged(const gordian::NodeRecord &record);
    void artifactCollected(const gordian::Artifact &artifact);
    void ran(const gordian::RunEntry &entry);
    void nodeFinished(const QString &node);
    void finished();

private:
    void addNode(const Node &node);
    std::unique_ptr<NodeCollector> makeCollector(const Node &node, qsizetype index);
    void startMore();
    void startStep();
    void endNode(qsizetype index);
    bool retryConnection(qsizetype index);

    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace gordian
