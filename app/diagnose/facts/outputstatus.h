// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// How conclusive an artifact is: a failed probe never implies a failed target. Plain functions, any thread.

#include "core/artifact.h"
#include "core/fact.h"
#include "core/finding.h"
#include "core/probe.h"

namespace gordian {

enum class Answer {
    Full, ///< anything not listed does not exist
    Part, ///< capped, timed out or with omissions: its content counts, anything missing is unknown
    None,
};

/// The end of the output was lost to the cap. A log that keeps its tail is bounded by design, and is not
/// capped.
bool isCapped(const Artifact &artifact, const Probe *probe);
Answer outputStatusOf(const Artifact &artifact, const Probe *probe);
/// Why there is no (full) output.
UnknownReason reasonOf(const Artifact &artifact);
UnknownReason reasonOf(const Omission &omission);
/// Picks which of two reasons to report: the one the user can act on first.
UnknownReason moreActionable(UnknownReason one, UnknownReason other);

/// An absence inferred from the whole output, not stated by any single line.
bool isInferredAbsence(const Fact &fact, const Artifact &artifact);

/// Its sections; if none, the whole output as one unnamed section.
QVector<Section> sectionsOrWhole(const Artifact &artifact);

} // namespace gordian
