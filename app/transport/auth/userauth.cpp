// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/auth/userauth.h"

#include "transport/auth/authrequest.h"
#include "transport/log.h"

#include <libssh/libssh.h>

#include <QElapsedTimer>

#include <algorithm>

namespace gordian {

UserAuth::UserAuth(SshLink &link, const HopPlan &plan, AuthHistory &memory, Ask ask)
    : m_link(link),
      m_plan(plan),
      m_memory(memory),
      m_ask(std::move(ask)),
      m_allowed(allowedMethods(plan.rules))
{
}

UserAuth::~UserAuth() = default;

UserAuth::Outcome UserAuth::run()
{
    if (const auto settled = start()) {
        return outcomeOf(*settled);
    }
    // Each factor that is accepted leads to another round; no server asks for more than the methods there
    // are.
    for (int factor = 0; factor < 4; ++factor) {
        const Step step = walk();
        if (step != Step::Partial) {
            return outcomeOf(step);
        }
    }
    return outcomeOf(Step::Refused);
}

// Every server replies to the service request immediately, so it measures the RTT.
std::optional<UserAuth::Step> UserAuth::start()
{
    QElapsedTimer timer;
    timer.start();
    const auto service = m_link.finish(SSH_AGAIN, QDeadlineTimer(requestTimeoutMs(m_plan, 0)), [this] {
        return ssh_service_request(m_link.session(), "ssh-userauth");
    });
    if (service != SSH_OK) {
        return stepOf(service ? std::optional<int>(SSH_AUTH_ERROR) : std::nullopt);
    }
    m_roundTrip = static_cast<int>(timer.elapsed());
    // "none" returns the method list. So does a key that needs no prompt, which usually also completes the
    // login, saving a round trip.
    if (const auto settled = tryUnlockedKey()) {
        return settled;
    }
    if (ssh_userauth_list(m_link.session(), nullptr) != 0) {
        return std::nullopt;
    }
    const Step none = request([this] { return ssh_userauth_none(m_link.session(), nullptr); });
    if (none == Step::Accepted) {
        m_method = QStringLiteral("none");
    }
    return none == Step::Refused || none == Step::Partial ? std::nullopt : std::optional<Step>(none);
}

UserAuth::Outcome UserAuth::outcomeOf(Step step) const
{
    Outcome outcome;
    outcome.method = m_method;
    outcome.roundTripMilliseconds = m_roundTrip;
    switch (step) {
    case Step::Accepted:
        outcome.kind = Outcome::Kind::LoggedIn;
        return outcome;
    case Step::Cancelled:
        outcome.kind = Outcome::Kind::Cancelled;
        return outcome;
    case Step::Disconnected:
        outcome.kind = Outcome::Kind::Disconnected;
        break;
    case Step::TimedOut:
        outcome.kind = Outcome::Kind::TimedOut;
        break;
    case Step::Refused:
    case Step::Partial:
        outcome.kind = Outcome::Kind::Refused;
        break;
    }
    outcome.methods = offeredMethods(m_link.session());
    outcome.detail = m_link.errorText();
    return outcome;
}

UserAuth::Step UserAuth::walk()
{
    const QStringList offered = offeredMethods(m_link.session());
    Step step = Step::Refused;
    for (const QString &method : std::as_const(m_allowed)) {
        if (step == Step::Refused && offered.contains(method)) {
            step = method == QLatin1String("publickey") ? tryKeys()
                : method == QLatin1String("password")   ? tryPassword()
                                                        : tryInteractive();
        }
    }
    for (const QString &method : offered) {
        const bool isForbidden = m_allowed.size() < 3 && !m_allowed.contains(method);
        if (isForbidden && step == Step::Refused) {
            noteTried(method + QStringLiteral(": not allowed by ssh_config"));
        }
    }
    return step;
}

int UserAuth::maxAttempts() const
{
    return m_plan.rules.batchMode.value_or(false) ? 0 : m_plan.rules.passwordPrompts.value_or(3);
}

UserAuth::Step UserAuth::stepOf(std::optional<int> code) const
{
    if (m_link.control().isCancelled()) {
        return Step::Cancelled;
    }
    if (!code) {
        qCInfo(transportLog, "logging in: timed out waiting for the server");
        return Step::TimedOut;
    }
    switch (*code) {
    case SSH_AUTH_SUCCESS:
        return Step::Accepted;
    case SSH_AUTH_PARTIAL:
        return Step::Partial;
    default:
        return m_link.isConnected() ? Step::Refused : Step::Disconnected;
    }
}

template <typename Call> UserAuth::Step UserAuth::request(Call call)
{
    return stepOf(m_link.finish(SSH_AUTH_AGAIN, QDeadlineTimer(requestTimeoutMs(m_plan, m_roundTrip)), call));
}

UserAuth::Step UserAuth::probe(const SshKey &publicKey)
{
    return request([&] { return ssh_userauth_try_publickey(m_link.session(), nullptr, publicKey.get()); });
}

UserAuth::Step UserAuth::tryKeys()
{
    for (const Candidate &candidate : candidates()) {
        if (m_memory.refused.contains(candidate.id) || m_used.contains(candidate.id)) {
            continue;
        }
        const Step step = tryCandidate(candidate);
        if (step != Step::Refused) {
            return step;
        }
    }
    return Step::Refused;
}

// Tries the first candidate if it is a key file without a passphrase. nullopt: login continues.
std::optional<UserAuth::Step> UserAuth::tryUnlockedKey()
{
    const QVector<Candidate> all =
        m_allowed.value(0) == QLatin1String("publickey") ? candidates() : QVector<Candidate>();
    if (all.isEmpty() || !all.first().agent.blob.isEmpty() || all.first().file.encrypted
        || m_memory.refused.contains(all.first().id)) {
        return std::nullopt;
    }
    const Step step = tryCandidate(all.first());
    return step == Step::Refused || step == Step::Partial ? std::nullopt : std::optional<Step>(step);
}

UserAuth::Step UserAuth::tryCandidate(const Candidate &candidate)
{
    const Step step = candidate.agent.blob.isEmpty() ? tryFile(candidate) : tryAgent(candidate);
    if (step == Step::Partial) {
        m_used.insert(candidate.id);
    } else if (step == Step::Refused || step == Step::Disconnected) {
        m_memory.refused.insert(candidate.id);
    }
    return step;
}

UserAuth::Step UserAuth::tryAgent(const Candidate &candidate)
{
    qCInfo(transportLog, "logging in: agent key %s", candidate.agent.comment.constData());
    ++m_memory.agentKeysTried;
    m_agent->offer(candidate.agent);
    m_method = QStringLiteral("agent");
    return request([this] { return ssh_userauth_agent(m_link.session(), nullptr); });
}

UserAuth::Step UserAuth::tryFile(const Candidate &candidate)
{
    const KeyFile &file = candidate.file;
    noteTried((candidate.certificate ? QStringLiteral("certificate ") : QStringLiteral("key "))
              + (candidate.certificate ? file.certificateFile : file.path));
    const SshKey certificate = candidate.certificate ? loadCertificate(file) : SshKey();
    if (file.encrypted && !m_memory.opened.contains(file.path)) {
        // Do not prompt for the passphrase of a key the server rejects.
        const SshKey offered = candidate.certificate ? certificate : publicKeyFromBlob(file.publicBlob);
        const Step step = offered ? probe(offered) : Step::Accepted;
        if (step != Step::Accepted) {
            return step;
        }
    }
    SshKey key = unlockKey(file);
    if (m_link.control().isCancelled()) {
        return Step::Cancelled;
    }
    if (key && candidate.certificate) {
        key = withCertificate(key, certificate);
    }
    if (!key) {
        return Step::Refused;
    }
    m_method = candidate.certificate ? QStringLiteral("certificate") : QStringLiteral("publickey");
    return request([&] { return ssh_userauth_publickey(m_link.session(), nullptr, key.get()); });
}

SshKey UserAuth::unlockKey(const KeyFile &file)
{
    if (!file.encrypted) {
        return loadPrivateKey(file, Secret());
    }
    for (int attempt = 1; attempt <= maxAttempts() && !m_memory.opened.contains(file.path); ++attempt) {
        if (m_memory.declined.contains(file.path)) {
            return {};
        }
        SecretRequest question;
        question.kind = SecretKind::KeyPassphrase;
        question.identity = file.path;
        question.prompts = {SecretPrompt()};
        question.attempt = attempt;
        const auto answer = m_ask(question);
        if (!answer || answer->isEmpty()) {
            m_memory.declined.insert(file.path);
            return {};
        }
        if (const SshKey key = loadPrivateKey(file, answer->first())) {
            m_memory.opened.insert(file.path, key);
        }
    }
    return m_memory.opened.value(file.path);
}

QVector<UserAuth::Candidate> UserAuth::candidates()
{
    enum Rank { ConfiguredInAgent, OpenFile, OtherInAgent, LockedFile };
    QVector<Candidate> all;
    QSet<QByteArray> configured;
    for (const QString &path : m_plan.identityFiles) {
        const auto file = inspectKeyFile(path, m_plan.certificateFiles);
        if (!file) {
            noteTried(QStringLiteral("key %1: not readable").arg(path));
            continue;
        }
        configured.insert(file->publicBlob);
        if (file->isInToken) {
            noteTried(QStringLiteral("key %1: FIDO keys require an SSH agent (ssh-add)").arg(path));
        }
        if (file->publicOnly || file->isInToken) {
            continue;
        }
        const int rank = file->encrypted ? LockedFile : OpenFile;
        if (!file->certificateFile.isEmpty()) {
            all.append({"cert " + path.toUtf8(), {}, *file, true, rank});
        }
        all.append({file->publicBlob.isEmpty() ? path.toUtf8() : file->publicBlob, {}, *file, false, rank});
    }
    addAgentCandidates(all, configured);
    for (Candidate &candidate : all) {
        if (!candidate.agent.blob.isEmpty()) {
            candidate.rank = configured.contains(candidate.agent.blob) ? ConfiguredInAgent : OtherInAgent;
        }
    }
    std::stable_sort(all.begin(), all.end(), [](const auto &a, const auto &b) { return a.rank < b.rank; });
    return all;
}

void UserAuth::addAgentCandidates(QVector<Candidate> &all, const QSet<QByteArray> &configured)
{
    if (m_plan.agentSocket.isEmpty()) {
        return;
    }
    if (!m_agent) {
        m_agent = AgentBridge::connect(m_link.control(), m_plan.agentSocket);
        if (!m_agent) {
            noteTried(QStringLiteral("agent: not reachable"));
            return;
        }
        ssh_set_agent_socket(m_link.session(), static_cast<socket_t>(m_agent->takeNearEnd()));
    }
    for (const AgentIdentity &identity : m_agent->identities()) {
        if (!m_plan.identitiesOnly || configured.contains(identity.blob)) {
            // Same ID as the file: a rejected agent key is not offered again from its file.
            all.append({identity.blob, identity, {}, false, 0});
        }
    }
}

void UserAuth::noteTried(const QString &what)
{
    qCInfo(transportLog, "logging in: %s", qUtf8Printable(what));
    if (!m_memory.tried.contains(what)) {
        m_memory.tried.append(what);
    }
}

UserAuth::Step UserAuth::tryPassword()
{
    const QString method = QStringLiteral("password");
    for (int attempt = 1; attempt <= maxAttempts() && !m_memory.declined.contains(method); ++attempt) {
        if (!m_memory.password) {
            SecretRequest question;
            question.kind = SecretKind::Password;
            question.identity = m_plan.account;
            question.prompts = {SecretPrompt()};
            question.attempt = attempt;
            const auto answer = m_ask(question);
            if (!answer || answer->isEmpty()) {
                m_memory.declined.insert(method);
                break;
            }
            m_memory.password = answer->first();
        }
        noteTried(method);
        m_method = method;
        const Step step = request([this] {
            return ssh_userauth_password(m_link.session(), nullptr, m_memory.password->reveal().constData());
        });
        if (step == Step::Disconnected && attempt == 1) {
            return step; // disconnected while the user was typing: the input is still valid
        }
        m_memory.password.reset();
        if (step != Step::Refused) {
            return step;
        }
    }
    return m_link.control().isCancelled() ? Step::Cancelled : Step::Refused;
}

UserAuth::Step UserAuth::tryInteractive()
{
    const QString method = QStringLiteral("keyboard-interactive");
    for (int attempt = 1; attempt <= maxAttempts() && !m_memory.declined.contains(method); ++attempt) {
        noteTried(method);
        m_method = method;
        bool asked = false;
        const Step step = answerPrompts(attempt, asked);
        if (step != Step::Refused || !asked) {
            return step;
        }
    }
    return m_link.control().isCancelled() ? Step::Cancelled : Step::Refused;
}

// One exchange: as many prompt rounds as the server sends, up to a limit.
UserAuth::Step UserAuth::answerPrompts(int attempt, bool &asked)
{
    constexpr int kMaxRounds = 16;
    for (int round = 0; round < kMaxRounds; ++round) {
        const auto code =
            m_link.finish(SSH_AUTH_AGAIN, QDeadlineTimer(requestTimeoutMs(m_plan, m_roundTrip)),
                          [this] { return ssh_userauth_kbdint(m_link.session(), nullptr, nullptr); });
        if (code != SSH_AUTH_INFO) {
            return stepOf(code);
        }
        const SecretRequest question = readPrompts(m_link.session(), m_plan.account, attempt);
        if (question.prompts.isEmpty()) {
            continue;
        }
        asked = true;
        const auto answers = m_ask(question);
        if (!answers || answers->size() != question.prompts.size()) {
            m_memory.declined.insert(QStringLiteral("keyboard-interactive"));
            return m_link.control().isCancelled() ? Step::Cancelled : Step::Refused;
        }
        for (qsizetype i = 0; i < answers->size(); ++i) {
            ssh_userauth_kbdint_setanswer(m_link.session(), static_cast<unsigned>(i),
                                          answers->at(i).reveal().constData());
        }
    }
    return Step::Refused;
}

} // namespace gordian
