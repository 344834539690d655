// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Heartbeat timer that records event loop stalls on its thread, and the thread's own CPU time in them: on a
// busy machine the rest is unrelated to the code.

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <algorithm>
#include <ctime>
#include <utility>

class StallMonitor : public QObject {
public:
    StallMonitor()
    {
        connect(&m_timer, &QTimer::timeout, this, &StallMonitor::beat);
        m_sinceBeat.start();
        m_work = threadMicroseconds();
        m_timer.start(Heartbeat);
    }

    qint64 longest() const { return m_longest; } ///< milliseconds

    /// One-line summary since the last call.
    QString takeSummary()
    {
        const QString reportedInfo =
            QStringLiteral("longest gap %1 ms (own work in it %2 ms), gaps over 50 ms: %3, "
                           "with own work over 50 ms: %4, "
                           "most own work at a time %5 ms")
                .arg(m_longest)
                .arg(m_workInLongest)
                .arg(m_stallCount)
                .arg(m_cpuStallCount)
                .arg(m_maxWork);
        m_longest = m_workInLongest = m_maxWork = 0;
        m_stallCount = m_cpuStallCount = 0;
        return reportedInfo;
    }

private:
    static qint64 threadMicroseconds()
    {
        timespec now{};
        ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
        return now.tv_sec * 1000000 + now.tv_nsec / 1000;
    }

    void beat()
    {
        constexpr qint64 limit = 50;
        const qint64 gap = std::max<qint64>(0, m_sinceBeat.restart() - Heartbeat);
        const qint64 now = threadMicroseconds();
        const qint64 work = (now - std::exchange(m_work, now)) / 1000;
        if (gap > m_longest) {
            m_longest = gap;
            m_workInLongest = work;
        }
        m_maxWork = std::max(m_maxWork, work);
        m_stallCount += gap > limit ? 1 : 0;
        m_cpuStallCount += work > limit ? 1 : 0;
    }

    static constexpr int Heartbeat = 5;
    QTimer m_timer;
    QElapsedTimer m_sinceBeat;
    qint64 m_work = 0;
    qint64 m_longest = 0;
    qint64 m_workInLongest = 0;
    qint64 m_maxWork = 0;
    int m_stallCount = 0;
    int m_cpuStallCount = 0;
};
