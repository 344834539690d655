// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Explanations of pasted lines, for the annotated view. Pure; the RuleEvaluator's thread.

#include "core/diagnosis.h"

namespace gordian {

class RuleEvaluator;

/// The last few lines of each signature, in signature order. Stale and stopped errors are omitted.
QVector<LineMeaning> meaningsOf(RuleEvaluator &eval);

} // namespace gordian
