// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// sshd resolves the name of a forward synchronously, and every channel of that connection stalls meanwhile.
// Behind a shared jump host, that time must not count against the timeouts of any node.

#include <QDeadlineTimer>

#include <atomic>
#include <functional>
#include <memory>
#include <utility>

namespace gordian {

/// One thread's view of how long its jump host has stalled. Stays at zero until follow() is called.
class StallClock {
public:
    /// In milliseconds; shared between threads, and advanced by SharedJump.
    using Total = std::shared_ptr<std::atomic<qint64>>;
    static constexpr int kTickMilliseconds = 250;

    /// Call it while no LinkDeadline runs. tick() calls `onStall` whenever the total has grown.
    void follow(Total total, std::function<void()> onStall = {})
    {
        m_total = std::move(total);
        m_onStall = std::move(onStall);
        m_reported = milliseconds();
    }
    bool isFollowing() const { return m_total != nullptr; }
    qint64 milliseconds() const { return m_total ? m_total->load() : 0; }
    void tick()
    {
        if (const qint64 now = milliseconds(); std::exchange(m_reported, now) != now && m_onStall) {
            m_onStall();
        }
    }

private:
    Total m_total;
    std::function<void()> m_onStall;
    qint64 m_reported = 0;
};

/// A deadline that is postponed by every stall from now on. `clock` outlives it; same thread.
class LinkDeadline {
public:
    LinkDeadline(const StallClock &clock, QDeadlineTimer deadline)
        : m_clock(&clock),
          m_deadline(deadline),
          m_stalledBefore(clock.milliseconds())
    {
    }
    QDeadlineTimer current() const { return m_deadline + (m_clock->milliseconds() - m_stalledBefore); }

private:
    const StallClock *m_clock;
    QDeadlineTimer m_deadline;
    qint64 m_stalledBefore;
};

} // namespace gordian
