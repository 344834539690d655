// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The part of the loader for signatures with a kind, and for the words of problems.

#include "knowledge/packloader.h"

#include "knowledge/expressionreader.h"
#include "knowledge/pattern.h"

#include <QRegularExpression>
#include <QSet>

namespace gordian {

namespace {

void readKind(const Cursor &at, ErrorPattern &result)
{
    using enum ErrorPattern::Kind;
    const QStringList kinds =
        QStringLiteral("reason symptom duty stuck dependency endpoint failure success change").split(u' ');
    result.kind = ErrorPattern::Kind(qMax(0, kinds.indexOf(at.oneOf("kind", kinds, kinds.first()))));
    result.problem = at.text("problem");
    result.kind = result.problem.isEmpty() ? result.kind : Object;
    result.quotes = at.flag("quotes", result.kind != Reason && result.kind != Object);
    result.error = at.text("error", result.kind == Dependency ? Presence::Required : Presence::Optional);
    result.suspected = at.flag("suspected", result.kind == Endpoint);
    result.afterSeconds = at.integer("afterSeconds", 20, 0, 86'400); // a new leader takes over after 15 s
    const QStringList scopes{QStringLiteral("node"), QStringLiteral("cluster")};
    result.scope = at.oneOf("scope", scopes, scopes.first()) == scopes.last() ? Scope::Cluster : Scope::Node;
}

QStringList placeholdersOf(const ErrorPattern &pattern)
{
    const auto ofProblem =
        QStringLiteral(" object name namespace field actual expected detail amount limit related "
                       "container machine workload pod count fix run status");
    const bool hasNamedValues =
        !pattern.problem.isEmpty() || !pattern.fact.isEmpty() || pattern.kind == ErrorPattern::Kind::Change;
    return patternGroups(pattern.pattern)
        + QString(QLatin1String("component node") + (hasNamedValues ? ofProblem : QString())).split(u' ');
}

} // namespace

QVector<Signature> signaturesInConditions(const QVector<ErrorPattern> &patterns, const PackLintInfo &notes)
{
    QSet<QString> seen;
    for (const Reference &each : notes.references) {
        seen << (each.kind == Reference::Kind::Signature ? each.id : QString());
    }
    QVector<Signature> found;
    for (const ErrorPattern &each : patterns) {
        if (seen.contains(each.id) && !each.pattern.isEmpty() && !each.component.isEmpty()) {
            const Health health = each.kind == ErrorPattern::Kind::Success ? Health::Healthy : Health::Failed;
            found.append({each.id, each.component, each.pattern, each.in, each.title, false, health, {}});
        }
    }
    return found;
}

/// A template filled with the error pattern's capture groups, {component} and {node}.
LocalizedText PackLoader::errorPatternText(const Cursor &at, const char *key, const QStringList &groups)
{
    LocalizedText text = at.local(key, Presence::Optional);
    m_catalogs.translate(text, m_record, at.child(key).place(), m_problems);
    static const QRegularExpression placeholder(QStringLiteral("\\{([a-z]+)\\}"));
    for (const QString &sentence : std::as_const(text.byLanguage)) {
        for (auto match = placeholder.globalMatch(sentence); match.hasNext();) {
            const QString name = match.next().captured(1);
            if (!groups.contains(name)) {
                at.child(key).error(QStringLiteral("{%1} is not a group in \"pattern\"").arg(name));
            }
        }
    }
    return text;
}

void PackLoader::readErrorPattern(const Cursor &at)
{
    if (!at.object({"id",           "order",  "kind",    "pattern",   "unless", "in",
                    "ends",         "proof",  "title",   "why",       "steps",  "sources",
                    "quotes",       "checks", "error",   "component", "scope",  "suspected",
                    "afterSeconds", "object", "problem", "fact",      "clears", "repair"})) {
        return;
    }
    ErrorPattern result;
    result.id = id(at, "id", QStringLiteral("error"), QStringLiteral("[a-z][a-z0-9]*(-[a-z0-9]+)*"));
    result.order = at.integer("order", 50, 0, 1'000);
    const bool needsLine = !at.has("problem") && !at.has("fact") && at.text("kind") != u"change";
    result.pattern = pattern(at, "pattern", needsLine ? Presence::Required : Presence::Optional);
    result.fact =
        at.has("fact") ? readReference(at, "fact", Reference::Kind::Fact, m_notes.references) : QString();
    if (const QString mistake = result.pattern.isEmpty() ? QString() : linePatternError(result.pattern);
        !mistake.isEmpty()) {
        at.child("pattern").error(mistake);
        return;
    }
    readKind(at, result);
    result.checks = at.texts("checks");
    result.component = at.has("component") || result.kind == ErrorPattern::Kind::Failure
        ? component(at, "component")
        : QString();
    result.unless = pattern(at, "unless");
    result.clears = pattern(at, "clears");
    for (const auto &[key, pattern] : {std::pair("unless", result.unless), std::pair("error", result.error),
                                       std::pair("clears", result.clears)}) {
        if (const QString mistake = at.has(key) ? linePatternError(pattern) : QString(); !mistake.isEmpty()) {
            at.child(key).error(mistake);
        }
    }
    result.in = references(at, "in", Reference::Kind::Probe);
    result.ends = at.flag("ends", false);
    const QStringList groups = placeholdersOf(result);
    if (at.has("proof") && at.child("proof").object({"in", "line"})) {
        result.proof.in = references(at.child("proof"), "in", Reference::Kind::Probe);
        result.proof.line = at.child("proof").text("line");
    }
    at.require("title");
    result.title = errorPatternText(at, "title", groups);
    result.why = errorPatternText(at, "why", groups);
    for (const Cursor &step : at.items("steps")) {
        if (step.object({"text", "command", "risk"})) {
            result.steps.append({errorPatternText(step, "text", groups), step.text("command"),
                                 errorPatternText(step, "risk", groups)});
        }
    }
    result.sources = at.texts("sources");
    result.objects = templates().readErrorObjects(at, groups);
    result.repairs = templates().readRepairs(at, {});
    m_knowledge.m_errorPatterns.append(result);
}

} // namespace gordian
