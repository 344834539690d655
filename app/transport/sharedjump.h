// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A jump host that is signed in to once and then leads to many nodes, as a ControlMaster of ssh does: a
// one-time code opens one connection and no second. Has a thread of its own, which alone touches the links.
// Shared by the workers that go through it; its functions are safe from any thread.

#include "transport/proxycommand.h"
#include "transport/sshlink.h"

#include <QThread>

#include <list>

namespace gordian {

class SharedJump;

/// The part of a way that has been gone.
struct GoneWay {
    std::shared_ptr<SharedJump> through; ///< what the first link stands on, or
    RunningProxy proxy; ///< that
    std::vector<std::unique_ptr<SshLink>> links;
    QString place; ///< as ConnectionInfo::place

    SshLink *lastLink() const { return links.empty() ? nullptr : links.back().get(); }
    /// The nearest hop last: the others stand on it.
    void hangUp();
};

class SharedJump {
public:
    /// Takes over `way`, which ends at the jump host, and serves it until it breaks, is not used for half an
    /// hour, or this object ends.
    static std::shared_ptr<SharedJump> serve(GoneWay way, int keepAliveSeconds, int roundTripMilliseconds);
    ~SharedJump();
    Q_DISABLE_COPY_MOVE(SharedJump)

    bool isAlive() const;
    const QString &place() const { return m_place; }
    const StallClock::Total &stalled() const { return m_stalled; }
    /// A socket that leads to `host`:`port` as the jump host sees them, which the caller owns. Waits on the
    /// caller's thread, and no longer than `caller` is not cancelled.
    tl::expected<int, ConnectFailure> openForward(SshControl &caller, const QByteArray &host, quint16 port,
                                                  const QDeadlineTimer &limit);

private:
    struct Request;
    struct Passage;

    explicit SharedJump(GoneWay way);
    void run(int keepAliveSeconds, int roundTripMilliseconds);
    void takeRequests(std::list<Passage> &passages);

    GoneWay m_way;
    const QString m_place;
    const StallClock::Total m_stalled; ///< one for a whole chain of shared jump hosts
    SshControl m_control;
    WakeSignal m_asked;
    std::unique_ptr<QThread> m_thread;
    mutable std::mutex m_mutex;
    std::vector<std::shared_ptr<Request>> m_requests; ///< that the thread has not seen
    bool m_isAlive = true;
};

} // namespace gordian
