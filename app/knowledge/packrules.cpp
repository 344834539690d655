// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The part of the loader that reads causes and cycles.

#include "knowledge/expressionreader.h"
#include "knowledge/packloader.h"

#include <QUrl>

#include <algorithm>
#include <iterator>

namespace gordian {

namespace {

/// Weight of evidence for or against a cause: one strong or two moderate items make the cause likely.
struct Strength {
    const char *word;
    double weight;
};
constexpr Strength kStrengths[] = {{"hint", 0.5}, {"moderate", 1.2}, {"strong", 2.5}};

void checkSources(const Cursor &at, const QStringList &sources)
{
    for (qsizetype i = 0; i < sources.size(); ++i) {
        const QUrl url(sources.at(i), QUrl::StrictMode);
        if (!url.isValid()
            || (url.scheme() != QLatin1String("https") && url.scheme() != QLatin1String("http"))) {
            at.problems().error(at.child("sources").place().at(i),
                                QStringLiteral("not a URL: \"%1\"").arg(sources.at(i)));
        }
    }
}

} // namespace

QVector<WeightedCondition> PackLoader::readWeighted(const Cursor &at, const char *key)
{
    QVector<WeightedCondition> found;
    for (const Cursor &item : at.items(key)) {
        const auto strength = std::find_if(std::begin(kStrengths), std::end(kStrengths),
                                           [&](const Strength &each) { return item.has(each.word); });
        if (strength != std::end(kStrengths)) {
            if (const ExpressionPtr condition = expression(item, strength->word);
                item.object({strength->word}) && condition) {
                found.append({condition, strength->weight});
            }
            continue;
        }
        if (!item.object({"if", "weight"})) {
            continue;
        }
        item.require("if");
        WeightedCondition result;
        result.condition = expression(item, "if");
        result.weight = item.number("weight", 1);
        if (result.condition) {
            found.append(result);
        }
    }
    return found;
}

QVector<FixStep> PackLoader::readSteps(const Cursor &at, const QVector<ExpressionPtr> &conditions)
{
    QVector<FixStep> found;
    for (const Cursor &item : at.items("steps")) {
        if (!item.object({"text", "command", "risk"})) {
            continue;
        }
        FixStep step;
        step.text = templates().sentence(item, "text", Presence::Required, conditions);
        step.command = item.text("command");
        if (!step.command.isEmpty()) {
            LocalizedText asText;
            asText.byLanguage.insert(QStringLiteral("en"), step.command);
            m_notes.texts.append({asText, item.child("command").place(), conditions});
        }
        step.risk = templates().sentence(item, "risk", Presence::Optional, conditions);
        found.append(step);
    }
    return found;
}

void PackLoader::readCauseTexts(const Cursor &at, CauseRule &cause)
{
    QVector<ExpressionPtr> conditions{cause.proof};
    for (const WeightedCondition &support : std::as_const(cause.supports)) {
        conditions.append(support.condition);
    }
    cause.title = templates().sentence(at, "title", Presence::Required, conditions);
    cause.sentence = templates().sentence(at, "sentence", Presence::Required, conditions);
    cause.why = templates().sentence(at, "why", Presence::Required, conditions);
    cause.impact = templates().sentence(at, "impact", Presence::Optional, {});
    cause.diagnosis = templates().sentence(at, "diagnosis", Presence::Optional, {});
    cause.steps = readSteps(at, conditions);
    cause.objects = templates().readObjects(at, conditions);
    cause.recoveries = templates().readRecoveryChoices(at, conditions);
    cause.repairs = templates().readRepairs(at, conditions);
}

void PackLoader::readCause(const Cursor &at)
{
    if (!at.object(kCauseKeys)) {
        return;
    }
    CauseRule result;
    result.id = id(at, "id", QStringLiteral("cause"), kKebab);
    result.component = component(at, "component");
    result.scope =
        at.oneOf("scope", {QStringLiteral("node"), QStringLiteral("cluster")}, QStringLiteral("node"))
            == QLatin1String("cluster")
        ? Scope::Cluster
        : Scope::Node;
    result.aliases = at.texts("aliases");
    result.messages = at.texts("messages");
    result.proof = expression(at, "proof");
    result.supports = readWeighted(at, "supports");
    result.contradicts = readWeighted(at, "contradicts");
    result.excludedBy = expression(at, "excludedBy");
    if (!result.proof && result.supports.isEmpty()) {
        at.error(QStringLiteral("needs \"proof\" or \"supports\": it can never be reported"));
    }
    if (result.proof && result.proof->kind == Expression::Kind::Always) {
        at.child("proof").error(QStringLiteral("\"true\" is not a valid proof"));
    }
    result.prior = at.number("prior", 0);
    if (result.prior > 1) {
        at.child("prior").error(QStringLiteral("must be from 0 to 1"));
    }
    result.settles = at.texts("settles");
    if (!result.settles.isEmpty() && (!result.proof || result.scope == Scope::Cluster)) {
        at.child("settles").error(QStringLiteral("needs a \"proof\" and the scope \"node\""));
    }

    result.explains = references(at, "explains", Reference::Kind::Explained);
    result.decidedBy = references(at, "decidedBy", Reference::Kind::Probe);
    at.require("steps");
    readCauseTexts(at, result);
    at.require("sources");
    result.sources = at.texts("sources");
    checkSources(at, result.sources);
    m_knowledge.m_causes.append(result);
}

void PackLoader::readCycle(const Cursor &at)
{
    if (!at.object({"id", "kind", "from", "to", "through", "if", "title", "text", "edgeWhy", "cut"})) {
        return;
    }
    const QString apparent = QStringLiteral("apparent");
    const QString real = QStringLiteral("real");
    CycleRule result;
    result.id = id(at, "id", QStringLiteral("cycle"), kKebab);
    at.require("kind");
    result.kind =
        at.oneOf("kind", {apparent, real}, apparent) == real ? CycleKind::Real : CycleKind::Apparent;
    result.from = component(at, "from");
    result.to = component(at, "to");
    result.through = references(at, "through", Reference::Kind::Component);
    at.require("if");
    result.condition = expression(at, "if");
    const QVector<ExpressionPtr> conditions{result.condition};
    result.title = templates().sentence(at, "title", Presence::Required, conditions);
    result.text = templates().sentence(at, "text", Presence::Required, conditions);
    result.edgeWhy = templates().sentence(at, "edgeWhy", Presence::Required, conditions);
    const bool isReal = result.kind == CycleKind::Real;
    result.cut =
        templates().sentence(at, "cut", isReal ? Presence::Required : Presence::Optional, conditions);
    if (!isReal && at.has("cut")) {
        at.child("cut").error(QStringLiteral("only allowed for a real circular dependency"));
    }
    m_knowledge.m_cycles.append(result);
}

void PackLoader::readQuestion(const Cursor &at)
{
    if (!at.object({"id", "order", "if", "ask", "reason", "confirms"})) {
        return;
    }
    Question result;
    result.id = id(at, "id", QStringLiteral("question"), kKebab);
    result.order = at.integer("order", 50, 0, 1'000);
    at.require("if");
    result.condition = expression(at, "if");
    result.ask = at.text("ask", Presence::Required);
    result.reason = templates().sentence(at, "reason", Presence::Required, {result.condition});
    result.confirms = references(at, "confirms", Reference::Kind::Cause);
    m_knowledge.m_questions.append(result);
}

} // namespace gordian
