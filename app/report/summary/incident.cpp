// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/summary/incident.h"

#include "core/lists.h"
#include "core/overallhealth.h"
#include "report/changes/changesummary.h"
#include "report/document/documentparts.h"
#include "report/summary/componentstate.h"
#include "report/summary/failurechain.h"

namespace gordian {

namespace {

/// `input` has one cause. If there were others, the outage as a whole is not attributed to it.
void describeIncident(Incident &incident, const ReportInput &input, const QString &language,
                      const QVector<CauseVerdict> &others)
{
    const Phrases phrases(language);
    const Narrative narrative = narrate(input, phrases);
    const ReportedCause cause = narrative.causes.value(0);
    const CaseFormatter words(input, phrases);
    QStringList affected = mapped(cause.follows, &Remark::place);
    affected.removeDuplicates();
    incident.impact.byLanguage[language] = others.isEmpty() ? narrative.headline.what : words.list(affected);

    // Not truncated: anonymization runs later and would miss half of a name.
    const QVector<Quote> &quotes = cause.proof;
    incident.evidence.resize(quotes.size());
    for (qsizetype i = 0; i < quotes.size(); ++i) {
        incident.evidence[i].title.byLanguage[language] = quotes.at(i).what;
        incident.evidence[i].location.byLanguage[language] = quotes.at(i).place;
        incident.evidence[i].lines = quotes.at(i).lines;
    }
    Diagnosis withOthers = input.diagnosis;
    withOthers.causes += others;
    const QVector<ChainStep> steps = chainSteps(withOthers, phrases);
    incident.chain.resize(steps.size());
    for (qsizetype i = 0; i < steps.size(); ++i) {
        incident.chain[i].byLanguage[language] = steps.at(i).text;
    }
}

void describeChanges(Incident &incident, const ReportInput &input, const QString &language)
{
    const Phrases phrases(language);
    const QStringList &behind = input.diagnosis.causes.first().changes;
    QVector<ReportedChange> changes = reportedChanges(CaseFormatter(input, phrases)).unfolded();
    changes.removeIf([&](const ReportedChange &each) {
        return std::ranges::none_of(each.ids, [&](const QString &id) { return behind.contains(id); });
    });
    incident.changes.resize(changes.size());
    for (qsizetype i = 0; i < changes.size(); ++i) {
        const ReportedChange &change = changes.at(i);
        incident.changes[i].byLanguage[language] = QStringLiteral("%1: %2").arg(change.subject, change.values)
            + (change.time.isEmpty() ? QString() : QStringLiteral(" (%1)").arg(change.time));
    }
}

/// The record is rewritten at each step of a fix, so a large cluster keeps only its most affected nodes.
QStringList mostAffectedNodes(const Diagnosis &diagnosis, const FailureChain &chain)
{
    const QHash<QString, Health> healths = nodeHealths(diagnosis);
    QStringList nodes = mapped(diagnosis.vertices, &GraphVertex::node);
    std::ranges::stable_sort(nodes, std::greater(),
                             [&](const QString &node) { return urgencyOf(healths.value(node)); });
    nodes =
        QStringList{QString(), diagnosis.causes.first().node} + mapped(chain.links, &ChainLink::node) + nodes;
    nodes.removeDuplicates();
    return nodes;
}

/// `diagnosis` has one cause.
IncidentGraph graphOf(const Diagnosis &diagnosis)
{
    constexpr qsizetype kMaxNodes = 20;
    const FailureChain chain = failureChain(diagnosis);
    const QStringList ranked = mostAffectedNodes(diagnosis, chain);
    const QStringList kept = ranked.mid(0, kMaxNodes + 1); // and the cluster
    const auto origins = verticesOfCause(diagnosis.causes.first(), diagnosis);
    IncidentGraph graph;
    graph.omittedNodes = int(ranked.size() - kept.size());
    graph.chain = mapped(chain.links, [](const ChainLink &link) { return vertexOf(link); });
    QSet<QString> ids;
    for (const GraphVertex &vertex : diagnosis.vertices) {
        if (kept.contains(vertex.node)) {
            ids << vertex.id;
            graph.vertices.emplace_back(vertex).causes =
                origins.contains(&vertex) ? QStringList{diagnosis.causes.first().id} : QStringList();
        }
    }
    for (const GraphEdge &edge : diagnosis.edges) {
        if (ids.contains(edge.from) && ids.contains(edge.to)) {
            graph.edges.append({edge.from, edge.to, edge.kind, {}, edge.isPrimary});
        }
    }
    return graph;
}

} // namespace

Diagnosis diagnosisOf(const Incident &incident)
{
    Diagnosis diagnosis;
    diagnosis.vertices = incident.graph.vertices;
    diagnosis.edges = incident.graph.edges;
    CauseVerdict &cause = diagnosis.causes.emplace_back();
    cause.id = incident.cause;
    cause.title = incident.title;
    cause.confidence = incident.isConfirmed ? Confidence::Confirmed : Confidence::Likely;
    for (const GraphVertex &vertex : incident.graph.vertices) {
        cause.component = vertex.causes.isEmpty() ? cause.component : vertex.component;
    }
    for (const QString &id : incident.graph.chain) {
        if (const GraphVertex *vertex = findBy(incident.graph.vertices, id, &GraphVertex::id)) {
            cause.chain.append({vertex->node, vertex->component, {}, {}});
        }
    }
    return diagnosis;
}

const CauseVerdict *causeRecommending(const RecoveryRule &rule, const Diagnosis &diagnosis)
{
    return findIf(diagnosis.causes,
                  [&](const CauseVerdict &each) { return isStatedCause(each) && each.recovery == rule.id; });
}

Incident incidentOf(const ReportInput &input, const CauseVerdict &cause)
{
    Diagnosis alone = input.diagnosis;
    alone.causes.removeIf(std::not_fn(isStatedCause));
    QVector<CauseVerdict> others = alone.causes;
    others.removeIf([&](const CauseVerdict &each) { return each.id == cause.id; });
    alone.causes.removeIf(
        [&](const CauseVerdict &each) { return each.id != cause.id || each.node != cause.node; });
    if (alone.causes.isEmpty()) {
        return {};
    }
    Incident incident;
    incident.cause = cause.id;
    incident.title = cause.title;
    incident.sentence = cause.sentence;
    incident.graph = graphOf(alone);
    incident.isConfirmed = alone.causes.first().confidence == Confidence::Confirmed;
    incident.explanation = cause.why;
    incident.diagnosedAt = reportTime(input.investigated);
    for (const TimelineEvent &event : input.diagnosis.timeline) {
        if (event.kind == TimelineKind::FirstError
            && cause.silences.contains(event.node + u'/' + event.subject)) {
            incident.firstErrorAt = event.time;
            break;
        }
    }
    for (const QString &language : {QStringLiteral("en"), QStringLiteral("ru")}) {
        describeIncident(incident, {input.investigated, alone, input.knowledge}, language, others);
        describeChanges(incident, {input.investigated, alone, input.knowledge}, language);
    }
    return incident;
}

} // namespace gordian
