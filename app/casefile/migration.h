// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The only code that knows how older case formats differ from the current one. Reading migrates each record
// in memory; a file changes only when something is written to it. On the thread of the database, if there is
// one.

#include "core/result.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

class CaseDatabase;

/// Of a case file and of a packed case (resources/docs/reference/case-format.md).
inline constexpr int kCaseFormat = 2;

/// The table of fix runs. A file in an older format may lack it.
const char *fixTableOf(int format);
/// The tag of a fix run in a packed case.
const char *fixTagOf(int format);

/// Converts a record of any kind from `format` to the current one. Returns whether it changed.
bool migrateRecord(nlohmann::json &record, int format);
/// Converts a writable file in one transaction. Does nothing if it has the current format.
Result<void> migrateFile(CaseDatabase &database);

} // namespace gordian
