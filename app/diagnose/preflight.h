// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Preflight checks: the current diagnosis, and the checks that packs declare for a planned change (ADR 29).
// Pure functions; the thread of the evaluator.

#include "core/planoutput.h"
#include "diagnose/facts/ruleevaluator.h"

namespace gordian {

/// No value if no change is planned. `diagnosis` is otherwise complete.
std::optional<Preflight> preflightOf(RuleEvaluator &eval, const Diagnosis &diagnosis);

/// The probes whose output the preconditions of a fix read, and no others: they run before every fix.
QVector<Probe> probesForPreconditions(const KnowledgeBase &knowledge, const PlannedChange &change);

} // namespace gordian
