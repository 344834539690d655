// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Collects from one node: opens its Transport, starts the shell, sends the waves, builds artifacts from the
// frames. Every planned probe yields an artifact, even if the node fails. Owned by Collector, on its thread.

#include "collect/collector.h"
#include "collect/nodetimeout.h"
#include "collect/waverun.h"

#include <QElapsedTimer>

namespace gordian {

class OutputBudget;

class NodeCollector : public QObject, private AuthPrompter {
    Q_OBJECT

public:
    NodeCollector(Node node, std::unique_ptr<Transport> transport, Collector::Planner planner,
                  const CollectOptions &options, std::shared_ptr<OutputBudget> room,
                  QObject *parent = nullptr);
    ~NodeCollector() override;

    void start();
    void cancel();
    bool isFinished() const { return m_finished; }
    /// Connected and waiting for runWave() (see CollectOptions::nextStep).
    bool isIdle() const { return m_progress.waitsForNodes && !m_finished; }
    /// Without probes, closes the connection.
    void runWave(const QVector<Probe> &probes);
    /// Past the part that sshd limits (see CollectOptions::maxParallelLogins).
    bool isLoggedIn() const { return m_opened || m_finished; }
    const NodeProgress &progress() const { return m_progress; }
    const NodeRecord &record() const { return m_record; }

signals:
    void progressChanged();
    void changed();
    void artifactCollected(const gordian::Artifact &artifact);
    void ran(const gordian::RunEntry &entry);
    void loggedIn();
    void becameIdle();
    void finished();

private:
    void connectTransport();
    void onStateChanged(ConnectState state, const Endpoint &hop);
    // Forwarded; the node timeout is paused meanwhile.
    void ask(const HostKeyQuestion &question) override;
    void ask(const SecretQuestion &question) override;
    void questionAnswered();
    void onOpened(const ConnectionInfo &info);
    void onOutput(const QByteArray &bytes);
    void onHello(const Frame &frame);
    void onShellEnded(const ShellEnd &end);
    void onFailed(const ConnectFailure &failure);
    void onClosed();
    void onNodeTimeout();
    void nextWave();
    void sendProbes(const QVector<Probe> &probes, const ScriptLimits &limits);
    void waveDone();
    void endWave(const QString &note, const QString &outcome);
    void cutOff(ConnectLayer layer, const QString &note);
    ConnectFailure failureAt(ConnectLayer layer, const QString &detail) const;
    void failWith(ConnectLayer layer, const QString &detail);
    void finish(ConnectState state);
    void audit(const QDateTime &at, const QString &what, const QString &outcome);
    void waitForAnswer(int waveSeconds);
    void markSlow();
    void keep(Artifact artifact);

    std::unique_ptr<Transport> m_transport;
    Collector::Planner m_planner;
    CollectOptions m_options;
    std::shared_ptr<OutputBudget> m_room;
    NodeRecord m_record;
    NodeProgress m_progress;
    QByteArray m_nonce;
    FrameReader m_reader;
    std::unique_ptr<WaveRun> m_wave;
    QVector<Artifact> m_artifacts;
    QDateTime m_startedAt;
    QElapsedTimer m_started;
    QElapsedTimer m_shellStarted;
    NodeTimeout m_timeout;
    QTimer m_slow; ///< until the node counts as slow
    int m_pace = 1; ///< timeout multiplier for a busy node
    int m_round = 0; ///< script round: number of scriptWave() sends
    bool m_opened = false;
    bool m_helloReceived = false;
    bool m_sudoPassword = false;
    bool m_finished = false;
};

} // namespace gordian
