// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The part of the loader that reads components and their dependencies.

#include "knowledge/expressionreader.h"
#include "knowledge/packloader.h"
#include "knowledge/pattern.h"

namespace gordian {

namespace {

void readTraits(const Cursor &at, Component &made, PackLintInfo &notes)
{
    made.log = readReference(at, "log", Reference::Kind::Probe, notes.references, Presence::Optional);
    made.client = at.text("client");
    made.listens = at.texts("listens");
    made.namedBy = at.text("namedBy");
    made.objectPattern = at.text("objectPattern");
    for (const char *key : {"namedBy", "objectPattern"}) {
        if (const QString mistake = at.has(key) ? linePatternError(at.text(key)) : QString();
            !mistake.isEmpty()) {
            at.child(key).error(mistake);
        }
    }
    made.tenant = at.flag("tenant", false);
    made.mainService = at.flag("mainService", false);
    made.ownsFiles = at.flag("ownsFiles", true);
}

} // namespace

void PackLoader::readCard(const Cursor &at, CardRule &card)
{
    if (!at.object({"icon", "lane", "row", "nameFact", "versionFacts", "status"})) {
        return;
    }
    card.icon = at.text("icon");
    card.lane = at.oneOf("lane", QStringLiteral("host runtime control-plane networking").split(u' '),
                         QStringLiteral("host"));
    card.row = at.integer("row", 0, 0, 100);
    card.nameFact = at.text("nameFact");
    if (!card.nameFact.isEmpty()) {
        m_notes.references.append({Reference::Kind::Fact, card.nameFact, at.child("nameFact").place()});
    }
    card.versionFacts = references(at, "versionFacts", Reference::Kind::Fact);
    for (const Cursor &status : at.items("status")) {
        if (status.object({"if", "healthy", "degraded", "failed", "unknown"}) && status.require("if")) {
            card.statuses.append(readOutcome(status, expression(status, "if")));
        }
    }
}

void PackLoader::readComponent(const Cursor &at)
{
    if (!at.object({"id",        "scope",       "layer",       "name",    "roles",     "needs",
                    "presentIf", "startedFact", "startedSeen", "looping", "runningIf", "exitedIf",
                    "uses",      "log",         "client",      "listens", "namedBy",   "objectPattern",
                    "tenant",    "mainService", "ownsFiles",   "card",    "reportsTo"})) {
        return;
    }
    Component made;
    made.id = id(at, "id", QStringLiteral("component"), kKebab);
    made.scope =
        at.oneOf("scope", {QStringLiteral("node"), QStringLiteral("cluster")}, QStringLiteral("node"))
            == QLatin1String("cluster")
        ? Scope::Cluster
        : Scope::Node;
    at.require("layer");
    made.layer = at.integer("layer", 0, 0, 1'000);
    made.name = sentence(at, "name", Presence::Required, {});
    made.roles = at.texts("roles");
    for (const QString &role : std::as_const(made.roles)) {
        if (role != QLatin1String("control-plane") && role != QLatin1String("worker")) {
            at.child("roles").error(QStringLiteral("\"%1\" is neither control-plane nor worker").arg(role));
        }
    }
    for (const auto &[key, needs] :
         {std::pair("needs", &made.needs), std::pair("reportsTo", &made.reportsTo)}) {
        for (const Cursor &need : at.items(key)) {
            if (need.object({"component", "otherNodes", "why", "primary"})) {
                needs->append({component(need, "component"), need.flag("otherNodes", false),
                               sentence(need, "why", Presence::Required, {}), need.flag("primary", false)});
            }
        }
    }
    made.presentIf = expression(at, "presentIf");
    made.startedFact =
        readReference(at, "startedFact", Reference::Kind::Fact, m_notes.references, Presence::Optional);
    made.startedSeen =
        readReference(at, "startedSeen", Reference::Kind::Signature, m_notes.references, Presence::Optional);
    made.looping = expression(at, "looping");
    made.runningIf = expression(at, "runningIf");
    made.exitedIf = expression(at, "exitedIf");
    made.uses = references(at, "uses", Reference::Kind::Component);
    readTraits(at, made, m_notes);
    if (at.has("card")) {
        readCard(at.child("card"), made.card);
    }
    m_knowledge.m_components.append(made);
}

} // namespace gordian
