// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/summary.h"

#include <algorithm>

namespace gordian::ui {

Health nodeHealth(const Diagnosis &diagnosis, const QString &node)
{
    return nodeHealths(diagnosis).value(node, Health::Unknown);
}

QStringList nodesWithoutRoot(const Case &shown)
{
    QStringList nodes;
    for (const NodeRecord &record : shown.nodes) {
        const bool isLive = record.node.via == Via::Ssh && record.node.origin != NodeOrigin::Recorded;
        if (isLive && !record.account.isEmpty() && record.privilege == Privilege::None) {
            nodes.append(record.node.id);
        }
    }
    return nodes;
}

bool wasCancelled(const Artifact &artifact)
{
    return artifact.state == ArtifactState::NotCollected && artifact.note == QLatin1String("cancelled");
}

QSet<QString> stoppedNodes(const Case &shown)
{
    QSet<QString> nodes;
    for (const Artifact &artifact : shown.artifacts) {
        if (wasCancelled(artifact)) {
            nodes.insert(artifact.node);
        }
    }
    return nodes;
}

bool isNodeBusy(const NodeRecord &record)
{
    return record.state != ConnectState::Idle && record.state != ConnectState::Closed
        && record.state != ConnectState::Failed;
}

bool canEditRoute(const NodeRecord &record)
{
    return record.node.via == Via::Ssh && record.node.origin != NodeOrigin::Recorded && !isNodeBusy(record);
}

bool hasBegun(const Case &shown)
{
    return !shown.artifacts.isEmpty() || std::ranges::any_of(shown.nodes, [](const NodeRecord &record) {
        return record.state != ConnectState::Idle;
    });
}

QString nodeName(const Case &shown, const QString &node)
{
    const NodeRecord *record = shown.node(node);
    if (!record) {
        return node;
    }
    return record->node.name.isEmpty() ? record->node.endpoint.host : record->node.name;
}

} // namespace gordian::ui
