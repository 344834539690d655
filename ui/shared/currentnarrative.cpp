// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/currentnarrative.h"

#include "shared/language.h"

#include "report/componentstate.h"
#include "report/headline.h"
#include "session/investigation.h"

namespace gordian::ui {

Narrative currentNarrative(const Investigation &investigation, const Language &language)
{
    const bool isInProgress = investigation.isCollecting() || investigation.isDiagnosing();
    return narrate({investigation.currentCase(), investigation.diagnosis(), investigation.knowledge()},
                   language.phrases(), isInProgress ? DiagnosisPhase::InProgress : DiagnosisPhase::Completed);
}

Diagnosis displayedDiagnosis(const Investigation &investigation)
{
    const bool isPartial = investigation.isCollecting() || investigation.isDiagnosing()
        || wasStopped(investigation.currentCase());
    return isPartial ? withConfirmedCausesOnly(investigation.diagnosis()) : investigation.diagnosis();
}

} // namespace gordian::ui
