// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The component graph: each vertex's health, which failures are blocked by others, and the edges. Plain
// functions over an evaluated case; one thread.

#include "core/diagnosis.h"
#include "diagnose/facts/ruleevaluator.h"
#include "diagnose/vertices.h"

namespace gordian {

GraphVertex makeVertex(RuleEvaluator &eval, const QString &node, const Component &component);
/// Vertices (by node, layer, id) and edges of `needs`, before anything is blocked.
void buildGraph(RuleEvaluator &eval, Diagnosis &diagnosis);
/// Marks failed vertices Blocked if a dependency failed or a confirmed cause below them explains all their
/// failures, except at a root cause. Requires the ranked causes.
void blockFailures(RuleEvaluator &eval, Diagnosis &diagnosis);
void explainCycles(RuleEvaluator &eval, Diagnosis &diagnosis);

} // namespace gordian
