// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "state/results.h"

#include "core/lists.h"
#include "core/vertexstate.h"

#include <algorithm>

namespace gordian {

namespace {

/// A cause counts as resolved only if its component was evaluated: missing output is not evidence.
bool isEvaluated(const Diagnosis &diagnosis, const QString &node, const QString &component)
{
    return std::ranges::any_of(diagnosis.vertices, [&](const GraphVertex &vertex) {
        return (node.isEmpty() || vertex.node == node) && vertex.component == component
            && vertex.health != Health::Unknown;
    });
}

CauseChange changeOf(const CauseVerdict &cause)
{
    return {cause.id, cause.node, cause.sentence, isStatedCause(cause)};
}

bool fails(const Finding &finding)
{
    return finding.health == Health::Failed || finding.health == Health::Blocked;
}

} // namespace

Changes changesBetween(const Diagnosis &before, const Diagnosis &after, const LaterNodeIds &ids)
{
    const auto isSame = [&](const CauseVerdict &earlier, const CauseVerdict &later) {
        return earlier.id == later.id && ids.value(earlier.node, earlier.node) == later.node;
    };
    Changes changes;
    for (const CauseVerdict &cause : before.causes) {
        if (std::ranges::none_of(after.causes,
                                 [&](const CauseVerdict &each) { return isSame(cause, each); })) {
            const bool isGone = isEvaluated(after, ids.value(cause.node, cause.node), cause.component);
            (isGone ? changes.gone : changes.undetermined).append(changeOf(cause));
        }
    }
    for (const CauseVerdict &cause : after.causes) {
        const bool persists = std::ranges::any_of(before.causes, [&](const CauseVerdict &each) {
            return isSame(each, cause) && (isStatedCause(each) || !isStatedCause(cause));
        });
        (persists ? changes.persisted : changes.appeared).append(changeOf(cause));
    }
    // As in the graph: a component that has stopped is down, even if a dependency is the reason.
    const auto shownHealth = [](const GraphVertex &vertex) {
        return vertex.health == Health::Blocked && vertex.isDown ? Health::Failed : vertex.health;
    };
    QHash<std::pair<QString, QString>, Health> healths;
    for (const GraphVertex &vertex : before.vertices) {
        healths.insert({ids.value(vertex.node, vertex.node), vertex.component}, shownHealth(vertex));
    }
    for (const GraphVertex &vertex : after.vertices) {
        const auto known = healths.constFind({vertex.node, vertex.component});
        if (known != healths.cend() && *known != shownHealth(vertex)) {
            changes.health.append(
                {vertex.id, vertex.node, vertex.component, vertex.name, *known, shownHealth(vertex)});
        }
    }
    return changes;
}

FailureChanges failuresBetween(const Diagnosis &before, const Diagnosis &after, const LaterNodeIds &ids)
{
    QHash<std::pair<QString, QString>, Health> results;
    for (const Finding &each : after.findings) {
        results.insert({each.node, each.id}, each.health);
    }
    FailureChanges changes;
    QSet<std::pair<QString, QString>> failedBefore;
    for (const Finding &each : before.findings) {
        const std::pair key(ids.value(each.node, each.node), each.id);
        if (!fails(each)) {
            continue;
        }
        failedBefore.insert(key);
        if (const Health now = results.value(key, Health::Unknown); now == Health::Healthy) {
            changes.resolved.append(&each);
        } else if (now == Health::Unknown) {
            changes.unverified.append(&each);
        }
    }
    for (const Finding &each : after.findings) {
        changes.hasFailures |= fails(each);
        if (fails(each) && !failedBefore.contains({each.node, each.id})) {
            changes.appeared.append(&each);
        }
    }
    return changes;
}

QVector<HealthChange> nodeHealthBetween(const ClusterSnapshot &before, const ClusterSnapshot &after)
{
    QVector<HealthChange> changes;
    for (const NodeSnapshot &node : after.nodes) {
        const NodeSnapshot *earlier = findBy(before.nodes, node.id, &NodeSnapshot::id);
        if (earlier && earlier->health != node.health) {
            changes.append(
                {{}, node.id, {}, {{{QStringLiteral("en"), node.name}}, {}}, earlier->health, node.health});
        }
    }
    return changes;
}

} // namespace gordian
