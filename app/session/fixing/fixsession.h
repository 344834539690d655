// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Applies a plan, diagnoses again until it is clear whether the fix has helped (remedy/effect.h), and then
// keeps it or rolls it back. Its owner diagnoses when asked to. Lives on the thread of the investigation and
// the runner, which outlive it; create it before anything else connects to the runner's finished().

#include "remedy/effect.h"
#include "session/fixing/fixrunner.h"

#include <QDeadlineTimer>
#include <QTimer>

namespace gordian {

class FixSession : public QObject {
    Q_OBJECT

public:
    FixSession(Investigation &investigation, FixRunner &runner, QObject *parent = nullptr);

    /// Errors: those of FixRunner::apply().
    Result<void> apply(const Plan &plan, const QString &hash);
    /// Call before FixRunner::resume(), to judge that fix too.
    void follow(const Plan &plan);
    /// Leaves the fix as it is. So does a canceled collection.
    void stop();
    bool isJudging() const { return m_deadline.has_value(); }
    int secondsLeft() const;

signals:
    void diagnosisRequested(); ///< of all nodes
    void undecided(); ///< after a diagnosis; another one follows
    /// If it is not kept, its changes are ruled out by now, and the runner starts its rollback next.
    void judged(const gordian::FixEffect &effect, bool isKept);
    void rollbackFailed(const gordian::Error &why); ///< to start

private:
    void start(const FixRunResult &end);
    void judge();
    bool isDecided(const FixEffect &effect);

    Investigation &m_investigation;
    FixRunner &m_runner;
    std::optional<Plan> m_plan;
    FixGoal m_goal;
    std::optional<QDeadlineTimer> m_deadline;
    std::optional<FixOutcome> m_previous; ///< if it would have been enough
    bool m_hasCollected = false;
    QTimer m_pause;
};

/// The next diagnosis of the case, and of its saved cluster, turns to other changes.
void ruleOut(Investigation &investigation, const Fix &revert);

} // namespace gordian
