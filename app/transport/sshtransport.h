// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// SSH transport to a node. Lives on its owner's thread; all waits and libssh calls run on a worker, which
// outlives it until it sees the cancel, so neither close() nor the destructor blocks.

#include "transport/transportfactory.h"

#include <QPointer>

namespace gordian {

class SshControl;
class SshWorker;

class SshTransport : public Transport {
    Q_OBJECT

public:
    SshTransport(Node node, SshSettings settings, std::shared_ptr<JumpLoginQueue> turns,
                 QObject *parent = nullptr);
    ~SshTransport() override;

    void open() override;
    void startShell(ShellPrivileges privileges) override;
    void write(const QByteArray &bytes) override;
    void closeInput() override;
    void close() override;
    void setReadingPaused(bool paused) override;

private:
    template <typename Signal, typename Own> void forward(Signal from, Own to);
    void connectWorker();
    void askHostKey(const HostKeyOffer &offer);
    void askSecret(const SecretRequest &request);
    void deliver(const QByteArray &bytes);
    void fail(const ConnectFailure &failure);
    void releaseWorker();

    Node m_node;
    SshSettings m_settings;
    std::shared_ptr<JumpLoginQueue> m_turns;
    std::shared_ptr<SshControl> m_control;
    QPointer<SshWorker> m_worker;
};

} // namespace gordian
