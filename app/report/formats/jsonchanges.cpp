// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/formats/jsonchanges.h"

#include "core/lists.h"
#include "report/changes/changesummary.h"
#include "report/changes/workbench.h"
#include "report/document/documentparts.h"
#include "report/formats/jsonvalues.h"
#include "report/visibletext.h"

namespace gordian {

Json changesAsJson(const ReportContext &context)
{
    // In enum order.
    constexpr std::array kRelevances{"cause", "related", "pending", "unrelated", "ruled-out"};
    constexpr std::array kReferences{"baseline",  "revision", "peers",    "copy",
                                     "next-boot", "defaults", "timestamp"};
    const ChangeSummary summary = reportedChanges(context.words);
    if (summary.headline.isEmpty()) {
        return {};
    }
    const auto item = [&](const ReportedChange &shown) {
        const AssessedChange &change = shown.first;
        Json json{{"ids", shown.ids},
                  {"nodes", change.node.isEmpty() ? QStringList() : shown.nodes},
                  {"relevance", kRelevances.at(std::size_t(change.relevance))},
                  {"reference", kReferences.at(std::size_t(change.reference))},
                  {"label", change.label},
                  {"kind", nameOf(change.object.kind)},
                  {"before", change.before},
                  {"after", change.after}};
        insertIf(json, "cause", shown.cause);
        insertIf(json, "noRevert", shown.cause.isEmpty() ? QString() : shown.obstacle);
        insertIf(json, "readBy", change.reader);
        insertIf(json, "madeByFix", change.fix);
        insertIf(json, "fixRun", change.fixRun);
        if (change.hasPassedCheck) {
            json["passedHealthyCheck"] = true;
        }
        return json;
    };
    const ChangeAssessment &changes = context.diagnosis().stateChanges;
    const QVector<ReportedChange> all = summary.unfolded();
    const bool isWhole = context.options.appendix || context.options.embedCase;
    Json json{{"count", all.size()},
              {"items", jsonArray(all.mid(0, isWhole ? kChangesInAppendix : kChangesOnPage), item)},
              {"isComplete", summary.notCompared.isEmpty()}};
    insertIf(json, "baseline", changes.baselineTime.isValid() ? timePoint(changes.baselineTime) : QString());
    return json;
}

Json workbenchAsJson(const ReportContext &context, const Narrative &narrative)
{
    const Workbench bench = workbenchOf(workbenchSubject(narrative, context.words), context.words);
    const auto row = [](const DigestRow &each) {
        Json json{{"message", visibleLine(each.message)},
                  {"count", each.count},
                  {"probe", each.source.probe},
                  {"line", each.source.firstLine}};
        if (each.novelty != Novelty::Unknown) {
            json["isNew"] = each.novelty == Novelty::New;
        }
        return json;
    };
    return bench.subject.id.isEmpty()
        ? Json()
        : Json{{"node", bench.subject.node},
               {"component", bench.subject.component},
               {"log", jsonArray(bench.notableRows().mid(0, kLogRowsInReport), row)},
               {"runbooks", mapped(bench.runbooks, &RelatedRunbook::cause)}};
}

} // namespace gordian
