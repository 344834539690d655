// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What an instruction of a recipe asks of script/agent.sh on the node. A pure function, any thread.

#include "remedy/recipe.h"

namespace gordian {

struct AgentCall {
    QByteArray function; ///< empty: the node is not asked
    QByteArrayList arguments;
    int seconds = 0; ///< that it may take
};

AgentCall callFor(const Instruction &instruction, const Repair &repair);

} // namespace gordian
