// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// In pasted text, the line with which a program exits says more than all that it logged before. A plain
// function over one diagnosis; the RuleEvaluator's thread.

#include "diagnose/hypotheses/hypothesis.h"

namespace gordian {

/// Leaves a cause that rests on the lines of one log only as a possible one, if another explains more of the
/// error in that log's last fatal line, or if none of its lines is even a warning.
void requireInnermostError(const FactStore &facts, QVector<Hypothesis> &all);

} // namespace gordian
