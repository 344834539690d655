// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/packloader.h"

#include "core/toolprobe.h"
#include "knowledge/expressionreader.h"
#include "knowledge/packdocument.h"
#include "knowledge/packprovenance.h"
#include "knowledge/pattern.h"
#include "knowledge/syntaxes.h"
#include "kube/fields.h"
#include "kube/kinds.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace gordian {

namespace {

const auto kDottedIdPattern = QStringLiteral("[a-z0-9]+([.-][a-z0-9]+)*");

Health healthOf(const QString &word)
{
    if (word == QLatin1String("healthy")) {
        return Health::Healthy;
    }
    if (word == QLatin1String("degraded")) {
        return Health::Degraded;
    }
    return word == QLatin1String("failed") ? Health::Failed : Health::Unknown;
}

/// A file that starts with "cause: ID" has the cause's fields at the top level.
nlohmann::json takeCause(nlohmann::json &document)
{
    if (!document.is_object() || !document.contains("cause")) {
        return {};
    }
    nlohmann::json cause{{"id", document["cause"]}};
    document.erase("cause");
    for (const char *key : kCauseKeys) {
        if (document.contains(key)) {
            cause[key] = std::move(document[key]);
            document.erase(key);
        }
    }
    return cause;
}

QString validationError(const Cursor &at, const QString &linePattern)
{
    return linePattern.isEmpty() || at.place().isLinted ? QString() : linePatternError(linePattern);
}

void resolveAliases(QStringList &ids, const QVector<CauseRule> &causes)
{
    for (const CauseRule &cause : causes) {
        for (const QString &alias : cause.aliases) {
            std::ranges::replace(ids, alias, cause.id);
        }
    }
}

} // namespace

void PackLoader::read(const QVector<PackSource> &sources)
{
    struct Document {
        nlohmann::json json;
        nlohmann::json cause; ///< the file's cause, if any
        Place place;
    };
    std::vector<Document> documents;
    for (const PackSource &source : sources) {
        const Place place{source.pack, source.file, {}, &source - sources.constData() < m_linted};
        m_problems.add(source.lintErrors);
        if (auto document = parsePackDocument(source.json, place, m_problems)) {
            nlohmann::json cause = takeCause(*document);
            documents.push_back({std::move(*document), std::move(cause), place});
        }
    }
    // Paths come from distributions, so a new one changes the commands of every pack.
    const bool addsDistribution = std::ranges::any_of(documents, [](const Document &each) {
        return !each.place.isLinted && each.json.contains("distributions");
    });
    for (Document &document : documents) {
        document.place.isLinted = document.place.isLinted && !addsDistribution;
        const Cursor pack(document.json, document.place, m_problems);
        m_catalogs.read(pack);
        for (const Cursor &item : pack.records("distributions")) {
            readDistribution(item);
        }
    }
    completeDistributions();
    for (const Document &document : documents) {
        const Cursor pack(document.json, document.place, m_problems);
        for (const Cursor &term : pack.records("terms")) {
            const QString words = pattern(pack.child("terms"), qPrintable(term.name()));
            const QString name = id(term, "id", QStringLiteral("term"), kKebab);
            m_anyDistro.places.insert(QLatin1String("term.") + name, QStringLiteral("(?:%1)").arg(words));
        }
    }
    QVector<Cursor> packs;
    for (const Document &document : documents) {
        readPack(packs.emplace_back(document.json, document.place, m_problems));
        if (!document.cause.is_null()) {
            readCause(Cursor(document.cause, document.place, m_problems));
        }
    }
    m_knowledge.m_recoveries = readRecoveries(packs, m_knowledge, m_catalogs, m_shared);
    for (const kube::Collection &each : kube::collections()) {
        m_shared.commands.insert(QLatin1String(each.command), kube::listCommands(each.purpose));
    }
    m_shared.commands.insert(QStringLiteral("system-namespaces"), kube::systemNamespaces().join(u' '));
    expandSharedParts(m_shared, m_notes, m_knowledge.m_probes, m_knowledge.m_fixes, m_problems);
    for (FixRule &fix : m_knowledge.m_fixes) {
        resolveAliases(fix.causes, m_knowledge.m_causes);
    }
    for (Question &question : m_knowledge.m_questions) {
        resolveAliases(question.confirms, m_knowledge.m_causes);
    }
    m_knowledge.m_signatures += signaturesInConditions(m_knowledge.m_errorPatterns, m_notes);
    sortRecords();
}

/// Sorts by id, so the result does not depend on file layout.
void PackLoader::sortRecords()
{
    const auto sort = [](auto &records, auto key) {
        std::stable_sort(records.begin(), records.end(),
                         [&](const auto &left, const auto &right) { return key(left) < key(right); });
    };
    const auto byId = [](const auto &record) { return record.id; };
    sort(m_knowledge.m_components,
         [](const Component &component) { return std::pair(component.layer, component.id); });
    sort(m_knowledge.m_probes, byId);
    sort(m_knowledge.m_probeConditions, [](const ProbeCondition &condition) { return condition.probe; });
    sort(m_knowledge.m_facts, [](const FactDeclaration &fact) { return fact.key; });
    sort(m_knowledge.m_signatures, byId);
    sort(m_knowledge.m_checks, byId);
    sort(m_knowledge.m_causes, byId);
    sort(m_knowledge.m_cycles, byId);
    sort(m_knowledge.m_fixes, [](const FixRule &rule) { return rule.fix.id; });
    const auto byOrder = [](const auto &record) { return std::pair(record.order, record.id); };
    sort(m_knowledge.m_errorPatterns, byOrder);
    sort(m_knowledge.m_questions, byOrder);
    sort(m_knowledge.m_overview, byOrder);
    sort(m_knowledge.m_state, [](const StateItem &item) { return item.id; });
    sort(m_knowledge.m_recoveries, byOrder);
    sort(m_knowledge.m_alerts, byId);
}

void PackLoader::readPack(const Cursor &pack)
{
    if (!pack.object({"schema",     "pack",          "components",    "probes",        "facts",
                      "signatures", "checks",        "causes",        "cycles",        "fixes",
                      "problems",   "commands",      "actions",       "verifications", "language",
                      "texts",      "distributions", "questions",     "provenance",    "settings",
                      "overview",   "recoveries",    "recoveryParts", "state",         "alerts",
                      "terms",      "readers"})) {
        return;
    }
    pack.require("schema");
    if (pack.has("schema") && pack.integer("schema", 1, 1, 1'000) != 1) {
        pack.child("schema").error(QStringLiteral("only schema 1 is supported"));
        return;
    }
    const QString name = pack.text("pack", Presence::Required);
    if (!name.isEmpty() && !pack.place().pack.isEmpty() && name != pack.place().pack) {
        pack.child("pack").error(
            QStringLiteral("must be \"%1\", the plugin's directory").arg(pack.place().pack));
    }
    m_knowledge.m_provenance += readProvenanceRules(pack);
    readStateItems(pack, m_notes, m_knowledge.m_state);
    for (const Cursor &alert : pack.records("alerts")) {
        if (alert.object({"causes"}) && alert.require("causes")) {
            m_knowledge.m_alerts.append({alert.name(), references(alert, "causes", Reference::Kind::Cause)});
        }
    }
    using ReadOne = void (PackLoader::*)(const Cursor &);
    const std::pair<const char *, ReadOne> parts[] = {
        {"components", &PackLoader::readComponent},
        {"probes", &PackLoader::readProbe},
        {"facts", &PackLoader::readFact},
        {"signatures", &PackLoader::readSignature},
        {"checks", &PackLoader::readCheck},
        {"causes", &PackLoader::readCause},
        {"cycles", &PackLoader::readCycle},
        {"fixes", &PackLoader::readFix},
        {"readers", &PackLoader::readFix},
        {"problems", &PackLoader::readErrorPattern},
        {"commands", &PackLoader::readSharedCommand},
        {"actions", &PackLoader::readSharedAction},
        {"verifications", &PackLoader::readSharedVerification},
        {"questions", &PackLoader::readQuestion},
        {"settings", &PackLoader::readSettings},
        {"overview", &PackLoader::readOverviewItem},
    };
    for (const auto &[key, readOne] : parts) {
        for (const Cursor &item : pack.records(key)) {
            (this->*readOne)(item);
        }
    }
}

QString PackLoader::id(const Cursor &at, const char *key, const QString &kind, const QString &form)
{
    QString value = at.name().isEmpty() || at.has(key) ? at.text(key, Presence::Required) : at.name();
    m_record = value;
    if (value.isEmpty()) {
        return value;
    }
    static const QRegularExpression word(QRegularExpression::anchoredPattern(kKebab));
    static const QRegularExpression dotted(QRegularExpression::anchoredPattern(kDottedIdPattern));
    if (!(form == kKebab ? word : dotted).match(value).hasMatch()) {
        at.child(key).error(QStringLiteral("\"%1\" is not of the form %2").arg(value, form));
    }
    const QString name = kind + QLatin1Char(' ') + value;
    const auto earlier = m_notes.places.constFind(name);
    if (earlier != m_notes.places.cend()) {
        at.child(key).error(
            QStringLiteral("%1 is already declared in %2 at %3").arg(name, earlier->file, earlier->pointer));
    } else {
        m_notes.places.insert(name, at.place());
    }
    return value;
}

QString PackLoader::component(const Cursor &at, const char *key)
{
    return readReference(at, key, Reference::Kind::Component, m_notes.references);
}

QStringList PackLoader::references(const Cursor &at, const char *key, Reference::Kind kind)
{
    return readReferences(at, key, kind, m_notes.references);
}

ExpressionPtr PackLoader::expression(const Cursor &at, const char *key)
{
    return at.has(key) ? readExpression(at.child(key), m_notes.references) : nullptr;
}

void PackLoader::readProbe(const Cursor &at)
{
    if (!at.object({"id",     "component", "wave",      "title",    "ask",       "suggest",
                    "run",    "seconds",   "kilobytes", "keep",     "privilege", "anyOf",
                    "syntax", "paths",     "recognize", "when",     "writer",    "clusterWide",
                    "quoted", "composed",  "replaces",  "commands", "lane",      "subjects"})) {
        return;
    }
    Probe result;
    result.id = id(at, "id", QStringLiteral("probe"), kDottedIdPattern);
    result.component = component(at, "component");
    result.wave = at.integer("wave", 1, 1, kToolWave);
    result.title = templates().sentence(at, "title", Presence::Required, {});
    result.ask = at.text("ask");
    result.suggest = at.flag("suggest", result.wave != kToolWave);
    result.run = at.lines("run");
    if (at.has("run") && at.child("run").json().is_array() && result.run.trimmed().isEmpty()) {
        at.child("run").error(QStringLiteral("nothing to run"));
    }
    result.seconds = at.integer("seconds", 5, 1, 60);
    result.bytes = qint64(at.integer("kilobytes", 256, 1, 32 * 1024)) * 1024;
    result.keep = at.oneOf("keep", {QStringLiteral("head"), QStringLiteral("tail")}, QStringLiteral("head"))
            == QLatin1String("tail")
        ? Keep::Tail
        : Keep::Head;
    result.privilege =
        at.oneOf("privilege", {QStringLiteral("any"), QStringLiteral("root")}, QStringLiteral("any"))
            == QLatin1String("root")
        ? RequiredPrivilege::Root
        : RequiredPrivilege::Any;
    result.writer = readWriter(at);
    result.isClusterWide = at.flag("clusterWide", false);
    result.anyOf = at.texts("anyOf");
    result.syntax = at.oneOf("syntax", probeSyntaxes(), QString());
    result.paths = paths(at, "paths");
    result.lane = at.text("lane");
    result.quoted = pattern(at, "quoted");
    result.composed = pattern(at, "composed");
    result.replaces = at.text("replaces");
    result.commands = readOverrides(at);
    result.subjects = at.texts("subjects");
    result.recognize = pattern(at, "recognize");
    if (const QString mistake = validationError(at, result.recognize); !mistake.isEmpty()) {
        at.child("recognize").error(mistake);
    }
    if (const auto when = expression(at, "when")) {
        if (result.wave != 2 && result.wave != kPreflightWave) {
            at.child("when").error(QStringLiteral("only wave 2 probes can have a condition"));
        }
        m_knowledge.m_probeConditions.append({result.id, when});
    }
    m_knowledge.m_probes.append(result);
}

void PackLoader::readFact(const Cursor &at)
{
    if (!at.object(
            {"key", "type", "from", "title", "pattern", "section", "count", "timeline", "table", "role"})) {
        return;
    }
    FactDeclaration result;
    result.key = id(at, "key", QStringLiteral("fact"), kDottedIdPattern);
    at.require("type");
    result.type = at.oneOf("type",
                           {QStringLiteral("bool"), QStringLiteral("int"), QStringLiteral("real"),
                            QStringLiteral("text"), QStringLiteral("list"), QStringLiteral("moment")},
                           QStringLiteral("text"));
    at.require("from");
    result.from = references(at, "from", Reference::Kind::Probe);
    result.title = templates().sentence(at, "title", Presence::Optional, {});
    result.pattern = pattern(at, "pattern");
    result.section = at.text("section");
    result.table = at.text("table");
    static const QStringList roles =
        QStringLiteral("none host-name address utc-offset file-changed").split(u' ');
    result.role = FactRole(roles.indexOf(at.oneOf("role", roles, roles.first())));
    result.count = at.flag("count", false);
    if (!result.pattern.isEmpty()) {
        const QString mistake = validationError(at, result.pattern);
        if (!mistake.isEmpty()) {
            at.child("pattern").error(mistake);
        } else if (!result.count && !patternGroups(result.pattern).contains(QLatin1String("value"))) {
            at.child("pattern").error(QStringLiteral("needs a group (?P<value>...), or \"count\": true"));
        }
    }
    if (result.count && (result.pattern.isEmpty() || result.type != QLatin1String("int"))) {
        at.child("count").error(QStringLiteral("needs a \"pattern\" and the type \"int\""));
    }
    result.timeline = timelineUse(at, result.key, result.type);
    m_knowledge.m_facts.append(result);
}

void PackLoader::readSignature(const Cursor &at)
{
    if (at.has("kind")) {
        readErrorPattern(at);
        return;
    }
    if (!at.object({"id", "component", "in", "health", "pattern", "title", "noise"})) {
        return;
    }
    Signature result;
    result.id = id(at, "id", QStringLiteral("signature"), kDottedIdPattern);
    result.component = component(at, "component");
    result.in = references(at, "in", Reference::Kind::Probe);
    result.pattern = pattern(at, "pattern", Presence::Required);
    if (const QString mistake = validationError(at, result.pattern); !mistake.isEmpty()) {
        at.child("pattern").error(mistake);
    }
    result.noise = at.flag("noise", false);
    result.health = healthOf(
        at.oneOf("health", {QStringLiteral("healthy"), QStringLiteral("degraded"), QStringLiteral("failed")},
                 result.noise ? QStringLiteral("healthy") : QStringLiteral("failed")));
    result.title = templates().sentence(at, "title", Presence::Required, {});
    m_knowledge.m_signatures.append(result);
}

/// {"health": "failed", "says": TEXT}, or in short {"failed": TEXT}.
Outcome PackLoader::readOutcome(const Cursor &at, const ExpressionPtr &condition)
{
    const QStringList healths{QStringLiteral("healthy"), QStringLiteral("degraded"), QStringLiteral("failed"),
                              QStringLiteral("unknown")};
    Outcome outcome;
    outcome.condition = condition;
    for (const char *health : {"healthy", "degraded", "failed", "unknown"}) {
        if (at.has(health) && at.object({"if", health})) {
            outcome.health = healthOf(QLatin1String(health));
            outcome.says = templates().sentence(at, health, Presence::Required, {condition});
            return outcome;
        }
    }
    if (at.object({"if", "healthy", "degraded", "failed", "unknown", "health", "says"})
        && at.require("health")) {
        outcome.health = healthOf(at.oneOf("health", healths, healths.last()));
        outcome.says = templates().sentence(at, "says", Presence::Required, {condition});
    }
    return outcome;
}

void PackLoader::readCheck(const Cursor &at)
{
    if (!at.object({"id", "component", "title", "showsHealth", "state", "observes", "outcomes", "otherwise",
                    "before", "stops", "steps", "sources", "recovery"})) {
        return;
    }
    Check result;
    result.id = id(at, "id", QStringLiteral("check"), kDottedIdPattern);
    result.component = component(at, "component");
    result.title = templates().sentence(at, "title", Presence::Required, {});
    result.healthyCheck = at.flag("showsHealth", false);
    result.state = at.flag("state", false);
    result.observes = references(at, "observes", Reference::Kind::Component);
    if (at.require("outcomes") && at.items("outcomes").isEmpty()) {
        at.child("outcomes").error(QStringLiteral("needs at least one outcome"));
    }
    at.require("otherwise");
    for (const Cursor &item : at.items("outcomes")) {
        item.require("if");
        const ExpressionPtr condition = expression(item, "if");
        result.outcomes.append(readOutcome(item, condition));
    }
    if (at.has("otherwise")) {
        result.otherwise = readOutcome(at.child("otherwise"), nullptr);
    }
    if (at.has("recovery")) {
        result.recovery = readReference(at, "recovery", Reference::Kind::Recovery, m_notes.references);
    }
    result.before = at.texts("before");
    const QStringList maintenance{kUpgrade, kReboot, kExpiry};
    const QStringList kinds = maintenance + QStringList{kResume}
        + QStringList(std::cbegin(disruption::kAll), std::cend(disruption::kAll));
    for (const QString &kind : std::as_const(result.before)) {
        if (!kinds.contains(kind)) {
            at.child("before").error(QStringLiteral("takes %1").arg(kinds.join(QLatin1String(", "))));
        } else if (maintenance.contains(kind)) {
            at.require("steps");
        }
    }
    result.stopsComponent = at.flag("stops", false);
    result.steps = readSteps(at, {});
    result.sources = at.texts("sources");
    m_knowledge.m_checks.append(result);
}

} // namespace gordian
