// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/diagnosiscontext.h"

#include "core/lists.h"
#include "knowledge/probeofcommand.h"
#include "report/changes/workbench.h"
#include "report/summary/headline.h"
#include "report/summary/impactsummary.h"

namespace gordian::ui {

DiagnosisContext::DiagnosisContext(const FindingsContent &source, std::shared_ptr<const Phrases> language)
    : content(source),
      phrases(std::move(language)),
      input(content.input()),
      words(input, *phrases),
      narrative(narrate(input, *phrases, content.diagnosisPhase)),
      diagnosis(content.diagnosisPhase == DiagnosisPhase::InProgress || wasStopped(content.shown)
                    ? withConfirmedCausesOnly(content.diagnosis)
                    : content.diagnosis),
      cards(componentCards(diagnosis, *phrases)),
      deepestFailure(workbenchSubject(narrative, words))
{
}

const ComponentCard *DiagnosisContext::card(const QString &vertex) const
{
    return findBy(cards, vertex, &ComponentCard::id);
}

QSet<QString> DiagnosisContext::affectedBy(const ReportedCause &cause) const
{
    return verticesAffectedBy(cause, diagnosis);
}

// The text may contain values from a node, and no guard or pack approval covers it. It only selects a probe.
SuggestedCommand DiagnosisContext::command(const QString &node, const QString &text) const
{
    const NodeRecord *record = content.shown.node(node);
    const Probe *probe = record && content.connected.contains(node)
        ? probeOfCommand(text, record->distribution, content.knowledge)
        : nullptr;
    return {text, probe ? DetailLink{DetailLink::Kind::Run, probe->id, node} : DetailLink()};
}

} // namespace gordian::ui
