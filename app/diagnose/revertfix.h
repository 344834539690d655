// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Completes the packs' fixes for a change with what the reference has. The packs say which files may be
// reverted, what restarts and how that is verified. The RuleEvaluator's thread.

#include "diagnose/facts/ruleevaluator.h"

namespace gordian {

/// The parts of the fixes for `cause`, whose ID and fault are those of the first of `changes`: one change, or
/// settings of one file. Leaves out those that `item` says to keep, and sets the obstacle of each.
QVector<Fix> revertFixes(RuleEvaluator &eval, const CauseVerdict &cause, const StateItem &item,
                         const QVector<AssessedChange *> &changes);

} // namespace gordian
