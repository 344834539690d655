// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/packloader.h"

#include "core/lists.h"

#include <QRegularExpression>

#include <re2/re2.h>

#include <algorithm>

namespace gordian {

namespace {

StateItem readStateItem(const Cursor &at, PackLintInfo &notes)
{
    QStringList kinds;
    std::ranges::transform(kObjectKindNames, std::back_inserter(kinds),
                           [](const char *each) { return QLatin1String(each); });
    StateItem item;
    item.id = at.name();
    item.kind = ObjectKind(std::max<qsizetype>(0, kinds.indexOf(at.oneOf("kind", kinds.mid(1), {}))));
    const bool isFact = at.has("fact");
    const char *source = isFact ? "fact" : "probe";
    (isFact ? item.fact : item.probe) = at.text(source, Presence::Required);
    notes.references.append(
        {isFact ? Reference::Kind::Fact : Reference::Kind::Probe, at.text(source), at.child(source).place()});
    item.subjects = at.texts("subjects");
    item.name = at.text("name", isFact && item.subjects.isEmpty() ? Presence::Required : Presence::Optional);
    item.section = at.text("section");
    item.pattern =
        at.text("pattern", isFact || item.kind == ObjectKind::File ? Presence::Optional : Presence::Required);
    item.unless = at.text("unless");
    if (at.has("pattern") && RE2(item.pattern.toStdString(), RE2::Quiet).NumberOfCapturingGroups() < 1) {
        at.child("pattern").error(QStringLiteral("must be a regular expression with a group for the name"));
    }
    if (at.has("unless") && !RE2(item.unless.toStdString(), RE2::Quiet).ok()) {
        at.child("unless").error(QStringLiteral("is not a regular expression"));
    }
    item.perRole = at.flag("perRole", false);
    item.perNode = at.texts("perNode");
    item.upgradeChanges = at.texts("upgradeChanges");
    return item;
}

} // namespace

void readStateItems(const Cursor &pack, PackLintInfo &notes, QVector<StateItem> &items)
{
    static const QRegularExpression form(QRegularExpression::anchoredPattern(kKebab));
    for (const Cursor &at : pack.records("state")) {
        if (!at.name().contains(form) || findBy(items, at.name(), &StateItem::id)) {
            at.error(QStringLiteral("needs an ID of lowercase words that no other state item has"));
        } else if (at.object({"kind", "name", "fact", "subjects", "probe", "section", "pattern", "unless",
                              "perRole", "perNode", "upgradeChanges"})
                   && at.require("kind")) {
            items.append(readStateItem(at, notes));
        }
    }
}

} // namespace gordian
