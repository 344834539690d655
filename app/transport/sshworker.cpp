// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/sshworker.h"

#include "transport/auth/certificateoffer.h"
#include "transport/auth/hostkeycheck.h"
#include "transport/linkkeepalive.h"
#include "transport/log.h"
#include "transport/sshlibrary.h"
#include "transport/sshshell.h"
#include "transport/tcpconnector.h"

#include <libssh/libssh.h>
#include <openssl/crypto.h>

#include <atomic>
#include <utility>

namespace gordian {

namespace {

// Reconnect when a server disconnects after MaxAuthTries, as long as each attempt tries something new.
constexpr int kMaxReconnects = 6;

std::unexpected<ConnectFailure> failedWith(ConnectLayer layer, const QString &detail = {})
{
    return std::unexpected(failureOf(layer, detail));
}

quint64 nextNumber()
{
    static std::atomic<quint64> last = 0;
    return ++last;
}

} // namespace

SshWorker::SshWorker(Node node, SshSettings settings, std::shared_ptr<JumpLoginQueue> turns,
                     std::shared_ptr<SshControl> control)
    : m_node(std::move(node)),
      m_settings(std::move(settings)),
      m_control(std::move(control)),
      m_turns(std::move(turns))
{
    setObjectName(m_node.endpoint.display()); // labels this thread's log lines
}

SshWorker::~SshWorker()
{
    m_control->cancel();
    wait();
}

void SshWorker::run()
{
    prepareSockets();
    m_clock.start();
    logSshLibrary(SshLogLevel::UserAuth);
    Problem problem = connectAll();
    if (!problem) {
        problem = serve();
    }
    m_way.hangUp();
    if (problem && !m_control->isCancelled()) {
        problem->hop = problem->hop.host.isEmpty() ? m_hop.endpoint : problem->hop;
        problem->milliseconds = static_cast<int>(m_clock.elapsed());
        emit failed(*problem);
    }
    // OpenSSL's thread destructor would run after wait() and race with OPENSSL_cleanup() at exit, causing a
    // double free.
    OPENSSL_thread_stop();
}

SshWorker::Problem SshWorker::connectAll()
{
    m_hop.endpoint = m_node.endpoint;
    const auto plans = planHops(m_node, m_settings);
    if (!plans) {
        return plans.error();
    }
    for (qsizetype jumps = 1; jumps < plans->size(); ++jumps) {
        if (Problem problem = connectJump(plans->first(jumps))) {
            return problem;
        }
    }
    if (Problem problem = connectHop(plans->last())) {
        if (problem->layer == ConnectLayer::Jump) {
            problem->detail.prepend(plans->at(plans->size() - 2).endpoint.display() + QStringLiteral(": "));
        }
        return problem;
    }
    m_info.place = m_way.place;
    m_info.connectMilliseconds = static_cast<int>(m_clock.elapsed());
    logSshLibrary(SshLogLevel::Session);
    emit stateChanged(ConnectState::Opened, m_hop.endpoint);
    emit shellTimeoutChosen(shellTimeoutFor(m_hop.connectSeconds));
    emit opened(m_info);
    return std::nullopt;
}

SshWorker::Problem SshWorker::connectHop(const HopPlan &plan)
{
    qCInfo(transportLog, "hop %s: %lld key files, agent %s, host keys from %s",
           qUtf8Printable(plan.endpoint.display()), qint64(plan.identityFiles.size()),
           plan.agentSocket.isEmpty() ? "none" : qUtf8Printable(plan.agentSocket),
           qUtf8Printable(plan.knownHostsFiles.join(QLatin1Char(' '))));
    m_hop = plan;
    m_accepted = {};
    AuthHistory memory;
    for (int attempt = 0; attempt < kMaxReconnects; ++attempt) {
        const auto tried = tryHop(plan, memory);
        if (!tried) {
            return tried.error();
        }
        if (*tried == Attempt::Done) {
            return std::nullopt;
        }
    }
    ConnectFailure failure;
    failure.layer = ConnectLayer::Authentication;
    failure.tried = memory.tried;
    return failure;
}

std::expected<SshWorker::Attempt, ConnectFailure> SshWorker::tryHop(const HopPlan &plan, AuthHistory &memory)
{
    const auto trust = loadHostTrust(plan);
    if (!trust) {
        return std::unexpected(trust.error());
    }
    const LinkDeadline limit(m_control->stalls(), QDeadlineTimer(1000 * qint64(plan.connectSeconds)));
    const auto socket = openSocket(plan, lastLink(), limit.current());
    if (!socket) {
        return std::unexpected(socket.error());
    }
    emit stateChanged(ConnectState::KeyExchange, plan.endpoint);
    qCInfo(transportLog, "connected; exchanging keys, timeout in %lld ms", limit.current().remainingTime());
    auto link = std::make_unique<SshLink>(*m_control, lastLink());
    if (const auto problem =
            exchangeKeys(*link, plan, trust->hostKeyAlgorithms(plan), *socket, limit.current())) {
        return std::unexpected(plan.commandLine.isEmpty() ? *problem : m_way.proxy.explained(*problem));
    }
    emit stateChanged(ConnectState::HostKey, plan.endpoint);
    auto checked = checkHostKey(link, plan, *trust);
    if (!checked || *checked == Attempt::Again) {
        return checked;
    }
    emit stateChanged(ConnectState::Authenticating, plan.endpoint);
    if (const auto learnt = awaitTurn(link)) {
        return *learnt;
    }
    auto loggedIn = logIn(*link, plan, memory);
    if (loggedIn && *loggedIn == Attempt::Done) {
        const QString address = addressOf(*link, plan);
        m_way.place += plan.commandLine + u' '
            + Endpoint{{}, address.isEmpty() ? plan.address : address, plan.endpoint.port}.display();
        m_way.links.push_back(std::move(link));
    }
    return loggedIn;
}

std::expected<HostTrust, ConnectFailure> SshWorker::loadHostTrust(const HopPlan &plan)
{
    const auto known = KnownHosts::read(plan.knownHostsFiles);
    if (!known) {
        return failedWith(ConnectLayer::Config, known.error().detail);
    }
    HostTrust trust(*known);
    const QStringList certificates = trust.wantedCertificates(plan);
    if (!certificates.isEmpty()) {
        const LinkDeadline limit(m_control->stalls(), QDeadlineTimer(1000 * qint64(plan.connectSeconds)));
        const auto socket = openSocket(plan, lastLink(), limit.current());
        if (!socket) {
            return std::unexpected(socket.error());
        }
        trust.takeCertificate(
            plan, *m_control,
            offeredCertificate(*m_control, lastLink(), *socket, certificates, limit.current()));
        qCInfo(transportLog, "certificate of %s: %s", qUtf8Printable(plan.hostId),
               trust.certificate() ? "good" : qUtf8Printable(trust.certificateProblem()));
    }
    return trust;
}

std::expected<int, ConnectFailure> SshWorker::openSocket(const HopPlan &plan, SshLink *upstream,
                                                         const QDeadlineTimer &limit)
{
    if (!plan.commandLine.isEmpty()) {
        emit stateChanged(ConnectState::Connecting, plan.endpoint);
        return m_way.proxy.start(plan.commandLine);
    }
    if (upstream == nullptr && m_way.through) {
        emit stateChanged(ConnectState::Connecting, plan.endpoint);
        return m_way.through->openForward(*m_control, plan.address.toUtf8(), plan.endpoint.port, limit);
    }
    if (upstream == nullptr) {
        emit stateChanged(ConnectState::Resolving, plan.endpoint);
        return connectTcp(*m_control, plan.address, plan.endpoint.port, limit,
                          [&] { emit stateChanged(ConnectState::Connecting, plan.endpoint); });
    }
    emit stateChanged(ConnectState::Connecting, plan.endpoint);
    const int socket = upstream->openForward(plan.address.toUtf8(), plan.endpoint.port, limit);
    if (socket >= 0) {
        return socket;
    }
    const bool timedOut = upstream->isConnected() && limit.hasExpired();
    return failedWith(timedOut ? ConnectLayer::TcpTimedOut : ConnectLayer::Jump,
                      timedOut ? QString() : upstream->errorText());
}

std::expected<SshWorker::Attempt, ConnectFailure>
SshWorker::checkHostKey(std::unique_ptr<SshLink> &link, const HopPlan &plan, const HostTrust &trust)
{
    const HostKey offered = offeredHostKey(*link);
    if (offered.blob.isEmpty()) {
        return failedWith(ConnectLayer::Internal, QStringLiteral("no host key: ") + link->errorText());
    }
    const HostKeyVerdict verdict = trust.eval(plan, offered);
    if (const auto refusalReason = validateHostKey(*link, plan, trust, offered)) {
        return std::unexpected(*refusalReason);
    }
    m_info.serverBanner = QString::fromUtf8(ssh_get_serverbanner(link->session()));
    m_info.cipher = QString::fromUtf8(ssh_get_cipher_out(link->session()));
    m_info.hostKeySha256 = offered.sha256;
    if (verdict.kind == HostKeyVerdict::Kind::Trusted || offered == m_accepted) {
        return Attempt::Done;
    }
    if (const QString rule = ruleForbiddingNewKeys(plan); !rule.isEmpty()) {
        return std::unexpected(unknownHostKey(plan, offered, rule));
    }
    // Comparing fingerprints takes a user longer than the server's login timeout (LoginGraceTime), and
    // pending connections count against MaxStartups: disconnect, prompt, reconnect.
    link.reset();
    return askHostKey(plan, offered, lastLink());
}

std::expected<SshWorker::Attempt, ConnectFailure>
SshWorker::askHostKey(const HopPlan &plan, const HostKey &offered, SshLink *upstream)
{
    qCInfo(transportLog, "disconnected; waiting for the user to verify the host key");
    m_control->forgetHostKeyAnswer();
    // The user must see the name that will be recorded: "Host cp-2" may have "HostName github.com".
    Endpoint owner = plan.endpoint;
    owner.host = plan.hasUntrustedSettings ? plan.hostName : owner.host;
    emit hostKeyUnknown({m_node.id, owner, offered, plan.acceptedKeysFile});
    SshLink waiting(*m_control, upstream);
    std::optional<bool> accepted;
    while (!(accepted = m_control->takeHostKeyAnswer())) {
        if (waiting.wait(QDeadlineTimer(QDeadlineTimer::Forever), SshLink::Watch::Nothing)
            == SshLink::Wake::Cancelled) {
            return failedWith(ConnectLayer::Cancelled);
        }
    }
    const auto remembered = !*accepted
        ? Result<void>()
        : rememberHostKey(plan.acceptedKeysFile, plan.hostId, offered,
                          plan.hashNames ? HostNames::Hashed : HostNames::Plain);
    if (*accepted && remembered) {
        m_accepted = offered;
        return Attempt::Again;
    }
    return std::unexpected(unknownHostKey(plan, offered, remembered ? QString() : remembered.error().detail));
}

std::expected<SshWorker::Attempt, ConnectFailure> SshWorker::logIn(SshLink &link, const HopPlan &plan,
                                                                   AuthHistory &memory)
{
    using Kind = UserAuth::Outcome::Kind;
    UserAuth logIn(link, plan, memory,
                   [&](SecretRequest request) { return ask(link, plan, std::move(request)); });
    const UserAuth::Outcome outcome = logIn.run();
    if (outcome.kind == Kind::LoggedIn) {
        qCInfo(transportLog, "authenticated with %s, round trip %d ms", qUtf8Printable(outcome.method),
               outcome.roundTripMilliseconds);
        m_info.authMethod = outcome.method;
        m_jump.hasAskedForCode |=
            outcome.method == QLatin1String("keyboard-interactive"); // possibly by phone
        m_info.roundTripMilliseconds = outcome.roundTripMilliseconds;
        return Attempt::Done;
    }
    qCInfo(transportLog, "login failed; server accepts: %s; last error: %s",
           qUtf8Printable(outcome.methods.join(QLatin1Char(' '))), qUtf8Printable(outcome.detail));
    if (outcome.kind == Kind::Disconnected && memory.checkResumable()) {
        return Attempt::Again;
    }
    ConnectFailure failure;
    // Not a rejection: the server dropped the connection with no response or disconnect message.
    const bool vanished = outcome.kind == Kind::Disconnected && outcome.methods.isEmpty()
        && !outcome.detail.contains(QLatin1String("SSH_MSG_DISCONNECT"));
    failure.layer = outcome.kind == Kind::Cancelled ? ConnectLayer::Cancelled
        : outcome.kind == Kind::TimedOut            ? ConnectLayer::NoResponse
        : vanished                                  ? ConnectLayer::LinkLost
                                                    : ConnectLayer::Authentication;
    failure.methods = outcome.methods;
    failure.detail = outcome.kind == Kind::TimedOut ? QStringLiteral("timed out") : outcome.detail;
    failure.tried = memory.tried;
    if (memory.agentKeysTried > 0) {
        failure.tried.prepend(QStringLiteral("agent: %1 keys").arg(memory.agentKeysTried));
    }
    return std::unexpected(failure);
}

std::optional<QVector<Secret>> SshWorker::ask(SshLink &link, const HopPlan &plan, SecretRequest request)
{
    request.node = m_node.id;
    request.hop = plan.endpoint;
    request.number = nextNumber();
    m_jump.hasAsked = true;
    // A password prompt may ask for a code, too: RADIUS has no other prompt type.
    m_jump.hasAskedForCode |= request.kind != SecretKind::KeyPassphrase;
    qCInfo(transportLog, "prompt %llu for %s: waiting for the user", request.number,
           qUtf8Printable(request.identity));
    emit secretNeeded(request);
    for (;;) {
        if (auto answer = m_control->takeSecretAnswer(request.number)) {
            qCInfo(transportLog, "prompt %llu was %s", request.number, *answer ? "answered" : "declined");
            return *answer;
        }
        if (link.wait(QDeadlineTimer(QDeadlineTimer::Forever), SshLink::Watch::Nothing)
            == SshLink::Wake::Cancelled) {
            return std::nullopt;
        }
    }
}

SshWorker::Problem SshWorker::serve()
{
    LinkKeepAlive linkKeepAlive(*lastLink(), m_hop.keepAliveSeconds, m_info.roundTripMilliseconds);
    for (;;) {
        if (const auto privileges = m_control->takeShell()) {
            if (Problem problem = runShell(*privileges)) {
                return problem;
            }
            linkKeepAlive.pause();
            continue;
        }
        lastLink()->process();
        if (!lastLink()->isConnected() || !linkKeepAlive.beat()) {
            return failedWith(ConnectLayer::LinkLost, lastLink()->errorText()).error();
        }
        if (lastLink()->wait(linkKeepAlive.next()) == SshLink::Wake::Cancelled) {
            return failedWith(ConnectLayer::Cancelled).error();
        }
    }
}

SshWorker::Problem SshWorker::runShell(ShellPrivileges privileges)
{
    SshShell::Events events;
    events.started = [this](Privilege privilege) {
        qCInfo(transportLog, "shell started %s", privilege == Privilege::None ? "without root" : "as root");
        emit stateChanged(ConnectState::Running, m_hop.endpoint);
        emit shellStarted(privilege);
    };
    events.output = [this](const QByteArray &bytes) { emit output(bytes); };
    events.inputTransferred = [this] { emit inputTransferred(); };
    events.askSudoPassword = [this](int attempt) -> std::optional<Secret> {
        SecretRequest request;
        request.kind = SecretKind::SudoPassword;
        request.identity = m_hop.account;
        request.prompts = {SecretPrompt()};
        request.attempt = attempt;
        const auto answer = ask(*lastLink(), m_hop, request);
        return answer && !answer->isEmpty() ? std::optional(answer->first()) : std::nullopt;
    };
    LinkKeepAlive linkKeepAlive(*lastLink(), m_hop.keepAliveSeconds, m_info.roundTripMilliseconds);
    const int shellTimeout = shellTimeoutFor(m_hop.connectSeconds);
    linkKeepAlive.scaleReplyTimeout(double(shellTimeout) / kDefaultShellTimeoutSeconds);
    for (;;) {
        qCInfo(transportLog, "starting a shell %s",
               privileges == ShellPrivileges::Account ? "as the login user" : "as root, with sudo if needed");
        SshShell shell(*lastLink(), linkKeepAlive, privileges, shellTimeout, events);
        const auto ended = shell.run();
        if (!ended) {
            if (ended.error().layer == ConnectLayer::LinkLost) {
                ShellEnd lost;
                lost.linkLost = true;
                emit shellEnded(lost);
            }
            return ended.error();
        }
        if (!shell.wasDeclined()) {
            m_control->clearInput();
            emit stateChanged(ConnectState::Opened, m_hop.endpoint);
            emit shellEnded(*ended);
            return std::nullopt;
        }
        privileges = ShellPrivileges::Account;
    }
}

SshWorker::Problem SshWorker::connectJump(const JumpLoginQueue::Way &way)
{
    const HopPlan &plan = way.last();
    const TurnResult known = m_turns->known(way).value_or(TurnResult());
    m_jump = {way, {}, known.shared, false, false};
    Problem problem = known.shared || known.failure ? known.failure : connectHop(plan);
    auto jump = std::exchange(m_jump, {});
    if (!problem && !jump.shared && jump.hasAskedForCode) {
        qCInfo(transportLog, "%s asked for a code: its connection is shared",
               qUtf8Printable(plan.endpoint.display()));
        jump.shared =
            SharedJump::serve(std::exchange(m_way, {}), plan.keepAliveSeconds, m_info.roundTripMilliseconds);
        m_turns->offer(way, jump.shared);
    }
    if (jump.turn) {
        using Kind = TurnResult::Kind;
        jump.turn->give(!problem ? TurnResult{Kind::LoggedIn, jump.shared, {}}
                            : m_control->isCancelled()
                            ? TurnResult()
                            : TurnResult{Kind::Failed, {}, jump.hasAsked ? problem : std::nullopt});
    }
    if (jump.shared) {
        m_way.hangUp();
        m_way.through = jump.shared;
        // As on a slow link, the owner's timeouts are extended too.
        m_control->stalls().follow(jump.shared->stalled(), [this] { emit inputTransferred(); });
        m_way.place = jump.shared->place();
    }
    return problem;
}

std::optional<std::expected<SshWorker::Attempt, ConnectFailure>>
SshWorker::awaitTurn(std::unique_ptr<SshLink> &link)
{
    if (m_jump.way.isEmpty() || m_jump.turn) {
        return std::nullopt;
    }
    const JumpLoginQueue::Place place = m_turns->join(m_jump.way);
    if (place.isFirst) {
        m_jump.turn = place.turn;
        return std::nullopt;
    }
    auto end = place.turn->await(*m_control, QDeadlineTimer(1000 * qint64(m_hop.connectSeconds)), lastLink());
    if (!end) {
        link.reset(); // the user is typing; exceeding LoginGraceTime gets the client address banned
        end = place.turn->await(*m_control, QDeadlineTimer(QDeadlineTimer::Forever), lastLink());
    }
    if (!end || end->failure) {
        return std::unexpected(end ? *end->failure : failureOf(ConnectLayer::Cancelled, {}));
    }
    m_jump.shared = end->shared;
    if (end->shared || !link) {
        return end->shared ? Attempt::Done : Attempt::Again;
    }
    return end->kind == TurnResult::Kind::Abandoned ? awaitTurn(link) : std::nullopt;
}

} // namespace gordian
