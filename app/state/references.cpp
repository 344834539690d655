// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "state/references.h"

#include "core/lists.h"
#include "core/text/glob.h"
#include "core/text/linetime.h"
#include "knowledge/knowledgebase.h"
#include "state/apifields.h"
#include "state/defaults.h"

#include <QCryptographicHash>
#include <QRegularExpression>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMaxPeers = 6;
constexpr qsizetype kMaxNodesWithPeers = 20;
constexpr qsizetype kMaxChanges = 20'000; // before they are assessed

QString idOf(const QString &node, const ObjectChange &change)
{
    const QString text = QStringList{node, change.object.in, change.object.name, change.after}.join(u'\n');
    return QString::fromLatin1(
        QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Sha256).left(4).toHex());
}

class Comparer {
public:
    Comparer(const ClusterState &state, const Baseline &baseline, const KnowledgeBase &knowledge)
        : m_state(state),
          m_baseline(baseline),
          m_knowledge(knowledge)
    {
    }
    ChangeAssessment run();

private:
    const StateItem &itemOf(const QString &id) const
    {
        return *findBy(m_knowledge.state(), id, &StateItem::id);
    }
    AssessedChange &add(const NodeState &node, const QString &key, const ObjectChange &change,
                        const ObjectGroups &reference, const QString &version = {});
    void addSinceBaseline(const NodeState &node, const ObjectGroups &earlier);
    void addFromPeers(const NodeState &node);
    void addFromCopies(const NodeState &node);
    void addFromDefaults(const NodeState &node, const ObjectGroup &modified);
    void addTimestamps(const NodeState &node);
    void addEditedFields();
    void addAtBoot(const NodeState &node);
    bool isCompared(const NodeState &node) const;

    const ClusterState &m_state;
    const Baseline &m_baseline;
    const KnowledgeBase &m_knowledge;
    QVector<const NodeState *> m_healthy;
    ChangeAssessment m_found;
    AssessedChange m_overflow;
};

/// `version` tells apart changes that have the same values.
AssessedChange &Comparer::add(const NodeState &node, const QString &key, const ObjectChange &change,
                              const ObjectGroups &reference, const QString &version)
{
    if (m_found.all.size() >= kMaxChanges) {
        ++m_found.omitted;
        return m_overflow;
    }
    AssessedChange &added = m_found.all.emplace_back();
    static_cast<ObjectChange &>(added) = change;
    added.node = node.snapshot.id;
    added.nodes = added.node.isEmpty() ? QStringList() : QStringList{node.snapshot.name};
    added.id = idOf(node.snapshot.name + version, change);
    const GroupSource source = node.sources.value(key);
    added.source = source.of(change.object.name);
    if (added.source.isNull() && !change.object.in.isEmpty()) {
        added.source = source.start; // the file still exists
    }
    added.referenceText = reference.value(groupKey(change.item, change.file())).text;
    added.currentText = node.snapshot.groups.value(groupKey(change.item, change.file())).text;
    const StateItem &item = itemOf(change.item);
    added.relevance = m_baseline.marks.expected.contains(added.id) ? Relevance::Expected
        : m_baseline.marks.ruledOut.contains(added.id)             ? Relevance::RuledOut
        : describesChange(item.effects, change)                    ? Relevance::Effect
        : describesChange(item.routine, change)                    ? Relevance::Routine
                                                                   : Relevance::Unrelated;
    return added;
}

void Comparer::addSinceBaseline(const NodeState &node, const ObjectGroups &earlier)
{
    const ObjectGroups &groups = node.snapshot.groups;
    for (const StateItem &item : m_knowledge.state()) {
        const auto isCut = [&](const ObjectGroup &each) { return each.item == item.id && each.isCut; };
        if (earlier.contains(item.id)
            && (!groups.contains(item.id) || std::ranges::any_of(groups, isCut)
                || std::ranges::any_of(earlier, isCut))) {
            m_found.notCompared << QString(node.snapshot.name + u' ' + item.id).trimmed();
        }
    }
    QSet<QString> seen; // two probes may show the same file
    for (const auto &[key, group] : groups.asKeyValueRange()) {
        m_found.comparedValues += earlier.contains(key) ? int(group.values.size()) : 0;
        for (const ObjectChange &change : changesSince(earlier.value(key), group)) {
            if (const QString name = change.object.in + u'\n' + change.label; !seen.contains(name)) {
                seen.insert(name);
                QStringList &unchanged = add(node, key, change, earlier).unchangedOn;
                for (const NodeState *peer : m_healthy.mid(0, kMaxPeers)) {
                    if (!change.before.isEmpty()
                        && peer->snapshot.groups.value(key).value(change.object.name) == change.before) {
                        unchanged.append(peer->snapshot.name);
                    }
                }
            }
        }
    }
}

void Comparer::addFromPeers(const NodeState &node)
{
    for (const auto &[key, group] : node.snapshot.groups.asKeyValueRange()) {
        const StateItem &item = itemOf(group.item);
        QVector<const NodeState *> peers;
        for (const NodeState *each : std::as_const(m_healthy)) {
            if (each != &node && peers.size() < kMaxPeers && (!item.perRole || each->role == node.role)
                && each->snapshot.groups.contains(key)) {
                peers.append(each);
            }
        }
        if (peers.isEmpty() || item.perNode.contains(u"*")) {
            continue;
        }
        const ObjectGroups &reference = peers.first()->snapshot.groups;
        for (const ObjectChange &change : changesOfGroup(reference.value(key), group)) {
            const auto agrees = [&, &place = key](const NodeState *peer) {
                return peer->snapshot.groups.value(place).value(change.object.name) == change.before;
            };
            if (std::ranges::all_of(peers, agrees)
                && !isOnlyFor(peers.first()->snapshot, item, change.object.name, change.before)) {
                AssessedChange &added = add(node, key, change, reference);
                added.reference = ChangeReference::Peers;
                added.unchangedOn = mapped(peers, [](const NodeState *each) { return each->snapshot.name; });
                added.referenceName = added.unchangedOn.join(u", ");
            }
        }
    }
}

/// Of several copies of a file, the last one counts; one on the node comes after that of the cluster.
void Comparer::addFromCopies(const NodeState &node)
{
    QMap<QString, EarlierState> copies;
    for (const EarlierState &copy : m_state.objects.copies + node.copies) {
        copies.insert(copy.original, copy);
    }
    for (const auto &[key, group] : node.snapshot.groups.asKeyValueRange()) {
        const QString original = group.in.isEmpty() ? key : group.in;
        const bool isRevision = group.kind == ObjectKind::ApiField;
        // The baseline has the same changes, and those of earlier rollouts too.
        if (!copies.contains(original)
            || (isRevision && m_found.baselineTime.isValid() && m_baseline.snapshot.objects.contains(key))) {
            continue;
        }
        const EarlierState earlier = copies.take(original);
        const ObjectGroup &copy = earlier.settings;
        const bool isInvalid = node.snapshot.groups.value(group.item).values.value(group.in) == kInvalid;
        const ObjectChange broken{
            {ObjectKind::File, group.in, {}}, group.in, kPresent, kInvalid, {}, group.item};
        for (const ObjectChange &change : isInvalid ? QVector{broken} : changesOfGroup(copy, group)) {
            if (change.before == u"\"\"") {
                continue; // the copy for all nodes leaves it to each of them
            }
            AssessedChange &added = add(node, isInvalid ? group.item : key, change, {{key, copy}});
            added.reference = isRevision ? ChangeReference::Revision : ChangeReference::Copy;
            added.modified = earlier.changedAt.value(change.object.name);
            added.referenceName = copy.in;
        }
    }
}

bool Comparer::isCompared(const NodeState &node) const
{
    return m_found.baselineTime.isValid() && !m_found.notCompared.contains(node.snapshot.name);
}

/// Most clusters differ from the defaults, so only a file that was modified lately is compared with them.
void Comparer::addFromDefaults(const NodeState &node, const ObjectGroup &modified)
{
    for (const auto &[key, group] : node.snapshot.groups.asKeyValueRange()) {
        const auto defaults = modified.values.contains(group.in) && !isCompared(node)
            ? defaultsOf(group, itemOf(group.item), node)
            : std::nullopt;
        for (const ObjectChange &change :
             defaults ? changesOfGroup(*defaults, group) : QVector<ObjectChange>()) {
            const auto hasHadIt = [&, &place = key](const NodeState &peer) {
                return !peer.modified.values.contains(change.object.in)
                    && peer.snapshot.groups.value(place).value(change.object.name) == change.after;
            };
            const auto isListed = [&](const AssessedChange &each) {
                return each.node == node.snapshot.id && each.object == change.object;
            };
            if (std::ranges::none_of(m_state.nodes, hasHadIt)
                && std::ranges::none_of(m_found.all, isListed)) {
                // The setting says more than that a peer lacks the file.
                m_found.all.removeIf([&](const AssessedChange &each) {
                    return each.node == node.snapshot.id && each.object.name == change.object.in;
                });
                add(node, key, change, {{key, *defaults}}).reference = ChangeReference::Defaults;
            }
        }
    }
}

/// Of the files whose content no reference has anything to say about.
void Comparer::addTimestamps(const NodeState &node)
{
    const ObjectGroup &modified = node.modified;
    for (const auto &[file, time] : modified.values.asKeyValueRange()) {
        const auto isFile = [&, &path = file](const ObjectGroup &each) { return each.in == path; };
        const auto isListed = [&, &path = file](const AssessedChange &each) {
            return each.file() == path && (each.node.isEmpty() || each.node == node.snapshot.id)
                && each.reference != ChangeReference::NextBoot;
        };
        const bool isKnown = isCompared(node)
            && (parseTimestamp(time).value_or(0) < m_found.baselineTime.toMSecsSinceEpoch()
                || std::ranges::any_of(node.snapshot.groups, isFile));
        if (!isKnown && std::ranges::none_of(m_state.objects.snapshot.groups, isFile)
            && std::ranges::none_of(m_found.all, isListed)) {
            const ObjectChange change{
                {ObjectKind::File, file, {}}, file, kPresent, kModified, {}, modified.item};
            add(node, modified.item, change, {}, time).reference = ChangeReference::Timestamp;
        }
    }
}

/// The API server records which fields were written, but not what they were before.
void Comparer::addEditedFields()
{
    const ObjectGroup &edited = m_state.objects.modified;
    for (const auto &[name, fields] : edited.values.asKeyValueRange()) {
        const auto isListed = [&, &object = name](const ObjectChange &each) {
            return nameOfObjectAt(each.file()) == object;
        };
        if (!isCompared(m_state.objects) && std::ranges::none_of(m_found.all, isListed)) {
            const ObjectChange change{{ObjectKind::ApiField, fields, name},
                                      name + u' ' + fields,
                                      kPresent,
                                      kModified,
                                      {},
                                      edited.item};
            AssessedChange &added = add(m_state.objects, edited.item, change, {});
            added.reference = ChangeReference::Timestamp;
            added.source = m_state.objects.sources.value(edited.item).of(name);
        }
    }
}

void Comparer::addAtBoot(const NodeState &node)
{
    for (const auto &[key, next] : node.atBoot.asKeyValueRange()) {
        for (const ObjectChange &change : changesOfGroup(node.snapshot.groups.value(key), next)) {
            if (!change.before.isEmpty()) { // otherwise this kernel lacks it, or it is not collected
                AssessedChange &added = add(node, key, change, {});
                added.reference = ChangeReference::NextBoot;
                added.relevance =
                    added.relevance == Relevance::Unrelated ? Relevance::Pending : added.relevance;
            }
        }
    }
}

ChangeAssessment Comparer::run()
{
    QVector<const NodeState *> nodes = mapped(m_state.nodes, [](const NodeState &each) { return &each; });
    nodes.removeIf([](const NodeState *each) { return each->snapshot.groups.isEmpty(); });
    const auto isHealthy = [](const NodeState *each) { return each->snapshot.health == Health::Healthy; };
    std::ranges::stable_partition(nodes, std::not_fn(isHealthy));
    std::ranges::copy_if(nodes, std::back_inserter(m_healthy), isHealthy);
    for (const NodeState &node : m_baseline.exists() ? m_state.nodes : QVector<NodeState>()) {
        const NodeSnapshot *earlier = sameNodeIn(m_baseline.snapshot, node.snapshot);
        if (earlier && !earlier->groups.isEmpty() && !node.snapshot.groups.isEmpty()) {
            addSinceBaseline(node, earlier->groups);
        } else {
            m_found.notCompared << node.snapshot.name;
        }
    }
    // If no machine is the same, the baseline is of another cluster, and so are its objects.
    if (m_found.comparedValues > 0) {
        addSinceBaseline(m_state.objects, m_baseline.snapshot.objects);
        m_found.baselineTime = m_baseline.snapshot.time;
        m_found.isLastHealthy = m_baseline.isLastHealthy;
    }
    addFromCopies(m_state.objects);
    ObjectGroup modifiedAnywhere;
    for (const NodeState *node : std::as_const(nodes)) {
        modifiedAnywhere.values.insert(node->modified.values);
    }
    addFromDefaults(m_state.objects, modifiedAnywhere);
    addEditedFields();
    for (const NodeState *node : nodes.mid(0, kMaxNodesWithPeers)) {
        addFromPeers(*node);
        addFromCopies(*node);
        addFromDefaults(*node, node->modified);
        addTimestamps(*node);
    }
    std::ranges::for_each(nodes, [this](const NodeState *node) { addAtBoot(*node); });
    return m_found;
}

/// Gives the file of `change`, or else all objects of its item, their earlier state.
void holdBack(const AssessedChange &change, const ObjectGroups &earlier, ObjectGroups &groups)
{
    const QString file = change.file();
    groups.remove(file.isEmpty() ? change.item : groupKey(change.item, file));
    if (!file.isEmpty() && groups.contains(change.item)) {
        QMap<QString, QString> &listed = groups[change.item].values;
        listed.remove(file);
        if (const QString before = earlier.value(change.item).values.value(file); !before.isEmpty()) {
            listed.insert(file, before);
        }
    }
}

} // namespace

bool isOnlyFor(const NodeSnapshot &node, const StateItem &item, const QString &name, const QString &value)
{
    static const QRegularExpression address(uR"(\d+(?:\.\d+){3}|[\da-f]+:[\da-f]*:[\da-f:]+)"_s);
    for (const QRegularExpressionMatch &match : address.globalMatch(value)) {
        const QString listed = u' ' + match.captured() + u'/';
        for (const ObjectGroup &group : node.groups) {
            if (group.kind == ObjectKind::Link && group.values.keys().join(u'\n').contains(listed)) {
                return true;
            }
        }
    }
    return value.contains(node.name) || anyGlobMatches(item.perNode, name);
}

ChangeAssessment differencesFromReferences(const ClusterState &state, const Baseline &baseline,
                                           const KnowledgeBase &knowledge)
{
    return Comparer(state, baseline, knowledge).run();
}

bool isSettling(const QDateTime &change, const QDateTime &check)
{
    constexpr int kSettlingSeconds = 5 * 60;
    return change.isValid() && change.secsTo(check) < kSettlingSeconds;
}

ClusterSnapshot advancedBaseline(const ClusterSnapshot &baseline, ClusterSnapshot check,
                                 const QVector<AssessedChange> &pending)
{
    for (NodeSnapshot &node : check.nodes) {
        const NodeSnapshot *earlier = sameNodeIn(baseline, node);
        for (const AssessedChange &change : earlier ? pending : QVector<AssessedChange>()) {
            if (change.node == node.id) {
                holdBack(change, earlier->groups, node.groups);
            }
        }
    }
    return withLastKnownValues(check, baseline);
}

} // namespace gordian
