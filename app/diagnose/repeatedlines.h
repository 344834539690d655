// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// {lines.KEY} in a command of a fix: its line is repeated for each list that the fact has on the node, in
// their order, with the items as words. The preview then has every call as it will run. Any thread.

#include "core/fixing/fix.h"
#include "diagnose/facts/factstore.h"

#include <optional>

namespace gordian {

/// nullopt if a value is no list, or could be taken for a path or a placeholder.
std::optional<Action> withRepeatedLines(Action action, const FactStore &facts, const QString &node);

} // namespace gordian
