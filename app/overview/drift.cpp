// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "overview/drift.h"

#include "guard/secretfilter.h"

#include <algorithm>

namespace gordian {

namespace {

// Snapshots are kept, so a node must not be able to make them large.
constexpr qsizetype kMaxSettingLength = 500;
constexpr qsizetype kMaxSettingsPerItem = 200;

/// Decides which settings may be stored. Most nodes have the same ones, so each is filtered once.
class SettingFilter {
public:
    bool accepts(const QString &name, const QString &value)
    {
        const QString line = name + u'=' + value;
        if (!m_accepted.contains(line)) {
            m_accepted.insert(line, line.size() <= kMaxSettingLength && withoutSecrets(line) == line);
        }
        return m_accepted.value(line);
    }

private:
    QHash<QString, bool> m_accepted;
};

void addSettings(const NodeFacts &node, const OverviewItem &item, SettingFilter &filter,
                 NodeSettings &settings)
{
    const auto facts = node.facts(item);
    const bool isGroup = item.shows == OverviewField::Settings;
    bool isComplete = item.complete && !facts.isEmpty() && facts.size() <= kMaxSettingsPerItem;
    for (const Fact *fact : facts.mid(0, isGroup ? kMaxSettingsPerItem : 1)) {
        const QString name = isGroup ? item.name + u' ' + fact->subject : item.name;
        const QString value = displayValue(fact->value);
        const bool isAccepted = filter.accepts(name, value);
        isComplete = isComplete && isAccepted && node.isFromCompleteOutput(*fact);
        if (isAccepted) {
            settings.snapshot.settings.insert(name, value); // the last one wins, as with flags and drop-ins
            settings.sources.insert(name, fact->source);
        }
        if (item.perRole) {
            settings.perRole.insert(name);
        }
    }
    if (isComplete) {
        settings.snapshot.completeGroups.append(item.name);
    }
}

/// Whether the setting may depend on the role, and all nodes of each role agree.
bool followsRole(const QString &name, const QVector<NodeSettings> &nodes)
{
    QMap<NodeRole, QString> byRole;
    for (const NodeSettings &node : nodes) {
        if (const auto value = node.snapshot.setting(name)) {
            if (node.role == NodeRole::Unknown || byRole.value(node.role, *value) != *value) {
                return false;
            }
            byRole.insert(node.role, *value);
        }
    }
    return std::ranges::any_of(nodes, [&](const NodeSettings &node) { return node.perRole.contains(name); });
}

QVector<SettingValue> valuesOfSetting(const QString &name, const QVector<NodeSettings> &nodes)
{
    QVector<SettingValue> values;
    for (const NodeSettings &node : nodes) {
        const auto value = node.snapshot.setting(name);
        if (!value) {
            continue;
        }
        if (const auto same = std::ranges::find(values, *value, &SettingValue::value); same != values.end()) {
            same->nodes.append(node.snapshot.name);
        } else {
            values.append({*value, {node.snapshot.name}, node.sources.value(name)});
        }
    }
    std::stable_sort(values.begin(), values.end(), [](const SettingValue &one, const SettingValue &other) {
        return one.nodes.size() > other.nodes.size();
    });
    return values;
}

} // namespace

QVector<NodeSettings> readNodeSettings(const QVector<NodeFacts> &nodes, const KnowledgeBase &knowledge)
{
    SettingFilter filter;
    QVector<NodeSettings> all;
    for (const NodeFacts &node : nodes) {
        NodeSettings settings;
        settings.snapshot.id = node.record().node.id;
        settings.snapshot.name = node.name();
        settings.role = node.role();
        for (const OverviewItem &item : knowledge.overview()) {
            if (item.shows == OverviewField::Setting || item.shows == OverviewField::Settings) {
                addSettings(node, item, filter, settings);
            }
        }
        all.append(settings);
    }
    return all;
}

Drift driftBetween(const QVector<NodeSettings> &nodes)
{
    QStringList names;
    for (const NodeSettings &node : nodes) {
        names += node.snapshot.settings.keys();
    }
    names.removeDuplicates();
    names.sort(Qt::CaseInsensitive);
    Drift drift;
    for (const QString &name : std::as_const(names)) {
        const QVector<SettingValue> values = valuesOfSetting(name, nodes);
        if (values.size() > 1 && !followsRole(name, nodes)) {
            drift.different.append({name, values});
        } else if (values.size() == 1 && values.first().nodes.size() > 1) {
            drift.identical.append({name, values});
        }
    }
    return drift;
}

} // namespace gordian
