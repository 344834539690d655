// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reduces the JSON report to what the preview shows. Pure; any thread.

#include "report/document/document.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

/// Keeps codes, numbers, times and node names. Any other string is emptied unless `document` shows it, so a
/// member that is added later is withheld by default. Evidence is kept only as `document` quotes it.
nlohmann::json limitedToDocument(nlohmann::json report, const ReportDocument &document);

} // namespace gordian
