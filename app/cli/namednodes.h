// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The nodes that a command line names, before any is connected to: `gordianctl nodes`, and what the commands
// that connect do first. Main thread.

#include "cli/arguments.h"
#include "cli/terminal.h"
#include "report/phrases.h"

namespace gordian {

/// Prints what was understood.
ExitCode runNodes(const Arguments &arguments, Terminal &terminal, const Phrases &phrases);

/// Says what is left out. Errors: those of reading an inventory; Malformed where it leaves no node.
Result<QVector<Node>> nodesToExamine(const Arguments &arguments, Terminal &terminal, const Phrases &phrases);

void tellLeftOut(const QVector<LeftOut> &all, Terminal &terminal, const Phrases &phrases);

/// Shows each ProxyCommand on the way to these nodes; returns those that the person agreed to.
QStringList askForCommands(const Arguments &arguments, const QVector<Node> &nodes, Terminal &terminal);

} // namespace gordian
