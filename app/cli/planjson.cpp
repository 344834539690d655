// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/planjson.h"

#include "casefile/fixrunrecords.h"
#include "core/fixing/workaround.h"
#include "core/json.h"
#include "fix/transcript.h"
#include "remedy/changejson.h"
#include "remedy/changetext.h"
#include "report/visibletext.h"
#include "session/fixing/proposals.h"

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

QByteArray document(const char *schema, Json json)
{
    json["schema"] = schema;
    return indentedJson(json);
}

Json fixJson(const Fix &fix, const QString &language)
{
    return {{"fix", fix.id},
            {"node", fix.node},
            {"title", fix.title.in(language)},
            {"effect", fix.effect.in(language)},
            {"workaround", isWorkaround(fix)},
            {"risk", kRisks[int(fix.risk)]},
            {"downtimeSeconds", fix.downtimeSeconds},
            {"interrupts", fix.interrupts}};
}

Json stepJson(const PlannedAction &planned, const QString &language)
{
    const auto backup = [&](const BackedUpPath &place) {
        return Json{{"path", place.path}, {"before", place.digest}, {"after", digestAfter(planned)}};
    };
    Json json{{"text", planned.action.text.in(language)},
              {"risk", planned.action.risk.in(language)},
              {"irreversible", planned.action.isIrreversible},
              {"done", planned.isDone},
              {"check", planned.action.check},
              {"undo", rollbackTextOf(planned)},
              {"kept", jsonArray(planned.kept, backup)}};
    if (!planned.isDone) {
        json[planned.diff.isEmpty() ? "command" : "diff"] = changeOf(planned);
    }
    return json;
}

Json recoveryJson(const Plan &plan, const QString &language)
{
    const auto node = [&](const Participant &each) {
        return Json{{"name", each.name}, {"role", each.role.in(language)}};
    };
    const auto warning = [&](const LocalizedText &text) { return text.in(language); };
    const RecoveryTerms &terms = plan.recovery;
    return {{"nodes", jsonArray(plan.participants, node)},
            {"warnings", jsonArray(terms.warnings, warning)},
            {"script", terms.script},
            {"firstIrreversibleStep", terms.pointOfNoReturn < 0 ? Json() : Json(terms.pointOfNoReturn + 1)},
            {"consequence", terms.consequence.in(language)},
            {"confirmation", terms.confirmation}};
}

Json predictionsJson(const QStringList &findings, const Plan &plan, const QString &language)
{
    return jsonArray(findings, [&](const QString &finding) {
        return Json{{"finding", finding}, {"says", plan.says.value(finding).in(language)}};
    });
}

Json proposalJson(const Proposal &proposal, const QVector<SettingTable> &settings, const QString &language)
{
    const auto changeJson = [&](const Change &change) {
        Json json = changeToJson(change);
        json["title"] = titleOf(change).in(language);
        json["caution"] = cautionAbout(change, settings).in(language);
        return json;
    };
    return {{"fix", proposal.id},
            {"proposedAt", proposal.at.toString(Qt::ISODate)},
            {"expiresAt", proposal.expiresAt().toString(Qt::ISODate)},
            {"reason", visibleText(proposal.reason)},
            {"changes", jsonArray(proposal.changes, changeJson)}};
}

} // namespace

QByteArray offersJson(const Diagnosis &diagnosis, const QVector<Proposal> &proposals,
                      const QVector<SettingTable> &settings, const Phrases &phrases)
{
    Json all = Json::array();
    for (const CauseVerdict &cause : diagnosis.causes) {
        for (const Fix &fix : cause.fixes) {
            Json json = fixJson(fix, phrases.language());
            json["cause"] = cause.id;
            json["sentence"] = cause.sentence.in(phrases.language());
            all.push_back(json);
        }
    }
    // Apart from the fixes, so that a script that applies each of those applies no proposal.
    const auto proposed = [&](const Proposal &each) {
        return proposalJson(each, settings, phrases.language());
    };
    return escapeInvisible(
        document("gordian.fixes/1", {{"fixes", all}, {"proposals", jsonArray(proposals, proposed)}}));
}

QByteArray planJson(const Plan &plan, const Phrases &phrases)
{
    const QString language = phrases.language();
    Json json = fixJson(plan.fix, language);
    Json refusals = Json::array();
    for (const Refusal &refusal : plan.refusals) {
        Json each{{"code", kRefusalReasons[int(refusal.refusalReason)]}, {"text", phrases.refusal(refusal)}};
        if (refusal.action >= 0) {
            each["step"] = refusal.action + 1;
        }
        refusals.push_back(each);
    }
    const Verification &verification = plan.fix.verification;
    json["hash"] = hashOf(plan);
    json["allowed"] = plan.isAllowed();
    json["cause"] = plan.cause;
    json["address"] = plan.node.endpoint.display();
    json["steps"] =
        jsonArray(plan.actions, [&](const PlannedAction &each) { return stepJson(each, language); });
    json["refusals"] = refusals;
    json["verification"] = Json{{"command", verification.command},
                                {"says", verification.says.in(language)},
                                {"stableSeconds", verification.stableSeconds},
                                {"withinSeconds", verification.withinSeconds}};
    json["clears"] = predictionsJson(plan.clears, plan, language);
    json["stays"] = predictionsJson(plan.stays, plan, language);
    if (plan.isRecovery()) {
        json["recovery"] = recoveryJson(plan, language);
    }
    return document("gordian.plan/1", json);
}

QByteArray fixRunsJson(const QVector<FixRun> &fixRuns, const Phrases &phrases)
{
    Json all = Json::array();
    for (const FixRun &fixRun : fixRuns) {
        const Plan &plan = fixRun.plan;
        const QDateTime last = fixRun.entries.isEmpty() ? plan.at : fixRun.entries.last().at;
        all.push_back(Json{{"id", plan.id},
                           {"state", nameOf(fixRun.state)},
                           {"unfinished", fixRun.isUnfinished()},
                           {"damaged", fixRun.isDamaged()},
                           {"node", plan.node.name},
                           {"address", plan.node.endpoint.display()},
                           {"fix", plan.fix.id},
                           {"title", plan.fix.title.in(phrases.language())},
                           {"workaround", isWorkaround(plan.fix)},
                           {"cause", plan.cause},
                           {"by", plan.by},
                           {"planHash", hashOf(plan)},
                           {"plannedAt", plan.at.toUTC().toString(Qt::ISODateWithMs)},
                           {"changedAt", last.toUTC().toString(Qt::ISODateWithMs)}});
    }
    return document("gordian.applied-fixes/1", {{"appliedFixes", all}});
}

} // namespace gordian
