// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/config/route.h"

namespace gordian {

NodeRoute routeTo(const Node &node, HopPlanner &planner)
{
    NodeRoute way;
    const HopPlans plans = planner.plan(node);
    if (!plans) {
        way.refusal = plans.error();
        return way;
    }
    for (const HopPlan &plan : *plans) {
        way.hops.append({plan.endpoint.user, plan.address, plan.endpoint.port});
    }
    way.command = plans->first().proxyCommand;
    way.keys = plans->last().identityFiles;
    return way;
}

QStringList ignoredSettings(const QVector<Node> &nodes, HopPlanner &planner)
{
    QStringList ignored;
    for (const Node &node : nodes) {
        for (const QString &option : node.sshOptions) {
            if (option.startsWith(kIgnoredComment)) {
                ignored.append(option.mid(kIgnoredComment.size()));
            }
        }
        for (const HopPlan &plan : planner.plan(node).value_or(QVector<HopPlan>())) {
            ignored += plan.ignored;
        }
    }
    ignored.removeDuplicates();
    return ignored;
}

QString placeOf(const NodeRoute &way)
{
    QString place = way.command;
    for (const Endpoint &hop : way.hops) {
        place += u' ' + Endpoint{{}, hop.host.toLower(), hop.port}.display();
    }
    return place;
}

} // namespace gordian
