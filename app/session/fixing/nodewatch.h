// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Re-diagnoses a node after a change, with backoff, until it is healthy or the timeout expires. One node at a
// time. Owned by the window; on its thread; the investigation outlives it.

#include "fix/plan.h"
#include "session/investigation.h"

#include <QDeadlineTimer>
#include <QTimer>

#include <chrono>

namespace gordian {

struct WatchTiming {
    std::chrono::milliseconds firstPause = std::chrono::seconds(10); ///< grows by 50% each time
    std::chrono::milliseconds longestPause = std::chrono::minutes(1);
    /// Longer than the ten minutes for which a pod restart counts as a symptom.
    std::chrono::minutes limit{15};
};

/// Findings, as "node/check".
struct WatchGoal {
    QStringList clears; ///< each must report healthy: no output is not enough
    QStringList stays; ///< not waited for
};

/// What `plan` predicts. A recovery predicts nothing: it must end all failures, and the warnings of `before`
/// may stay.
WatchGoal goalOf(const Plan &plan, const Diagnosis &before);

/// `node`, and those that must be collected with it to judge a change there: the control plane and the nodes
/// with a failure, which report on it, and a few more for the network tests. Only nodes that this process has
/// reached are added.
QStringList withRelatedNodes(const QString &node, const Investigation &investigation);

class NodeWatch : public QObject {
    Q_OBJECT

public:
    enum class Outcome {
        Healthy,
        Cleared, ///< except findings expected to stay
        DeadlineExceeded,
        LoginRejected, ///< login failed: retries might lock the account
        Stopped,
    };
    struct WatchStatus {
        QString node;
        int looks = 0; ///< completed polls
        int awaited = 0; ///< findings not yet healthy; of other nodes, only failures
        int staying = 0;
        bool isReached = true;
        bool isChecking = false;

        bool looksHealthy() const { return looks > 0 && isReached && awaited == 0; }
    };

    explicit NodeWatch(Investigation &investigation, WatchTiming pace = {}, QObject *parent = nullptr);

    /// Polls now. Stops any previous watch.
    void start(const QString &node, const WatchGoal &goal, const CollectOptions &options);
    /// An active poll runs to completion: aborting would leave the case partly stale.
    void stop();
    bool isWatching() const { return m_isWatching; }
    const WatchStatus &watchStatus() const { return m_now; }
    const WatchTiming &pace() const { return m_pace; }

signals:
    void changed();
    void ended(gordian::NodeWatch::Outcome outcome);

private:
    void look();
    void handleCheckResult();
    void count(const NodeRecord &record);
    void end(Outcome outcome);

    Investigation &m_investigation;
    WatchTiming m_pace;
    WatchGoal m_goal;
    CollectOptions m_options;
    WatchStatus m_now;
    bool m_isWatching = false;
    QTimer m_pause;
    QDeadlineTimer m_until;
};

} // namespace gordian
