// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/graphsummary.h"

#include "report/summary/failurechain.h"
#include "report/visibletext.h"

#include <QSet>

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxGraphNameLength = 80;

GraphLabels graphLabels(const Phrases &phrases)
{
    GraphLabels words;
    for (int state = 0; state <= int(ComponentState::Healthy); ++state) {
        words.states.append(stateName(ComponentState(state), phrases));
    }
    words.lanes = QStringList{phrases.say(QT_TRANSLATE_NOOP("report", "HOST")),
                              phrases.say(QT_TRANSLATE_NOOP("report", "RUNTIME")),
                              phrases.say(QT_TRANSLATE_NOOP("report", "CONTROL PLANE")),
                              phrases.say(QT_TRANSLATE_NOOP("report", "NETWORKING"))};
    words.edges = QStringList{phrases.say(QT_TRANSLATE_NOOP("report", "Required by")),
                              phrases.say(QT_TRANSLATE_NOOP("report", "Not a dependency")),
                              phrases.say(QT_TRANSLATE_NOOP("report", "Break the cycle here")),
                              phrases.say(QT_TRANSLATE_NOOP("report", "Assigns pods to"))};
    words.failurePath = phrases.say(QT_TRANSLATE_NOOP("report", "Failure path"));
    words.notDeadlock = phrases.say(QT_TRANSLATE_NOOP("report", "This is not a deadlock"));
    words.deadlock = phrases.say(QT_TRANSLATE_NOOP("report", "This is a deadlock"));
    words.allNodes = phrases.say(QT_TRANSLATE_NOOP("report", "All nodes (%1)"));
    words.more = phrases.say(QT_TRANSLATE_NOOP("report", "%1 more"));
    words.healthyCount = phrases.say(QT_TRANSLATE_NOOP("report", "%1 of %2 healthy"));
    return words;
}

QSet<QString> unreachableNodes(const Diagnosis &diagnosis)
{
    QSet<QString> silent;
    QSet<QString> heard;
    for (const GraphVertex &vertex : diagnosis.vertices) {
        if (vertex.health != Health::Unknown) {
            heard.insert(vertex.node);
        } else if (vertex.reason == UnknownReason::NodeNotReached && !vertex.node.isEmpty()) {
            silent.insert(vertex.node);
        }
    }
    return silent - heard;
}

GraphBox componentBox(const ComponentCard &card, const GraphVertex &vertex, const GraphContent &content,
                      const Phrases &phrases)
{
    GraphBox box{card, laneIndex(vertex), vertex.row, true, vertex.blockedBy};
    QStringList states{content.stateText(box)};
    if (card.state == ComponentState::NotChecked && vertex.reason != UnknownReason::None) {
        states.append(phrases.reason(vertex.reason));
    }
    box.description =
        phrases.say(QT_TRANSLATE_NOOP("report", "%1 on %2"))
            .arg(QString(card.name + u' ' + card.version).trimmed(), content.nodeNames.value(card.node))
        + QStringLiteral(": ") + states.join(QStringLiteral(", "));
    return box;
}

GraphBox unreachableBox(const GraphVertex &vertex, const QString &name, const Phrases &phrases)
{
    GraphBox box;
    box.id = vertex.id;
    box.node = vertex.node;
    box.component = vertex.component;
    box.name = name;
    box.icon = QStringLiteral("host");
    box.isReached = false;
    box.status = phrases.say(QT_TRANSLATE_NOOP("report", "not diagnosed"));
    box.description = name + QStringLiteral(": ") + box.status;
    return box;
}

/// The fewest components of its node through which `dependent` needs `dependency`, starting at the
/// dependency.
QStringList componentsBetween(const GraphContent &content, const QString &dependency,
                              const GraphBox &dependent)
{
    QVector<QStringList> queue{QStringList{dependent.id}};
    QSet<QString> seen(content.path.cbegin(), content.path.cend());
    for (qsizetype i = 0; i < queue.size(); ++i) {
        const QStringList path = queue.at(i);
        for (const GraphLine &line : content.lines) {
            if (line.kind != EdgeKind::Needs || line.from != path.first()) {
                continue;
            }
            if (line.to == dependency) {
                return path.first(path.size() - 1);
            }
            const GraphBox &next = *content.box(line.to);
            // A healthy component can pass a fault on within its lane. Elsewhere it would look involved.
            const bool isDetour =
                next.state == ComponentState::Healthy && next.lane != content.box(dependency)->lane;
            if (!isDetour && !seen.contains(next.id) && next.node == dependent.node && next.step == 0) {
                seen.insert(next.id);
                queue.append(QStringList{next.id} + path);
            }
        }
    }
    return {};
}

QVector<NodeGroup> groupsOfNodes(const QVector<GraphBox> &boxes)
{
    QStringList nodes;
    QHash<QString, QString> signatures;
    QHash<QString, const GraphBox *> leads;
    for (const GraphBox &box : boxes) {
        const GraphBox *&lead = leads[box.node];
        if (!lead && !box.node.isEmpty()) {
            nodes.append(box.node);
        }
        lead = !lead || hasHigherPriority(box, *lead) ? &box : lead;
        signatures[box.node] += box.component + QString::number(int(box.state)) + box.version;
    }
    QVector<NodeGroup> groups;
    QStringList known;
    for (const QString &node : std::as_const(nodes)) {
        if (const qsizetype at = known.indexOf(signatures.value(node)); at >= 0) {
            groups[at].nodes.append(node);
        } else {
            known.append(signatures.value(node));
            groups.append({{node}, *leads.value(node)});
        }
    }
    std::ranges::stable_sort(groups, hasHigherPriority, &NodeGroup::lead);
    return groups;
}

} // namespace

GraphContent graphContent(const Diagnosis &diagnosis, const QHash<QString, QString> &nodeNames,
                          const Phrases &phrases)
{
    GraphContent content;
    content.words = graphLabels(phrases);
    const QVector<ComponentCard> cards = componentCards(diagnosis, phrases);
    const QSet<QString> unreached = unreachableNodes(diagnosis);
    for (qsizetype i = 0; i < cards.size(); ++i) {
        const GraphVertex &vertex = diagnosis.vertices.at(i);
        if (!content.nodeNames.contains(vertex.node)) {
            content.nodeNames.insert(
                vertex.node,
                vertex.node.isEmpty()
                    ? phrases.say(QT_TRANSLATE_NOOP("report", "the cluster"))
                    : visibleLine(nodeNames.value(vertex.node, vertex.node), kMaxGraphNameLength));
        } else if (unreached.contains(vertex.node)) {
            continue;
        }
        content.indexes.insert(vertex.id, content.boxes.size());
        content.boxes.append(unreached.contains(vertex.node)
                                 ? unreachableBox(vertex, content.nodeNames.value(vertex.node), phrases)
                                 : componentBox(cards.at(i), vertex, content, phrases));
    }
    for (const GraphEdge &edge : diagnosis.edges) {
        const GraphBox *from = content.box(edge.from);
        const GraphBox *to = content.box(edge.to);
        if (from && to && from != to && from->isReached && to->isReached) {
            const QString why = edge.why.in(phrases.language());
            content.lines.append({edge.from, edge.to, edge.kind,
                                  edge.why.values.isEmpty() ? why : visibleLine(why), edge.isPrimary});
        }
    }
    for (const ChainLink &link : failureChain(diagnosis).links) {
        if (const GraphBox *box = content.box(vertexOf(link)); box && box->isReached) {
            content.path += content.path.isEmpty() ? QStringList()
                                                   : componentsBetween(content, content.path.last(), *box);
            content.path += box->id;
        }
    }
    content.groups = groupsOfNodes(content.boxes);
    return content;
}

} // namespace gordian
