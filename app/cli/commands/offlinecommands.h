// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The commands that need no node: report, explain, triage, probes, packs, causes. Each reads, writes and
// returns an exit code.

#include "cli/options/arguments.h"
#include "cli/terminal.h"
#include "pluginhost/pluginhost.h"
#include "report/phrases.h"

namespace gordian {

ExitCode runReport(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal,
                   const Phrases &phrases);
/// `diagnose` through a kubeconfig, without any node.
ExitCode runApiDiagnosis(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal,
                         const Phrases &phrases);
ExitCode runExplain(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal,
                    const Phrases &phrases);
ExitCode runTriage(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal,
                   const Phrases &phrases);
/// Lists loaded packs and the errors of rejected ones; returns 1 on errors.
ExitCode runPacks(const PluginHost &plugins, Terminal &terminal, const Phrases &phrases);
/// Lists all causes or shows one; --runbooks DIRECTORY writes a page per cause.
ExitCode runCauses(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal,
                   const Phrases &phrases);
/// Prints skipped items and reasons to stderr.
void printLoadFailures(const PluginHost &plugins, Terminal &terminal, const Phrases &phrases);
ExitCode runProbes(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal);

} // namespace gordian
