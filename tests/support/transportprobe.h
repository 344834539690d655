// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Observes one Transport and responds to its prompts, so tests read sequentially. One thread.

#include "transport/transport.h"

#include <QVector>

#include <memory>
#include <optional>

class TransportProbe : public QObject, private gordian::AuthPrompter {
    Q_OBJECT

public:
    explicit TransportProbe(std::unique_ptr<gordian::Transport> transport);

    gordian::Transport &transport() { return *m_transport; }
    void destroy() { m_transport.reset(); }
    bool openAndWait(int milliseconds = 20000);
    /// Starts a shell, runs `script` and waits for it to exit.
    bool runScript(const QByteArray &script,
                   gordian::ShellPrivileges privileges = gordian::ShellPrivileges::Account,
                   int milliseconds = 20000);

    /// Declines the secret prompts left pending by ignorePrompts, and all later ones.
    void declinePendingPrompts();

    /// The failure in one line, for a test's message.
    QByteArray why() const;

    /// Replies to secret prompts, in order; once they run out, prompts are declined.
    QVector<QVector<QByteArray>> answers;
    bool acceptHostKeys = false;
    bool ignorePrompts = false; ///< ignore prompts

    std::optional<gordian::ConnectionInfo> opened;
    std::optional<gordian::ConnectFailure> failure;
    std::optional<gordian::ShellEnd> ended;
    std::optional<gordian::Privilege> privileges;
    QVector<gordian::SecretRequest> questions;
    QVector<gordian::HostKeyQuestion> offers;
    QVector<gordian::ConnectState> states;
    QByteArray output;
    int closedCount = 0;

private:
    void ask(const gordian::HostKeyQuestion &offer) override;
    void ask(const gordian::SecretQuestion &request) override;
    std::unique_ptr<gordian::Transport> m_transport;
    QVector<gordian::SecretQuestion> m_left;
};
