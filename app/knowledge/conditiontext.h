// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Parses one-line pack conditions: "kubelet.cgroup-driver is systemd and not seen runtime.log.oom 3 times".
// See resources/docs/reference/packs.md for the syntax. Pure; any thread.

#include "core/result.h"

#include <nlohmann/json.hpp>

namespace gordian {

/// An unquoted word: true, false, a number, or a string.
nlohmann::json plainValue(const QString &word);

/// The same condition in the long form, which knowledge/expressionreader.h checks. Error: Malformed, with
/// what was expected.
Result<nlohmann::json> expandCondition(const QString &sentence);

} // namespace gordian
