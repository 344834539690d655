// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The record of what AI assistants requested: one JSON object per line, readable only by its owner. Any
// thread.

#include "core/result.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

QString defaultAuditLog();
/// Adds the time and process ID. Errors: FileNotWritable.
Result<void> appendToAuditLog(const QString &path, nlohmann::json entry);

} // namespace gordian
