// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Whether an artifact holds its command's complete output. Only then can it show that a node lacks something:
// truncated, timed-out or excerpted output, or output with omissions, can only show presence. Pure functions,
// any thread.

#include "core/artifact.h"

namespace gordian {

/// The `note` of an artifact built from text that was classified by its content.
inline constexpr QLatin1String PastedNote("pasted");
/// The `note` of one built from externally collected files, identified by path.
inline constexpr QLatin1String CopiedNote("copied");

inline bool isWhole(const Artifact &artifact)
{
    return !artifact.truncated && artifact.state != ArtifactState::TimedOut && artifact.omissions.isEmpty();
}

} // namespace gordian
