// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Derives a narrative's headline from its other fields. Pure; any thread. For narrative.cpp.

#include "report/summary/caseformatter.h"
#include "report/summary/stoppedcase.h"

namespace gordian {

/// `reportedInfo` lacks only its headline.
Headline headlineOf(const Narrative &reportedInfo, const CaseFormatter &words, DiagnosisPhase diagnosisPhase);

} // namespace gordian
