// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/packloader.h"

namespace gordian {

void PackLoader::readOverviewItem(const Cursor &at)
{
    static const QStringList fields =
        QStringLiteral("component datastore cluster-version control-plane ready address os version runtime "
                       "runtime-version load memory-total memory-available disk-percent pods uptime "
                       "member-name members leader learner raft-index database-size quota fsync-ms alarms "
                       "certificates snapshot-directories snapshot-time snapshot-size snapshot-verified")
            .split(u' ');
    if (!at.object({"id", "shows", "order", "component", "fact", "subjects", "value", "title", "optional",
                    "renewal"})
        || !at.require("shows")) {
        return;
    }
    OverviewItem item;
    item.id = id(at, "id", QStringLiteral("overview item"), kKebab);
    const qsizetype field = fields.indexOf(at.oneOf("shows", fields, {}));
    if (field < 0) {
        return;
    }
    item.shows = OverviewField(field);
    item.order = at.integer("order", 50, 0, 1'000);
    if (item.shows == OverviewField::Component || item.shows == OverviewField::Datastore) {
        item.component = component(at, "component");
    } else if (at.require("fact")) {
        item.fact = at.text("fact");
        m_notes.references.append({Reference::Kind::Fact, item.fact, at.child("fact").place()});
    }
    const auto requiredIf = [](bool isRequired) {
        return isRequired ? Presence::Required : Presence::Optional;
    };
    item.subjects = at.texts("subjects");
    item.value = at.text("value", requiredIf(item.shows == OverviewField::Pods));
    item.title = templates().sentence(at, "title", requiredIf(item.shows == OverviewField::Certificates), {});
    item.optional = at.flag("optional", false);
    item.renewal = templates().sentence(at, "renewal", Presence::Optional, {});
    m_knowledge.m_overview.append(item);
}

} // namespace gordian
