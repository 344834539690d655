// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Runs one probe on a node repeatedly, with the same script, guard and filter as a collector. The output is
// for live viewing and is not added to the case, whose evidence points at lines of the old output. Owned by
// the window; on its thread; the investigation outlives it.

#include "session/investigation.h"

#include <QDeadlineTimer>
#include <QTimer>

#include <chrono>
#include <memory>

namespace gordian {

struct FollowTiming {
    std::chrono::milliseconds pause = std::chrono::seconds(5); ///< from one result to the next login
    std::chrono::minutes limit{30}; ///< so a forgotten window stops polling the node
};

class ProbeFollower : public QObject {
    Q_OBJECT

public:
    enum class Reason {
        NotReached,
        PromptsEachTime, ///< for a secret that is not cached
        DeadlineExceeded
    };

    explicit ProbeFollower(Investigation &investigation, FollowTiming pace = {}, QObject *parent = nullptr);
    ~ProbeFollower() override;

    bool canFollow(const QString &node, const QString &probe) const;
    /// `variables` are set in the shell of the probe. Their names must be valid there.
    void start(const QString &node, const QString &probe, const CollectOptions &options,
               const QMap<QString, QString> &variables = {});
    /// No more signals, not even ended().
    void stop();

signals:
    void answered(const gordian::Artifact &artifact);
    void ended(gordian::ProbeFollower::Reason reason);

private:
    void ask();
    void handleRound();
    void end(Reason reason);

    Investigation &m_investigation;
    FollowTiming m_pace;
    std::unique_ptr<TransportFactory> m_transportFactory;
    std::unique_ptr<Collector> m_collector; ///< for the current round
    QString m_node;
    QString m_probe;
    QString m_assignments;
    CollectOptions m_options;
    bool m_hasFailed = false;
    QTimer m_pause;
    QDeadlineTimer m_until;
};

} // namespace gordian
