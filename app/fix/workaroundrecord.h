// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The file that a workaround leaves on its node, so that every later diagnosis reports it, from any
// workstation. It says how to recognize the change; plugins/host/checks/workarounds.sh reads it as data.
// Pure functions, any thread.

#include "fix/plan.h"

#include <optional>

namespace gordian {

/// The action that writes it, for a plan whose other actions are planned. Null for a repair, for a later
/// part of a fix, and if the plan changes nothing.
std::optional<Action> workaroundRecordOf(const Plan &plan);

bool isWorkaroundRecord(const Action &action);

} // namespace gordian
