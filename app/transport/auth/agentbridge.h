// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Proxy between libssh and the user's ssh-agent that exposes one identity at a time: libssh would offer all
// of them in agent order and exhaust the server's auth attempts. Also makes agent waits (touch, confirmation)
// cancelable. Owned by a login on a worker thread; a dedicated thread relays the messages.

#include "transport/sshcontrol.h"

#include <QByteArray>
#include <QVector>

#include <memory>
#include <mutex>
#include <thread>

namespace gordian {

struct AgentIdentity {
    QByteArray blob;
    QByteArray comment;
};

class AgentBridge {
public:
    /// Null when no agent listens there.
    static std::unique_ptr<AgentBridge> connect(SshControl &control, const QString &socket);
    ~AgentBridge();
    AgentBridge(const AgentBridge &) = delete;
    AgentBridge &operator=(const AgentBridge &) = delete;

    const QVector<AgentIdentity> &identities() const { return m_identities; }
    /// libssh's end; it takes ownership.
    int takeNearEnd();
    /// Sets the only identity exposed to libssh.
    void offer(const AgentIdentity &identity);

private:
    AgentBridge(SshControl &control, int agent);
    void serve() const;
    QByteArray answerTo(const QByteArray &message) const;

    SshControl &m_control;
    int m_agent;
    int m_near = -1;
    int m_far = -1;
    QVector<AgentIdentity> m_identities;
    mutable std::mutex m_mutex;
    AgentIdentity m_offered;
    WakeSignal m_end;
    std::thread m_thread;
};

} // namespace gordian
