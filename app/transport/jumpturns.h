// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Who signs in to a jump host first, and what came of it. Whether a host wants a one-time code shows only
// while signing in; so one goes ahead, and the others learn from it whether to follow or to go through its
// connection. Owned by a factory of transports together with its workers; any thread.

#include "transport/awaited.h"
#include "transport/hopplan.h"
#include "transport/sharedjump.h"

namespace gordian {

struct TurnEnd {
    enum class Kind { SignedIn, Failed, GivenUp };
    Kind kind = Kind::GivenUp;
    std::shared_ptr<SharedJump> shared; ///< null: everybody may have a connection of their own
    std::optional<ConnectFailure>
        failure; ///< after the person was asked: they are not asked again for each node
    /// Long enough for the nodes that wait in line, and over before a person tries again.
    QDeadlineTimer failureHolds{std::chrono::seconds(1)};
};

class JumpTurns {
public:
    /// A jump host and all hops before it. Equal in everything: who trusts other host keys or has other keys
    /// of their own shares neither a connection nor a failure.
    using Way = QVector<HopPlan>;
    using Turn = Awaited<TurnEnd>;
    struct Place {
        std::shared_ptr<Turn> turn;
        bool isFirst = false; ///< then the caller has to give the turn its end
    };

    /// How the last turn ended, if that still holds.
    std::optional<TurnEnd> known(const Way &way);
    Place join(const Way &way);
    /// For one who was asked for a code although the first was not.
    void offer(const Way &way, std::shared_ptr<SharedJump> shared);

private:
    std::shared_ptr<Turn> &turnAt(const Way &way);

    std::mutex m_mutex;
    std::vector<std::pair<Way, std::shared_ptr<Turn>>> m_turns;
};

} // namespace gordian
