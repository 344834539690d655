// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/formats/jsonnetwork.h"

#include "report/formats/jsonvalues.h"
#include "report/reportcontext.h"
#include "report/summary/networksummary.h"

namespace gordian {

namespace {

QJsonObject hopAsJson(const NetworkHop &hop)
{
    QJsonObject json{{QStringLiteral("kind"), networkCode(hop.kind)},
                     {QStringLiteral("state"), networkCode(hop.state)}};
    insertIf(json, "node", hop.node);
    insertIf(json, "name", hop.name);
    insertIf(json, "detail", hop.detail);
    if (hop.packets) {
        json.insert(u"packets", *hop.packets);
    }
    return json;
}

QJsonObject dropAsJson(const NetworkDrop &drop, const Phrases &phrases)
{
    QJsonObject json{{QStringLiteral("kind"), networkCode(drop.kind)},
                     {QStringLiteral("node"), drop.node},
                     {QStringLiteral("reply"), drop.reply}};
    insertIf(json, "location", drop.location);
    insertIf(json, "evidence", shownEvidence(drop, phrases));
    if (!drop.isQuotation) {
        json.insert(u"computed", true);
    }
    if (drop.counter) {
        json.insert(u"counter",
                    QJsonObject{{QStringLiteral("before"), drop.counter->before},
                                {QStringLiteral("after"), drop.counter->after},
                                {QStringLiteral("idle"), drop.counter->idle}});
    }
    return json;
}

QJsonObject networkTestAsJson(const NetworkTest &test, const Phrases &phrases)
{
    QJsonObject json{{QStringLiteral("kind"), networkCode(test.kind)},
                     {QStringLiteral("from"), test.from},
                     {QStringLiteral("outcome"), networkCode(test.outcome)}};
    insertIf(json, "to", test.to);
    insertIf(json, "target", test.target);
    insertIf(json, "protocol", test.protocol);
    if (test.port > 0) {
        json.insert(u"port", test.port);
    }
    if (test.reason != NetworkTest::Reason::None) {
        json.insert(u"reason", networkCode(test.reason));
    }
    if (test.microseconds) {
        json.insert(u"microseconds", *test.microseconds);
    }
    if (test.drop) {
        json.insert(u"drop", dropAsJson(*test.drop, phrases));
        json.insert(u"path", array(test.path, hopAsJson));
    }
    return json;
}

} // namespace

QJsonObject networkAsJson(const ReportContext &context)
{
    const NetworkResults results = networkResults(context.investigated());
    if (results.tests.isEmpty()) {
        return {};
    }
    const auto asJson = [&](const NetworkTest &test) { return networkTestAsJson(test, context.phrases); };
    return {{QStringLiteral("time"), timePoint(results.testedAt)},
            {QStringLiteral("milliseconds"), results.milliseconds},
            {QStringLiteral("summary"), summarizeNetwork(results, context.words).totals},
            {QStringLiteral("tests"), array(results.tests, asJson)}};
}

} // namespace gordian
