// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/verticesdown.h"

#include "knowledge/knowledgebase.h"

#include <QSet>

#include <algorithm>

namespace gordian {

QVector<const GraphVertex *> verticesDown(const ReportInput &input)
{
    QSet<QString> failing;
    QSet<QString> hurt; // components only blocked by others are noise
    for (const Finding &finding : input.diagnosis.findings) {
        const Check *check = input.knowledge.check(finding.id);
        // An error that is filed under the host or the workloads does not mean that all of it is down.
        const Component *component = input.knowledge.component(finding.component);
        if (finding.health == Health::Failed && (check ? check->state : !component || component->ownsFiles)) {
            failing << finding.node + u'/' + finding.component;
        }
        if (finding.health == Health::Failed) {
            hurt << finding.node + u'/' + finding.component;
        }
    }
    QVector<const GraphVertex *> found;
    for (const GraphVertex &vertex : input.diagnosis.vertices) {
        if ((vertex.health == Health::Blocked && hurt.contains(vertex.id)) || failing.contains(vertex.id)) {
            found << &vertex;
        }
    }
    // An all-in-one process counts as one failure.
    QSet<QString> services;
    for (const GraphVertex *vertex : std::as_const(found)) {
        if (vertex->component == QLatin1String("kubelet") && vertex->name.in({}) != vertex->component) {
            services << vertex->id;
        }
    }
    found.removeIf([&](const GraphVertex *v) { return services.contains(v->blockedBy); });
    const auto isStaticPods = [](const GraphVertex *v) {
        return v->component == QLatin1String("static-pods");
    };
    if (!std::ranges::all_of(found, isStaticPods)) {
        found.removeIf(isStaticPods);
    }
    QHash<QString, int> neededBy;
    for (const Component &component : input.knowledge.components()) {
        for (const Need &need : component.needs) {
            ++neededBy[need.component];
        }
    }
    std::ranges::stable_sort(found, std::greater(),
                             [&](const GraphVertex *v) { return neededBy.value(v->component); });
    return found;
}

QString componentsByNode(const QVector<const GraphVertex *> &vertices, const CaseFormatter &words)
{
    constexpr qsizetype kMaxLocationsDown = 2;
    QStringList nodes;
    QHash<QString, QStringList> names;
    for (const GraphVertex *vertex : vertices) {
        nodes << vertex->node;
        names[vertex->node] << (vertex->name.isEmpty() ? words.componentName(vertex->component)
                                                       : words.in(vertex->name));
    }
    nodes.removeDuplicates();
    QStringList lists;
    QHash<QString, QStringList> having;
    for (const QString &node : std::as_const(nodes)) {
        lists << words.list(names.value(node));
        having[lists.last()] << node;
    }
    lists.removeDuplicates();
    QStringList places;
    qsizetype elsewhere = nodes.size();
    for (const QString &list : lists.mid(0, kMaxLocationsDown)) {
        places << words.on(list, having.value(list));
        elsewhere -= having.value(list).size();
    }
    if (elsewhere > 0) {
        places << words.say(QT_TRANSLATE_NOOP("report", "other nodes with failures: %1")).arg(elsewhere);
    }
    return places.join(QStringLiteral("; "));
}

QString outageSummary(const QVector<const GraphVertex *> &down, const CaseFormatter &words)
{
    return down.isEmpty()
        ? QString()
        : words.say(QT_TRANSLATE_NOOP("report", "Not working: %1")).arg(componentsByNode(down, words));
}

} // namespace gordian
