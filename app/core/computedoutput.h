// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The artifacts that the workstation composes, so that rules can read computed results like the output of a
// probe. No command printed their lines. Any thread.

#include "core/planoutput.h"

namespace gordian {

inline constexpr QLatin1String kNetworkResultsProbe("connectivity.results");

/// Whatever shows such an artifact, or a line of it, says that it is computed (report/computedtext.h).
inline bool isComputed(const QString &probe)
{
    return probe == kNetworkResultsProbe || probe == kPlanProbe;
}

} // namespace gordian
