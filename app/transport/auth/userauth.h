// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Logs in to one hop: queries the server's auth methods and tries the user's credentials, starting with those
// that cost the fewest attempts. Runs on a worker thread. Progress is kept in AuthHistory, so a login
// resumes after a reconnect.

#include "transport/auth/agentbridge.h"
#include "transport/auth/keyfile.h"
#include "transport/config/hopplan.h"
#include "transport/sshlink.h"

#include <QHash>
#include <QSet>

#include <functional>
#include <utility>

namespace gordian {

/// State kept when the server disconnects after too many attempts.
struct AuthHistory {
    QSet<QByteArray> refused; ///< candidates' ids
    QHash<QString, SshKey> opened; ///< keys by path, passphrase already given
    std::optional<Secret> password; ///< entered after a disconnect
    QSet<QString> declined; ///< methods and key paths the user declined
    int agentKeysTried = 0;
    QStringList tried; ///< for ConnectFailure::tried
    qsizetype triesAtReconnect = 0;

    /// Whether reconnecting would try anything new; call once per reconnect.
    bool checkResumable()
    {
        const qsizetype tries = refused.size();
        return password.has_value() || tries > std::exchange(triesAtReconnect, tries);
    }
};

class UserAuth {
public:
    /// nullopt: declined or cancelled. Fills in node, hop and number itself.
    using Ask = std::function<std::optional<QVector<Secret>>(SecretRequest)>;

    struct Outcome {
        enum class Kind { LoggedIn, Refused, Disconnected, TimedOut, Cancelled };
        Kind kind = Kind::Refused;
        QString method; ///< LoggedIn: as ConnectionInfo::authMethod
        QStringList methods; ///< Refused: what the server still offers
        QString detail;
        int roundTripMilliseconds = 0;
    };

    UserAuth(SshLink &link, const HopPlan &plan, AuthHistory &memory, Ask ask);
    ~UserAuth();
    Outcome run();

private:
    enum class Step { Accepted, Partial, Refused, Disconnected, TimedOut, Cancelled };
    struct Candidate {
        QByteArray id;
        AgentIdentity agent; ///< if set: an agent key
        KeyFile file; ///< else: a key file ...
        bool certificate = false; ///< ... with its certificate
        int rank = 0;
    };

    std::optional<Step> start();
    Outcome outcomeOf(Step step) const;
    Step walk();
    Step tryKeys();
    std::optional<Step> tryUnlockedKey();
    Step tryCandidate(const Candidate &candidate);
    Step tryAgent(const Candidate &candidate);
    Step tryFile(const Candidate &candidate);
    /// Whether the server accepts the public key. If Refused, no passphrase prompt is needed.
    Step probe(const SshKey &publicKey);
    SshKey unlockKey(const KeyFile &file);
    QVector<Candidate> candidates();
    void addAgentCandidates(QVector<Candidate> &all, const QSet<QByteArray> &configured);
    Step tryInteractive();
    Step answerPrompts(int attempt, bool &asked);
    Step tryPassword();

    template <typename Call> Step request(Call call);
    Step stepOf(std::optional<int> code) const;
    int maxAttempts() const; ///< per secret that the user is prompted for
    void noteTried(const QString &what);

    SshLink &m_link;
    const HopPlan &m_plan;
    AuthHistory &m_memory;
    Ask m_ask;
    QStringList m_allowed; ///< methods, in order
    std::unique_ptr<AgentBridge> m_agent;
    QSet<QByteArray> m_used; ///< accepted as one of several factors
    QString m_method;
    int m_roundTrip = 0;
};

} // namespace gordian
