// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/diagnosiscontext.h"

#include "core/lists.h"
#include "report/summary/headline.h"
#include "report/summary/impactsummary.h"

#include <QRegularExpression>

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
      cards(componentCards(diagnosis, *phrases))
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
    if (text.isEmpty() || !record || !content.connected.contains(node)) {
        return {text};
    }
    static const QRegularExpression filter(QStringLiteral(R"( \| grep [\w -]+$)"));
    const QString unfiltered = QString(text).remove(filter);
    const Distribution &distribution = content.knowledge.distribution(record->distribution);
    for (const Probe &probe : content.knowledge.probes()) {
        const QString manual = distribution.filled(distribution.adaptedCommand(probe.ask));
        if (!manual.isEmpty() && (manual == text || manual == unfiltered)) {
            return {text, {DetailLink::Kind::Run, probe.id, node}};
        }
    }
    return {text};
}

QString withCapital(const QString &text)
{
    return text.left(1).toUpper() + text.mid(1);
}

} // namespace gordian::ui
