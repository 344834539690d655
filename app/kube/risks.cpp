// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/risks.h"

#include "kube/kinds.h"

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

void Risks::add(const char *key, const QString &place, const QString &what, const Object &object,
                const QString &identity)
{
    constexpr qsizetype kMaxNamed = 5;
    constexpr qsizetype kMaxLength = 400; // a tenant chooses the paths
    const QString where = QLatin1String(key) + u' ' + place;
    const QString item = where + u'\n' + (identity.isEmpty() ? what : identity);
    if (m_seen.contains(item)) {
        return;
    }
    m_seen.insert(item);
    if (!m_places.contains(where)) {
        m_places.insert(where, m_entries.size());
        m_entries.append(Entry{{key, {}, place, &object}, {}});
    }
    if (QStringList &items = m_entries[m_places.value(where)].items; items.size() <= kMaxNamed) {
        items.append(items.size() < kMaxNamed ? what.left(kMaxLength).simplified() : u"..."_s);
    }
}

QVector<Relation> Risks::relations() const
{
    QVector<Relation> all;
    for (const Entry &each : m_entries) {
        Relation &added = all.emplace_back(each.relation);
        (added.value.isEmpty() ? added.value : added.subject) = each.items.join(u", ");
    }
    return all;
}

QVector<Relation> risksIn(const Store &store)
{
    const auto isComplete = [&](const Kind &kind) {
        return store.listing(QLatin1String(kind.name)) == Listing::Complete;
    };
    if (!std::ranges::all_of(kinds(Purpose::Preflight), isComplete)) {
        return {};
    }
    Risks risks;
    for (const Object *node : store.all(u"Node"_s)) {
        risks.add("preflight.node", node->ref.name, {}, *node);
    }
    addRestartRisks(store, risks);
    addDrainRisks(store, risks);
    return risks.relations();
}

} // namespace gordian::kube
