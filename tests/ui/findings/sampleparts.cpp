// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "ui/findings/sampleparts.h"

#include "ui/findings/sample.h"

#include <algorithm>

namespace gordian::test {

namespace {

const Part Table[] = {
    {"host", "Host", "Узел", ""},
    {"time", "Time", "Время", "host"},
    {"network", "Network", "Сеть", "host"},
    {"certificates", "Certificates", "Сертификаты", "time"},
    {"runtime", "containerd", "containerd", "host"},
    {"kubelet", "kubelet", "kubelet", "runtime certificates"},
    {"static-pods", "Static pods", "Статические поды", "kubelet"},
    {"etcd", "etcd", "etcd", "static-pods certificates"},
    {"apiserver", "kube-apiserver", "kube-apiserver", "etcd network"},
    {"controller-manager", "kube-controller-manager", "kube-controller-manager", "apiserver"},
    {"scheduler", "kube-scheduler", "kube-scheduler", "apiserver"},
    {"kube-proxy", "kube-proxy", "kube-proxy", "apiserver"},
    {"cni", "Calico", "Calico", "apiserver kube-proxy"},
    {"coredns", "CoreDNS", "CoreDNS", "cni"},
};

} // namespace

std::span<const Part> parts()
{
    return Table;
}

void addNode(Diagnosis &diagnosis, const QString &node, bool controlPlane)
{
    static const QStringList onWorkers =
        latin("host time network certificates runtime kubelet kube-proxy cni").split(u' ');
    for (const Part &part : Table) {
        if (!controlPlane && !onWorkers.contains(latin(part.id))) {
            continue;
        }
        GraphVertex vertex;
        vertex.id = node + u'/' + latin(part.id);
        vertex.node = node;
        vertex.component = latin(part.id);
        vertex.name = text(part.english, part.russian);
        vertex.health = Health::Healthy;
        diagnosis.vertices << vertex;
        for (const QString &need : latin(part.needs).split(u' ', Qt::SkipEmptyParts)) {
            const bool there = controlPlane || onWorkers.contains(need);
            const QString other = (there ? node : QStringLiteral("cp-1")) + u'/' + need;
            diagnosis.edges << GraphEdge{vertex.id, other, EdgeKind::Needs,
                                         text("Required to run", "Требуется для работы")};
        }
    }
}

void block(Diagnosis &diagnosis, const QString &id, const QString &by)
{
    vertex(diagnosis, id).health = Health::Blocked;
    vertex(diagnosis, id).blockedBy = by;
}

Diagnosis bigDiagnosis(int nodes)
{
    Diagnosis diagnosis;
    diagnosis.overall = Overall::Failures;
    for (int node = 1; node <= nodes; ++node) {
        addNode(diagnosis, node == 1 ? QStringLiteral("cp-1") : QStringLiteral("w-%1").arg(node - 1),
                node == 1 || node % 10 == 0);
    }
    for (int number = 0; number < diagnosis.vertices.size(); number += 7) {
        diagnosis.vertices[number].health = number % 2 ? Health::Failed : Health::Degraded;
    }
    return diagnosis;
}

} // namespace gordian::test
