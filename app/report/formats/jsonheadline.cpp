// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/formats/jsonheadline.h"

#include "core/json.h"
#include "report/summary/componentstate.h"

namespace gordian {

Json headlineAsJson(const Narrative &reportedInfo)
{
    // Names never change: scripts read them. In enum order.
    static const char *const situations[] = {
        "nothing-asked", "not-reached", "not-recognized", "collecting",    "stopped", "cause",
        "not-known",     "warnings",    "harmless",       "nothing-found", "healthy", "inconclusive"};
    static const char *const steps[] = {"none", "fix", "steps", "ask", "try-again", "examine"};
    static_assert(std::size(situations) == size_t(Situation::Inconclusive) + 1);
    static_assert(std::size(steps) == size_t(NextStep::Kind::RunDiagnosis) + 1);

    const Headline &said = reportedInfo.headline;
    return {{"situation", situations[int(reportedInfo.situation)]},
            {"caveat", said.caveat},
            {"what", said.what},
            {"why", said.reason()},
            {"also", said.also},
            {"next",
             Json{{"kind", steps[int(said.next.kind)]},
                  {"text", said.next.text},
                  {"command", said.next.command}}}};
}

Json questionAsJson(const NextProbe &question, const CaseFormatter &words)
{
    return {
        {"node", question.node}, {"command", question.command}, {"reason", words.phrases().reason(question)}};
}

Json chainAsJson(const CauseVerdict &cause, const CaseFormatter &words)
{
    return jsonArray(chainLinks(words.input().diagnosis, cause), [&](const ChainLink &link) {
        return Json{{"node", link.node},
                    {"component", link.component},
                    {"says", words.in(link.says)},
                    {"probe", link.source.probe},
                    {"line", link.source.firstLine}};
    });
}

} // namespace gordian
