// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A change as an assistant proposes it, and as reports give it. Pure; any thread.

#include "core/fixing/change.h"
#include "core/text/localizedtext.h"

#include <nlohmann/json_fwd.hpp>

#include <expected>

namespace gordian {

/// Members: node, kind, name, in, operation, value, current, source, sourceName. Empty ones are left out.
nlohmann::json changeToJson(const Change &change);

/// Reads the first seven of them; only kind and name are required. The source is for the caller to say.
std::expected<Change, LocalizedText> changeFromJson(const nlohmann::json &json);

} // namespace gordian
