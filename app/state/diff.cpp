// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "state/diff.h"

#include "core/lists.h"
#include "core/text/glob.h"
#include "knowledge/knowledgebase.h"
#include "state/messages.h"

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

/// Adds the values of `earlier` that `groups` lacks because they were not collected.
void addLastKnown(ObjectGroups &groups, const ObjectGroups &earlier)
{
    for (const auto &[key, group] : earlier.asKeyValueRange()) {
        const bool isDeleted = !group.in.isEmpty() && groups.value(group.item).value(group.in) == QString();
        if (const ObjectGroup own = groups.value(key); !isDeleted && !own.isComplete && !own.isCut) {
            ObjectGroup merged = group;
            merged.values.insert(own.values);
            merged.text = own.values.isEmpty() ? merged.text : own.text;
            groups.insert(key, merged);
        }
    }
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

QVector<ObjectChange> changesOfGroup(const ObjectGroup &before, const ObjectGroup &after)
{
    QVector<ObjectChange> changes;
    if (before.values == after.values) {
        return changes;
    }
    QMap<QString, QString> all = before.values;
    all.insert(after.values);
    for (auto name = all.keyBegin(); name != all.keyEnd(); ++name) {
        const auto oldValue = before.value(*name);
        const auto newValue = after.value(*name);
        if (oldValue && newValue && *oldValue != *newValue) {
            const ObjectKind kind = name->startsWith(u"--") ? ObjectKind::Flag : after.kind;
            changes.append(
                {{kind, *name, after.in}, labelIn(after, *name), *oldValue, *newValue, {}, after.item});
        }
    }
    return changes;
}

QVector<ObjectChange> changesSince(const ObjectGroup &saved, const ObjectGroup &current)
{
    const bool isSameText = !saved.text.isEmpty() && saved.text == current.text;
    return isSameText ? QVector<ObjectChange>() : changesOfGroup(saved, current);
}

QString directionOf(const ObjectChange &change)
{
    const bool isWhole = change.object.in.isEmpty();
    return isWhole && change.before.isEmpty() ? u"added"_s
        : isWhole && change.after.isEmpty()   ? u"removed"_s
                                              : u"changed"_s;
}

bool describesChange(const QStringList &globs, const ObjectChange &change)
{
    const QString name = QString(change.object.in + u' ' + change.object.name).trimmed();
    return anyGlobMatches(globs, name)
        || anyGlobMatches(globs, u"%1 %2=%3"_s.arg(directionOf(change), name, change.after));
}

/// By name if that is unique, because an ID depends on how the node was addressed.
const NodeSnapshot *sameNodeIn(const ClusterSnapshot &snapshot, const NodeSnapshot &node)
{
    const bool isUnique = std::ranges::count(snapshot.nodes, node.name, &NodeSnapshot::name) == 1;
    const auto key = isUnique ? &NodeSnapshot::name : &NodeSnapshot::id;
    const NodeSnapshot *same = findBy(snapshot.nodes, node.*key, key);
    const bool isReplaced =
        same && !same->hostKey.isEmpty() && !node.hostKey.isEmpty() && same->hostKey != node.hostKey;
    return isReplaced ? nullptr : same;
}

const NodeSnapshot *sameNodeIn(const ClusterSnapshot &snapshot, const NodeRecord &record)
{
    return sameNodeIn(snapshot, identityOf(record));
}

QVector<ObjectChange> changesBetween(const ClusterSnapshot &before, const ClusterSnapshot &after)
{
    std::map<std::tuple<bool, QString, QString, QString, QString>, ObjectChange> merged;
    const auto add = [&](const ObjectGroups &earlier, const ObjectGroups &later, const QStringList &nodes) {
        for (const auto &[key, group] : later.asKeyValueRange()) {
            for (const ObjectChange &each : changesSince(earlier.value(key), group)) {
                merged
                    .try_emplace({each.after.isEmpty(), each.label, each.object.in, each.before, each.after},
                                 each)
                    .first->second.nodes += nodes;
            }
        }
    };
    for (const NodeSnapshot &node : after.nodes) {
        if (const NodeSnapshot *earlier = sameNodeIn(before, node)) {
            add(earlier->groups, node.groups, {node.name});
        }
    }
    add(before.objects, after.objects, {});
    QVector<ObjectChange> changes;
    for (const auto &[order, change] : merged) {
        changes.append(change);
    }
    return changes;
}

ClusterComparison compareChecks(const ClusterSnapshot &before, const ClusterSnapshot &after,
                                const KnowledgeBase &knowledge)
{
    // The operator has paired them, so a node that was reinstalled in between is still the same.
    ClusterSnapshot paired = before;
    for (NodeSnapshot &node : paired.nodes) {
        node.hostKey.clear();
    }
    const auto version = QVersionNumber::fromString(before.kubernetesVersion);
    const bool isUpgrade = !version.isNull() && version < QVersionNumber::fromString(after.kubernetesVersion);
    ClusterComparison comparison;
    for (const ObjectChange &change : changesBetween(paired, after)) {
        const StateItem *item = findBy(knowledge.state(), change.item, &StateItem::id);
        const bool isExpected = isUpgrade && item && anyGlobMatches(item->upgradeChanges, change.object.name);
        if (!item || !describesChange(item->routine + item->effects, change)) {
            (isExpected ? comparison.expected : comparison.unexpected).append(change);
        }
    }
    for (const auto &[one, other] :
         {std::pair(&std::as_const(paired), &after), std::pair(&after, &std::as_const(paired))}) {
        for (const NodeSnapshot &node : one->nodes) {
            if (const NodeSnapshot *same = sameNodeIn(*other, node); !same || same->groups.isEmpty()) {
                comparison.unmatchedNodes.append(node.name);
            }
            comparison.isCut = comparison.isCut || std::ranges::any_of(node.groups, &ObjectGroup::isCut);
        }
    }
    comparison.unmatchedNodes.removeDuplicates();
    return comparison;
}

ClusterSnapshot withLastKnownValues(ClusterSnapshot current, const ClusterSnapshot &earlier)
{
    for (NodeSnapshot &node : current.nodes) {
        if (const NodeSnapshot *old = sameNodeIn(earlier, node)) {
            addLastKnown(node.groups, old->groups);
            node.hostKey = node.hostKey.isEmpty() ? old->hostKey : node.hostKey;
            node.messages = joinedMessageKinds(node.messages, old->messages);
        }
    }
    addLastKnown(current.objects, earlier.objects);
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
        addDrift(each.key(), *findBy(knowledge.state(), each->first().group->item, &StateItem::id), *each,
                 drift);
    }
    for (QVector<ComparedSetting> *list : {&drift.different, &drift.identical}) {
        std::ranges::stable_sort(
            *list, {}, [](const ComparedSetting &each) { return std::pair(each.name.toLower(), each.name); });
    }
    return drift;
}

} // namespace gordian
