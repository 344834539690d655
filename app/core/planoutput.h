// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The planned change of a case as probe output. Pure; any thread.

#include "core/case.h"

namespace gordian {

inline constexpr QLatin1String kPlanProbe("preflight.plan");
/// Lists the services that are up. Its script also runs outside a collection, to verify a rollback.
inline constexpr QLatin1String kServicesProbe("preflight.running");

/// Adds each node's planned change as output, so that conditions can refer to it.
void addPlannedChanges(Case &investigated);

} // namespace gordian
