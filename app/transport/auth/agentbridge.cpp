// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/auth/agentbridge.h"

#include "transport/sockets.h"
#include "transport/sshwire.h"

#include <QDeadlineTimer>
#include <QtEndian>

#include <array>
#include <optional>

namespace gordian {

namespace {

// Message numbers of draft-miller-ssh-agent, section 5.1.
enum Message : char { Failure = 5, RequestIdentities = 11, IdentitiesAnswer = 12, SignRequest = 13 };

constexpr qsizetype kMaxBytes = 1024 * 1024;
constexpr int kListTimeoutMs = 5 * 1000;
constexpr int kSignTimeoutMs = 120 * 1000; // the user may have to touch a token or confirm

bool waitFor(const SshControl &control, int descriptor, short events, const QDeadlineTimer &deadline)
{
    std::array<pollfd, 2> both = {awaited(control.cancelDescriptor(), POLLIN), awaited(descriptor, events)};
    const int left = deadline.isForever() ? -1 : static_cast<int>(deadline.remainingTime());
    int ready = 0;
    do {
        ready = awaitSockets(both, left);
    } while (ready < 0 && wouldBlock());
    return ready > 0 && both[0].revents == 0;
}

bool sendAll(const SshControl &control, int descriptor, QByteArray bytes, const QDeadlineTimer &deadline)
{
    while (!bytes.isEmpty()) {
        if (!waitFor(control, descriptor, POLLOUT, deadline)) {
            return false;
        }
        const auto sent = sendSome(descriptor, bytes);
        if (sent < 0 && !wouldBlock()) {
            return false;
        }
        bytes.remove(0, qMax<qsizetype>(sent, 0));
    }
    return true;
}

std::optional<QByteArray> receive(const SshControl &control, int descriptor, qsizetype wanted,
                                  const QDeadlineTimer &deadline)
{
    QByteArray bytes;
    while (bytes.size() < wanted) {
        if (!waitFor(control, descriptor, POLLIN, deadline)) {
            return std::nullopt;
        }
        QByteArray portion(wanted - bytes.size(), Qt::Uninitialized);
        const auto got = receiveSome(descriptor, portion);
        if (got == 0 || (got < 0 && !wouldBlock())) {
            return std::nullopt;
        }
        bytes += portion.left(qMax<qsizetype>(got, 0));
    }
    return bytes;
}

std::optional<QByteArray> receiveMessage(const SshControl &control, int descriptor,
                                         const QDeadlineTimer &deadline)
{
    const auto head = receive(control, descriptor, 4, deadline);
    if (!head) {
        return std::nullopt;
    }
    const auto length = static_cast<qsizetype>(qFromBigEndian<quint32>(head->constData()));
    return length == 0 || length > kMaxBytes ? std::nullopt : receive(control, descriptor, length, deadline);
}

std::optional<QByteArray> talk(const SshControl &control, int agent, const QByteArray &message, int limit)
{
    const QDeadlineTimer deadline(limit);
    return sendAll(control, agent, wireString(message), deadline) ? receiveMessage(control, agent, deadline)
                                                                  : std::nullopt;
}

QVector<AgentIdentity> parseIdentities(const QByteArray &answer)
{
    QVector<AgentIdentity> found;
    if (answer.size() < 5 || answer.at(0) != IdentitiesAnswer) {
        return found;
    }
    qsizetype at = 5;
    const auto take = [&]() -> std::optional<QByteArray> {
        if (at + 4 > answer.size()) {
            return std::nullopt;
        }
        const auto length = static_cast<qsizetype>(qFromBigEndian<quint32>(answer.constData() + at));
        if (length > answer.size() - at - 4) {
            return std::nullopt;
        }
        at += 4 + length;
        return answer.mid(at - length, length);
    };
    for (;;) {
        const auto blob = take();
        const auto comment = blob ? take() : std::nullopt;
        if (!comment) {
            return found;
        }
        found.append({*blob, *comment});
    }
}

} // namespace

AgentBridge::AgentBridge(SshControl &control, int agent) : m_control(control), m_agent(agent)
{
}

std::unique_ptr<AgentBridge> AgentBridge::connect(SshControl &control, const QString &socket)
{
    const int agent = connectToAgent(socket);
    if (agent < 0) {
        return nullptr;
    }
    std::unique_ptr<AgentBridge> bridge(new AgentBridge(control, agent));
    const auto answer = talk(control, agent, QByteArray(1, RequestIdentities), kListTimeoutMs);
    const auto ends = answer ? socketPair() : std::nullopt;
    if (!ends) {
        return nullptr;
    }
    bridge->m_identities = parseIdentities(*answer);
    bridge->m_near = ends->front();
    bridge->m_far = ends->back();
    makeBlocking(bridge->m_near); // or libssh spins while a token waits for a touch
    bridge->m_thread = std::thread(&AgentBridge::serve, bridge.get());
    return bridge;
}

AgentBridge::~AgentBridge()
{
    if (m_thread.joinable()) {
        m_end.raise();
        m_thread.join();
    }
    for (const int descriptor : {m_agent, m_near, m_far}) {
        closeSocket(descriptor);
    }
}

int AgentBridge::takeNearEnd()
{
    return std::exchange(m_near, -1);
}

void AgentBridge::offer(const AgentIdentity &identity)
{
    const std::scoped_lock lock(m_mutex);
    m_offered = identity;
}

QByteArray AgentBridge::answerTo(const QByteArray &message) const
{
    if (message.at(0) == RequestIdentities) {
        const std::scoped_lock lock(m_mutex);
        return QByteArray(1, IdentitiesAnswer) + wireNumber(1) + wireString(m_offered.blob)
            + wireString(m_offered.comment);
    }
    if (message.at(0) == SignRequest) {
        return talk(m_control, m_agent, message, kSignTimeoutMs).value_or(QByteArray(1, Failure));
    }
    return QByteArray(1, Failure);
}

void AgentBridge::serve() const
{
    const QDeadlineTimer unlimited(QDeadlineTimer::Forever);
    for (;;) {
        std::array either = {awaited(m_end.descriptor(), POLLIN),
                             awaited(m_control.cancelDescriptor(), POLLIN), awaited(m_far, POLLIN)};
        awaitSockets(either, -1);
        const auto message =
            either[0].revents != 0 ? std::nullopt : receiveMessage(m_control, m_far, unlimited);
        if (!message || !sendAll(m_control, m_far, wireString(answerTo(*message)), unlimited)) {
            // libssh waits for a reply with no timeout: EOF unblocks it.
            hangUp(m_far);
            return;
        }
    }
}

} // namespace gordian
