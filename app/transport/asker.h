// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Who is asked what only a person knows. A question carries the way of its answer, so nobody between the
// connection and the person hands answers back. On the thread of the transport's owner.

#include "core/connection.h"

#include <functional>
#include <optional>

namespace gordian {

enum class KeyDecision {
    Reject,
    Accept, ///< and remember it in the offer's known_hosts file
};

/// One secret a prompt. Nothing: declined, and the next method is tried.
using SecretAnswer = std::optional<QVector<Secret>>;

struct HostKeyQuestion : HostKeyOffer {
    std::function<void(KeyDecision)> answer;
};

struct SecretQuestion : SecretRequest {
    std::function<void(const SecretAnswer &)> answer;
};

/// May answer at once, later or never. An answer to a connection that has ended does nothing.
class Asker {
public:
    virtual ~Asker() = default;
    virtual void ask(const HostKeyQuestion &question) = 0;
    virtual void ask(const SecretQuestion &question) = 0;
};

/// Where there is nobody to ask, the answer is no.
template <typename Question> void askOrRefuse(Asker *asker, const Question &question)
{
    asker != nullptr ? asker->ask(question) : question.answer({});
}

} // namespace gordian
