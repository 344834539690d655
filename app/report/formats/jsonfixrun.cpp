// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/formats/jsonfixrun.h"

#include "casefile/fixrunrecords.h"
#include "report/formats/jsonvalues.h"
#include "report/summary/fixruntranscript.h"

namespace gordian {

namespace {

Json fixRunStep(const FixRunStep &step, const ReportContext &context)
{
    const auto place = [](const ChangedPath &p) {
        return Json{{"path", p.path}, {"before", p.before}, {"after", p.after}};
    };
    Json json{{"text", context.in(step.text)},
              {"state", nameOf(step.state)},
              {"places", jsonArray(step.places, place)}};
    insertIf(json, step.isDiff ? "diff" : "command", step.change);
    insertIf(json, "undo", step.undo);
    insertIf(json, "began", timePoint(step.began));
    insertIf(json, "ended", timePoint(step.ended));
    insertIf(json, "undone", timePoint(step.rolledBack));
    insertIf(json, "trouble", step.trouble);
    return json;
}

Json fixRunEvent(const FixRunEvent &event)
{
    Json json{{"at", timePoint(event.at)}, {"what", nameOf(event.what)}};
    insertIf(json, "detail", event.detail);
    if (event.step >= 0) {
        json["step"] = event.step + 1;
    }
    return json;
}

} // namespace

Json fixRunAsJson(const FixRunRecord &record, const ReportContext &context)
{
    const auto predicted = [&](const Prediction &f) {
        return Json{{"finding", f.finding}, {"says", context.in(f.says)}};
    };
    Json json{{"id", record.id},
              {"node", record.node},
              {"address", record.address},
              {"by", record.by},
              {"account", record.account},
              {"cause", record.cause},
              {"fix", record.fix},
              {"title", context.in(record.title)},
              {"planHash", record.planHash},
              {"state", nameOf(record.state)},
              {"plannedAt", timePoint(record.plannedAt)},
              {"steps", jsonArray(record.steps, [&](const FixRunStep &s) { return fixRunStep(s, context); })},
              {"verification", record.verificationCommand},
              {"clears", jsonArray(record.clears, predicted)},
              {"stays", jsonArray(record.stays, predicted)},
              {"events", jsonArray(record.events, fixRunEvent)}};
    if (record.state == FixRunState::Applied) {
        const PredictionResults clearing = checkPredictions(record.clears, context.diagnosis());
        json["cleared"] = jsonArray(clearing.cleared, predicted);
        json["notCleared"] = jsonArray(clearing.left + clearing.unchecked, predicted);
    }
    return json;
}

} // namespace gordian
