// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One SshServer connection: key exchange, login, and its channels' processes. A dedicated thread owns all its
// state; the server owns the thread.

#include "demo/sshserver.h"
#include "transport/sockets.h"

#include <QThread>

#include <atomic>
#include <list>

struct ssh_channel_struct;
struct ssh_session_struct;

namespace gordian {

class SshServerAuth;
class SshServerChannel;

class SshServerConnection : public QThread {
    Q_OBJECT

public:
    /// Takes ownership of the newly accepted `session`.
    SshServerConnection(ssh_session_struct *session, SshServer::Options options);
    ~SshServerConnection() override;

protected:
    void run() override;

private:
    bool exchangeKeys();
    void serve();
    void wait(int milliseconds);
    ssh_channel_struct *openChannel();

    ssh_session_struct *m_session;
    SshServer::Options m_options;
    std::unique_ptr<SshServerAuth> m_auth;
    std::list<std::unique_ptr<SshServerChannel>> m_channels;
    WakeSignal m_stop; ///< raised to close the connection
};

} // namespace gordian
