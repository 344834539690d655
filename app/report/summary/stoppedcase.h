// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Whether the collection of a case ran to its end. Pure; any thread.

#include "core/case.h"

namespace gordian {

/// Collection was canceled or crashed.
bool wasStopped(const Case &investigated);

} // namespace gordian
