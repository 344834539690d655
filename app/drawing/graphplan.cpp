// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "drawing/graphplan.h"

#include <QSet>

#include <algorithm>
#include <array>

namespace gordian {

namespace {

using Instances = QVector<const GraphBox *>;

/// By component, in the order of the diagnosis.
QVector<Instances> instancesInView(const GraphContent &content, const QString &node)
{
    QSet<QString> needed;
    for (const GraphLine &line : content.lines) {
        if (!node.isEmpty() && content.box(line.from)->node == node) {
            needed.insert(line.to);
        }
    }
    QStringList components;
    QVector<Instances> all;
    for (const GraphBox &box : content.boxes) {
        if (box.isReached
            && (node.isEmpty() || box.node.isEmpty() || box.node == node || needed.contains(box.id))) {
            if (!components.contains(box.component)) {
                components.append(box.component);
                all.emplace_back();
            }
            all[components.indexOf(box.component)].append(&box);
        }
    }
    return all;
}

/// The rows below the overview hold the parts of an add-on, which would shrink the graph if always shown.
bool isHiddenDetail(const GraphContent &content, const Instances &instances)
{
    constexpr int kFirstDetailRow = 5;
    return std::ranges::all_of(instances, [&](const GraphBox *box) {
        return box->row >= kFirstDetailRow && box->state > ComponentState::Degraded
            && !content.path.contains(box->id);
    });
}

/// The first of `instances` is displayed.
void addGraphCard(GraphPlan &plan, const Instances &instances)
{
    const GraphContent &content = plan.content;
    GraphCard card{*instances.first()};
    card.isOnPath = content.path.contains(card.id);
    card.isTinted = card.isOnPath && card.state != ComponentState::Healthy;
    QStringList nodes;
    for (const GraphBox *box : instances) {
        plan.cardOf.insert(box->id, plan.cards.size());
        if (box->state == card.state
            && (nodes.isEmpty() || !card.isOnPath || card.state != ComponentState::Healthy)) {
            nodes.append(box->node);
            card.version = box->version == card.version ? card.version : QString();
        }
    }
    const bool isHealthy = card.state == ComponentState::Healthy && !card.isOnPath;
    if (isHealthy && instances.size() > 1) {
        card.status = content.words.healthyCount.arg(nodes.size()).arg(instances.size());
    }
    const bool hasOtherNodes = content.groups.size() > 1 || content.groups.value(0).nodes.size() > 1;
    if (hasOtherNodes && !card.node.isEmpty()
        && (plan.node.isEmpty() ? !isHealthy : card.node != plan.node)) {
        card.tag = content.nodesLabel(nodes);
    }
    if (nodes.size() > 1) {
        card.description +=
            QStringLiteral(". %1: %2").arg(content.words.of(card.state), content.nodesList(nodes));
    }
    plan.cards.append(card);
}

/// An instance on the failure path has its own card. The others join it, unless it would hide a worse state.
void addComponentCards(GraphPlan &plan, Instances instances)
{
    std::ranges::stable_sort(instances, {}, [](const GraphBox *box) { return box->state; });
    QVector<Instances> cards;
    Instances others;
    for (const GraphBox *box : std::as_const(instances)) {
        (plan.content.path.contains(box->id) ? cards.emplace_back() : others).append(box);
    }
    if (!others.isEmpty()) {
        const bool joins = !cards.isEmpty() && cards.first().first()->state <= others.first()->state;
        (joins ? cards.first() : cards.emplace_back()) += others;
    }
    for (const Instances &card : std::as_const(cards)) {
        addGraphCard(plan, card);
    }
}

void assignFreeLanes(QVector<GraphCard> &cards)
{
    std::array<int, kLaneCount> sizes{};
    for (const GraphCard &card : std::as_const(cards)) {
        sizes.at(size_t(std::max(card.lane, 0))) += card.lane < 0 ? 0 : 1;
    }
    for (GraphCard &card : cards) {
        if (card.lane < 0) {
            card.lane = int(std::ranges::min_element(sizes) - sizes.begin());
            card.row = sizes.at(size_t(card.lane))++;
        }
    }
}

/// Cards may show different nodes. A failure must not seem to follow from an unrelated one on another node.
bool isTrueOfCards(const GraphPlan &plan, const GraphLine &line, const GraphCard &source,
                   const GraphCard &target)
{
    return line.kind != EdgeKind::Needs || line.isPrimary
        || (target.id == line.from
            && (target.state == ComponentState::Healthy || plan.content.box(line.to)->state == source.state));
}

void addGraphArrows(GraphPlan &plan)
{
    using Role = GraphArrow::Role;
    QMap<std::tuple<qsizetype, qsizetype, EdgeKind>, GraphArrow> arrows;
    const QStringList &path = plan.content.path;
    for (qsizetype i = 1; i < path.size(); ++i) {
        const qsizetype source = plan.cardOf.value(path.at(i - 1), -1);
        const qsizetype target = plan.cardOf.value(path.at(i), -1);
        if (source >= 0 && target >= 0) {
            arrows.insert({source, target, EdgeKind::Needs},
                          {source, target, Role::Path, EdgeKind::Needs, {}, false});
        }
    }
    for (const GraphLine &line : std::as_const(plan.content.lines)) {
        const qsizetype source = plan.cardOf.value(line.to, -1);
        const qsizetype target = plan.cardOf.value(line.from, -1);
        if (source < 0 || target < 0 || source == target
            || !isTrueOfCards(plan, line, plan.cards.at(source), plan.cards.at(target))) {
            continue;
        }
        const bool isRemoteBlocker = line.kind == EdgeKind::Needs && !plan.node.isEmpty()
            && plan.cards.at(source).node != plan.node && plan.cards.at(source).isOnPath
            && plan.cards.at(target).blockedBy == line.to;
        GraphArrow &arrow = arrows[{source, target, line.kind}];
        const Role role = closesCycle(line.kind) ? Role::Cycle : isRemoteBlocker ? Role::Path : arrow.role;
        arrow = {source, target, role, line.kind, line.why, true, line.isPrimary};
    }
    plan.arrows = arrows.values();
}

bool isImpliedArrow(const QVector<GraphArrow> &arrows, const GraphArrow &direct)
{
    QVector<qsizetype> reached{direct.source};
    for (qsizetype i = 0; i < reached.size(); ++i) {
        for (const GraphArrow &arrow : arrows) {
            if (&arrow != &direct && arrow.source == reached.at(i) && arrow.kind == EdgeKind::Needs
                && arrow.role != GraphArrow::Role::Minor && !reached.contains(arrow.target)) {
                reached.append(arrow.target);
            }
        }
    }
    return reached.contains(direct.target);
}

/// Minor: implied by other arrows, within the host, or across a whole lane without blocking its target.
void demoteMinorArrows(GraphPlan &plan)
{
    using Role = GraphArrow::Role;
    for (GraphArrow &arrow : plan.arrows) {
        const GraphCard &source = plan.cards.at(arrow.source);
        const GraphCard &target = plan.cards.at(arrow.target);
        const bool isLong = std::ranges::any_of(plan.cards, [&](const GraphCard &card) {
            return (card.lane - source.lane) * (card.lane - target.lane) < 0;
        });
        const bool leadsIntoCycle =
            source.lane > 0 && std::ranges::any_of(plan.arrows, [&](const GraphArrow &other) {
                return other.role == Role::Cycle && other.source == arrow.target;
            });
        if (arrow.role == Role::Major && !arrow.isPrimary && (target.lane == 0 || isLong) && !leadsIntoCycle
            && target.blockedBy != source.id) {
            arrow.role = Role::Minor;
        }
    }
    for (GraphArrow &arrow : plan.arrows) {
        if (arrow.role == Role::Major && !arrow.isPrimary && isImpliedArrow(plan.arrows, arrow)) {
            arrow.role = Role::Minor;
        }
    }
}

} // namespace

GraphPlan planGraph(const GraphContent &content, const QString &node)
{
    GraphPlan plan{content, node, {}, {}, {}};
    for (const Instances &instances : instancesInView(content, node)) {
        if (!isHiddenDetail(content, instances)) {
            addComponentCards(plan, instances);
        }
    }
    assignFreeLanes(plan.cards);
    addGraphArrows(plan);
    demoteMinorArrows(plan);
    // A real cycle comes before an apparent one.
    std::ranges::stable_sort(plan.arrows, {},
                             [](const GraphArrow &arrow) { return std::pair(arrow.role, -int(arrow.kind)); });
    return plan;
}

} // namespace gordian
