// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/failurechain.h"

#include <QSet>

#include <algorithm>

namespace gordian {

namespace {

struct PathSearch {
    struct Path {
        int weight = 0;
        QStringList vertices;
    };

    Path bestOf(const QStringList &starts)
    {
        Path best;
        for (const QString &start : starts) {
            if (!known.contains(start)) {
                known.insert(start, {}); // ends a cycle
                Path path = bestOf(next.value(start));
                path.weight += counted.contains(start) ? 1 : 0;
                path.vertices.prepend(start);
                known.insert(start, path);
            }
            best = known.value(start).weight > best.weight ? known.value(start) : best;
        }
        return best;
    }

    QSet<QString> counted;
    QHash<QString, QStringList> next;
    QHash<QString, Path> known = {};
};

/// The vertices of the other stated causes, and those whose symptoms a narrower cause explains.
QSet<QString> ownedByOtherCauses(const CauseVerdict &cause, const Diagnosis &diagnosis)
{
    QSet<QString> owned;
    QSet<QString> symptoms;
    for (const CauseVerdict &other : diagnosis.causes) {
        if (other.id == cause.id || !isStatedCause(other)) {
            continue;
        }
        for (const GraphVertex *vertex : verticesOfCause(other, diagnosis)) {
            owned << vertex->id;
        }
        if (other.explains.size() < cause.explains.size()) {
            symptoms += QSet<QString>(other.explains.cbegin(), other.explains.cend());
        }
    }
    for (const Finding &finding : diagnosis.findings) {
        if (symptoms.contains(findingKey(finding))) {
            owned << vertexOf(finding);
        }
    }
    return owned;
}

/// By vertex. The engine's own choice of a finding wins.
QHash<QString, ChainLink> explainedFailures(const CauseVerdict &cause, const Diagnosis &diagnosis)
{
    const QSet<QString> explained(cause.explains.cbegin(), cause.explains.cend());
    QHash<QString, ChainLink> links;
    for (const Finding &finding : diagnosis.findings) {
        if (finding.health == Health::Failed && explained.contains(findingKey(finding))) {
            links.insert(vertexOf(finding),
                         {finding.node, finding.component, finding.says, finding.evidence.value(0).source});
        }
    }
    for (const ChainLink &link : cause.chain.mid(1)) {
        links.insert(vertexOf(link), link);
    }
    for (const QString &vertex : ownedByOtherCauses(cause, diagnosis)) {
        links.remove(vertex);
    }
    return links;
}

} // namespace

QStringList heaviestPath(const QStringList &counted, const QHash<QString, QStringList> &next)
{
    return PathSearch{{counted.cbegin(), counted.cend()}, next}.bestOf(counted).vertices;
}

FailureChain failureChain(const Diagnosis &diagnosis)
{
    const auto cause = std::ranges::find_if(diagnosis.causes, isStatedCause);
    return cause == diagnosis.causes.cend() ? FailureChain() : failureChain(diagnosis, *cause);
}

FailureChain failureChain(const Diagnosis &diagnosis, const CauseVerdict &cause)
{
    const auto origins = verticesOfCause(cause, diagnosis);
    if (origins.isEmpty()) {
        return {};
    }
    const QHash<QString, ChainLink> links = explainedFailures(cause, diagnosis);
    QStringList affected;
    QHash<QString, const GraphVertex *> vertices;
    for (const GraphVertex &vertex : diagnosis.vertices) {
        if (links.contains(vertex.id) && !origins.contains(&vertex)) {
            affected.append(vertex.id);
            vertices.insert(vertex.id, &vertex);
        }
    }
    QHash<QString, QStringList> dependents;
    for (qsizetype i = 1; i < cause.chain.size(); ++i) {
        if (vertices.contains(vertexOf(cause.chain.at(i)))) {
            dependents[vertexOf(cause.chain.at(i - 1))].append(vertexOf(cause.chain.at(i)));
        }
    }
    for (const GraphEdge &edge : diagnosis.edges) {
        const GraphVertex *from = vertices.value(edge.from);
        const GraphVertex *to = vertices.value(edge.to);
        // A server on another node may have a healthy replica, unless the engine names it as the blocker.
        if (edge.kind == EdgeKind::Needs && from && to
            && (from->node == to->node || from->blockedBy == to->id)) {
            dependents[edge.to].append(edge.from);
        }
    }
    FailureChain chain{&cause, {}};
    for (const QString &vertex : heaviestPath(affected, dependents)) {
        chain.links.append(links.value(vertex));
    }
    if (!chain.links.isEmpty()) {
        const SourceRef source =
            cause.chain.isEmpty() ? cause.proof.value(0).source : cause.chain.first().source;
        chain.links.prepend({origins.first()->node, cause.component, cause.sentence, source});
    }
    return chain;
}

} // namespace gordian
