// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Derives a narrative's headline from its other fields. Pure; any thread. For narrative.cpp.

#include "report/caseformatter.h"
#include "report/stoppedcase.h"

namespace gordian {

/// `reportedInfo` lacks only its headline.
Headline headlineOf(const Narrative &reportedInfo, const CaseFormatter &words, DiagnosisPhase diagnosisPhase);

} // namespace gordian
