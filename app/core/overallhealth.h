// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reduces several health states to one, for compact display. Anything not diagnosed never counts as healthy.
// Pure; any thread.

#include "core/diagnosis.h"

#include <algorithm>

namespace gordian {

constexpr Health healthOf(Overall overall)
{
    switch (overall) {
    case Overall::Failures:
        return Health::Failed;
    case Overall::Warnings:
        return Health::Degraded;
    case Overall::NoProblems:
        return Health::Healthy;
    case Overall::PartlyDiagnosedNoProblems: // the fault may be in the unchecked part
    case Overall::NothingDiagnosed:
        break;
    }
    return Health::Unknown;
}

/// A symptom: a state that a cause must explain. Blocked is not itself a fault.
constexpr bool isFaulty(Health health)
{
    return health == Health::Failed || health == Health::Degraded;
}

/// Higher is more urgent. Blocked is not itself a fault.
constexpr int urgencyOf(Health health)
{
    switch (health) {
    case Health::Failed:
        return 4;
    case Health::Degraded:
        return 3;
    case Health::Blocked:
        return 2;
    case Health::Unknown:
        return 1;
    case Health::Healthy:
        break;
    }
    return 0;
}

/// Display priority of a health: failed 0, degraded 1, blocked 2, unknown 3, healthy 4.
constexpr int healthRank(Health health)
{
    return urgencyOf(Health::Failed) - urgencyOf(health);
}

/// The probe ran, but did not return everything that it was asked for.
constexpr bool isCutShort(UnknownReason reason)
{
    return reason == UnknownReason::TimedOut || reason == UnknownReason::LimitReached
        || reason == UnknownReason::CommandFailed;
}

inline bool isRelevantGap(const CoverageGap &gap)
{
    // Output may be made unreadable to hide something.
    return gap.couldChangeVerdict || gap.reason == UnknownReason::ParseTimedOut
        || gap.reason == UnknownReason::OutputTooLarge;
}

/// The fault may be in something that was not diagnosed or was unreadable.
inline bool hasRelevantGaps(const Coverage &coverage)
{
    return coverage.nodesDiagnosed < coverage.nodes || std::ranges::any_of(coverage.gaps, isRelevantGap);
}

/// A failure may be hidden in the part of an output that is missing.
inline bool hasIncompleteOutput(const Coverage &coverage)
{
    return std::ranges::any_of(
        coverage.gaps, [](const CoverageGap &gap) { return isRelevantGap(gap) && isCutShort(gap.reason); });
}

} // namespace gordian
