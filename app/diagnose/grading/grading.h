// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Links hypotheses to symptoms, grades them and sorts them. Nothing else sets a confidence or an order ("The
// verdict" in resources/docs/development/architecture.md). A pure function; the RuleEvaluator's thread.

#include "diagnose/hypotheses/hypothesis.h"

namespace gordian {

struct Graded {
    QVector<Finding> findings; ///< the error symptoms that are not just a consequence
    /// Causes with an abnormal line of their own, but too little to be named. The best supported first.
    QVector<CauseVerdict> leads;
    /// By the node and the ID of a cause, the symptoms of components that it keeps down, even if they are
    /// attributed to a nearer cause.
    QMultiHash<std::pair<QString, QString>, QString> outages;
};

/// Fills `causes` and `dismissed`.
Graded gradeHypotheses(const FactStore &facts, const Impact &impact, const Hypotheses &hypotheses,
                       Diagnosis &diagnosis);

} // namespace gordian
