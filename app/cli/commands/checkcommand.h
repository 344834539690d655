// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// `gordianctl clusters check`: unattended checks, for a timer. It never prompts and never fixes. Main thread.

#include "cli/options/arguments.h"
#include "cli/terminal.h"
#include "report/phrases.h"

namespace gordian {

class PluginHost;

/// The exit code is that of the worst check, or UsageOrInternal if something could not be recorded or sent.
ExitCode runScheduledChecks(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal,
                            const Phrases &phrases);
/// Instead, if the checks cannot start: the textfile must not keep their earlier results.
void exportMissedChecks(const Arguments &arguments, Terminal &terminal, const Phrases &phrases);

} // namespace gordian
