// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "state/diff.h"

#include "core/lists.h"
#include "core/text/glob.h"
#include "knowledge/knowledgebase.h"

#include <QRegularExpression>
#include <QVersionNumber>

#include <algorithm>
#include <map>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

QString labelIn(const ObjectGroup &group, const QString &name)
{
    return group.owner.isEmpty() ? name : QString(group.owner + u' ' + name);
}

QString itemOfGroup(const QString &key)
{
    return key.section(u' ', 0, 0);
}

/// By name if that is unique, because an ID depends on how the node was addressed.
const NodeSnapshot *sameNodeIn(const ClusterSnapshot &snapshot, const NodeSnapshot &node)
{
    const bool isUnique = std::ranges::count(snapshot.nodes, node.name, &NodeSnapshot::name) == 1;
    const auto key = isUnique ? &NodeSnapshot::name : &NodeSnapshot::id;
    return findBy(snapshot.nodes, node.*key, key);
}

QVector<ObjectChange> changesOfGroup(const QString &key, const ObjectGroup &before, const ObjectGroup &after)
{
    QMap<QString, QString> all = before.values;
    all.insert(after.values);
    QVector<ObjectChange> changes;
    for (auto name = all.keyBegin(); name != all.keyEnd(); ++name) {
        const auto oldValue = before.value(*name);
        const auto newValue = after.value(*name);
        if (oldValue && newValue && *oldValue != *newValue) {
            const ObjectKind kind = name->startsWith(u"--") ? ObjectKind::Flag : after.kind;
            changes.append(
                {{kind, *name, after.in}, labelIn(after, *name), *oldValue, *newValue, {}, itemOfGroup(key)});
        }
    }
    return changes;
}

/// One group on one node.
struct Peer {
    const NodeState *node;
    const ObjectGroup *group;
};

/// Whether all nodes of each role agree.
bool followsRole(const QString &name, const QVector<Peer> &peers)
{
    QMap<NodeRole, QString> byRole;
    for (const Peer &peer : peers) {
        if (const auto value = peer.group->value(name)) {
            if (peer.node->role == NodeRole::Unknown || byRole.value(peer.node->role, *value) != *value) {
                return false;
            }
            byRole.insert(peer.node->role, *value);
        }
    }
    return true;
}

/// It differs on every node, and has an address or the node's name.
bool identifiesNode(const QVector<SettingValue> &values)
{
    static const QRegularExpression address(uR"(\d\.\d+\.\d+\.\d|[\da-f]:[\da-f]*:[\da-f]*:|::)"_s);
    return std::ranges::all_of(values, [](const SettingValue &each) {
        return each.nodes.size() == 1
            && (each.value.contains(address) || each.value.contains(each.nodes.first()));
    });
}

QVector<SettingValue> valuesOnPeers(const QString &key, const QString &name, const QVector<Peer> &peers)
{
    QVector<SettingValue> values;
    for (const Peer &peer : peers) {
        const auto value = peer.group->value(name);
        if (!value) {
            continue;
        }
        if (const auto same = std::ranges::find(values, *value, &SettingValue::value); same != values.end()) {
            same->nodes.append(peer.node->snapshot.name);
        } else {
            values.append({*value, {peer.node->snapshot.name}, peer.node->sources.value(key).of(name)});
        }
    }
    std::ranges::stable_sort(values, std::greater(),
                             [](const SettingValue &each) { return each.nodes.size(); });
    return values;
}

void addDrift(const QString &key, const StateItem &item, const QVector<Peer> &peers, Drift &drift)
{
    QSet<QString> names;
    for (const Peer &peer : peers) {
        names += QSet(peer.group->values.keyBegin(), peer.group->values.keyEnd());
    }
    for (const QString &name : std::as_const(names)) {
        if (anyGlobMatches(item.perNode, name)) {
            continue;
        }
        const ComparedSetting setting{labelIn(*peers.first().group, name), valuesOnPeers(key, name, peers)};
        if (setting.values.size() == 1 && setting.values.first().nodes.size() > 1) {
            drift.identical.append(setting);
        } else if (setting.values.size() > 1 && !identifiesNode(setting.values)
                   && !(item.perRole && followsRole(name, peers))) {
            drift.different.append(setting);
        }
    }
}

} // namespace

QVector<ObjectChange> changesBetween(const ClusterSnapshot &before, const ClusterSnapshot &after)
{
    std::map<std::tuple<bool, QString, QString, QString, QString>, ObjectChange> merged;
    for (const NodeSnapshot &node : after.nodes) {
        const NodeSnapshot *earlier = sameNodeIn(before, node);
        for (auto group = node.groups.cbegin(); earlier && group != node.groups.cend(); ++group) {
            for (const ObjectChange &each :
                 changesOfGroup(group.key(), earlier->groups.value(group.key()), *group)) {
                merged
                    .try_emplace({each.after.isEmpty(), each.label, each.object.in, each.before, each.after},
                                 each)
                    .first->second.nodes.append(node.name);
            }
        }
    }
    QVector<ObjectChange> changes;
    for (const auto &[order, change] : merged) {
        changes.append(change);
    }
    return changes;
}

ClusterComparison compareChecks(const ClusterSnapshot &before, const ClusterSnapshot &after,
                                const KnowledgeBase &knowledge)
{
    const auto earlier = QVersionNumber::fromString(before.kubernetesVersion);
    const bool isUpgrade = !earlier.isNull() && earlier < QVersionNumber::fromString(after.kubernetesVersion);
    ClusterComparison comparison;
    for (const ObjectChange &change : changesBetween(before, after)) {
        const StateItem *item = findBy(knowledge.state(), change.item, &StateItem::id);
        const bool isExpected = isUpgrade && item && anyGlobMatches(item->upgradeChanges, change.object.name);
        (isExpected ? comparison.expected : comparison.unexpected).append(change);
    }
    for (const auto &[one, other] : {std::pair(&before, &after), std::pair(&after, &before)}) {
        for (const NodeSnapshot &node : one->nodes) {
            if (const NodeSnapshot *same = sameNodeIn(*other, node); !same || same->groups.isEmpty()) {
                comparison.unmatchedNodes.append(node.name);
            }
        }
    }
    comparison.unmatchedNodes.removeDuplicates();
    return comparison;
}

ClusterSnapshot withLastKnownValues(ClusterSnapshot current, const ClusterSnapshot &earlier)
{
    for (NodeSnapshot &node : current.nodes) {
        const NodeSnapshot *old = findBy(earlier.nodes, node.id, &NodeSnapshot::id);
        const QMap<QString, ObjectGroup> known = old ? old->groups : QMap<QString, ObjectGroup>();
        for (auto group = known.cbegin(); group != known.cend(); ++group) {
            const bool isDeleted = !group->in.isEmpty()
                && node.groups.value(itemOfGroup(group.key())).value(group->in) == QString();
            if (ObjectGroup merged = *group; !isDeleted && !node.groups.value(group.key()).isComplete) {
                merged.values.insert(node.groups.value(group.key()).values);
                node.groups.insert(group.key(), merged);
            }
        }
    }
    return current;
}

Drift driftBetween(const QVector<NodeState> &nodes, const KnowledgeBase &knowledge)
{
    QMap<QString, QVector<Peer>> peers;
    for (const NodeState &node : nodes) {
        for (auto group = node.snapshot.groups.cbegin(); group != node.snapshot.groups.cend(); ++group) {
            peers[group.key()].append({&node, &*group});
        }
    }
    Drift drift;
    for (auto each = peers.cbegin(); each != peers.cend(); ++each) {
        addDrift(each.key(), *findBy(knowledge.state(), itemOfGroup(each.key()), &StateItem::id), *each,
                 drift);
    }
    for (QVector<ComparedSetting> *list : {&drift.different, &drift.identical}) {
        std::ranges::stable_sort(
            *list, {}, [](const ComparedSetting &each) { return std::pair(each.name.toLower(), each.name); });
    }
    return drift;
}

} // namespace gordian
