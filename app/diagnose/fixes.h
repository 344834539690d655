// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The fixes that apply to a cause on a node, filled in from its evidence. A fix with any unknown condition or
// value is not offered: changes to a node must not rely on guesses. Plain function over an evaluated case;
// one thread.

#include "core/diagnosis.h"
#include "diagnose/facts/ruleevaluator.h"

namespace gordian {

/// The fixes for `rule`, in pack order; `evidenceSet` of its proof and supports fill their placeholders. For
/// a cluster-wide cause: on the first node in the evidence.
QVector<Fix> fixesFor(RuleEvaluator &eval, const CauseVerdict &cause, const EvidenceSet &evidenceSet);

} // namespace gordian
