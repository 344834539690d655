// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// How much of a case was diagnosed, the gaps, and whether they could change the verdict. Plain functions over
// an evaluated case; one thread.

#include "core/diagnosis.h"
#include "diagnose/facts/ruleevaluator.h"
#include "diagnose/grading/grading.h"

namespace gordian {

Coverage coverageOf(RuleEvaluator &eval, const Diagnosis &diagnosis, const Hypotheses &hypotheses);

/// The overall case status; needs vertices, causes and coverage.
Overall overallOf(const RuleEvaluator &eval, const Diagnosis &diagnosis);

} // namespace gordian
