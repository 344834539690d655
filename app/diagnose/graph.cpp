// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/graph.h"

#include "diagnose/facts/outputstatus.h"
#include "diagnose/facts/version.h"

#include <algorithm>

namespace gordian {

namespace {

/// The worst finding; green only if a check is healthy and none that would clear the component is unknown.
std::pair<Health, UnknownReason> summarize(RuleEvaluator &eval, const QString &node, const QString &component)
{
    QSet<Health> found;
    bool uncleared = false;
    UnknownReason reason = UnknownReason::None;
    for (const EvaluatedCheck *each : eval.of(node, component)) {
        found.insert(each->finding.health);
        if (each->finding.health == Health::Unknown) {
            reason = moreActionable(reason, each->finding.reason);
            uncleared =
                uncleared || (each->healthyCheck && each->finding.reason != UnknownReason::NotApplicable);
        }
    }
    for (const Health health : {Health::Failed, Health::Degraded, Health::Healthy}) {
        if (found.contains(health) && (health != Health::Healthy || !uncleared)) {
            return {health, UnknownReason::None};
        }
    }
    return {Health::Unknown, reason == UnknownReason::None ? eval.facts().probeReason(node, {}) : reason};
}

/// The target vertices of one dependency of a component on `node`: local, else (if allowed) any.
QStringList targets(const Vertices &vertices, const QString &node, const Need &need)
{
    for (const QString &id : {vertexId(node, need.component), vertexId(QString(), need.component)}) {
        if (vertices.contains(id)) {
            return {id};
        }
    }
    return need.otherNodes || node.isEmpty() ? vertices.ofComponent(need.component) : QStringList();
}

/// An upward dependency on the same node (kubelet -> its own API server) closes a cycle: the node starts
/// without it.
bool closesCycle(const KnowledgeBase &knowledge, const Component &from, const Need &need, const QString &node,
                 const QString &target)
{
    const Component *to = knowledge.component(need.component);
    return need.otherNodes && to && to->layer > from.layer && target == vertexId(node, need.component);
}

bool isBad(Health health)
{
    return health == Health::Failed || health == Health::Blocked;
}

/// The dependency blocking `vertex`: all its targets are bad.
QString blockingDependency(const KnowledgeBase &knowledge, const Vertices &vertices, const Needs &needs,
                           const GraphVertex &vertex)
{
    const Component *component = knowledge.component(vertex.component);
    for (const Need &need : component->needs) {
        const auto blocks = [&](const QString &id) {
            return isBad(vertices.at(id)->health) && !needs.of(id).contains(vertex.id)
                && !closesCycle(knowledge, *component, need, vertex.node, id);
        };
        const QStringList providers = targets(vertices, vertex.node, need);
        if (!providers.isEmpty() && std::ranges::all_of(providers, blocks)) {
            return providers.first();
        }
    }
    return {};
}

/// The kubelet's vertex, if its service is down and this component runs in that service.
QString blockedByService(RuleEvaluator &eval, const Vertices &vertices, const GraphVertex &vertex)
{
    const Component *service = eval.facts().knowledge().mainService();
    const QString kubelet = service ? vertexId(vertex.node, service->id) : QString();
    const bool isInService = eval.facts().runsInKubeletService(vertex.node, vertex.component);
    return isInService && vertices.contains(kubelet) && isBad(vertices.at(kubelet)->health) ? kubelet
                                                                                            : QString();
}

/// It passes its health checks but can do nothing: a server that it needs is down, or waits for one.
bool waitsForServer(RuleEvaluator &eval, const Vertices &vertices, const QString &blockerId,
                    const GraphVertex &vertex)
{
    const GraphVertex *holder = vertices.at(blockerId);
    if (!holder) {
        return false;
    }
    const auto isServer = [&](const Need &need) {
        return need.otherNodes && need.component == holder->component;
    };
    const auto isDown = [&](const EvaluatedCheck *each) {
        return each->finding.health == Health::Failed && eval.isStatusOnly(each->finding);
    };
    const KnowledgeBase &knowledge = eval.facts().knowledge();
    return std::ranges::any_of(knowledge.component(vertex.component)->needs, isServer)
        ? std::ranges::any_of(eval.of(holder->node, holder->component), isDown)
        : holder->health == Health::Blocked
            && std::ranges::any_of(knowledge.component(holder->component)->needs, &Need::otherNodes);
}

/// The state of applications is in the API. While no server answers, a node's own checks cannot clear them.
void withholdTenantHealth(const KnowledgeBase &knowledge, QVector<GraphVertex> &vertices)
{
    QSet<Health> servers;
    for (const GraphVertex &vertex : std::as_const(vertices)) {
        if (!knowledge.component(vertex.component)->client.isEmpty() && vertex.health != Health::Unknown) {
            servers << (vertex.health == Health::Blocked ? Health::Failed : vertex.health);
        }
    }
    for (GraphVertex &vertex : vertices) {
        if (servers == QSet{Health::Failed} && vertex.health == Health::Healthy
            && knowledge.component(vertex.component)->tenant) {
            vertex.health = Health::Unknown;
            vertex.reason = UnknownReason::NotCollected;
            vertex.status = {};
        }
    }
}

/// By finding and by vertex: the vertex of the best confirmed cause that explains it, or that lies there.
QHash<QString, QString> confirmedOrigins(const QVector<CauseVerdict> &causes)
{
    QHash<QString, QString> origins;
    for (auto cause = causes.crbegin(); cause != causes.crend(); ++cause) {
        const QString origin = vertexId(cause->node, cause->component);
        for (const QString &id : cause->confidence == Confidence::Confirmed
                 ? cause->explains + QStringList{origin}
                 : QStringList()) {
            origins.insert(id, origin);
        }
    }
    return origins;
}

/// A confirmed cause that explains all failures here, though the layers between look healthy: a runtime that
/// kills sandboxes leaves the kubelet healthy and etcd down. It must lie in a dependency, unless this
/// component only logs errors: the runtime reports those of the CNI plugin that it calls.
QString explainedElsewhere(RuleEvaluator &eval, const QHash<QString, QString> &origins, const Needs &needs,
                           const GraphVertex &vertex)
{
    QStringList found;
    bool onlyLogs = true;
    for (const EvaluatedCheck *each : eval.of(vertex.node, vertex.component)) {
        if (each->finding.health == Health::Failed) {
            found.append(origins.value(vertexId(vertex.node, each->finding.id)));
            onlyLogs = onlyLogs && each->finding.id.startsWith(u"derived.");
        }
    }
    const QString origin = found.contains(QString()) ? QString() : found.value(0);
    return onlyLogs || needs.of(vertex.id).contains(origin) ? origin : QString();
}

void fillCard(RuleEvaluator &eval, const CardRule &card, GraphVertex &vertex)
{
    vertex.icon = card.icon;
    vertex.lane = card.lane;
    vertex.row = card.row;
    const auto valueOf = [&](const QString &key) {
        const Fact *fact = eval.facts().facts(vertex.node, key).value(0);
        return fact ? displayValue(fact->value) : QString();
    };
    if (const QString name = valueOf(card.nameFact); !name.isEmpty()) {
        vertex.name = {{{QStringLiteral("en"), name}}, {}};
    }
    for (const QString &key : card.versionFacts) {
        // Only the tag of an image: its registry may be an IP address.
        const auto found = Version::in(valueOf(key).section(u'/', -1));
        if (found && found->patch && vertex.version.isEmpty()) {
            vertex.version =
                QStringLiteral("%1.%2.%3").arg(found->major).arg(found->minor).arg(*found->patch);
        }
    }
    for (const Outcome &status : card.statuses) {
        const bool applies = status.health == vertex.health
            || (status.health == Health::Degraded && vertex.health == Health::Failed);
        EvalResult result = applies ? eval.evaluator().evaluate(status.condition, vertex.node) : EvalResult();
        if (result.truth == Truth::True) {
            QMap<QString, const Fact *> lowest; // a card has room for one value per fact
            for (const Fact *fact : std::as_const(result.evidenceSet.facts)) {
                const Fact *&kept = lowest[fact->key];
                kept = kept && kept->value < fact->value ? kept : fact;
            }
            result.evidenceSet.facts = lowest.values();
            vertex.status =
                eval.textRenderer().fill(status.says, vertex.node, vertex.component, result.evidenceSet);
            vertex.isDown = status.health == Health::Failed;
            return;
        }
    }
}

} // namespace

GraphVertex makeVertex(RuleEvaluator &eval, const QString &node, const Component &component)
{
    GraphVertex vertex;
    vertex.id = vertexId(node, component.id);
    vertex.node = node;
    vertex.component = component.id;
    vertex.name = component.name;
    // The service that users start, stop and inspect is named after the distribution.
    const Distribution &there = eval.facts().distribution(node);
    if (component.mainService && there.runsAsSingleService()) {
        vertex.name = {{{QStringLiteral("en"), there.name}}, {}};
    }
    std::tie(vertex.health, vertex.reason) = summarize(eval, node, component.id);
    fillCard(eval, component.card, vertex);
    if (vertex.health == Health::Healthy && eval.facts().isUnreachable(node)) {
        vertex.health = Health::Unknown;
        vertex.reason = UnknownReason::NodeNotReached;
        vertex.status = {};
    }
    return vertex;
}

void buildGraph(RuleEvaluator &eval, Diagnosis &diagnosis)
{
    const KnowledgeBase &knowledge = eval.facts().knowledge();
    for (const QString &node : eval.facts().nodes() + QStringList{QString()}) {
        for (const Component &component : knowledge.components()) {
            if (eval.isPresent(node, component) == Truth::True || !eval.of(node, component.id).isEmpty()) {
                diagnosis.vertices.append(makeVertex(eval, node, component));
            }
        }
    }
    const Vertices vertices(diagnosis.vertices);
    for (const GraphVertex &vertex : std::as_const(diagnosis.vertices)) {
        const Component *component = knowledge.component(vertex.component);
        for (const Need &need : component->needs) {
            for (const QString &target : targets(vertices, vertex.node, need)) {
                if (!closesCycle(knowledge, *component, need, vertex.node, target)) {
                    diagnosis.edges.append({vertex.id, target, EdgeKind::Needs, need.why, need.isPrimary});
                }
            }
        }
        for (const Need &server : component->reportsTo) {
            for (const QString &target : targets(vertices, vertex.node, server)) {
                diagnosis.edges.append({vertex.id, target, EdgeKind::Reports, server.why, server.isPrimary});
            }
        }
    }
}

void blockFailures(RuleEvaluator &eval, Diagnosis &diagnosis)
{
    const Needs needs(diagnosis);
    const auto origins = confirmedOrigins(diagnosis.causes);
    const Vertices vertices(diagnosis.vertices);
    for (GraphVertex &vertex : diagnosis.vertices) {
        if (vertex.health != Health::Failed || origins.contains(vertex.id)
            || origins.contains(vertexId({}, vertex.component))) {
            continue;
        }
        const QString service = blockedByService(eval, vertices, vertex);
        const QString held = service.isEmpty()
            ? blockingDependency(eval.facts().knowledge(), vertices, needs, vertex)
            : service;
        const QString by = held.isEmpty() ? explainedElsewhere(eval, origins, needs, vertex) : held;
        if (vertices.contains(by)) {
            vertex.health = Health::Blocked;
            vertex.blockedBy = by;
        }
    }
    for (GraphVertex &vertex : diagnosis.vertices) {
        const QString held = vertex.health == Health::Healthy
            ? blockingDependency(eval.facts().knowledge(), vertices, needs, vertex)
            : QString();
        if (waitsForServer(eval, vertices, held, vertex)) {
            vertex.health = Health::Blocked;
            vertex.blockedBy = held;
            vertex.status = {};
        }
    }
    withholdTenantHealth(eval.facts().knowledge(), diagnosis.vertices);
}

} // namespace gordian
