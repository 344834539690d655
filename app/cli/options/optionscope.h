// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Which options apply to which command. Pure.

#include "cli/options/arguments.h"

namespace gordian {

/// The commands that an option applies to; empty: all.
QVector<Command> commandsAccepting(const QString &option);

} // namespace gordian
