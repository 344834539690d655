// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/packloader.h"

#include "core/lists.h"

#include <QRegularExpression>

#include <re2/re2.h>

#include <algorithm>

namespace gordian {

namespace {

QString expressionAt(const Cursor &at, const QString &pattern, int groups)
{
    if (const RE2 compiled(pattern.toStdString(), RE2::Quiet);
        !pattern.isEmpty() && compiled.NumberOfCapturingGroups() < groups) {
        at.error(groups > 0 ? QStringLiteral("must be a regular expression with a group for the name")
                            : QStringLiteral("is not a regular expression"));
    }
    return pattern;
}

void readLineForm(const Cursor &at, StateItem &item)
{
    const auto expression = [&](const char *key, const QString &pattern, int groups) {
        return at.has(key) ? expressionAt(at.child(key), pattern, groups) : QString();
    };
    const bool hasLines = item.fact.isEmpty() && item.object.isEmpty() && item.kind != ObjectKind::File;
    item.section = at.text("section");
    item.isEmptyIfAbsent = at.flag("emptyIfAbsent", false);
    item.atBoot = at.text("atBoot");
    item.pattern =
        expression("pattern", at.text("pattern", hasLines ? Presence::Required : Presence::Optional), 1);
    item.unless = expression("unless", at.text("unless"), 0);
    item.earlierOf = at.texts("earlierOf");
    item.heading = at.texts("heading");
    for (qsizetype level = 0; level < item.heading.size(); level += 2) {
        expression("heading", item.heading.at(level), 1);
    }
    if (item.heading.size() % 2 != 0) {
        at.child("heading").error(QStringLiteral("must be pairs of a regular expression and a prefix"));
    }
    for (const Cursor &copy : at.records("copies")) {
        item.copies.insert(expressionAt(copy, copy.name(), 0),
                           at.child("copies").text(qUtf8Printable(copy.name())));
    }
}

void readRelevance(const Cursor &at, StateItem &item, PackLintInfo &notes)
{
    item.perRole = at.flag("perRole", false);
    item.perNode = at.texts("perNode");
    item.upgradeChanges = at.texts("upgradeChanges");
    item.isReadAtStart = at.flag("readAtStart", false);
    item.keep = at.texts("keep");
    item.tuning = at.texts("tuning");
    item.effects = at.texts("effects");
    item.routine = at.texts("routine");
    item.minor = at.texts("minor");
    for (const Cursor &reader : at.records("readBy")) {
        item.readBy.insert(reader.name(), at.child("readBy").texts(qUtf8Printable(reader.name())));
        notes.references.append({Reference::Kind::Component, reader.name(), reader.place()});
    }
}

void readDefaults(const Cursor &at, StateItem &item, PackLintInfo &notes)
{
    for (const auto &[key, rows] : {std::pair("defaults", &item.defaults), std::pair("usual", &item.usual)}) {
        for (const Cursor &file : at.records(key)) {
            const QStringList settings = at.child(key).texts(qUtf8Printable(file.name()));
            if (!std::ranges::all_of(settings, [](const QString &each) { return each.contains(u'='); })) {
                file.error(QStringLiteral("must be a list of NAME=VALUE"));
            }
            rows->insert(file.name(), settings);
        }
    }
    item.hasTimes = at.flag("times", false);
    if (item.unusualIn = at.text("unusualIn"); !item.unusualIn.isEmpty()) {
        notes.references.append({Reference::Kind::Probe, item.unusualIn, at.child("unusualIn").place()});
    }
}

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
    item.object = at.text("object");
    item.fields = at.texts("fields");
    if (at.has("object") && item.fields.isEmpty()) {
        at.error(QStringLiteral("\"object\" needs \"fields\""));
    }
    item.isClusterWide = at.flag("clusterWide", at.has("object"));
    readLineForm(at, item);
    readRelevance(at, item, notes);
    readDefaults(at, item, notes);
    return item;
}

} // namespace

void readStateItems(const Cursor &pack, PackLintInfo &notes, QVector<StateItem> &items)
{
    static const QRegularExpression form(QRegularExpression::anchoredPattern(kKebab));
    for (const Cursor &at : pack.records("state")) {
        if (!at.name().contains(form) || findBy(items, at.name(), &StateItem::id)) {
            at.error(QStringLiteral("needs an ID of lowercase words that no other state item has"));
        } else if (at.object({"kind",           "name",        "fact",          "subjects",  "probe",
                              "section",        "pattern",     "unless",        "perRole",   "perNode",
                              "upgradeChanges", "clusterWide", "emptyIfAbsent", "heading",   "atBoot",
                              "object",         "fields",      "copies",        "readBy",    "readAtStart",
                              "keep",           "effects",     "routine",       "minor",     "earlierOf",
                              "times",          "defaults",    "usual",         "unusualIn", "tuning"})
                   && at.require("kind")) {
            items.append(readStateItem(at, notes));
        }
    }
}

} // namespace gordian
