// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds the fixes that are written for a kind of object instead of a cause (ADR 34). Pure function, any
// thread.

#include "knowledge/knowledgebase.h"

namespace gordian {

/// The rules whose `objects` match `fault`, in pack order; `knowledge` owns them. `there` fills the named
/// paths of the rules. Their conditions are not evaluated. None for a protected setting: the planner would
/// refuse it, but only after the operator has answered its question.
QVector<const FixRule *> fixesForObject(const KnowledgeBase &knowledge, const Fault &fault,
                                        const Distribution &there);

} // namespace gordian
