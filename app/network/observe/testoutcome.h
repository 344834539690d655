// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Interprets what the sender of a test reported. Private to this module.

#include "network/plan/testplan.h"

namespace gordian::network {

/// Sets the outcome, reason and detail. A test without an answer stays "not checked".
void readOutcome(PlannedTest &test);

} // namespace gordian::network
