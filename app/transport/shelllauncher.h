// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The single command run on a node, and its output before the shell reads the script: a marker with the
// privileges obtained, or a sudo password prompt. A plain object owned by the caller; one thread.

#include "core/connection.h"
#include "transport/transport.h"

#include <QByteArray>

namespace gordian {

/// Bytes of a shell's stderr that are kept to explain why it exited.
inline constexpr qsizetype kMaxKeptStderrBytes = 4096;

/// Why a shell that printed `words` exited before it ran the script: DiskFull, NoResponse if the node is out
/// of processes or memory, or else Shell.
ConnectLayer layerOfEarlyExit(const QByteArray &words);

class ShellLauncher {
public:
    enum class Event { Nothing, Ready, PasswordWanted };

    explicit ShellLauncher(ShellPrivileges privileges);

    /// One line that any login shell passes on to sh: POSIX shells, csh, fish.
    QByteArray command() const;
    /// The script alone, for `sh -c`.
    QByteArray script() const;

    /// Standard output until Ready. On Ready `bytes` holds what came after the marker, else it is empty.
    Event takeOutput(QByteArray &bytes);
    Event consumeStderr(const QByteArray &bytes);

    bool isReady() const { return m_ready; }
    Privilege privilege() const { return m_privilege; }
    /// After an exit with no shell: the failed layer and the node's message.
    ConnectLayer failureLayer() const;
    QString failureDetail() const;
    bool exceedsOutputLimit() const;
    /// sudo exited without its password prompt, mostly due to requiretty. The user still has a shell.
    bool sudoNeverAsked() const
    {
        return m_privileges == ShellPrivileges::SudoPassword && m_timesAsked == 0 && !m_ready;
    }

private:
    QByteArray m_mark;
    ShellPrivileges m_privileges;
    QByteArray m_output;
    QByteArray m_errors;
    QByteArray m_promptTail;
    Privilege m_privilege = Privilege::None;
    bool m_ready = false;
    int m_timesAsked = 0; ///< for a password
};

} // namespace gordian
