// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Diagnoses off the owner's thread: one run at a time, the newest case wins, artifact bursts are coalesced.
// Slow parsing is deferred to a later run. Lives on its owner's thread; the destructor waits for an active
// run.

#include "core/case.h"
#include "core/diagnosis.h"
#include "diagnose/diagnose.h"

#include <QElapsedTimer>
#include <QFutureWatcher>
#include <QObject>
#include <QTimer>

#include <optional>

namespace gordian {

class DiagnosisRunner : public QObject {
    Q_OBJECT

public:
    /// `diagnostician` outlives it.
    explicit DiagnosisRunner(const DiagnosisEngine &diagnostician, QObject *parent = nullptr);
    ~DiagnosisRunner() override;

    enum class Urgency { Final, Interim /* more output is on its way */ };
    /// Deferred: rapid calls share one run.
    void request(const Case &investigated, Urgency urgency = Urgency::Final);
    bool isBusy() const;
    /// Drops the pending request and discards the active run's result.
    void reset();

signals:
    void diagnosed(const gordian::Diagnosis &diagnosis);

private:
    void schedule();
    void startPending();
    void finishRun();

    const DiagnosisEngine &m_diagnostician;
    QFutureWatcher<DiagnosisEngine::Interim> m_watcher;
    QTimer m_delay;
    QElapsedTimer m_sinceRun;
    bool m_isInterim = false; ///< the latest request
    std::optional<Case> m_waiting;
    Case m_inProgress;
    bool m_isRunning = false; ///< until the result is emitted; the future ends earlier
    bool m_discard = false;
};

} // namespace gordian
