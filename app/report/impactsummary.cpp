// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/impactsummary.h"

#include "report/verticesdown.h"

namespace gordian {

QSet<QString> verticesAffectedBy(const ReportedCause &cause, const Diagnosis &diagnosis)
{
    QSet<QString> affected;
    const auto add = [&](const QString &node, const QString &component) {
        for (const GraphVertex &vertex : diagnosis.vertices) {
            if (vertex.component == component && (vertex.node == node || vertex.node.isEmpty())) {
                affected << vertex.id;
            }
        }
    };
    for (const QString &node : cause.nodes) {
        add(node, cause.component);
    }
    for (const Remark &symptom : cause.follows + cause.chain) {
        add(symptom.node, symptom.component);
    }
    for (qsizetype known = 0; known != affected.size();) {
        known = affected.size();
        for (const GraphVertex &vertex : diagnosis.vertices) {
            if (affected.contains(vertex.blockedBy)) {
                affected << vertex.id;
            }
        }
    }
    return affected;
}

QString impactSummary(const QSet<QString> &affected, const QVector<ComponentCard> &cards,
                      const CaseFormatter &words)
{
    QSet<QString> stopped;
    for (const GraphVertex &vertex : words.input().diagnosis.vertices) {
        if (vertex.isDown) {
            stopped << vertex.id;
        }
    }
    QStringList sentences;
    for (const ComponentState state :
         {ComponentState::Down, ComponentState::Degraded, ComponentState::Blocked}) {
        QStringList names;
        for (const ComponentCard &card : cards) {
            const bool isStoppedCause = card.state < ComponentState::Down && stopped.contains(card.id);
            if ((isStoppedCause ? ComponentState::Down : card.state) == state && affected.contains(card.id)
                && !names.contains(card.name)) {
                names << card.name;
            }
        }
        if (state == ComponentState::Blocked && names.size() > 2 && !sentences.isEmpty()) {
            sentences << words.say(QT_TRANSLATE_NOOP("report", "%1 more components are blocked."))
                             .arg(names.size());
        } else if (!names.isEmpty()) {
            sentences << QStringLiteral("%1: %2.").arg(stateName(state, words.phrases()), words.list(names));
        }
    }
    return sentences.join(u' ');
}

QString overallImpact(const Narrative &narrative, const CaseFormatter &words)
{
    if (narrative.situation != Situation::Cause || verticesDown(words.input()).isEmpty()) {
        return narrative.headline.what;
    }
    const Diagnosis &diagnosis = words.input().diagnosis;
    ReportedCause unknown;
    unknown.follows = narrative.unexplained;
    unknown.follows.removeIf([](const Remark &symptom) { return symptom.health == Health::Degraded; });
    QSet<QString> affected = verticesAffectedBy(unknown, diagnosis);
    for (const ReportedCause &cause : narrative.causes) {
        affected += verticesAffectedBy(cause, diagnosis);
    }
    const QString summary = impactSummary(affected, componentCards(diagnosis, words.phrases()), words);
    return summary.isEmpty() ? narrative.headline.what : summary;
}

} // namespace gordian
