// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Fills in the repairs of a cause from its evidence. A repair with an unknown condition or value is left out.
// Plain functions over an evaluated case; one thread.

#include "core/diagnosis.h"
#include "diagnose/facts/ruleevaluator.h"

namespace gordian {

/// The first of `repairs` that applies. `rule` is the ID of the cause or signature that has them.
KnownRepair repairFor(RuleEvaluator &eval, const CauseVerdict &cause, const QString &rule,
                      const QVector<RepairRule> &repairs, const EvidenceSet &evidenceSet);

} // namespace gordian
