// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/planjson.h"

#include "casefile/fixrunrecords.h"
#include "fix/transcript.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <iterator>

namespace gordian {

namespace {

// Names never change: scripts read them. In enum order.
constexpr const char *kRefusalReasons[] = {
    "missing-program", "not-root",           "busy",         "no-such-file", "file-in-the-way",
    "not-readable",    "cannot-edit",        "check-failed", "was-failed",   "quorum",
    "nothing-to-do",   "last-control-plane", "other-node",   "exposed",      "quorum-unknown",
    "undeclared-path", "protected-setting"};
constexpr const char *kRisks[] = {"low", "moderate", "high"};
static_assert(std::size(kRefusalReasons) == static_cast<size_t>(RefusalReason::ProtectedSetting) + 1);
static_assert(std::size(kRisks) == static_cast<size_t>(FixRisk::High) + 1);

template <typename Code, size_t N> QString name(const char *const (&table)[N], Code code)
{
    return QLatin1String(table[static_cast<size_t>(code)]);
}

QByteArray document(const char *schema, QJsonObject json)
{
    json.insert(QStringLiteral("schema"), QLatin1String(schema));
    return QJsonDocument(json).toJson(QJsonDocument::Indented);
}

QJsonObject fixJson(const Fix &fix, const QString &language)
{
    return {{QStringLiteral("fix"), fix.id},
            {QStringLiteral("node"), fix.node},
            {QStringLiteral("title"), fix.title.in(language)},
            {QStringLiteral("effect"), fix.effect.in(language)},
            {QStringLiteral("risk"), name(kRisks, fix.risk)},
            {QStringLiteral("downtimeSeconds"), fix.downtimeSeconds},
            {QStringLiteral("interrupts"), QJsonArray::fromStringList(fix.interrupts)}};
}

QJsonObject stepJson(const PlannedAction &planned, const QString &language)
{
    QJsonArray kept;
    for (const BackedUpPath &place : planned.kept) {
        kept.append(QJsonObject{{QStringLiteral("path"), place.path},
                                {QStringLiteral("before"), place.digest},
                                {QStringLiteral("after"), digestAfter(planned)}});
    }
    QJsonObject json{{QStringLiteral("text"), planned.action.text.in(language)},
                     {QStringLiteral("risk"), planned.action.risk.in(language)},
                     {QStringLiteral("irreversible"), planned.action.isIrreversible},
                     {QStringLiteral("done"), planned.isDone},
                     {QStringLiteral("check"), planned.action.check},
                     {QStringLiteral("undo"), rollbackTextOf(planned)},
                     {QStringLiteral("kept"), kept}};
    if (!planned.isDone) {
        json.insert(planned.diff.isEmpty() ? QStringLiteral("command") : QStringLiteral("diff"),
                    changeOf(planned));
    }
    return json;
}

QJsonObject recoveryJson(const Plan &plan, const QString &language)
{
    QJsonArray nodes;
    for (const Participant &each : plan.participants) {
        nodes.append(QJsonObject{{QStringLiteral("name"), each.name},
                                 {QStringLiteral("role"), each.role.in(language)}});
    }
    const RecoveryTerms &terms = plan.recovery;
    QJsonArray warnings;
    for (const LocalizedText &warning : terms.warnings) {
        warnings.append(warning.in(language));
    }
    return {{QStringLiteral("nodes"), nodes},
            {QStringLiteral("warnings"), warnings},
            {QStringLiteral("script"), terms.script},
            {QStringLiteral("firstIrreversibleStep"),
             terms.pointOfNoReturn < 0 ? QJsonValue() : terms.pointOfNoReturn + 1},
            {QStringLiteral("consequence"), terms.consequence.in(language)},
            {QStringLiteral("confirmation"), terms.confirmation}};
}

QJsonArray predictionsJson(const QStringList &findings, const Plan &plan, const QString &language)
{
    QJsonArray all;
    for (const QString &finding : findings) {
        all.append(QJsonObject{{QStringLiteral("finding"), finding},
                               {QStringLiteral("says"), plan.says.value(finding).in(language)}});
    }
    return all;
}

} // namespace

QByteArray offersJson(const Diagnosis &diagnosis, const Phrases &phrases)
{
    QJsonArray all;
    for (const CauseVerdict &cause : diagnosis.causes) {
        for (const Fix &fix : cause.fixes) {
            QJsonObject json = fixJson(fix, phrases.language());
            json.insert(QStringLiteral("cause"), cause.id);
            json.insert(QStringLiteral("sentence"), cause.sentence.in(phrases.language()));
            all.append(json);
        }
    }
    return document("gordian.fixes/1", {{QStringLiteral("fixes"), all}});
}

QByteArray planJson(const Plan &plan, const Phrases &phrases)
{
    const QString language = phrases.language();
    QJsonObject json = fixJson(plan.fix, language);
    QJsonArray steps;
    for (const PlannedAction &planned : plan.actions) {
        steps.append(stepJson(planned, language));
    }
    QJsonArray refusals;
    for (const Refusal &refusal : plan.refusals) {
        QJsonObject each{{QStringLiteral("code"), name(kRefusalReasons, refusal.refusalReason)},
                         {QStringLiteral("text"), phrases.refusal(refusal)}};
        if (refusal.action >= 0) {
            each.insert(QStringLiteral("step"), refusal.action + 1);
        }
        refusals.append(each);
    }
    const Verification &verification = plan.fix.verification;
    json.insert(QStringLiteral("hash"), hashOf(plan));
    json.insert(QStringLiteral("allowed"), plan.isAllowed());
    json.insert(QStringLiteral("cause"), plan.cause);
    json.insert(QStringLiteral("address"), plan.node.endpoint.display());
    json.insert(QStringLiteral("steps"), steps);
    json.insert(QStringLiteral("refusals"), refusals);
    json.insert(QStringLiteral("verification"),
                QJsonObject{{QStringLiteral("command"), verification.command},
                            {QStringLiteral("says"), verification.says.in(language)},
                            {QStringLiteral("stableSeconds"), verification.stableSeconds},
                            {QStringLiteral("withinSeconds"), verification.withinSeconds}});
    json.insert(QStringLiteral("clears"), predictionsJson(plan.clears, plan, language));
    json.insert(QStringLiteral("stays"), predictionsJson(plan.stays, plan, language));
    if (plan.isRecovery()) {
        json.insert(QStringLiteral("recovery"), recoveryJson(plan, language));
    }
    return document("gordian.plan/1", json);
}

QByteArray fixRunsJson(const QVector<FixRun> &fixRuns, const Phrases &phrases)
{
    QJsonArray all;
    for (const FixRun &fixRun : fixRuns) {
        const Plan &plan = fixRun.plan;
        const QDateTime last = fixRun.entries.isEmpty() ? plan.at : fixRun.entries.last().at;
        all.append(QJsonObject{{QStringLiteral("id"), plan.id},
                               {QStringLiteral("state"), nameOf(fixRun.state)},
                               {QStringLiteral("unfinished"), fixRun.isUnfinished()},
                               {QStringLiteral("node"), plan.node.name},
                               {QStringLiteral("address"), plan.node.endpoint.display()},
                               {QStringLiteral("fix"), plan.fix.id},
                               {QStringLiteral("title"), plan.fix.title.in(phrases.language())},
                               {QStringLiteral("cause"), plan.cause},
                               {QStringLiteral("by"), plan.by},
                               {QStringLiteral("planHash"), hashOf(plan)},
                               {QStringLiteral("plannedAt"), plan.at.toUTC().toString(Qt::ISODateWithMs)},
                               {QStringLiteral("changedAt"), last.toUTC().toString(Qt::ISODateWithMs)}});
    }
    return document("gordian.applied-fixes/1", {{QStringLiteral("appliedFixes"), all}});
}

} // namespace gordian
