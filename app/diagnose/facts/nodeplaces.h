// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Where a node says that it keeps things, if that differs from its distribution. Pure; any thread.

#include "core/distribution.h"

#include <optional>

namespace gordian {

class FactStore;

/// The node's distribution with its data directory, unit name and default paths. Empty if it reports none.
std::optional<Distribution> distributionAsInstalled(const FactStore &facts, const QString &node);

} // namespace gordian
