// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/currentnarrative.h"

#include "shared/language.h"

#include "report/summary/componentstate.h"
#include "report/summary/headline.h"
#include "session/investigation.h"

namespace gordian::ui {

/// The copies share their lists with the investigation until it changes them.
struct CachedNarrative {
    Case investigated;
    Diagnosis diagnosis;
    QString language;
    Narrative narrative;

    bool isOf(const ReportInput &now) const
    {
        return investigated.unfinished == now.investigated.unfinished
            && investigated.nodes.isSharedWith(now.investigated.nodes)
            && investigated.artifacts.isSharedWith(now.investigated.artifacts)
            && investigated.fixRuns.isSharedWith(now.investigated.fixRuns)
            && diagnosis.findings.isSharedWith(now.diagnosis.findings)
            && diagnosis.causes.isSharedWith(now.diagnosis.causes);
    }
};

Narrative currentNarrative(const Investigation &investigation, const Language &language)
{
    const ReportInput input{investigation.currentCase(), investigation.diagnosis(),
                            investigation.knowledge()};
    std::shared_ptr<const CachedNarrative> &cached = language.narrativeCache();
    if (investigation.isBusy()) {
        cached.reset();
        return narrate(input, language.phrases(), DiagnosisPhase::InProgress);
    }
    if (!cached || cached->language != language.code() || input.diagnosis.findings.isEmpty()
        || !cached->isOf(input)) {
        cached = std::make_shared<const CachedNarrative>(
            CachedNarrative{input.investigated, input.diagnosis, language.code(),
                            narrate(input, language.phrases(), DiagnosisPhase::Completed)});
    }
    return cached->narrative;
}

Diagnosis displayedDiagnosis(const Investigation &investigation)
{
    const bool isPartial = investigation.isBusy() || wasStopped(investigation.currentCase());
    return isPartial ? withConfirmedCausesOnly(investigation.diagnosis()) : investigation.diagnosis();
}

QSet<QString> connectedNodes(const Investigation &investigation)
{
    QSet<QString> connected;
    for (const NodeRecord &record : investigation.currentCase().nodes) {
        if (!record.failure && investigation.progress(record.node.id).probesDone > 0) {
            connected << record.node.id;
        }
    }
    return connected;
}

} // namespace gordian::ui
