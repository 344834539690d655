// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One shell on an open link: starts it with the requested privileges, relays its I/O and reports its exit.
// Runs on a worker thread until the shell exits.

#include "transport/linkkeepalive.h"
#include "transport/shelllauncher.h"
#include "transport/sshlink.h"

#include <expected>

#include <chrono>
#include <functional>

struct ssh_channel_struct;

namespace gordian {

class SshShell {
public:
    struct Events {
        std::function<void(Privilege)> started;
        std::function<void(const QByteArray &)> output;
        std::function<void()> inputTransferred; ///< see Transport
        /// attempt, from 1; nullopt: declined or cancelled.
        std::function<std::optional<Secret>(int)> askSudoPassword;
    };

    /// `shellTimeoutSeconds`: how long the shell may take to start.
    SshShell(SshLink &link, LinkKeepAlive &linkKeepAlive, ShellPrivileges privileges, int shellTimeoutSeconds,
             Events events);
    ~SshShell();
    SshShell(const SshShell &) = delete;
    SshShell &operator=(const SshShell &) = delete;

    /// The failure has layer and detail only.
    std::expected<ShellEnd, ConnectFailure> run();
    /// The user gave no sudo password, or sudo needs none: restart the shell without it.
    bool wasDeclined() const { return m_declined; }

private:
    struct Exit;

    std::optional<ConnectFailure> start();
    std::optional<ConnectFailure> pump();
    ConnectFailure startFailure(bool wasRefused) const;
    ConnectFailure giveUpOnStart();
    bool readOutput();
    bool readStderr();
    bool writeInput();
    std::optional<ConnectFailure> sendSudoPassword();
    bool isOver() const;
    ConnectFailure brokenLink() const;
    ShellEnd end() const;

    SshLink &m_link;
    LinkKeepAlive &m_keepAlive;
    ShellLauncher m_launcher;
    Events m_events;
    ssh_channel_struct *m_channel = nullptr;
    std::unique_ptr<Exit> m_exit;
    std::chrono::seconds m_startTimeout;
    LinkDeadline m_readyTimer;
    QByteArray m_input;
    QByteArray m_errors;
    int m_passwordAttempts = 0;
    bool m_passwordWanted = false;
    bool m_declined = false;
    bool m_isOpen = false;
    bool m_inputEnded = false;
};

} // namespace gordian
