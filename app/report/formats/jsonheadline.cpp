// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/formats/jsonheadline.h"

#include "report/summary/componentstate.h"

namespace gordian {

QJsonObject headlineAsJson(const Narrative &reportedInfo)
{
    // Names never change: scripts read them. In enum order.
    static const char *const situations[] = {
        "nothing-asked", "not-reached", "not-recognized", "collecting",    "stopped", "cause",
        "not-known",     "warnings",    "harmless",       "nothing-found", "healthy", "inconclusive"};
    static const char *const steps[] = {"none", "fix", "steps", "ask", "try-again", "examine"};
    static_assert(std::size(situations) == size_t(Situation::Inconclusive) + 1);
    static_assert(std::size(steps) == size_t(NextStep::Kind::RunDiagnosis) + 1);

    const Headline &said = reportedInfo.headline;
    return {{QStringLiteral("situation"), QLatin1String(situations[int(reportedInfo.situation)])},
            {QStringLiteral("caveat"), said.caveat},
            {QStringLiteral("what"), said.what},
            {QStringLiteral("why"), said.reason()},
            {QStringLiteral("also"), said.also},
            {QStringLiteral("next"),
             QJsonObject{{QStringLiteral("kind"), QLatin1String(steps[int(said.next.kind)])},
                         {QStringLiteral("text"), said.next.text},
                         {QStringLiteral("command"), said.next.command}}}};
}

QJsonObject questionAsJson(const NextProbe &question, const CaseFormatter &words)
{
    return {{QStringLiteral("node"), question.node},
            {QStringLiteral("command"), question.command},
            {QStringLiteral("reason"), words.phrases().reason(question)}};
}

QJsonArray chainAsJson(const CauseVerdict &cause, const CaseFormatter &words)
{
    QJsonArray links;
    for (const ChainLink &link : chainLinks(words.input().diagnosis, cause)) {
        links.append(QJsonObject{{QStringLiteral("node"), link.node},
                                 {QStringLiteral("component"), link.component},
                                 {QStringLiteral("says"), words.in(link.says)},
                                 {QStringLiteral("probe"), link.source.probe},
                                 {QStringLiteral("line"), link.source.firstLine}});
    }
    return links;
}

} // namespace gordian
