// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Connection to one node: open it, start one shell, write to it, read from it. Lives on its owner's thread
// and never blocks it; implementations wait on their own worker and report through queued signals. Destroying
// it cancels pending operations.

#include "transport/asker.h"

#include <QByteArray>
#include <QObject>

namespace gordian {

/// Privileges the shell runs with.
enum class ShellPrivileges {
    Account, ///< as the login account
    SudoIfPasswordless, ///< root if the account is root or `sudo -n` works, else as the account
    SudoPassword, ///< `sudo -S`: prompts for a password if one is needed
};

struct ShellEnd {
    bool linkLost = false; ///< connection lost before the shell exited
    int exitCode = -1;
    QString signal; ///< name, if killed by a signal
    QByteArray errorOutput; ///< the first 4 KiB of it
};

/// How long a node that accepted the login may stay silent, for a connection timeout of `connectSeconds`.
/// Startup files, a directory server behind sudo and a node that is starved of CPU all delay the first byte.
constexpr int shellTimeoutFor(int connectSeconds)
{
    constexpr int kFactor = 15;
    constexpr int kMaxConnectSeconds = 3600;
    return kFactor * qMin(connectSeconds, kMaxConnectSeconds);
}
inline constexpr int kDefaultShellTimeoutSeconds = shellTimeoutFor(8);

/// No signal follows failed() or closed(); open() may be called again.
class Transport : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

    /// For unknown host keys and secrets; it outlives the transport. Without one they are refused.
    void setAsker(AuthPrompter *authPrompter) { m_asker = authPrompter; }
    AuthPrompter *authPrompter() const { return m_asker; }

    /// See shellTimeoutFor(). Final once opened() is emitted.
    int shellTimeoutSeconds() const { return m_shellTimeoutSeconds; }
    void setShellTimeoutSeconds(int seconds) { m_shellTimeoutSeconds = seconds; }

    /// Connects, verifies each hop's host key and logs in. Emits opened() or failed().
    virtual void open() = 0;
    /// Starts `sh -s` with the requested privileges; only between opened() and closed(), one at a time. Emits
    /// shellEnded(), or failed() if no shell started or the link dropped (then preceded by shellEnded() with
    /// linkLost).
    virtual void startShell(ShellPrivileges privileges) = 0;
    /// Bytes for the shell's standard input; queued, flow-controlled.
    virtual void write(const QByteArray &bytes) = 0;
    virtual void closeInput() = 0;
    /// Aborts everything, even if hung; closed() follows at once. May be called at any time.
    virtual void close() = 0;

    /// Reading stops while paused: back-pressure for a consumer that cannot keep up.
    virtual void setReadingPaused(bool paused) = 0;

signals:
    void stateChanged(gordian::ConnectState state, const gordian::Endpoint &hop);
    void opened(const gordian::ConnectionInfo &info);
    /// Started with these privileges; precedes any output().
    void shellStarted(gordian::Privilege privileges);
    void output(const QByteArray &bytes);
    /// Some input was delivered and more is in flight: the link is slow but alive. At most once per second,
    /// and never when nothing is pending.
    void inputTransferred();
    void shellEnded(const gordian::ShellEnd &end);
    void failed(const gordian::ConnectFailure &failure);
    void closed();

private:
    AuthPrompter *m_asker = nullptr;
    int m_shellTimeoutSeconds = kDefaultShellTimeoutSeconds;
};

} // namespace gordian
