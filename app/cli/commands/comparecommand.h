// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// gordianctl compare. Main thread.

#include "cli/commands/offlinecommands.h"

namespace gordian {

/// Failures: a new failure. PartlyDiagnosed: a node is in only one case. Warnings: an unexpected change.
ExitCode runCompare(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal,
                    const Phrases &phrases);

} // namespace gordian
