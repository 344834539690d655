// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/tcpconnector.h"

#include "transport/log.h"

#include <array>
#include <atomic>
#include <cstring>
#include <memory>
#include <thread>
#include <vector>

namespace gordian {

namespace {

using Failed = std::unexpected<ConnectFailure>;

Failed failed(ConnectLayer layer, const QString &detail)
{
    return Failed(failureOf(layer, detail));
}

struct Address {
    int family = 0;
    sockaddr_storage storage = {};
    socklen_t length = 0;
};

// getaddrinfo() result. Shared, because an unresponsive DNS server blocks the resolver thread long after the
// caller is gone.
struct Answer {
    WakeSignal done;
    std::atomic<bool> complete = false;
    int code = EAI_AGAIN;
    std::vector<Address> addresses;
};

void resolve(const std::shared_ptr<Answer> &answer, const QByteArray &host, quint16 port)
{
    addrinfo hints = {};
    hints.ai_socktype = SOCK_STREAM;
    hints.ai_flags = AI_ADDRCONFIG | AI_NUMERICSERV;
    addrinfo *found = nullptr;
    answer->code = getaddrinfo(host.constData(), QByteArray::number(port).constData(), &hints, &found);
    if (answer->code == 0) {
        for (const addrinfo *entry = found; entry != nullptr; entry = entry->ai_next) {
            Address address;
            address.family = entry->ai_family;
            address.length = static_cast<socklen_t>(entry->ai_addrlen);
            std::memcpy(&address.storage, entry->ai_addr, entry->ai_addrlen);
            answer->addresses.push_back(address);
        }
        freeaddrinfo(found);
    }
    answer->complete.store(true, std::memory_order_release);
    answer->done.raise();
}

QString resolverError(int code)
{
#ifdef Q_OS_WIN
    return qt_error_string(code);
#else
    return QString::fromLocal8Bit(gai_strerror(code));
#endif
}

enum class WaitOutcome { Ready, TimedOut, Cancelled };

WaitOutcome waitFor(SshControl &control, int descriptor, short events, const QDeadlineTimer &deadline)
{
    for (;;) {
        std::array<pollfd, 2> both = {awaited(control.wakeDescriptor(), POLLIN), awaited(descriptor, events)};
        const int ready = awaitSockets(both, static_cast<int>(deadline.remainingTime()));
        control.clearWake();
        if (control.isCancelled()) {
            return WaitOutcome::Cancelled;
        }
        if (both[1].revents != 0) {
            return WaitOutcome::Ready;
        }
        if (ready <= 0 && deadline.hasExpired()) {
            return WaitOutcome::TimedOut;
        }
    }
}

QByteArray numberOf(const Address &address)
{
    std::array<char, NI_MAXHOST> text = {};
    getnameinfo(reinterpret_cast<const sockaddr *>(&address.storage), address.length, text.data(),
                text.size(), nullptr, 0, NI_NUMERICHOST);
    return text.data();
}

std::expected<int, ConnectFailure> connectTo(SshControl &control, const Address &address,
                                             const QDeadlineTimer &deadline)
{
    qCInfo(transportLog, "connecting to %s, timeout %lld ms", numberOf(address).constData(),
           deadline.remainingTime());
    const int descriptor = newSocket(address.family);
    if (descriptor < 0) {
        return failed(ConnectLayer::Internal, qt_error_string());
    }
    int problem = startConnecting(descriptor, address.storage, address.length);
    if (problem == 0) {
        const WaitOutcome waited = waitFor(control, descriptor, POLLOUT, deadline);
        if (waited != WaitOutcome::Ready) {
            closeSocket(descriptor);
            return failed(
                waited == WaitOutcome::Cancelled ? ConnectLayer::Cancelled : ConnectLayer::TcpTimedOut, {});
        }
        socklen_t size = sizeof problem;
        getsockopt(descriptor, SOL_SOCKET, SO_ERROR, reinterpret_cast<char *>(&problem), &size);
    }
    if (problem != 0) {
        closeSocket(descriptor);
        return Failed(connectFailureOf(problem));
    }
    return descriptor;
}

} // namespace

std::expected<int, ConnectFailure> connectTcp(SshControl &control, const QString &host, quint16 port,
                                              const QDeadlineTimer &deadline,
                                              const std::function<void()> &connecting)
{
    qCInfo(transportLog, "resolving %s", qUtf8Printable(host));
    const auto answer = std::make_shared<Answer>();
    std::thread(resolve, answer, host.toUtf8(), port).detach();
    switch (waitFor(control, answer->done.descriptor(), POLLIN, deadline)) {
    case WaitOutcome::Cancelled:
        return failed(ConnectLayer::Cancelled, {});
    case WaitOutcome::TimedOut:
        return failed(ConnectLayer::Name, resolverError(EAI_AGAIN));
    case WaitOutcome::Ready:
        break;
    }
    if (!answer->complete.load(std::memory_order_acquire) || answer->code != 0 || answer->addresses.empty()) {
        return failed(ConnectLayer::Name, resolverError(answer->code));
    }
    connecting();
    // An unresponsive address must leave time for the remaining ones.
    ConnectFailure last;
    for (size_t i = 0; i < answer->addresses.size(); ++i) {
        const qint64 share = deadline.remainingTime() / static_cast<qint64>(answer->addresses.size() - i);
        auto connected = connectTo(control, answer->addresses[i], QDeadlineTimer(qMax<qint64>(share, 1)));
        if (connected || connected.error().layer == ConnectLayer::Cancelled) {
            return connected;
        }
        last = connected.error();
        qCInfo(transportLog, "connection failed: %s",
               last.detail.isEmpty() ? "connection timeout" : qUtf8Printable(last.detail));
    }
    return Failed(last);
}

} // namespace gordian
