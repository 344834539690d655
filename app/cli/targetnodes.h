// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Resolves the nodes on the command line before connecting: `gordianctl nodes`, and the first step of
// commands that connect. Main thread.

#include "cli/options/arguments.h"
#include "cli/terminal.h"
#include "report/phrases.h"

namespace gordian {

/// Prints the parsed nodes.
ExitCode runNodes(const Arguments &arguments, Terminal &terminal, const Phrases &phrases);

/// Reports skipped entries. Errors: inventory read errors; Malformed if no node remains.
Result<QVector<Node>> nodesToDiagnose(const Arguments &arguments, Terminal &terminal, const Phrases &phrases,
                                      const QVector<Node> &saved = {});

void printSkippedHosts(const QVector<SkippedHost> &all, Terminal &terminal, const Phrases &phrases);

/// Shows each ProxyCommand needed for these nodes; returns those that the user approved.
QStringList confirmProxyCommands(const Arguments &arguments, const QVector<Node> &nodes, Terminal &terminal);

} // namespace gordian
