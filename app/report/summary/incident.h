// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Captures a diagnosis before a fix or a recovery, in every report language. Pure functions; any thread.

#include "report/report.h"

namespace gordian {

/// Empty unless `cause` is a confirmed or likely cause of a current failure.
Incident incidentOf(const ReportInput &input, const CauseVerdict &cause);

/// Just enough of the original diagnosis to draw its graph.
Diagnosis diagnosisOf(const Incident &incident);

/// The stated cause that recommends `rule`, if there is one. Points into `diagnosis`.
const CauseVerdict *causeRecommending(const RecoveryRule &rule, const Diagnosis &diagnosis);

} // namespace gordian
