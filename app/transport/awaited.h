// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What one thread of connections finds out and others wait for, without going deaf to their own cancel. Any
// thread.

#include "transport/sshlink.h"

#include <algorithm>

namespace gordian {

template <typename Value> class Awaited {
public:
    /// Once.
    void give(Value value)
    {
        {
            const std::scoped_lock lock(m_mutex);
            m_value.emplace(std::move(value));
        }
        m_given.raise();
    }

    std::optional<Value> given() const
    {
        const std::scoped_lock lock(m_mutex);
        return m_value;
    }

    /// Nothing: `waiter` is cancelled, or out of time. The bytes of `upstream` keep flowing meanwhile.
    std::optional<Value> await(SshControl &waiter, const QDeadlineTimer &limit,
                               SshLink *upstream = nullptr) const
    {
        SshLink idle(waiter, upstream);
        const LinkDeadline deadline(waiter.stalls(), limit);
        // In slices: where descriptors have run out there is no signal.
        for (bool mayWait = true; mayWait && !given();) {
            const QDeadlineTimer slice =
                std::min(deadline.current(), QDeadlineTimer(std::chrono::seconds(1)));
            mayWait = idle.waitFor(m_given.descriptor(), slice) != SshLink::Wake::Cancelled
                && !deadline.current().hasExpired();
        }
        return given();
    }

private:
    mutable std::mutex m_mutex;
    std::optional<Value> m_value;
    WakeSignal m_given;
};

} // namespace gordian
