// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What to ask next where the case does not hold the evidence that decides. A pure function of a judged case;
// one thread.

#include "diagnose/judge.h"

namespace gordian {

/// At most five, the one that would tell most first. Wants the causes and the overall verdict.
QVector<NextQuestion> nextQuestions(Judge &judge, const Diagnosis &diagnosis);

} // namespace gordian
