// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Makes a cause of one understood line: its texts, proof, steps and remedies. Pure functions over a judged
// case.

#include "diagnose/judge.h"
#include "diagnose/witness.h"

namespace gordian {

/// "derived.COMPONENT.COMPLAINT", likely, with its circumstances; what it explains is left to the caller.
CauseVerdict derivedVerdict(Judge &judge, const Witness &witness, const LastWord &word);

/// What happened just before, and what is broken in what the component needs.
void addCircumstances(Judge &judge, const Witness &witness, CauseVerdict &verdict);

} // namespace gordian
