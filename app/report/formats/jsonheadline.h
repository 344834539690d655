// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The headline for scripts: "headline" of resources/schema/report.schema.json. Pure; any thread.

#include "report/summary/caseformatter.h"
#include "report/summary/narrative.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

nlohmann::json headlineAsJson(const Narrative &reportedInfo);

nlohmann::json questionAsJson(const NextProbe &question, const CaseFormatter &words);

/// The causal chain, the root cause first.
nlohmann::json chainAsJson(const CauseVerdict &cause, const CaseFormatter &words);

} // namespace gordian
