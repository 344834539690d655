// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "ui/graph/graphsample.h"

#include <algorithm>

namespace gordian::test {

namespace {

LocalizedText text(const char *english, const char *russian)
{
    return {{{latin("en"), QString::fromUtf8(english)}, {latin("ru"), QString::fromUtf8(russian)}}, {}};
}

} // namespace

void failBecauseOf(Diagnosis &diagnosis, const QString &id, const QString &blocker)
{
    GraphVertex &failing = vertex(diagnosis, id);
    failing.health = Health::Blocked;
    failing.blockedBy = blocker;
    diagnosis.findings.append(
        {failing.component, failing.node, failing.component, Health::Failed, {}, {}, {}, {}});
    diagnosis.causes.first().explains.append(id);
}

Diagnosis healthyCluster(const KnowledgeBase &knowledge, int nodes)
{
    QVector<Component> components = knowledge.components();
    // Present only after the network tests.
    components.removeIf([](const Component &each) { return each.id == u"connectivity"; });
    std::sort(components.begin(), components.end(), [](const Component &one, const Component &other) {
        return std::tie(one.layer, one.id) < std::tie(other.layer, other.id);
    });
    const QStringList controlPlaneIds =
        latin("static-pods etcd apiserver controller-manager scheduler").split(u' ');
    Diagnosis result;
    for (int number = 0; number < nodes; ++number) {
        const QString node = number == 0 ? latin("cp1") : latin("w%1").arg(number);
        for (const Component &component : std::as_const(components)) {
            if (number > 0 && controlPlaneIds.contains(component.id)) {
                continue;
            }
            const QString id = node + u'/' + component.id;
            result.vertices.append({id,
                                    node,
                                    component.id,
                                    component.name,
                                    Health::Healthy,
                                    {},
                                    {},
                                    {},
                                    latin(component.card.versionFacts.isEmpty() ? "" : "1.34.1"),
                                    {},
                                    component.card.icon,
                                    component.card.lane,
                                    component.card.row});
            for (const auto &[kind, needs] : {std::pair(EdgeKind::Needs, component.needs),
                                              std::pair(EdgeKind::Reports, component.reportsTo)}) {
                for (const Need &need : needs) {
                    const QString where = controlPlaneIds.contains(need.component) ? latin("cp1") : node;
                    result.edges.append({id, where + u'/' + need.component, kind, need.why, need.isPrimary});
                }
            }
        }
    }
    return result;
}

Diagnosis brokenCluster(const KnowledgeBase &knowledge, int nodes)
{
    Diagnosis result = healthyCluster(knowledge, nodes);
    result.overall = Overall::Failures;
    CauseVerdict cause;
    cause.id = latin("cgroup-driver");
    cause.component = latin("runtime");
    cause.confidence = Confidence::Confirmed;
    cause.node = latin("cp1");
    result.causes = {cause};
    vertex(result, latin("cp1/runtime")).health = Health::Failed;
    vertex(result, latin("cp1/runtime")).causes = QStringList{cause.id};
    failBecauseOf(result, latin("cp1/etcd"), latin("cp1/runtime"));
    failBecauseOf(result, latin("cp1/apiserver"), latin("cp1/etcd"));
    failBecauseOf(result, latin("cp1/cni"), latin("cp1/runtime"));
    vertex(result, latin("cp1/runtime")).name = text("containerd", "containerd");
    vertex(result, latin("cp1/runtime")).status =
        text("Running · driver: cgroupfs", "Работает · драйвер cgroupfs");
    for (const char *id : {"cp1/etcd", "cp1/apiserver"}) {
        vertex(result, latin(id)).isDown = true;
        vertex(result, latin(id)).status =
            text("CrashLoopBackOff · 7 restarts", "CrashLoopBackOff · рестартов: 7");
    }
    for (int worker = 1; worker < std::min(nodes, 3); ++worker) {
        failBecauseOf(result, latin("w%1/cni").arg(worker), latin("cp1/apiserver"));
    }
    result.edges.append({latin("cp1/apiserver"), latin("cp1/cni"), EdgeKind::Apparent,
                         text("Not a dependency: the API server uses the host network and does not need CNI",
                              "Зависимости нет: API-сервер работает в сети хоста, CNI ему не нужен")});
    return result;
}

void makeUnreachable(Diagnosis &diagnosis, const QString &node)
{
    for (GraphVertex &each : diagnosis.vertices) {
        if (each.node == node) {
            each.health = Health::Unknown;
            each.reason = UnknownReason::NodeNotReached;
            each.blockedBy.clear();
        }
    }
}

} // namespace gordian::test
