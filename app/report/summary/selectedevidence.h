// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Selects the evidence to display for a cause. Pure; any thread. For narrative.cpp.

#include "core/diagnosis.h"

namespace gordian {

struct SelectedEvidence {
    QVector<Evidence> deciding; ///< two or three; long ones are trimmed to the lines the cause cites
    QVector<Evidence> further;
};

/// Takes the diagnosis' facts.
SelectedEvidence selectEvidence(const CauseVerdict &cause, const QVector<Fact> &facts);

} // namespace gordian
