// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Links hypotheses to symptoms, grades them and sorts them. Nothing else sets a confidence or an order ("The
// verdict" in resources/docs/development/architecture.md). A pure function; the RuleEvaluator's thread.

#include "diagnose/hypotheses/hypothesis.h"

namespace gordian {

/// Fills `causes` and `dismissed`. Returns the error symptoms that deserve a finding of their own: those that
/// are not just a consequence.
QVector<Finding> gradeHypotheses(const FactStore &facts, const Impact &impact, const Hypotheses &hypotheses,
                                 Diagnosis &diagnosis);

} // namespace gordian
