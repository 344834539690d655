// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// An item of "appliedFixes" in resources/schema/report.schema.json. Pure; any thread.

#include "report/reportcontext.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

nlohmann::json fixRunAsJson(const FixRunRecord &record, const ReportContext &context);

} // namespace gordian
