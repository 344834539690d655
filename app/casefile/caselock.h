// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Who writes to a case file: one program at a time.

#include "core/result.h"

#include <QLockFile>

#include <memory>

namespace gordian {

using CaseLock = std::unique_ptr<QLockFile>;

/// Held as long as it lives; a program that was killed holds none. Not on the file itself: that is replaced
/// again and again. Errors: InUse, with context "process" and "holder"; NotOurs, where somebody's file has a
/// name that the lock or SQLite would take beside it.
Result<CaseLock> lockOf(const QString &path);

} // namespace gordian
