// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The next probes to suggest when the case lacks deciding evidence. A pure function of an evaluated case; one
// thread.

#include "diagnose/facts/ruleevaluator.h"

namespace gordian {

/// At most five, the most informative first. Requires the causes and the overall verdict. `leads` are
/// too weak to be named, and choose a command only if no cause or symptom does.
QVector<NextProbe> suggestNextProbes(RuleEvaluator &eval, const Diagnosis &diagnosis,
                                     const QVector<CauseVerdict> &leads);

/// The operator has pasted the output of `command`, alone or among others.
bool wasAnswered(const QString &command, const Case &investigated);

} // namespace gordian
