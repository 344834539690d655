// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Decides whether an applied revert has helped: whether a failure that it was meant to clear is gone when
// its time is up, or all of them are before that. Its owner diagnoses when asked to, and rolls back a revert
// that has not helped. Lives on the thread of the investigation, which outlives it.

#include "fix/plan.h"
#include "session/investigation.h"

#include <QDeadlineTimer>
#include <QTimer>

namespace gordian {

class RevertTrial : public QObject {
    Q_OBJECT

public:
    explicit RevertTrial(Investigation &investigation, QObject *parent = nullptr);

    /// Emits diagnosisRequested() at once. A canceled collection ends it without a result.
    void start(const Plan &applied);
    void stop();
    bool isRunning() const { return m_deadline.has_value(); }

signals:
    void diagnosisRequested(); ///< of all nodes
    /// If not, its changes are ruled out by now.
    void ended(bool hasHelped);

private:
    void judge();

    Investigation &m_investigation;
    Plan m_plan;
    std::optional<QDeadlineTimer> m_deadline;
    bool m_hasCollected = false;
    QTimer m_pause;
};

/// The next diagnosis of the case, and of its saved cluster, turns to other changes.
void ruleOut(Investigation &investigation, const Fix &revert);

} // namespace gordian
