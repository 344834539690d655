// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Captures a diagnosis before a fix, in every report language. Pure function; any thread.

#include "report/report.h"

namespace gordian {

/// Empty unless `cause` is a confirmed or likely cause of a current failure.
Incident incidentOf(const ReportInput &input, const CauseVerdict &cause);

} // namespace gordian
