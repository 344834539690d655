// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Distinguishes an idle link from a dead one: sends a keepalive after a period of silence, with a timeout
// based on the measured round trip. Acknowledged outgoing bytes also count as liveness: on a slow link the
// keepalive can queue behind a script for longer than the timeout. Used on a worker thread.

#include "transport/sshlink.h"

#include <QElapsedTimer>

namespace gordian {

class LinkKeepAlive {
public:
    LinkKeepAlive(SshLink &link, int intervalSeconds, int roundTripMilliseconds);

    /// For an overloaded node, whose sshd answers late. A factor below 1 is ignored.
    void scaleReplyTimeout(double factor)
    {
        m_replyTimeout = qint64(double(m_replyTimeout) * qMax(1.0, factor));
    }
    /// Checks for data since the last call; sends a keepalive when due. False: the peer is gone.
    bool beat();
    /// Sends a keepalive now.
    void ask();
    /// Ignores silence while reads are paused.
    void pause();
    /// More outgoing data was delivered and more is in flight; true at most once per second.
    bool hasTransferred();
    /// When beat() is to be called next.
    QDeadlineTimer next() const;

private:
    SshLink &m_link;
    qint64 m_interval;
    qint64 m_replyTimeout;
    quint64 m_packets = 0;
    qint64 m_stalled = 0;
    OutgoingBytes m_outgoing;
    bool m_transferred = false;
    bool m_asked = false;
    QElapsedTimer m_lastReceived;
    QElapsedTimer m_sinceRequest;
    QElapsedTimer m_sinceReport;
};

} // namespace gordian
