// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One jump host login shared by many nodes, like an ssh ControlMaster: a one-time code is valid for only one
// connection. Only its dedicated thread touches the links. Shared by the workers that connect through it; all
// functions are thread-safe.

#include "transport/config/proxycommand.h"
#include "transport/sshlink.h"

#include <QThread>

#include <list>

namespace gordian {

class SharedJump;

/// The part of a route connected so far.
struct HopChain {
    std::shared_ptr<SharedJump> through; ///< carries the first link, or else
    RunningProxy proxy; ///< that
    std::vector<std::unique_ptr<SshLink>> links;
    QString place; ///< as ConnectionInfo::place

    SshLink *lastLink() const { return links.empty() ? nullptr : links.back().get(); }
    /// Nearest hop last: it carries the others.
    void hangUp();
};

class SharedJump {
public:
    /// Takes ownership of `way`, which ends at the jump host, and serves it until failure, 30 idle minutes,
    /// or destruction.
    static std::shared_ptr<SharedJump> serve(HopChain way, int keepAliveSeconds, int roundTripMilliseconds);
    ~SharedJump();
    Q_DISABLE_COPY_MOVE(SharedJump)

    bool isAlive() const;
    const QString &place() const { return m_place; }
    const StallClock::Total &stalled() const { return m_stalled; }
    /// Returns a caller-owned socket to `host`:`port` as seen from the jump host. Blocks the calling thread;
    /// returns early if `caller` is canceled.
    std::expected<int, ConnectFailure> openForward(SshControl &caller, const QByteArray &host, quint16 port,
                                                   const QDeadlineTimer &limit);

private:
    struct Request;
    struct ForwardedChannel;

    explicit SharedJump(HopChain way);
    void run(int keepAliveSeconds, int roundTripMilliseconds);
    void takeRequests(std::list<ForwardedChannel> &forwardedChannels);

    HopChain m_way;
    const QString m_place;
    const StallClock::Total m_stalled; ///< one for a whole chain of shared jump hosts
    SshControl m_control;
    WakeSignal m_asked;
    std::unique_ptr<QThread> m_thread;
    mutable std::mutex m_mutex;
    std::vector<std::shared_ptr<Request>> m_requests; ///< not yet seen by the thread
    bool m_isAlive = true;
};

} // namespace gordian
