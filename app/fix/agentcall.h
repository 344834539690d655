// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Maps a recipe instruction to a script/agent.sh call on the node. A pure function, any thread.

#include "fix/recipe.h"

namespace gordian {

struct AgentCall {
    QByteArray function; ///< empty: no call to the node
    QByteArrayList arguments;
    int seconds = 0; ///< timeout
};

/// `outbox`: for WriteInbox, in base64.
AgentCall callFor(const Instruction &instruction, const FixRun &fixRun, const QByteArray &outbox = {});

} // namespace gordian
