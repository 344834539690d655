// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/formats/jsonfixrun.h"

#include "casefile/fixrunrecords.h"
#include "report/formats/jsonvalues.h"
#include "report/summary/fixruntranscript.h"

namespace gordian {

namespace {

QJsonObject fixRunStep(const FixRunStep &step, const ReportContext &context)
{
    const auto place = [](const ChangedPath &p) {
        return QJsonObject{{QStringLiteral("path"), p.path},
                           {QStringLiteral("before"), p.before},
                           {QStringLiteral("after"), p.after}};
    };
    QJsonObject json{{QStringLiteral("text"), context.in(step.text)},
                     {QStringLiteral("state"), nameOf(step.state)},
                     {QStringLiteral("places"), array(step.places, place)}};
    insertIf(json, step.isDiff ? "diff" : "command", step.change);
    insertIf(json, "undo", step.undo);
    insertIf(json, "began", timePoint(step.began));
    insertIf(json, "ended", timePoint(step.ended));
    insertIf(json, "undone", timePoint(step.rolledBack));
    insertIf(json, "trouble", step.trouble);
    return json;
}

QJsonObject fixRunEvent(const FixRunEvent &event)
{
    QJsonObject json{{QStringLiteral("at"), timePoint(event.at)},
                     {QStringLiteral("what"), nameOf(event.what)}};
    insertIf(json, "detail", event.detail);
    if (event.step >= 0) {
        json.insert(QStringLiteral("step"), event.step + 1);
    }
    return json;
}

} // namespace

QJsonObject fixRunAsJson(const FixRunRecord &record, const ReportContext &context)
{
    const auto predicted = [&](const Prediction &f) {
        return QJsonObject{{QStringLiteral("finding"), f.finding},
                           {QStringLiteral("says"), context.in(f.says)}};
    };
    QJsonObject json{{QStringLiteral("id"), record.id},
                     {QStringLiteral("node"), record.node},
                     {QStringLiteral("address"), record.address},
                     {QStringLiteral("by"), record.by},
                     {QStringLiteral("account"), record.account},
                     {QStringLiteral("cause"), record.cause},
                     {QStringLiteral("fix"), record.fix},
                     {QStringLiteral("title"), context.in(record.title)},
                     {QStringLiteral("planHash"), record.planHash},
                     {QStringLiteral("state"), nameOf(record.state)},
                     {QStringLiteral("plannedAt"), timePoint(record.plannedAt)},
                     {QStringLiteral("steps"),
                      array(record.steps, [&](const FixRunStep &s) { return fixRunStep(s, context); })},
                     {QStringLiteral("verification"), record.verificationCommand},
                     {QStringLiteral("clears"), array(record.clears, predicted)},
                     {QStringLiteral("stays"), array(record.stays, predicted)},
                     {QStringLiteral("events"), array(record.events, fixRunEvent)}};
    if (record.state == FixRunState::Applied) {
        const PredictionResults clearing = checkPredictions(record.clears, context.diagnosis());
        json.insert(QStringLiteral("cleared"), array(clearing.cleared, predicted));
        json.insert(QStringLiteral("notCleared"), array(clearing.left + clearing.unchecked, predicted));
    }
    return json;
}

} // namespace gordian
