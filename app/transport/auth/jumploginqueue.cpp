// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/auth/jumploginqueue.h"

#include <algorithm>

namespace gordian {

namespace {

bool holds(const TurnResult &end)
{
    return end.kind == TurnResult::Kind::LoggedIn ? !end.shared || end.shared->isAlive()
                                                  : end.failure && !end.failureExpiry.hasExpired();
}

} // namespace

std::shared_ptr<JumpLoginQueue::Turn> &JumpLoginQueue::turnAt(const Way &way)
{
    const auto found = std::ranges::find_if(m_turns, [&](const auto &each) { return each.first == way; });
    return found != m_turns.end() ? found->second : m_turns.emplace_back(way, nullptr).second;
}

std::optional<TurnResult> JumpLoginQueue::known(const Way &way)
{
    const std::scoped_lock lock(m_mutex);
    const std::shared_ptr<Turn> &turn = turnAt(way);
    const auto end = turn ? turn->given() : std::nullopt;
    return end && holds(*end) ? end : std::nullopt;
}

JumpLoginQueue::Place JumpLoginQueue::join(const Way &way)
{
    const std::scoped_lock lock(m_mutex);
    std::shared_ptr<Turn> &turn = turnAt(way);
    const auto end = turn ? turn->given() : std::nullopt;
    const bool isFirst = !turn || (end && !holds(*end));
    if (isFirst) {
        turn = std::make_shared<Turn>();
    }
    return {turn, isFirst};
}

void JumpLoginQueue::offer(const Way &way, std::shared_ptr<SharedJump> shared)
{
    const auto ended = std::make_shared<Turn>();
    ended->give({TurnResult::Kind::LoggedIn, std::move(shared), {}});
    const std::scoped_lock lock(m_mutex);
    turnAt(way) = ended;
}

} // namespace gordian
