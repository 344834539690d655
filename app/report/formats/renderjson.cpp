// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/report.h"

#include "casefile/casestore.h"
#include "casefile/codenames.h"
#include "core/computedoutput.h"
#include "core/productversion.h"
#include "report/document/document.h"
#include "report/document/preflightreport.h"
#include "report/formats/jsonfilter.h"
#include "report/formats/jsonfixrun.h"
#include "report/formats/jsonheadline.h"
#include "report/formats/jsonnetwork.h"
#include "report/formats/jsonvalues.h"
#include "report/reportcontext.h"
#include "report/summary/anonymizationnote.h"
#include "report/summary/comparison.h"
#include "report/summary/componentstate.h"
#include "report/summary/modelanswer.h"
#include "report/summary/postmortem.h"
#include "report/summary/preflightsummary.h"
#include "report/visibletext.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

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

template <typename Code, size_t N> QString name(const char *const (&table)[N], Code code)
{
    return QLatin1String(table[static_cast<size_t>(code)]);
}

QJsonObject evidence(const Evidence &piece)
{
    QJsonObject json{{QStringLiteral("node"), piece.source.node},
                     {QStringLiteral("probe"), piece.source.probe},
                     {QStringLiteral("command"), piece.command},
                     {QStringLiteral("firstLine"), piece.source.firstLine},
                     {QStringLiteral("lastLine"), piece.source.lastLine},
                     {QStringLiteral("lines"), QJsonArray::fromStringList(piece.lines)},
                     {QStringLiteral("occurrences"), piece.occurrences}};
    if (isComputed(piece.source.probe)) {
        json.insert(u"computed", true);
    }
    insertIf(json, "section", piece.source.section);
    insertIf(json, "time", piece.time.isValid() ? timePoint(piece.time) : QString());
    return json;
}

class JsonWriter {
public:
    explicit JsonWriter(const ReportContext &context) : m_context(context) { }

    QJsonObject report(const Narrative &reportedInfo) const
    {
        const Case &investigated = m_context.investigated();
        const Diagnosis &diagnosis = m_context.diagnosis();
        return {
            {QStringLiteral("schema"), QStringLiteral("gordian.report/2")},
            {QStringLiteral("gordian"), productVersion()},
            {QStringLiteral("language"), m_context.phrases.language()},
            {QStringLiteral("id"), investigated.id},
            {QStringLiteral("title"), investigated.title},
            {QStringLiteral("createdAt"), timePoint(investigated.createdAt)},
            {QStringLiteral("unfinished"), investigated.unfinished},
            {QStringLiteral("overall"), name(kOverallCodes, overallResult(diagnosis))},
            {QStringLiteral("verdict"), inOneLine(reportedInfo.headline)},
            {QStringLiteral("headline"), headlineAsJson(reportedInfo)},
            {QStringLiteral("nodes"),
             array(investigated.nodes, [&](const NodeRecord &r) { return node(r); })},
            {QStringLiteral("causes"), causes(std::not_fn(&CauseVerdict::isOtherIssue))},
            {QStringLiteral("otherIssues"), causes(&CauseVerdict::isOtherIssue)},
            {QStringLiteral("dismissed"),
             array(diagnosis.dismissed, [&](const DismissedCause &c) { return dismissed(c); })},
            {QStringLiteral("next"),
             array(diagnosis.next, [&](const NextProbe &q) { return questionAsJson(q, m_context.words); })},
            {QStringLiteral("unexplained"), unexplained()},
            {QStringLiteral("findings"),
             array(diagnosis.findings, [&](const Finding &f) { return finding(f); })},
            {QStringLiteral("components"), components()},
            {QStringLiteral("edges"), array(diagnosis.edges, [&](const GraphEdge &e) { return edge(e); })},
            {QStringLiteral("cycles"),
             array(diagnosis.cycles, [&](const CycleExplanation &c) { return cycle(c); })},
            {QStringLiteral("healthyChecks"),
             array(diagnosis.healthyChecks, [&](const HealthyCheck &a) { return healthyCheck(a); })},
            {QStringLiteral("timeline"),
             array(diagnosis.timeline, [&](const TimelineEvent &e) { return event(e); })},
            {QStringLiteral("coverage"), coverage(diagnosis.coverage)},
            {QStringLiteral("appliedFixes"),
             array(investigated.fixRuns, [&](const FixRunRecord &m) { return fixRunAsJson(m, m_context); })},
            {QStringLiteral("runs"),
             array(investigated.artifacts, [&](const Artifact &a) { return run(a); })}};
    }

private:
    QJsonObject node(const NodeRecord &record) const
    {
        QJsonObject json{{QStringLiteral("id"), record.node.id},
                         {QStringLiteral("name"), record.node.name},
                         {QStringLiteral("address"), record.node.endpoint.display()},
                         {QStringLiteral("role"), codeName(record.node.role)},
                         {QStringLiteral("state"), codeName(record.state)},
                         {QStringLiteral("privilege"), codeName(record.privilege)},
                         {QStringLiteral("account"), record.account}};
        if (record.clockOffsetMs) {
            json.insert(QStringLiteral("clockOffsetMs"), *record.clockOffsetMs);
        }
        if (record.failure) {
            const Phrases::Explanation why = m_context.phrases.failure(*record.failure);
            json.insert(QStringLiteral("failure"),
                        QJsonObject{{QStringLiteral("layer"), codeName(record.failure->layer)},
                                    {QStringLiteral("title"), why.title},
                                    {QStringLiteral("advice"), why.advice}});
        }
        return json;
    }

    QJsonObject cause(const CauseVerdict &cause) const
    {
        const auto step = [&](const FixStep &s) {
            QJsonObject json{{QStringLiteral("text"), m_context.in(s.text)}};
            insertIf(json, "command", s.command);
            insertIf(json, "risk", m_context.in(s.risk));
            return json;
        };
        QJsonObject json{{QStringLiteral("id"), cause.id},
                         {QStringLiteral("node"), cause.node},
                         {QStringLiteral("component"), cause.component},
                         {QStringLiteral("confidence"), name(kConfidenceCodes, cause.confidence)},
                         {QStringLiteral("weight"), cause.weight},
                         {QStringLiteral("title"), m_context.in(cause.title)},
                         {QStringLiteral("sentence"), m_context.in(cause.sentence)},
                         {QStringLiteral("why"), m_context.in(cause.why)},
                         {QStringLiteral("proof"), array(cause.proof, evidence)},
                         {QStringLiteral("supports"), array(cause.supports, evidence)},
                         {QStringLiteral("contradicts"), array(cause.contradicts, evidence)},
                         {QStringLiteral("explains"), QJsonArray::fromStringList(cause.explains)},
                         {QStringLiteral("chain"), chainAsJson(cause, m_context.words)},
                         {QStringLiteral("silences"), QJsonArray::fromStringList(cause.silences)},
                         {QStringLiteral("decidedBy"), QJsonArray::fromStringList(cause.decidedBy)},
                         {QStringLiteral("steps"), array(cause.steps, step)},
                         {QStringLiteral("sources"), QJsonArray::fromStringList(cause.sources)}};
        const CauseRule *rule = m_context.words.input().knowledge.cause(cause.id);
        json.insert(u"aliases", QJsonArray::fromStringList(rule ? rule->aliases : QStringList()));
        insertIf(json, "outrankedBy", name(kPrecedenceCodes, cause.outrankedBy));
        return json;
    }

    QJsonArray causes(const std::function<bool(const CauseVerdict &)> &isWanted) const
    {
        QVector<CauseVerdict> wanted = m_context.diagnosis().causes;
        wanted.removeIf(std::not_fn(isWanted));
        return array(wanted, [&](const CauseVerdict &each) { return cause(each); });
    }

    QJsonArray unexplained() const
    {
        QStringList left;
        const QVector<const Finding *> findings = m_context.unexplained();
        for (const Finding *finding : findings) {
            left += finding->node + QLatin1Char('/') + finding->id;
        }
        return QJsonArray::fromStringList(left);
    }

    QJsonObject dismissed(const DismissedCause &cause) const
    {
        QJsonObject json{{QStringLiteral("id"), cause.id},
                         {QStringLiteral("node"), cause.node},
                         {QStringLiteral("component"), cause.component},
                         {QStringLiteral("why"), name(kDismissalCodes, cause.why)},
                         {QStringLiteral("title"), m_context.in(cause.title)},
                         {QStringLiteral("supports"), array(cause.supports, evidence)},
                         {QStringLiteral("against"), array(cause.against, evidence)}};
        insertIf(json, "by", cause.by);
        return json;
    }

    QJsonObject finding(const Finding &finding) const
    {
        QJsonObject json{{QStringLiteral("id"), finding.id},
                         {QStringLiteral("node"), finding.node},
                         {QStringLiteral("component"), finding.component},
                         {QStringLiteral("health"), name(kHealthCodes, finding.health)},
                         {QStringLiteral("title"), m_context.in(finding.title)},
                         {QStringLiteral("says"), m_context.in(finding.says)},
                         {QStringLiteral("evidence"), array(finding.evidence, evidence)}};
        insertIf(json, "reason", name(kReasonCodes, finding.reason));
        return json;
    }

    QJsonArray components() const
    {
        static const char *const states[] = {"root-cause", "suspected",   "down",   "degraded",
                                             "blocked",    "not-checked", "healthy"};
        static_assert(std::size(states) == size_t(ComponentState::Healthy) + 1);
        QJsonArray all;
        for (const ComponentCard &card : componentCards(m_context.diagnosis(), m_context.phrases)) {
            QJsonObject json = vertex(m_context.diagnosis().vertices.at(all.size()));
            json.insert(u"state", QLatin1String(states[int(card.state)]));
            all.append(json);
        }
        return all;
    }

    QJsonObject vertex(const GraphVertex &vertex) const
    {
        QJsonObject json{{QStringLiteral("id"), vertex.id},
                         {QStringLiteral("node"), vertex.node},
                         {QStringLiteral("component"), vertex.component},
                         {QStringLiteral("name"), m_context.in(vertex.name)},
                         {QStringLiteral("health"), name(kHealthCodes, vertex.health)},
                         {QStringLiteral("causes"), QJsonArray::fromStringList(vertex.causes)}};
        insertIf(json, "reason", name(kReasonCodes, vertex.reason));
        insertIf(json, "blockedBy", vertex.blockedBy);
        return json;
    }

    QJsonObject edge(const GraphEdge &edge) const
    {
        return {{QStringLiteral("from"), edge.from},
                {QStringLiteral("to"), edge.to},
                {QStringLiteral("kind"), name(kEdgeKinds, edge.kind)},
                {QStringLiteral("why"), m_context.in(edge.why)}};
    }

    QJsonObject cycle(const CycleExplanation &cycle) const
    {
        QJsonObject json{{QStringLiteral("id"), cycle.id},
                         {QStringLiteral("node"), cycle.node},
                         {QStringLiteral("kind"), name(kCycleKinds, cycle.kind)},
                         {QStringLiteral("components"), QJsonArray::fromStringList(cycle.vertices)},
                         {QStringLiteral("title"), m_context.in(cycle.title)},
                         {QStringLiteral("text"), m_context.in(cycle.text)},
                         {QStringLiteral("evidence"), array(cycle.evidence, evidence)}};
        insertIf(json, "cut", m_context.in(cycle.cut));
        return json;
    }

    QJsonObject healthyCheck(const HealthyCheck &healthyCheck) const
    {
        return {{QStringLiteral("node"), healthyCheck.node},
                {QStringLiteral("component"), healthyCheck.component},
                {QStringLiteral("text"), m_context.in(healthyCheck.text)},
                {QStringLiteral("evidence"), array(healthyCheck.evidence, evidence)}};
    }

    QJsonObject event(const TimelineEvent &event) const
    {
        QJsonObject json{{QStringLiteral("time"), timePoint(event.time)},
                         {QStringLiteral("node"), event.node},
                         {QStringLiteral("component"), event.component},
                         {QStringLiteral("kind"), name(kKinds, event.kind)}};
        insertIf(json, "subject", event.subject);
        insertIf(json, "line", event.line);
        if (event.attempt >= 0) {
            json.insert(QStringLiteral("attempt"), event.attempt);
        }
        return json;
    }

    QJsonObject coverage(const Coverage &coverage) const
    {
        const auto gap = [](const CoverageGap &g) {
            QJsonObject json{{QStringLiteral("node"), g.node},
                             {QStringLiteral("probe"), g.probe},
                             {QStringLiteral("reason"), name(kReasonCodes, g.reason)},
                             {QStringLiteral("couldChangeVerdict"), g.couldChangeVerdict}};
            insertIf(json, "place", g.place);
            return json;
        };
        QJsonObject json{{QStringLiteral("nodes"), coverage.nodes},
                         {QStringLiteral("nodesExamined"), coverage.nodesDiagnosed},
                         {QStringLiteral("checks"), coverage.checks},
                         {QStringLiteral("checksAnswered"), coverage.checksEvaluated},
                         {QStringLiteral("gaps"), array(coverage.gaps, gap)}};
        if (const QStringList sudoers = m_context.requiredSudoers(); !sudoers.isEmpty()) {
            json.insert(QStringLiteral("sudoers"), QJsonArray::fromStringList(sudoers));
        }
        return json;
    }

    QJsonObject run(const Artifact &artifact) const
    {
        QJsonObject json{{QStringLiteral("node"), artifact.node},
                         {QStringLiteral("probe"), artifact.probe},
                         {QStringLiteral("command"), artifact.command},
                         {QStringLiteral("state"), codeName(artifact.state)},
                         {QStringLiteral("exitCode"), artifact.exitCode},
                         {QStringLiteral("milliseconds"), artifact.milliseconds},
                         {QStringLiteral("bytes"), static_cast<qint64>(artifact.output.size())},
                         {QStringLiteral("truncated"), artifact.truncated}};
        if (isComputed(artifact.probe)) {
            json.insert(u"command", QString());
            json.insert(u"computed", true);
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
    QJsonObject report = JsonWriter(context).report(narrative);
    insertIf(report, "anonymized", anonymizationSummary(input.investigated, context.phrases));
    if (const QJsonObject network = networkAsJson(context); !network.isEmpty()) {
        report.insert(QStringLiteral("network"), network);
    }
    if (options.embedCase) {
        report.insert(QStringLiteral("case"),
                      QJsonObject{{QStringLiteral("encoding"),
                                   QStringLiteral("%1;base64").arg(QLatin1String(kEmbeddedCaseType))},
                                  {QStringLiteral("data"), QString::fromLatin1(context.embeddedCase())}});
    } else {
        report = limitedToDocument(report, composeDocument(context, exportDetailLevel(options)));
    }
    report.insert(QStringLiteral("collectedAt"), timePoint(reportTime(input.investigated)));
    if (preflight) {
        report.insert(QStringLiteral("preflight"), preflightAsJson(*preflight, prediction, context));
    }
    if (const auto answer = latestModelAnswer(input.investigated)) {
        report.insert(QStringLiteral("secondOpinion"), modelAnswerAsJson(*answer));
    }
    if (input.earlier) {
        report.insert(QStringLiteral("comparison"),
                      differenceAsJson(differenceOf(*input.earlier, input, context.phrases)));
    }
    if (postmortem) {
        report.insert(QStringLiteral("postmortem"), postmortemAsJson(*postmortem));
    }
    return escapeInvisible(QJsonDocument(report).toJson(QJsonDocument::Indented));
}

} // namespace gordian
