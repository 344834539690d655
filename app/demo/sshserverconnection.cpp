// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "demo/sshserverconnection.h"

#include "demo/sshserverauth.h"
#include "demo/sshserverchannel.h"

#include <libssh/libssh.h>
#include <libssh/server.h>
#include <openssl/crypto.h>

#include <QDeadlineTimer>

namespace gordian {

namespace {

constexpr int kLoginTimeoutMs = 60 * 1000;
// No polled descriptor signals a child's exit.
constexpr int kWaitLimit = 100;

} // namespace

SshServerConnection::SshServerConnection(ssh_session_struct *session, SshServer::Options options)
    : m_session(session),
      m_options(std::move(options))
{
}

SshServerConnection::~SshServerConnection()
{
    m_stop.raise();
    QThread::wait();
    m_channels.clear();
    // Not ssh_disconnect(): it leaks a caller-supplied socket.
    ssh_free(m_session);
}

void SshServerConnection::run()
{
    prepareSockets();
    ssh_set_blocking(m_session, 0);
    m_auth = std::make_unique<SshServerAuth>(m_session, m_options, [this] { return openChannel(); });
    if (exchangeKeys()) {
        serve();
    }
    m_channels.clear();
    OPENSSL_thread_stop(); // as in SshWorker::run()
}

ssh_channel_struct *SshServerConnection::openChannel()
{
    ssh_channel channel = ssh_channel_new(m_session);
    if (channel != nullptr) {
        m_channels.push_back(std::make_unique<SshServerChannel>(channel, m_options.exec));
    }
    return channel;
}

bool SshServerConnection::exchangeKeys()
{
    const QDeadlineTimer limit(kLoginTimeoutMs);
    for (;;) {
        const int code = ssh_handle_key_exchange(m_session);
        if (code != SSH_AGAIN) {
            return code == SSH_OK;
        }
        if (limit.hasExpired() || isInterruptionRequested() || ssh_get_fd(m_session) < 0) {
            return false;
        }
        wait(kWaitLimit);
    }
}

void SshServerConnection::serve()
{
    const QDeadlineTimer limit(kLoginTimeoutMs);
    ssh_event event = ssh_event_new();
    ssh_event_add_session(event, m_session);
    while (!isInterruptionRequested() && ssh_is_connected(m_session) != 0 && !m_auth->isRefused()
           && (m_auth->isDone() || !limit.hasExpired())) {
        if (ssh_event_dopoll(event, 0) == SSH_ERROR) {
            break;
        }
        m_channels.remove_if([](const auto &channel) { return !channel->run(); });
        wait(kWaitLimit);
    }
    ssh_event_remove_session(event, m_session);
    ssh_event_free(event);
}

void SshServerConnection::wait(int milliseconds)
{
    const int flags = ssh_get_poll_flags(m_session);
    std::vector<pollfd> descriptors;
    descriptors.push_back({m_stop.descriptor(), POLLIN, 0});
    descriptors.push_back({ssh_get_fd(m_session),
                           static_cast<short>(POLLIN | ((flags & SSH_WRITE_PENDING) != 0 ? POLLOUT : 0)), 0});
    for (const auto &channel : m_channels) {
        channel->addDescriptors(descriptors);
    }
    ::poll(descriptors.data(), descriptors.size(), milliseconds);
    if ((descriptors.front().revents & POLLIN) != 0) {
        requestInterruption();
    }
}

} // namespace gordian
