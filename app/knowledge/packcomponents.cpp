// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The part of the loader that reads components and their dependencies.

#include "knowledge/expressionreader.h"
#include "knowledge/packloader.h"
#include "knowledge/pattern.h"

namespace gordian {

namespace {

void readTraits(const Cursor &at, Component &result, PackLintInfo &notes)
{
    result.log = readReference(at, "log", Reference::Kind::Probe, notes.references, Presence::Optional);
    result.client = at.text("client");
    result.listens = at.texts("listens");
    result.namedBy = at.text("namedBy");
    result.objectPattern = at.text("objectPattern");
    for (const char *key : {"namedBy", "objectPattern"}) {
        if (const QString mistake = at.has(key) ? linePatternError(at.text(key)) : QString();
            !mistake.isEmpty()) {
            at.child(key).error(mistake);
        }
    }
    result.tenant = at.flag("tenant", false);
    result.mainService = at.flag("mainService", false);
    result.ownsFiles = at.flag("ownsFiles", true);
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
                    "tenant",    "mainService", "ownsFiles",   "card",    "reportsTo", "impact"})) {
        return;
    }
    Component result;
    result.id = id(at, "id", QStringLiteral("component"), kKebab);
    result.scope =
        at.oneOf("scope", {QStringLiteral("node"), QStringLiteral("cluster")}, QStringLiteral("node"))
            == QLatin1String("cluster")
        ? Scope::Cluster
        : Scope::Node;
    at.require("layer");
    result.layer = at.integer("layer", 0, 0, 1'000);
    result.name = templates().sentence(at, "name", Presence::Required, {});
    result.roles = at.texts("roles");
    for (const QString &role : std::as_const(result.roles)) {
        if (role != QLatin1String("control-plane") && role != QLatin1String("worker")) {
            at.child("roles").error(QStringLiteral("\"%1\" is neither control-plane nor worker").arg(role));
        }
    }
    for (const auto &[key, needs] :
         {std::pair("needs", &result.needs), std::pair("reportsTo", &result.reportsTo)}) {
        for (const Cursor &need : at.items(key)) {
            if (need.object({"component", "otherNodes", "why", "primary"})) {
                needs->append({component(need, "component"), need.flag("otherNodes", false),
                               templates().sentence(need, "why", Presence::Required, {}),
                               need.flag("primary", false)});
            }
        }
    }
    result.presentIf = expression(at, "presentIf");
    result.startedFact =
        readReference(at, "startedFact", Reference::Kind::Fact, m_notes.references, Presence::Optional);
    result.startedSeen =
        readReference(at, "startedSeen", Reference::Kind::Signature, m_notes.references, Presence::Optional);
    result.looping = expression(at, "looping");
    result.runningIf = expression(at, "runningIf");
    result.exitedIf = expression(at, "exitedIf");
    result.uses = references(at, "uses", Reference::Kind::Component);
    readTraits(at, result, m_notes);
    if (at.has("impact") && at.child("impact").object({"order", "text"})) {
        result.impact = templates().sentence(at.child("impact"), "text", Presence::Required, {});
        result.impactOrder = at.child("impact").integer("order", 0, 0, 1'000);
    }
    if (at.has("card")) {
        readCard(at.child("card"), result.card);
    }
    m_knowledge.m_components.append(result);
}

} // namespace gordian
