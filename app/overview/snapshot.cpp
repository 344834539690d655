// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "overview/snapshot.h"

#include "core/text/glob.h"
#include "knowledge/knowledgebase.h"
#include "overview/overview.h"

#include <QVersionNumber>

#include <algorithm>
#include <map>

namespace gordian {

namespace {

/// By name if that is unique, because an ID depends on how the node was addressed.
const NodeSnapshot *sameNodeIn(const ClusterSnapshot &snapshot, const NodeSnapshot &node)
{
    const bool isUnique = std::ranges::count(snapshot.nodes, node.name, &NodeSnapshot::name) == 1;
    const auto key = isUnique ? &NodeSnapshot::name : &NodeSnapshot::id;
    const auto found = std::ranges::find(snapshot.nodes, node.*key, key);
    return found == snapshot.nodes.end() ? nullptr : &*found;
}

} // namespace

ClusterSnapshot snapshotOf(const Case &source, const Diagnosis &diagnosis, const KnowledgeBase &knowledge)
{
    return overviewOf(source, diagnosis, knowledge).snapshot;
}

QVector<SettingChange> changesBetween(const ClusterSnapshot &before, const ClusterSnapshot &after)
{
    std::map<std::tuple<QString, QString, QString>, QStringList> nodesByChange;
    for (const NodeSnapshot &node : after.nodes) {
        const NodeSnapshot *earlier = sameNodeIn(before, node);
        if (!earlier) {
            continue;
        }
        QStringList names = earlier->settings.keys() + node.settings.keys();
        names.removeDuplicates();
        for (const QString &name : std::as_const(names)) {
            const auto oldValue = earlier->setting(name);
            const auto newValue = node.setting(name);
            if (oldValue && newValue && *oldValue != *newValue) {
                nodesByChange[{name, *oldValue, *newValue}].append(node.name);
            }
        }
    }
    QVector<SettingChange> changes;
    for (const auto &[change, nodes] : nodesByChange) {
        const auto &[name, oldValue, newValue] = change;
        changes.append({name, oldValue, newValue, nodes});
    }
    return changes;
}

ClusterComparison compareChecks(const ClusterSnapshot &before, const ClusterSnapshot &after,
                                const KnowledgeBase &knowledge)
{
    const auto earlier = QVersionNumber::fromString(before.kubernetesVersion);
    const bool isUpgrade = !earlier.isNull() && earlier < QVersionNumber::fromString(after.kubernetesVersion);
    ClusterComparison comparison;
    for (const SettingChange &change : changesBetween(before, after)) {
        const bool isExpected =
            isUpgrade && std::ranges::any_of(knowledge.overview(), [&](const OverviewItem &item) {
                return anyGlobMatches(item.upgradeChanges, change.setting);
            });
        (isExpected ? comparison.expected : comparison.unexpected).append(change);
    }
    for (const auto &[one, other] : {std::pair(&before, &after), std::pair(&after, &before)}) {
        for (const NodeSnapshot &node : one->nodes) {
            if (const NodeSnapshot *same = sameNodeIn(*other, node); !same || same->settings.isEmpty()) {
                comparison.unmatchedNodes.append(node.name);
            }
        }
    }
    comparison.unmatchedNodes.removeDuplicates();
    return comparison;
}

} // namespace gordian
