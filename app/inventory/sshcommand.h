// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A whole command of ssh as the name of a node. Pure; any thread.

#include "core/node.h"
#include "core/result.h"

namespace gordian {

/// It begins with ssh, also behind a prompt.
bool isSshCommand(const QString &line);
/// What is to run there is passed over. Errors: Malformed, with the bound "option" or "command".
Result<Node> nodeFromSshCommand(const QString &line);
/// The line that names the node and the way to it: its address, or a command of ssh where that is not enough.
/// A ProxyCommand in it may hold a password.
QString typedLineOf(const Node &node);

} // namespace gordian
