// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Checks combinations of individually valid options. Pure, except for resolving paths.

#include "cli/options/arguments.h"

namespace gordian {

/// `options`: the names given. Rejects conflicting options, since one would be silently ignored.
Result<void> checkOptionConflicts(const Arguments &arguments, const QStringList &options);
/// Two outputs with one path would overwrite each other.
Result<void> checkOutputPaths(const Arguments &arguments);

/// Checks for required targets.
Result<void> checkTargets(const Arguments &arguments);

} // namespace gordian
