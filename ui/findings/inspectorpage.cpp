// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/inspectorpage.h"

#include "core/overallhealth.h"
#include "core/text/join.h"
#include "core/text/sentences.h"
#include "findings/causedetails.h"
#include "findings/componentmenu.h"
#include "overview/overview.h"
#include "session/fixing/restart.h"
#include "shared/summary.h"

namespace gordian::ui {

InspectorPage InspectorPage::of(const DiagnosisContext &context, const DetailLink &subject)
{
    InspectorPage page;
    const ComponentCard *card = context.card(subject.id);
    const NodeRecord *record = context.content.shown.node(card ? card->node : subject.node);
    if (!card && !record) {
        page.describeSummary(context);
        return page;
    }
    page.subject = subject;
    if (card) {
        page.describeComponent(context, *card);
    } else {
        page.describeNode(context, *record);
    }
    if (record && record->node.via != Via::Offline) {
        page.terminal = {DetailLink::Kind::Terminal, {}, record->node.id};
        if (card && restartOf(*record, card->component, context.diagnosis, context.content.knowledge)) {
            page.restart = {DetailLink::Kind::Restart, card->component, card->node};
        }
    }
    return page;
}

QVector<DetailRow> InspectorPage::otherIssues(const DiagnosisContext &context)
{
    const Narrative &narrative = context.narrative;
    QVector<DetailRow> rows = CauseDetails::causeRows(narrative.otherIssues);
    for (DetailRow &row : rows) {
        row.health = Health::Degraded;
    }
    // Without a cause, these are the symptoms.
    QVector<Remark> findings = narrative.causes.isEmpty() ? QVector<Remark>() : narrative.unexplained;
    findings.removeIf([&](const Remark &finding) {
        return finding.health == Health::Degraded
            && std::ranges::any_of(narrative.otherIssues, [&](const ReportedCause &issue) {
                   return issue.nodes.contains(finding.node)
                       && std::ranges::contains(issue.follows, finding.says, &Remark::says);
               });
    });
    return CauseDetails::remarkRows(context, findings) + rows;
}

void InspectorPage::addUnreachable(const DiagnosisContext &context)
{
    DetailGroup group{QStringLiteral("unreachable"), tr("Not diagnosed")};
    for (const UnreachableNode &node : context.narrative.unreached) {
        if (subject.isNull() || subject.node == node.node || subject.id.startsWith(node.node + u'/')) {
            group.rows << DetailRow{.health = Health::Unknown,
                                    .title = node.name,
                                    .detail = node.why.title,
                                    .tag = tr("Retry"),
                                    .link = {DetailLink::Kind::Retry, {}, node.node}};
        }
    }
    groups << group;
}

void InspectorPage::describeSummary(const DiagnosisContext &context)
{
    const Narrative &narrative = context.narrative;
    icon = QStringLiteral("findings");
    title = tr("Summary");
    subtitle = tr("Select a component for details");
    QVector<DetailRow> links{{.title = tr("All checks"),
                              .detail = narrative.acceptsText ? QString() : narrative.coverage,
                              .link = {DetailLink::Kind::AllChecks}}};
    if (!narrative.questions.isEmpty()) {
        links << DetailRow{.title = tr("Next checks"),
                           .detail = tr("%n read-only command(s)", nullptr, int(narrative.questions.size())),
                           .link = {DetailLink::Kind::NextChecks}};
    }
    if (!context.diagnosis.cycles.isEmpty()) {
        links << DetailRow{.title = tr("Dependency cycles"),
                           .detail = context.words.in(context.diagnosis.cycles.first().title),
                           .link = {DetailLink::Kind::Cycles}};
    }
    groups << DetailGroup{QStringLiteral("summaryLinks"), {}, links};
    addUnreachable(context);
    if (narrative.causes.size() > 1) {
        groups << DetailGroup{QStringLiteral("causes"), tr("Causes"),
                              CauseDetails::causeRows(narrative.causes)};
    }
    DetailGroup nodes{QStringLiteral("nodes"), tr("Nodes")};
    const QHash<QString, Health> healths = nodeHealths(context.diagnosis);
    for (const NodeRecord &record : context.content.shown.nodes) {
        const QString &id = record.node.id;
        nodes.rows << DetailRow{.health = healths.value(id, Health::Unknown),
                                .title = context.words.nodeName(id),
                                .isTabular = true,
                                .link = {DetailLink::Kind::Node, {}, id}};
    }
    std::ranges::stable_sort(nodes.rows, std::greater(), [](const DetailRow &row) {
        return urgencyOf(row.health.value_or(Health::Unknown));
    });
    nodes.isFolded = nodes.rows.size() > 5;
    const QVector<Remark> &symptoms =
        narrative.causes.isEmpty() ? narrative.unexplained : narrative.causes.first().follows;
    groups << nodes
           << DetailGroup{QStringLiteral("symptoms"), tr("Symptoms"),
                          CauseDetails::remarkRows(context, symptoms), QString::number(symptoms.size())}
           << DetailGroup{QStringLiteral("possibleCauses"), tr("Possible causes"),
                          CauseDetails::causeRows(narrative.possibleCauses)}
           << DetailGroup{QStringLiteral("harmless"), tr("Safe to ignore"),
                          CauseDetails::remarkRows(context, narrative.harmless)}
           << DetailGroup{QStringLiteral("gaps"), tr("Not checked"),
                          CauseDetails::remarkRows(context, narrative.undetermined)};
}

void InspectorPage::describeNode(const DiagnosisContext &context, const NodeRecord &record)
{
    const QString &id = record.node.id;
    icon = QStringLiteral("host");
    title = context.words.nodeName(id);
    subtitle = tr("Node");
    health = nodeHealth(context.diagnosis, id);
    status = withCapital(context.phrases->health(health));
    addUnreachable(context);
    DetailGroup facts{QStringLiteral("nodeFacts"), {}};
    const auto add = [&](const QString &name, const QString &value) {
        facts.rows << DetailRow{
            .title = name, .detail = value.isEmpty() ? tr("Unknown") : value, .isTabular = true};
    };
    const ClusterOverview cluster =
        overviewOf(context.content.shown, context.diagnosis, context.content.knowledge);
    const NodeOverview &node = *std::ranges::find(cluster.nodes, id, &NodeOverview::id);
    add(tr("Role"), node.role == NodeRole::Unknown ? QString() : context.phrases->role(node.role));
    add(tr("Address"), node.address);
    add(tr("OS"), node.os);
    add(tr("Version"), node.version);
    add(tr("Runtime"), node.runtime);
    add(tr("Pods"), node.pods ? QString::number(*node.pods) : QString());
    QVector<ComponentCard> cards = context.cards;
    cards.removeIf([&](const ComponentCard &card) { return card.node != id; });
    std::ranges::stable_sort(cards, {}, &ComponentCard::state);
    DetailGroup components{QStringLiteral("nodeComponents"), tr("Components")};
    for (const ComponentCard &card : std::as_const(cards)) {
        components.rows << DetailRow{.health = healthOf(card.state),
                                     .title = card.name,
                                     .detail = card.status,
                                     .isTabular = true,
                                     .link = {DetailLink::Kind::Vertex, card.id}};
    }
    groups << facts << components;
}

void InspectorPage::describeComponent(const DiagnosisContext &context, const ComponentCard &card)
{
    icon = card.icon;
    title = card.name;
    subtitle = dotSeparated({card.version, context.words.nodeNames({card.node})});
    health = healthOf(card.state);
    const QString state = stateName(card.state, *context.phrases);
    status = card.state <= ComponentState::Suspected && card.status != state
        ? dotSeparated({state, card.status})
        : card.status;
    const GraphVertex &vertex = *findVertex(context.diagnosis, card.id);
    history = RunHistory::of(context.diagnosis, vertex);
    logs = DetailLink::to(endOfLog(context.content, card.node, card.component));
    addUnreachable(context);
    QVector<ReportedCause> causes = context.narrative.causes + context.narrative.otherIssues;
    causes.removeIf([&](const ReportedCause &cause) {
        return !vertex.causes.contains(cause.id)
            || !(card.node.isEmpty() || cause.nodes.contains(card.node) || cause.nodes.contains(QString()));
    });
    DetailGroup reasons{QStringLiteral("reasons"), {}, CauseDetails::causeRows(causes)};
    if (const ComponentCard *blocker = context.card(vertex.blockedBy)) {
        reasons.rows << DetailRow{
            .title = tr("Check %1 first")
                         .arg(context.words.on(blocker->name,
                                               {blocker->node == card.node ? QString() : blocker->node})),
            .link = {DetailLink::Kind::Vertex, blocker->id}};
    }
    groups << reasons;
    addDependencies(context, card);
    addChecks(context, card);
    if (!card.node.isEmpty()) {
        groups << DetailGroup{QStringLiteral("componentNode"),
                              {},
                              {{.title = tr("Node %1").arg(context.words.nodeName(card.node)),
                                .link = {DetailLink::Kind::Node, {}, card.node}}}};
    }
}

void InspectorPage::addDependencies(const DiagnosisContext &context, const ComponentCard &card)
{
    DetailGroup group{QStringLiteral("dependencies"), tr("Depends on")};
    for (const GraphEdge &edge : context.diagnosis.edges) {
        const ComponentCard *needed = edge.from == card.id ? context.card(edge.to) : nullptr;
        // "Unmet" would suggest that the kubelet waits for the API server.
        if (!needed || edge.kind == EdgeKind::Reports) {
            continue;
        }
        DetailRow row{
            .title = context.words.on(needed->name, {needed->node == card.node ? QString() : needed->node}),
            .detail = needed->status.section(QStringLiteral(" · "), 0, 0),
            .isTabular = true,
            .tagHealth = healthOf(needed->state),
            .link = {DetailLink::Kind::Vertex, needed->id}};
        if (edge.kind != EdgeKind::Needs) {
            row.detail = leadingSentences(context.words.in(edge.why), 1);
        }
        if (edge.kind == EdgeKind::Apparent) {
            row.tag = tr("Not needed");
            row.tagHealth.reset();
        } else if (needed->state == ComponentState::Healthy) {
            row.tag = tr("Met");
        } else if (needed->state == ComponentState::NotChecked) {
            row.tag = tr("Unknown");
        } else if (needed->state == ComponentState::Degraded) {
            row.tag = tr("Partly met");
        } else {
            row.tag = tr("Unmet");
            row.tagHealth = Health::Failed;
        }
        group.rows << row;
    }
    const auto urgency = [](const DetailRow &row) { return row.tagHealth ? urgencyOf(*row.tagHealth) : -1; };
    std::ranges::stable_sort(group.rows, std::greater(), urgency);
    if (const auto unmet = std::ranges::count(group.rows, urgencyOf(Health::Failed), urgency); unmet > 0) {
        group.note = tr("%1 of %2 unmet")
                         .arg(unmet)
                         .arg(group.rows.size() - std::ranges::count(group.rows, -1, urgency));
    }
    groups << group;
}

void InspectorPage::addChecks(const DiagnosisContext &context, const ComponentCard &card)
{
    QVector<DetailRow> failed;
    QVector<DetailRow> unknown;
    QVector<DetailRow> passed;
    for (const Finding &finding : context.diagnosis.findings) {
        if (finding.component != card.component || (!card.node.isEmpty() && finding.node != card.node)
            || finding.reason == UnknownReason::NodeNotReached
            || finding.reason == UnknownReason::NotApplicable) {
            continue;
        }
        const QString says = context.words.in(finding.says);
        DetailRow row{.health = finding.health,
                      .title = context.words.in(finding.title),
                      .detail = dotSeparated({says, context.phrases->reason(finding.reason)}),
                      .link = DetailLink::to(finding.evidence.value(0).source)};
        if (finding.health == Health::Healthy || finding.health == Health::Unknown) {
            (finding.health == Health::Healthy ? passed : unknown) << row;
            continue;
        }
        // The start of a longer passage would say nothing.
        if (!finding.evidence.isEmpty() && finding.evidence.first().lines.size() <= 2) {
            for (const QString &line : context.words.quote(finding.evidence.first()).lines) {
                if (!line.startsWith(u'#')) { // probes record exit codes as comments
                    row.code << line.simplified();
                }
            }
        }
        failed << row;
    }
    std::ranges::stable_sort(failed, std::greater(), [](const DetailRow &row) {
        return urgencyOf(row.health.value_or(Health::Unknown));
    });
    groups << DetailGroup{QStringLiteral("failedChecks"), tr("Failed checks"), failed,
                          QString::number(failed.size())}
           << DetailGroup{QStringLiteral("unknownChecks"),
                          tr("%n check(s) without a result", nullptr, int(unknown.size())),
                          unknown,
                          {},
                          true,
                          Health::Unknown}
           << DetailGroup{QStringLiteral("passedChecks"),
                          tr("%n check(s) passed", nullptr, int(passed.size())),
                          passed,
                          {},
                          true,
                          Health::Healthy};
}

} // namespace gordian::ui
