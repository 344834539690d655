// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Decides when a repeated check has passed for long enough, or has run out of time. Uses the monotonic clock:
// the wall clock may be changed. A plain value, any thread.

#include <QDeadlineTimer>
#include <QElapsedTimer>

#include <chrono>

namespace gordian {

class StabilityWindow {
public:
    enum class State { Waiting, Stable, TimedOut };

    StabilityWindow() = default;
    /// Starts now. A failure later than `withinSeconds` is final.
    StabilityWindow(int stableSeconds, int withinSeconds)
        : m_wantedSeconds(stableSeconds),
          m_deadline(std::chrono::seconds(withinSeconds))
    {
    }

    State add(bool hasPassed)
    {
        if (!hasPassed) {
            m_passingFor.invalidate();
            return m_deadline.hasExpired() ? State::TimedOut : State::Waiting;
        }
        if (!m_passingFor.isValid()) {
            m_passingFor.start();
        }
        return seconds() >= m_wantedSeconds ? State::Stable : State::Waiting;
    }

    /// For how long it has passed without a failure.
    int seconds() const { return m_passingFor.isValid() ? int(m_passingFor.elapsed() / 1000) : 0; }
    int wantedSeconds() const { return m_wantedSeconds; }

private:
    int m_wantedSeconds = 0;
    QDeadlineTimer m_deadline;
    QElapsedTimer m_passingFor; ///< invalid: the last check failed
};

} // namespace gordian
