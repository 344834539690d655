// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// The changes of a diagnosis and its workbench in the JSON report. Pure; any thread.

#include "report/reportcontext.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

/// Those that the document lists, so that an export holds no more than its preview. Null if it lists none
/// and there is no baseline.
nlohmann::json changesAsJson(const ReportContext &context);

/// Likewise. Null if a cause is stated.
nlohmann::json workbenchAsJson(const ReportContext &context, const Narrative &narrative);

} // namespace gordian
