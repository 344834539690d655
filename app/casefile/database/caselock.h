// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Case file write lock: one process at a time.

#include "core/result.h"

#include <QLockFile>

#include <memory>

namespace gordian {

using CaseLock = std::unique_ptr<QLockFile>;

/// Held until destroyed; a killed process holds no lock. Not on the case file itself, which is replaced
/// repeatedly. Errors: InUse, with context "process" and "holder"; UnrelatedFile, if a foreign file has a
/// name that the lock or SQLite needs next to the case.
Result<CaseLock> acquireLockFor(const QString &path);

} // namespace gordian
