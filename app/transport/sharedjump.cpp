// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/sharedjump.h"

#include "transport/forwardpump.h"
#include "transport/linkkeepalive.h"
#include "transport/log.h"
#include "transport/sharedresult.h"

#include <libssh/libssh.h>
#include <openssl/crypto.h>

#include <utility>

namespace gordian {

namespace {
// Enough to read a verdict and start a fix; an idle window must not keep access open.
constexpr std::chrono::minutes kIdleTimeout(30);

/// Recognizes a stall: a forward is pending, and the jump host does not even answer keepalives. (While it
/// only waits for a node that is down, it does.)
class StallDetector {
public:
    StallDetector(const SshLink &link, LinkKeepAlive &linkKeepAlive, int roundTripMilliseconds)
        : m_link(link),
          m_keepAlive(linkKeepAlive),
          m_normalSilence(2 * qint64(StallClock::kTickMilliseconds + roundTripMilliseconds))
    {
        m_silence.start();
    }

    /// Milliseconds of stall since the last call.
    qint64 measure(qint64 pendingForwards)
    {
        // The resolver's defaults: three servers, two attempts of 5 s, with and without a search domain.
        // After that the jump host itself is presumed lost.
        constexpr qint64 kMaxLookupMs = 60'000;
        if (pendingForwards == 0 || m_packets != m_link.packetsReceived()) {
            m_packets = m_link.packetsReceived();
            m_counted = 0;
            m_hasAsked = false;
            m_silence.restart();
        }
        const qint64 silence = qMin(m_silence.elapsed(), pendingForwards * kMaxLookupMs);
        if (silence >= StallClock::kTickMilliseconds / 2 && !std::exchange(m_hasAsked, true)) {
            m_keepAlive.ask();
        }
        return silence > m_normalSilence ? silence - std::exchange(m_counted, silence) : 0;
    }

private:
    const SshLink &m_link;
    LinkKeepAlive &m_keepAlive;
    const qint64 m_normalSilence;
    QElapsedTimer m_silence;
    quint64 m_packets = 0;
    qint64 m_counted = 0;
    bool m_hasAsked = false;
};

} // namespace

void HopChain::hangUp()
{
    while (!links.empty()) {
        links.pop_back();
    }
    proxy = {};
    through.reset();
}

struct SharedJump::Request {
    QByteArray host;
    quint16 port = 0;
    int farEnd = -1; ///< pump-owned after takeRequests()
    SharedResult<std::optional<ConnectFailure>> refusal; ///< nullopt: open
};

/// One node's tunnel via the jump host.
struct SharedJump::ForwardedChannel {
    std::shared_ptr<Request> request; ///< null once it is answered
    std::unique_ptr<ForwardPump> pump;

    bool isPending() const { return request != nullptr; }

    /// False: finished.
    bool advance(const SshLink &link)
    {
        if (request) {
            const int code = pump->open(request->host, request->port);
            if (code == SSH_AGAIN) {
                return true;
            }
            std::exchange(request, {})
                ->refusal.give(code == SSH_OK
                                   ? std::nullopt
                                   : std::optional(failureOf(ConnectLayer::Jump, link.errorText())));
            if (code != SSH_OK) {
                return false;
            }
        }
        pump->run();
        return !pump->isPeerClosed();
    }

    pollfd pollEntry() const
    {
        const int events = request ? 0 : pump->wantedEvents();
        return awaited(events != 0 ? pump->descriptor() : -1, events);
    }
};

SharedJump::SharedJump(HopChain way)
    : m_way(std::move(way)),
      m_place(m_way.place),
      m_stalled(m_way.through ? m_way.through->stalled() : std::make_shared<std::atomic<qint64>>(0))
{
    m_control.stalls().follow(m_stalled);
}

std::shared_ptr<SharedJump> SharedJump::serve(HopChain way, int keepAliveSeconds, int roundTripMilliseconds)
{
    std::shared_ptr<SharedJump> jump(new SharedJump(std::move(way)));
    for (const auto &link : jump->m_way.links) {
        link->transferTo(jump->m_control);
    }
    jump->m_thread.reset(
        QThread::create(&SharedJump::run, jump.get(), keepAliveSeconds, roundTripMilliseconds));
    jump->m_thread->setObjectName(jump->m_place.trimmed());
    jump->m_thread->start();
    return jump;
}

SharedJump::~SharedJump()
{
    m_control.cancel();
    m_thread->wait();
}

bool SharedJump::isAlive() const
{
    const std::scoped_lock lock(m_mutex);
    return m_isAlive;
}

std::expected<int, ConnectFailure> SharedJump::openForward(SshControl &caller, const QByteArray &host,
                                                           quint16 port, const QDeadlineTimer &limit)
{
    const auto request = std::make_shared<Request>();
    std::optional<std::array<int, 2>> ends;
    {
        const std::scoped_lock lock(m_mutex);
        ends = m_isAlive ? socketPair() : std::nullopt;
        if (!ends) {
            return std::unexpected(failureOf(ConnectLayer::LinkLost, {}));
        }
        request->host = host;
        request->port = port;
        request->farEnd = ends->front();
        m_requests.push_back(request);
    }
    m_asked.raise();
    const auto refusal = request->refusal.await(caller, limit);
    if (refusal && !*refusal) {
        return ends->back();
    }
    closeSocket(ends->back());
    return std::unexpected(refusal ? **refusal : failureOf(ConnectLayer::TcpTimedOut, {}));
}

void SharedJump::takeRequests(std::list<ForwardedChannel> &forwardedChannels)
{
    m_asked.clear();
    const std::scoped_lock lock(m_mutex);
    for (const auto &request : std::exchange(m_requests, {})) {
        forwardedChannels.push_back(
            {request, std::make_unique<ForwardPump>(m_way.lastLink()->session(), request->farEnd)});
    }
}

void SharedJump::run(int keepAliveSeconds, int roundTripMilliseconds)
{
    prepareSockets();
    SshLink &link = *m_way.lastLink();
    LinkKeepAlive linkKeepAlive(link, keepAliveSeconds, roundTripMilliseconds);
    StallDetector stalls(link, linkKeepAlive, roundTripMilliseconds);
    std::list<ForwardedChannel> forwardedChannels;
    QDeadlineTimer unused(kIdleTimeout);
    while (!m_control.isCancelled() && link.isConnected()) {
        takeRequests(forwardedChannels);
        if (!forwardedChannels.empty()) {
            unused.setRemainingTime(kIdleTimeout);
        }
        link.process();
        // Its users must not learn of the loss before m_isAlive says so: they would reconnect through it.
        if (!link.isConnected()) {
            break;
        }
        const quint64 packets = link.packetsReceived();
        forwardedChannels.remove_if([&](ForwardedChannel &passage) { return !passage.advance(link); });
        *m_stalled += stalls.measure(std::ranges::count_if(forwardedChannels, &ForwardedChannel::isPending));
        if (!linkKeepAlive.beat() || unused.hasExpired()) {
            break;
        }
        std::vector<pollfd> ends{awaited(m_asked.descriptor(), POLLIN)};
        for (const ForwardedChannel &passage : forwardedChannels) {
            ends.push_back(passage.pollEntry());
        }
        // A call on one channel also reads data for the others, and no descriptor signals that.
        link.waitWith(std::move(ends),
                      packets != link.packetsReceived() ? QDeadlineTimer(0) : linkKeepAlive.next());
    }
    qCInfo(transportLog, "closing the shared connection: %s", qUtf8Printable(link.errorText()));
    {
        const std::scoped_lock lock(m_mutex);
        m_isAlive = false;
    }
    takeRequests(forwardedChannels);
    for (const ForwardedChannel &passage : forwardedChannels) {
        if (passage.request) {
            passage.request->refusal.give(failureOf(ConnectLayer::LinkLost, {}));
        }
    }
    forwardedChannels.clear();
    m_way.hangUp();
    OPENSSL_thread_stop(); // see SshWorker::run()
}

} // namespace gordian
