// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "core/fixing/revision.h"
#include "core/fixing/workaround.h"
#include "core/lists.h"
#include "remedy/changejson.h"
#include "report/report.h"

#include "casefile/casestore.h"
#include "casefile/codenames.h"
#include "core/computedoutput.h"
#include "core/productversion.h"
#include "report/changes/comparison.h"
#include "report/document/document.h"
#include "report/document/preflightreport.h"
#include "report/formats/jsonchanges.h"
#include "report/formats/jsonfilter.h"
#include "report/formats/jsonfixrun.h"
#include "report/formats/jsonheadline.h"
#include "report/formats/jsonnetwork.h"
#include "report/formats/jsonvalues.h"
#include "report/opinion/modelanswer.h"
#include "report/reportcontext.h"
#include "report/summary/anonymizationnote.h"
#include "report/summary/componentstate.h"
#include "report/summary/manualsteps.h"
#include "report/summary/postmortem.h"
#include "report/summary/preflightsummary.h"
#include "report/summary/relatedrunbooks.h"
#include "report/visibletext.h"

namespace gordian {

namespace {

// Scripts read these names: list every change in the changelog. In enum order.
const char *const kHealthCodes[] = {"healthy", "degraded", "failed", "blocked", "unknown"};
const char *const kEdgeKinds[] = {"needs", "apparent", "circular", "reports"};
const char *const kCycleKinds[] = {"apparent", "real"};
const char *const kPrecedenceCodes[] = {
    "", "surer", "not-a-consequence", "explains-more", "more-evidence", "deeper", "order"};
const char *const kConfidenceCodes[] = {"confirmed", "likely", "possible"};
const char *const kDismissalCodes[] = {"excluded", "disproved", "outweighed", "explains-nothing",
                                       "covered",  "settled",   "resolved"};
const char *const kReasonCodes[] = {"",
                                    "not-collected",
                                    "not-permitted",
                                    "command-missing",
                                    "timed-out",
                                    "not-applicable",
                                    "not-understood",
                                    "node-not-reached",
                                    "changeable",
                                    "read-too-long",
                                    "too-much",
                                    "limit-reached",
                                    "command-failed"};
const char *const kOverallCodes[] = {"nothing-examined", "nothing-wrong", "partly-examined-nothing-wrong",
                                     "warnings", "failures"};
const char *const kKinds[] = {"started",        "stopped",         "restarted", "killed",   "first-error",
                              "config-changed", "certificate-end", "boot",      "collected"};
const char *const kBasisCodes[] = {"inferred", "logged", "observed"};

template <typename Code, size_t N> QString name(const char *const (&table)[N], Code code)
{
    return QLatin1String(table[static_cast<size_t>(code)]);
}

Json evidence(const Evidence &piece)
{
    Json json{{"node", piece.source.node},         {"probe", piece.source.probe},
              {"command", piece.command},          {"firstLine", piece.source.firstLine},
              {"lastLine", piece.source.lastLine}, {"lines", piece.lines},
              {"occurrences", piece.occurrences},  {"basis", name(kBasisCodes, piece.basis)}};
    if (isComputed(piece.source.probe)) {
        json["computed"] = true;
    }
    insertIf(json, "section", piece.source.section);
    insertIf(json, "time", piece.time.isValid() ? timePoint(piece.time) : QString());
    return json;
}

void addObjectGaps(Json &coverage, const WorkloadCoverage &objects)
{
    for (const QString &resource : objects.unread) {
        Json list{{"resource", resource}};
        if (const ListFailure *why = findBy(objects.listFailures, resource, &ListFailure::resource)) {
            list["error"] = why->message;
            list["unexpectedReply"] = why->isUnexpectedReply;
        }
        coverage["unreadLists"].push_back(list);
    }
    for (const auto &[kind, count] : objects.uncheckedKinds.asKeyValueRange()) {
        coverage["uncheckedKinds"].push_back({{"kind", kind}, {"count", count}});
    }
}

class JsonWriter {
public:
    explicit JsonWriter(const ReportContext &context) : m_context(context) { }

    Json report(const Narrative &reportedInfo) const
    {
        const Case &investigated = m_context.investigated();
        const Diagnosis &diagnosis = m_context.diagnosis();
        return {{"schema", "gordian.report/2"},
                {"gordian", productVersion()},
                {"language", m_context.phrases.language()},
                {"id", investigated.id},
                {"title", investigated.title},
                {"createdAt", timePoint(investigated.createdAt)},
                {"unfinished", investigated.unfinished},
                {"overall", name(kOverallCodes, overallResult(diagnosis))},
                {"verdict", inOneLine(reportedInfo.headline)},
                {"headline", headlineAsJson(reportedInfo)},
                {"nodes", jsonArray(investigated.nodes, [&](const NodeRecord &r) { return node(r); })},
                {"causes", causes(std::not_fn(&CauseVerdict::isOtherIssue))},
                {"otherIssues", causes(&CauseVerdict::isOtherIssue)},
                {"dismissed",
                 jsonArray(diagnosis.dismissed, [&](const DismissedCause &c) { return dismissed(c); })},
                {"next",
                 jsonArray(diagnosis.next,
                           [&](const NextProbe &q) { return questionAsJson(q, m_context.words); })},
                {"unexplained", unexplained()},
                {"findings", jsonArray(diagnosis.findings, [&](const Finding &f) { return finding(f); })},
                {"components", components()},
                {"edges", jsonArray(diagnosis.edges, [&](const GraphEdge &e) { return edge(e); })},
                {"cycles", jsonArray(diagnosis.cycles, [&](const CycleExplanation &c) { return cycle(c); })},
                {"healthyChecks",
                 jsonArray(diagnosis.healthyChecks, [&](const HealthyCheck &a) { return healthyCheck(a); })},
                {"timeline", jsonArray(diagnosis.timeline, [&](const TimelineEvent &e) { return event(e); })},
                {"coverage", coverage(diagnosis.coverage, reportedInfo)},
                {"appliedFixes",
                 jsonArray(investigated.fixRuns,
                           [&](const FixRunRecord &m) { return fixRunAsJson(m, m_context); })},
                {"runs", jsonArray(investigated.artifacts, [&](const Artifact &a) { return run(a); })}};
    }

private:
    Json node(const NodeRecord &record) const
    {
        Json json{{"id", record.node.id},
                  {"name", record.node.name},
                  {"address", record.node.endpoint.display()},
                  {"role", codeName(record.node.role)},
                  {"state", codeName(record.state)},
                  {"privilege", codeName(record.privilege)},
                  {"account", record.account}};
        if (record.clockOffsetMs) {
            json["clockOffsetMs"] = *record.clockOffsetMs;
        }
        if (record.failure) {
            const Phrases::Explanation why = m_context.phrases.failure(*record.failure);
            json["failure"] = Json{
                {"layer", codeName(record.failure->layer)}, {"title", why.title}, {"advice", why.advice}};
        }
        return json;
    }

    Json cause(const CauseVerdict &cause) const
    {
        const auto step = [&](const FixStep &s) {
            Json json{{"text", m_context.in(s.text)}};
            insertIf(json, "command", s.command);
            insertIf(json, "risk", m_context.in(s.risk));
            return json;
        };
        Json json{{"id", cause.id},
                  {"node", cause.node},
                  {"component", cause.component},
                  {"confidence", name(kConfidenceCodes, cause.confidence)},
                  {"weight", cause.weight},
                  {"title", m_context.in(cause.title)},
                  {"sentence", m_context.in(cause.sentence)},
                  {"why", m_context.in(cause.why)},
                  {"proof", jsonArray(cause.proof, evidence)},
                  {"supports", jsonArray(cause.supports, evidence)},
                  {"contradicts", jsonArray(cause.contradicts, evidence)},
                  {"explains", cause.explains},
                  {"chain", chainAsJson(cause, m_context.words)},
                  {"silences", cause.silences},
                  {"decidedBy", cause.decidedBy},
                  {"steps", jsonArray(manualSteps(cause, m_context.investigated(), m_context.phrases), step)},
                  {"sources", cause.sources}};
        const CauseRule *rule = m_context.words.input().knowledge.cause(cause.id);
        json["aliases"] = rule ? rule->aliases : QStringList();
        insertIf(json, "outrankedBy", name(kPrecedenceCodes, cause.outrankedBy));
        addFault(json, cause.fault);
        if (!cause.advertisedRecovery().isEmpty()) {
            json["fix"] = {{"kind", "recovery"}, {"id", cause.recovery}};
        } else if (!cause.advertisedFixes().isEmpty()) {
            QStringList nodes = mapped(cause.partsOf(cause.fixes.first()), &Fix::node);
            nodes.removeDuplicates();
            json["fix"] = {{"kind", "fix"},
                           {"id", cause.fixes.first().id},
                           {"nodes", nodes},
                           {"revisions", cause.fixes.first().revisions},
                           {"tested", !isUntested(cause.fixes.first())},
                           {"workaround", isWorkaround(cause.fixes.first())}};
            if (!cause.fixes.first().changes.isEmpty()) {
                json["fix"]["changes"] = jsonArray(cause.fixes.first().changes, briefChange);
            }
        }
        if (cause.editor) {
            json["editor"] = {{"object", briefChange(cause.editor->draft)},
                              {"candidates", jsonArray(cause.editor->candidates, briefChange)}};
        }
        return json;
    }

    /// The text of a whole file is evidence, which the report has in its own place.
    static Json briefChange(Change change)
    {
        if (change.object.kind == ObjectKind::File) {
            change.current.clear();
            change.value.clear();
        }
        return changeToJson(change);
    }

    static void addFault(Json &cause, const Fault &fault)
    {
        if (!fault.object.name.isEmpty()) {
            cause["object"] = {{"kind", nameOf(fault.object.kind)}, {"name", fault.object.name}};
            insertIf(cause["object"], "in", fault.object.in);
        }
        insertIf(cause, "actual", fault.actual);
        insertIf(cause, "expected", fault.expected);
        insertIf(cause, "expectedFrom", fault.expectedFrom);
        insertIf(cause, "error", fault.error);
        insertIf(cause, "related", fault.related);
    }

    Json causes(const std::function<bool(const CauseVerdict &)> &isWanted) const
    {
        QVector<CauseVerdict> wanted = m_context.diagnosis().causes;
        wanted.removeIf(std::not_fn(isWanted));
        return jsonArray(wanted, [&](const CauseVerdict &each) { return cause(each); });
    }

    Json unexplained() const
    {
        QStringList left;
        const QVector<const Finding *> findings = m_context.unexplained();
        for (const Finding *finding : findings) {
            left += findingKey(*finding);
        }
        return left;
    }

    Json dismissed(const DismissedCause &cause) const
    {
        Json json{{"id", cause.id},
                  {"node", cause.node},
                  {"component", cause.component},
                  {"why", name(kDismissalCodes, cause.why)},
                  {"title", m_context.in(cause.title)},
                  {"supports", jsonArray(cause.supports, evidence)},
                  {"against", jsonArray(cause.against, evidence)}};
        insertIf(json, "by", cause.by);
        return json;
    }

    Json finding(const Finding &finding) const
    {
        Json json{{"id", finding.id},
                  {"node", finding.node},
                  {"component", finding.component},
                  {"health", name(kHealthCodes, finding.health)},
                  {"title", m_context.in(finding.title)},
                  {"says", m_context.in(finding.says)},
                  {"evidence", jsonArray(finding.evidence, evidence)}};
        insertIf(json, "reason", name(kReasonCodes, finding.reason));
        return json;
    }

    Json components() const
    {
        static const char *const states[] = {"root-cause", "suspected",   "down",   "degraded",
                                             "blocked",    "not-checked", "healthy"};
        static_assert(std::size(states) == size_t(ComponentState::Healthy) + 1);
        Json all = Json::array();
        for (const ComponentCard &card : componentCards(m_context.diagnosis(), m_context.phrases)) {
            Json json = vertex(m_context.diagnosis().vertices.at(std::ssize(all)));
            json["state"] = states[int(card.state)];
            all.push_back(std::move(json));
        }
        return all;
    }

    Json vertex(const GraphVertex &vertex) const
    {
        Json json{{"id", vertex.id},
                  {"node", vertex.node},
                  {"component", vertex.component},
                  {"name", m_context.in(vertex.name)},
                  {"health", name(kHealthCodes, vertex.health)},
                  {"causes", vertex.causes}};
        insertIf(json, "reason", name(kReasonCodes, vertex.reason));
        insertIf(json, "blockedBy", vertex.blockedBy);
        return json;
    }

    Json edge(const GraphEdge &edge) const
    {
        return {{"from", edge.from},
                {"to", edge.to},
                {"kind", name(kEdgeKinds, edge.kind)},
                {"why", m_context.in(edge.why)}};
    }

    Json cycle(const CycleExplanation &cycle) const
    {
        Json json{{"id", cycle.id},
                  {"node", cycle.node},
                  {"kind", name(kCycleKinds, cycle.kind)},
                  {"components", cycle.vertices},
                  {"title", m_context.in(cycle.title)},
                  {"text", m_context.in(cycle.text)},
                  {"evidence", jsonArray(cycle.evidence, evidence)}};
        insertIf(json, "cut", m_context.in(cycle.cut));
        return json;
    }

    Json healthyCheck(const HealthyCheck &healthyCheck) const
    {
        return {{"node", healthyCheck.node},
                {"component", healthyCheck.component},
                {"text", m_context.in(healthyCheck.text)},
                {"evidence", jsonArray(healthyCheck.evidence, evidence)}};
    }

    Json event(const TimelineEvent &event) const
    {
        Json json{{"time", timePoint(event.time)},
                  {"node", event.node},
                  {"component", event.component},
                  {"kind", name(kKinds, event.kind)}};
        insertIf(json, "subject", event.subject);
        insertIf(json, "line", event.line);
        if (event.attempt >= 0) {
            json["attempt"] = event.attempt;
        }
        return json;
    }

    Json coverage(const Coverage &coverage, const Narrative &reportedInfo) const
    {
        const auto gap = [](const CoverageGap &g) {
            Json json{{"node", g.node},
                      {"probe", g.probe},
                      {"reason", name(kReasonCodes, g.reason)},
                      {"couldChangeVerdict", g.couldChangeVerdict}};
            insertIf(json, "place", g.place);
            return json;
        };
        Json json{{"nodes", coverage.nodes},
                  {"nodesExamined", coverage.nodesDiagnosed},
                  {"checks", coverage.checks},
                  {"checksAnswered", coverage.checksEvaluated},
                  {"gaps", jsonArray(coverage.gaps, gap)},
                  {"notChecked", reportedInfo.notChecked}};
        if (const auto &objects = m_context.diagnosis().workloads) {
            addObjectGaps(json, *objects);
        }
        if (const QStringList sudoers = m_context.requiredSudoers(); !sudoers.isEmpty()) {
            json["sudoers"] = sudoers;
        }
        return json;
    }

    Json run(const Artifact &artifact) const
    {
        Json json{{"node", artifact.node},           {"probe", artifact.probe},
                  {"command", artifact.command},     {"state", codeName(artifact.state)},
                  {"exitCode", artifact.exitCode},   {"milliseconds", artifact.milliseconds},
                  {"bytes", artifact.output.size()}, {"truncated", artifact.truncated}};
        if (isComputed(artifact.probe)) {
            json["command"] = QString();
            json["computed"] = true;
        }
        insertIf(json, "note", artifact.note);
        return json;
    }

    const ReportContext &m_context;
};

} // namespace

QByteArray renderJson(const ReportInput &input, const ReportOptions &options)
{
    const ReportContext context(input, options);
    Narrative narrative = narrate(input, context.phrases);
    const auto postmortem = postmortemOf(context, narrative.headline);
    const auto &preflight = input.diagnosis.preflight;
    PreflightSummary prediction;
    if (preflight) {
        prediction = summarizePreflight(*preflight, context.words);
        narrative.headline = prediction.headline;
        narrative.situation = prediction.situation;
    }
    Json report = JsonWriter(context).report(narrative);
    insertIf(report, "anonymized", anonymizationSummary(input.investigated, context.phrases));
    if (Json network = networkAsJson(context); !network.is_null()) {
        report["network"] = std::move(network);
    }
    if (options.embedCase) {
        report["case"] = Json{{"encoding", QStringLiteral("%1;base64").arg(QLatin1String(kEmbeddedCaseType))},
                              {"data", QString::fromLatin1(context.embeddedCase())}};
    } else {
        report = limitedToDocument(std::move(report), composeDocument(context, exportDetailLevel(options)));
    }
    insertIf(report, "notes", exportedNotes(input.investigated));
    report["collectedAt"] = timePoint(reportTime(input.investigated));
    if (Json changes = preflight ? Json() : changesAsJson(context); !changes.is_null()) {
        report["changes"] = std::move(changes);
    }
    if (Json bench = preflight ? Json() : workbenchAsJson(context, narrative); !bench.is_null()) {
        report["workbench"] = std::move(bench);
    }
    if (const auto related = runbooksForText(narrative, context.words); !related.isEmpty()) {
        report["relatedRunbooks"] = mapped(related, &RelatedRunbook::cause);
    }
    if (preflight) {
        report["preflight"] = preflightAsJson(*preflight, prediction, context);
    }
    if (const auto answer = latestModelAnswer(input.investigated)) {
        report["secondOpinion"] = modelAnswerAsJson(*answer);
    }
    if (input.earlier) {
        report["comparison"] = differenceAsJson(differenceOf(*input.earlier, input, context.phrases));
    }
    if (postmortem) {
        report["postmortem"] = postmortemAsJson(*postmortem);
    }
    return escapeInvisible(indentedJson(report));
}

} // namespace gordian
