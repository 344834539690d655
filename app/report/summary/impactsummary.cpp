// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/impactsummary.h"

#include "core/overallhealth.h"
#include "core/text/join.h"
#include "core/text/sentences.h"
#include "knowledge/knowledgebase.h"
#include "report/summary/failurechain.h"
#include "report/summary/leadingsymptom.h"
#include "report/summary/verticesdown.h"

#include <algorithm>

namespace gordian {

namespace {

using VertexList = QVector<const GraphVertex *>;

/// On all of the cause's nodes.
QVector<const Finding *> findingsExplainedBy(const ReportedCause &cause, const Diagnosis &diagnosis)
{
    QSet<QString> explained;
    for (const CauseVerdict &each : diagnosis.causes) {
        if (each.id == cause.id && cause.nodes.contains(each.node)) {
            explained += QSet<QString>(each.explains.cbegin(), each.explains.cend());
        }
    }
    QVector<const Finding *> findings;
    for (const Finding &finding : diagnosis.findings) {
        if (isFaulty(finding.health) && explained.contains(findingKey(finding))) {
            findings << &finding;
        }
    }
    return findings;
}

bool isOriginOf(const ReportedCause &cause, const GraphVertex &vertex)
{
    return vertex.component == cause.component
        && (cause.nodes.contains(vertex.node) || cause.nodes.contains(QString()));
}

QString worstSymptomOf(const ReportedCause &cause, const CaseFormatter &words)
{
    for (const Finding *finding : findingsExplainedBy(cause, words.input().diagnosis)) {
        // Only the title: the cause already quotes the error.
        if (finding->id.startsWith(u"derived.") && finding->health == cause.follows.value(0).health) {
            return words.in(finding->title);
        }
    }
    return cause.follows.isEmpty() ? words.on(cause.title, cause.nodes) : sentenceOf(cause.follows.first());
}

/// "Not working" alone says too little about a component that still runs, so its failed checks are added.
QString outageOfCause(const VertexList &origins, const CaseFormatter &words)
{
    QStringList messages;
    for (const Finding &finding : words.input().diagnosis.findings) {
        const Check *check = words.input().knowledge.check(finding.id);
        if (origins.size() == 1 && finding.health == Health::Failed && check && check->state
            && vertexOf(finding) == origins.first()->id) {
            messages << words.in(finding.says);
        }
    }
    constexpr qsizetype kMaxLength = 140; // longer details are left to the causal chain
    if (messages.join(u"; ").size() > kMaxLength) {
        for (QString &message : messages) {
            message = message.section(QLatin1String(": "), 0, 0);
        }
    }
    const QString outage = outageSummary(origins, words);
    return messages.isEmpty() ? outage + u'.' : QStringLiteral("%1 (%2).").arg(outage, messages.join(u"; "));
}

QString statesOf(const QSet<QString> &affected, const VertexList &outages, const CaseFormatter &words)
{
    const Diagnosis &diagnosis = words.input().diagnosis;
    const QVector<ComponentCard> cards = componentCards(diagnosis, words.phrases());
    QMap<ComponentState, VertexList> byState;
    QMap<ComponentState, QStringList> names;
    VertexList running; // the card of a cause does not show a state, and "Blocked" alone says too little
    const bool isAnyDown = std::ranges::any_of(outages, &GraphVertex::isDown);
    for (qsizetype i = 0; i < cards.size(); ++i) {
        const GraphVertex &vertex = diagnosis.vertices.at(i);
        const ComponentState state = vertex.isDown ? ComponentState::Down : cards.at(i).state;
        const bool isOnlyMisconfigured =
            vertex.health == Health::Failed && !vertex.isDown && !outages.contains(&vertex);
        if (outages.contains(&vertex)
            && (state < ComponentState::Down || (state != ComponentState::Down && !isAnyDown))) {
            running << &vertex;
        } else if (affected.contains(vertex.id) && !isOnlyMisconfigured) {
            byState[state] << &vertex;
            names[state] << cards.at(i).name;
        }
    }
    QStringList sentences;
    if (!byState.contains(ComponentState::Down) && !running.isEmpty()) {
        sentences << outageOfCause(running, words);
    }
    const bool hasSeveralNodes = words.input().investigated.nodes.size() > 1;
    for (const ComponentState state :
         {ComponentState::Down, ComponentState::Degraded, ComponentState::Blocked}) {
        QStringList distinct = names.value(state);
        distinct.removeDuplicates();
        if (state == ComponentState::Blocked && distinct.size() > 2
            && byState.contains(ComponentState::Down)) {
            sentences << words.say(QT_TRANSLATE_NOOP("report", "%1 more components are blocked."))
                             .arg(distinct.size());
        } else if (!distinct.isEmpty()) {
            // A component that was named for one node needs its node here too.
            const bool isRepeated = std::ranges::any_of(
                distinct, [&](const QString &name) { return !sentences.filter(name).isEmpty(); });
            const QString list = hasSeveralNodes && (sentences.isEmpty() || isRepeated)
                ? componentsByNode(byState.value(state), words)
                : words.list(distinct);
            sentences << QStringLiteral("%1: %2.").arg(stateName(state, words.phrases()), list);
        }
    }
    return sentences.join(u' ');
}

/// What the operator cannot do. A replicated component has no such effect while one instance is healthy.
QString consequenceOf(const VertexList &outages, const CaseFormatter &words)
{
    const auto isServing = [&](const Component &component) {
        return !component.roles.isEmpty()
            && std::ranges::any_of(words.input().diagnosis.vertices, [&](const GraphVertex &each) {
                   return each.component == component.id && each.health == Health::Healthy;
               });
    };
    const Component *worst = nullptr;
    QHash<QString, QStringList> nodes;
    for (const GraphVertex *vertex : outages) {
        const Component *component = words.input().knowledge.component(vertex->component);
        if (vertex->isDown && component && !component->impact.isEmpty() && !isServing(*component)) {
            worst = worst && worst->impactOrder <= component->impactOrder ? worst : component;
            nodes[component->id] << vertex->node;
        }
    }
    const QString names = worst ? words.nodeNames(nodes.value(worst->id)) : QString();
    return names.isEmpty() ? QString() : words.in(worst->impact.with(QStringLiteral("node"), names));
}

/// The first sentence of its runbook's impact. That of an unconfirmed cause may not be happening.
QString usualConsequenceOf(const ReportedCause &cause, const CaseFormatter &words)
{
    const CauseRule *rule = words.input().knowledge.cause(cause.id);
    return rule && cause.confidence == Confidence::Confirmed ? leadingSentences(words.in(rule->impact), 1)
                                                             : QString();
}

} // namespace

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
    for (const Finding *finding : findingsExplainedBy(cause, diagnosis)) {
        affected << vertexOf(*finding);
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

ImpactSummary impactSummary(const QVector<ReportedCause> &causes, const CaseFormatter &words)
{
    const ReportedCause &cause = causes.first();
    QSet<QString> affected = verticesAffectedBy(cause, words.input().diagnosis);
    VertexList explained;
    VertexList others;
    for (const GraphVertex *vertex : verticesDown(words.input())) {
        const auto isHere = [&](const ReportedCause &each) { return isOriginOf(each, *vertex); };
        if (!isHere(cause) && std::ranges::any_of(causes, isHere)) {
            affected.remove(vertex->id);
        }
        (affected.contains(vertex->id) ? explained : others) << vertex;
    }
    QString impact = explained.isEmpty() ? QString() : statesOf(affected, explained, words);
    if (impact.isEmpty()) {
        impact = worstSymptomOf(cause, words);
    }
    const QString consequence = consequenceOf(explained, words);
    impact = joinedNonEmpty({consequence.isEmpty() ? usualConsequenceOf(cause, words) : consequence, impact},
                            u" ");
    if (others.isEmpty()) {
        return {impact, impact};
    }
    const QString rest =
        words.say(QT_TRANSLATE_NOOP("report", "Also not working: %1.")).arg(componentsByNode(others, words));
    return {impact, impact + QLatin1String(impact.endsWith(u'.') ? " " : ". ") + rest};
}

} // namespace gordian
