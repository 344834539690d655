// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/diagnosisrunner.h"

#include <QtConcurrent>

namespace gordian {

namespace {
constexpr int kDebounceMilliseconds = 15; // the artifacts of one lane make one diagnosis
constexpr int kPauseMilliseconds = 400; // between diagnoses of a case that is still being collected
constexpr int kTimeoutMilliseconds = 1000; // then the other nodes' verdict is shown
} // namespace

DiagnosisRunner::DiagnosisRunner(const DiagnosisEngine &diagnostician, QObject *parent)
    : QObject(parent),
      m_diagnostician(diagnostician)
{
    m_delay.setSingleShot(true);
    connect(&m_delay, &QTimer::timeout, this, &DiagnosisRunner::startPending);
    connect(&m_watcher, &QFutureWatcher<DiagnosisEngine::Interim>::finished, this,
            &DiagnosisRunner::finishRun);
}

DiagnosisRunner::~DiagnosisRunner()
{
    m_watcher.disconnect(this);
    m_watcher.waitForFinished();
}

void DiagnosisRunner::request(const Case &investigated, Urgency urgency)
{
    m_waiting = investigated;
    m_isInterim = urgency == Urgency::Interim;
    schedule();
}

void DiagnosisRunner::schedule()
{
    const qint64 pause = m_isInterim && m_sinceRun.isValid() ? kPauseMilliseconds - m_sinceRun.elapsed() : 0;
    const int delay = int(std::max<qint64>(kDebounceMilliseconds, pause));
    if (m_waiting && !m_isRunning && (!m_delay.isActive() || delay < m_delay.remainingTime())) {
        m_delay.start(delay);
    }
}

bool DiagnosisRunner::isBusy() const
{
    return m_waiting.has_value() || m_isRunning;
}

void DiagnosisRunner::reset()
{
    m_waiting.reset();
    m_delay.stop();
    m_discard = m_isRunning;
}

void DiagnosisRunner::startPending()
{
    if (!m_waiting || m_isRunning) {
        return;
    }
    m_isRunning = true;
    m_inProgress = *std::exchange(m_waiting, std::nullopt);
    m_watcher.setFuture(QtConcurrent::run([diagnostician = &m_diagnostician, investigated = m_inProgress] {
        return diagnostician->diagnosePartial(investigated, QDeadlineTimer(kTimeoutMilliseconds));
    }));
}

void DiagnosisRunner::finishRun()
{
    m_isRunning = false;
    const bool wanted = !std::exchange(m_discard, false);
    const DiagnosisEngine::Interim found = m_watcher.result();
    const Case judged = std::exchange(m_inProgress, {});
    if (wanted && !found.isComplete && !m_waiting) {
        m_waiting = judged;
    }
    if (!judged.artifacts.isEmpty()) {
        m_sinceRun.start();
    }
    schedule();
    if (wanted) {
        emit diagnosed(found.diagnosis);
    }
}

} // namespace gordian
