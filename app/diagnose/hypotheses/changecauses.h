// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Asks what changed, after the rules have had their say: adds the change behind a stated cause to it, and
// states a change as the likely cause of what they leave open ("Changes" in
// resources/docs/development/architecture.md). The RuleEvaluator's thread.

#include "diagnose/grading/impact.h"
#include "state/nodestate.h"

namespace gordian {

/// Fills Diagnosis::stateChanges, and amends the graded causes, whose fixes are not joined yet. The diagnosis
/// needs its facts and its workloads. A change is never a confirmed cause.
/// Returns the state that it compared.
ClusterState addChangeCauses(RuleEvaluator &eval, const ErrorCatalog &catalog, const Impact &impact,
                             const QVector<Symptom> &symptoms, Diagnosis &diagnosis);

} // namespace gordian
