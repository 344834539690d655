// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The "network" member of the JSON report. Pure; any thread.

#include <nlohmann/json_fwd.hpp>

namespace gordian {

class ReportContext;

/// Null if the tests were not run.
nlohmann::json networkAsJson(const ReportContext &context);

} // namespace gordian
