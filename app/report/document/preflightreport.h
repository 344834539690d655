// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A preflight result as a document and as JSON. Pure; any thread.

#include "report/document/document.h"
#include "report/summary/preflightsummary.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

/// Replaces the verdict and the page. Current failures remain as blockers, and in the appendix.
void showPreflight(ReportDocument &document, const Preflight &preflight, const ReportContext &context,
                   DetailLevel extent);

/// Has no text from a node that the document lacks.
nlohmann::json preflightAsJson(const Preflight &preflight, const PreflightSummary &summary,
                               const ReportContext &context);

} // namespace gordian
