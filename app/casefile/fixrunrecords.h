// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Fix transcripts as JSON, and their state names. Names never change: journals and cases outlive the binary.
// Pure; any thread.

#include "core/fixing/fixrunrecord.h"
#include "core/result.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

nlohmann::json fixRunToJson(const FixRunRecord &record);
/// Errors: Malformed (it has no id).
Result<FixRunRecord> fixRunFromJson(const nlohmann::json &json);

QString nameOf(FixRunState state);
std::optional<FixRunState> fixRunStateFromName(const QString &name);
QString nameOf(JournalEvent event);
JournalEvent journalEventFromName(const QString &name);
QString nameOf(ActionState state);

} // namespace gordian
