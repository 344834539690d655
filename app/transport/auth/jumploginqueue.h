// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Tracks the first login to a jump host and its result. Only a login reveals whether a host requires a
// one-time code, so one worker goes first; the others then either log in themselves or share its connection.
// Owned jointly by a transport factory and its workers; any thread.

#include "transport/config/hopplan.h"
#include "transport/sharedjump.h"
#include "transport/sharedresult.h"

namespace gordian {

struct TurnResult {
    enum class Kind { LoggedIn, Failed, Abandoned };
    Kind kind = Kind::Abandoned;
    std::shared_ptr<SharedJump> shared; ///< null: each worker may open its own connection
    std::optional<ConnectFailure>
        failure; ///< after a prompt, so the user is not prompted again for each node
    /// Long enough for the queued nodes, but expires before the user retries.
    QDeadlineTimer failureExpiry{std::chrono::seconds(1)};
};

class JumpLoginQueue {
public:
    /// A jump host and all hops before it. Must match exactly: routes with different trusted host keys or
    /// identities share neither a connection nor a failure.
    using Way = QVector<HopPlan>;
    using Turn = SharedResult<TurnResult>;
    struct Place {
        std::shared_ptr<Turn> turn;
        bool isFirst = false; ///< if so, the caller must complete the turn
    };

    /// The last turn's result, if still valid.
    std::optional<TurnResult> known(const Way &way);
    Place join(const Way &way);
    /// For a worker prompted for a code when the first was not.
    void offer(const Way &way, std::shared_ptr<SharedJump> shared);

private:
    std::shared_ptr<Turn> &turnAt(const Way &way);

    std::mutex m_mutex;
    std::vector<std::pair<Way, std::shared_ptr<Turn>>> m_turns;
};

} // namespace gordian
