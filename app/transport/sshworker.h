// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The thread of one connection: connects hop by hop to the node, then serves its shells until canceled or the
// link drops. Owns all the connection's libssh objects, except a jump host handed to a SharedJump. Its
// signals are for queued connections.

#include "transport/auth/hosttrust.h"
#include "transport/auth/jumploginqueue.h"
#include "transport/auth/userauth.h"
#include "transport/config/hopplan.h"
#include "transport/sshcontrol.h"

#include <QElapsedTimer>
#include <QThread>

#include <memory>
#include <vector>

namespace gordian {

class SshWorker : public QThread {
    Q_OBJECT

public:
    SshWorker(Node node, SshSettings settings, std::shared_ptr<JumpLoginQueue> turns,
              std::shared_ptr<SshControl> control);
    ~SshWorker() override;

signals:
    void stateChanged(gordian::ConnectState state, const gordian::Endpoint &hop);
    void hostKeyUnknown(const gordian::HostKeyOffer &offer);
    void secretNeeded(const gordian::SecretRequest &request);
    void shellTimeoutChosen(int seconds);
    void opened(const gordian::ConnectionInfo &info);
    void shellStarted(gordian::Privilege privileges);
    void output(const QByteArray &bytes);
    void inputTransferred();
    void shellEnded(const gordian::ShellEnd &end);
    void failed(const gordian::ConnectFailure &failure);

protected:
    void run() override;

private:
    using Problem = std::optional<ConnectFailure>;
    enum class Attempt { Done, Again };

    Problem connectAll();
    Problem connectJump(const JumpLoginQueue::Way &way);
    /// nullopt: this worker's turn to log in. Done: reuse another worker's connection.
    std::optional<std::expected<Attempt, ConnectFailure>> awaitTurn(std::unique_ptr<SshLink> &link);
    Problem connectHop(const HopPlan &plan);
    std::expected<Attempt, ConnectFailure> tryHop(const HopPlan &plan, AuthHistory &memory);
    std::expected<int, ConnectFailure> openSocket(const HopPlan &plan, SshLink *upstream,
                                                  const QDeadlineTimer &limit);
    /// Again: the key was accepted; reconnect to the hop.
    std::expected<Attempt, ConnectFailure> checkHostKey(std::unique_ptr<SshLink> &link, const HopPlan &plan,
                                                        const HostTrust &trust);
    /// Reads known_hosts, and requests the hop's certificate if a CA is known for it.
    std::expected<HostTrust, ConnectFailure> loadHostTrust(const HopPlan &plan);
    std::expected<Attempt, ConnectFailure> askHostKey(const HopPlan &plan, const HostKey &offered,
                                                      SshLink *upstream);
    std::expected<Attempt, ConnectFailure> logIn(SshLink &link, const HopPlan &plan, AuthHistory &memory);
    std::optional<QVector<Secret>> ask(SshLink &link, const HopPlan &plan, SecretRequest request);
    Problem serve();
    Problem runShell(ShellPrivileges privileges);
    SshLink *lastLink() const { return m_way.lastLink(); }

    Node m_node;
    SshSettings m_settings;
    std::shared_ptr<SshControl> m_control;
    std::shared_ptr<JumpLoginQueue> m_turns;
    HopChain m_way;
    struct {
        JumpLoginQueue::Way way; ///< empty: the hop is the node
        std::shared_ptr<JumpLoginQueue::Turn> turn; ///< if we hold it
        std::shared_ptr<SharedJump> shared; ///< by the turn's holder
        bool hasAsked = false;
        bool hasAskedForCode = false;
    } m_jump; ///< the one being connected
    HopPlan m_hop; ///< the one being connected, then the node's own
    HostKey m_accepted; ///< by the user, for this hop
    ConnectionInfo m_info;
    QElapsedTimer m_clock;
};

} // namespace gordian
