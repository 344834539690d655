// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/formats/jsonnetwork.h"

#include "report/formats/jsonvalues.h"
#include "report/reportcontext.h"
#include "report/summary/networksummary.h"

namespace gordian {

namespace {

Json hopAsJson(const NetworkHop &hop)
{
    Json json{{"kind", networkCode(hop.kind)}, {"state", networkCode(hop.state)}};
    insertIf(json, "node", hop.node);
    insertIf(json, "name", hop.name);
    insertIf(json, "detail", hop.detail);
    if (hop.packets) {
        json["packets"] = *hop.packets;
    }
    return json;
}

Json dropAsJson(const NetworkDrop &drop, const Phrases &phrases)
{
    Json json{{"kind", networkCode(drop.kind)}, {"node", drop.node}, {"reply", drop.reply}};
    insertIf(json, "location", drop.location);
    insertIf(json, "evidence", shownEvidence(drop, phrases));
    if (!drop.isQuotation) {
        json["computed"] = true;
    }
    if (drop.counter) {
        json["counter"] = Json{
            {"before", drop.counter->before}, {"after", drop.counter->after}, {"idle", drop.counter->idle}};
    }
    return json;
}

Json networkTestAsJson(const NetworkTest &test, const Phrases &phrases)
{
    Json json{{"kind", networkCode(test.kind)}, {"from", test.from}, {"outcome", networkCode(test.outcome)}};
    insertIf(json, "to", test.to);
    insertIf(json, "target", test.target);
    insertIf(json, "protocol", test.protocol);
    if (test.port > 0) {
        json["port"] = test.port;
    }
    if (test.reason != NetworkTest::Reason::None) {
        json["reason"] = networkCode(test.reason);
    }
    if (test.microseconds) {
        json["microseconds"] = *test.microseconds;
    }
    if (test.drop) {
        json["drop"] = dropAsJson(*test.drop, phrases);
        json["path"] = jsonArray(test.path, hopAsJson);
    }
    return json;
}

} // namespace

Json networkAsJson(const ReportContext &context)
{
    const NetworkResults results = networkResults(context.investigated());
    if (results.tests.isEmpty()) {
        return {};
    }
    const auto asJson = [&](const NetworkTest &test) { return networkTestAsJson(test, context.phrases); };
    return {{"time", timePoint(results.testedAt)},
            {"milliseconds", results.milliseconds},
            {"summary", summarizeNetwork(results, context.words).totals},
            {"tests", jsonArray(results.tests, asJson)}};
}

} // namespace gordian
