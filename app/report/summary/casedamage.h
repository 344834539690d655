// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a damaged case file lost, in words. Pure; any thread.

#include "core/case.h"
#include "report/phrases.h"

namespace gordian {

/// One line for the caveat of the headline; empty if the case is intact.
QString damageCaveat(const Case &investigated, const Phrases &phrases);

} // namespace gordian
