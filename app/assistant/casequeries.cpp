// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/casequeries.h"

#include "core/computedoutput.h"
#include "core/json.h"
#include "core/overallhealth.h"
#include "fix/transcript.h"
#include "knowledge/runbookindex.h"
#include "kube/containers.h"
#include "kube/kinds.h"
#include "report/changes/changesummary.h"
#include "report/changes/workbench.h"
#include "report/document/causepage.h"
#include "report/summary/networksummary.h"
#include "report/summary/preflightsummary.h"

#include <re2/re2.h>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

QStringList quotedLines(const Quote &quote)
{
    return {u"  %1: %2"_s.arg(quote.place, quote.lines.join(u"\n    "))};
}

bool isSelected(const QString &value, const QString &wanted)
{
    return wanted.isEmpty() || value.isEmpty() || value == wanted;
}

/// Without its conditions, which are long.
QString statusText(const kube::Object &object)
{
    Json::object_t status = jsonMembers(valueAt(object.json(), "status"));
    status.erase("conditions");
    return status.empty() ? QString() : QString::fromUtf8(compactJson(status));
}

QStringList dependencyLines(const CaseFormatter &words, const GraphVertex &vertex)
{
    const Diagnosis &diagnosis = words.input().diagnosis;
    QStringList lines;
    for (const GraphEdge &edge : diagnosis.edges) {
        if (!isRequirement(edge.kind) || (edge.from != vertex.id && edge.to != vertex.id)) {
            continue;
        }
        const bool needs = edge.from == vertex.id;
        const auto other =
            std::ranges::find(diagnosis.vertices, needs ? edge.to : edge.from, &GraphVertex::id);
        if (other != diagnosis.vertices.cend()) {
            lines << u"  %1 %2: %3"_s.arg(needs ? u"needs"_s : u"needed by"_s,
                                          words.on(other->component, {other->node}),
                                          words.phrases().health(other->health));
        }
    }
    return lines;
}

QStringList workbenchLines(const CaseFormatter &words, const QString &vertex)
{
    const Workbench bench = workbenchOf(vertex, words);
    QStringList lines;
    for (const DigestRow &row : bench.notableRows()) {
        lines << u"Log of %1, %2 %3: %4"_s.arg(words.nodeName(row.source.node), row.time,
                                               remarkOn(row, words.phrases()), row.message);
    }
    for (const NearbyChange &each : bench.changes) {
        lines << u"Change: %1 %2 %3"_s.arg(each.title, each.detail, each.time).trimmed();
    }
    for (const RelatedRunbook &each : bench.runbooks) {
        lines << u"Related runbook, not a verdict: [%1] %2"_s.arg(each.cause, each.title);
    }
    return lines;
}

} // namespace

Result<QString> nodeIdByName(const Case &investigated, const QString &name)
{
    QStringList names;
    for (const NodeRecord &record : investigated.nodes) {
        if (!name.isEmpty() && (record.node.name == name || record.node.id == name)) {
            return record.node.id;
        }
        names << record.node.name;
    }
    return name.isEmpty()
        ? Result<QString>()
        : failure(ErrorCode::Malformed, u"Unknown node. Only these are available: "_s + names.join(u", "));
}

Result<QStringList> linesMatching(const QStringList &lines, const QString &pattern)
{
    // RE2 takes linear time for any pattern.
    constexpr int kMaxProgramBytes = 256 * 1024;
    RE2::Options options(RE2::Quiet);
    options.set_max_mem(kMaxProgramBytes);
    const RE2 expression("(?i)" + pattern.toStdString(), options);
    if (!expression.ok()) {
        return failure(ErrorCode::Malformed,
                       u"Invalid RE2 expression: "_s + QString::fromStdString(expression.error()));
    }
    QStringList found = lines;
    found.removeIf([&](const QString &line) { return !RE2::PartialMatch(line.toStdString(), expression); });
    return found;
}

Result<QString> describeComponent(const CaseFormatter &words, const QString &component, const QString &node)
{
    const Diagnosis &diagnosis = words.input().diagnosis;
    QStringList lines;
    QStringList known;
    const GraphVertex *worst = nullptr;
    for (const GraphVertex &each : diagnosis.vertices) {
        known << each.component;
        if (each.component == component && isSelected(each.node, node)) {
            lines << u"%1: %2 %3 %4"_s.arg(words.on(component, {each.node}),
                                           words.phrases().health(each.health), each.version,
                                           words.in(each.status))
                  << dependencyLines(words, each);
            worst = worst && urgencyOf(worst->health) >= urgencyOf(each.health) ? worst : &each;
        }
    }
    if (!worst) {
        known.removeDuplicates();
        return failure(ErrorCode::Malformed,
                       u"No such component here. The cluster has: "_s + known.join(u", "));
    }
    QVector<Finding> findings = diagnosis.findings;
    findings.removeIf(
        [&](const Finding &each) { return each.component != component || !isSelected(each.node, node); });
    std::ranges::stable_sort(findings, std::greater(),
                             [](const Finding &each) { return urgencyOf(each.health); });
    for (const Finding &each : std::as_const(findings)) {
        lines << u"[%1] %2: %3"_s.arg(words.phrases().health(each.health),
                                      words.on(words.in(each.title), {each.node}), words.in(each.says));
        for (const Evidence &evidence : each.evidence.mid(0, each.health == Health::Healthy ? 0 : 2)) {
            lines << quotedLines(words.quote(evidence));
        }
    }
    return (lines + workbenchLines(words, worst->id)).join(u'\n');
}

QString listEvidence(const CaseFormatter &words, const QString &node)
{
    QStringList lines;
    for (const Artifact &each : words.input().investigated.artifacts) {
        if (isSelected(each.node, node) && !(each.output.isEmpty() && each.errors.isEmpty())) {
            lines << u"%1: %2"_s.arg(each.probe, words.probeTitle(each.probe));
        }
    }
    lines.sort();
    lines.removeDuplicates();
    return lines.join(u'\n');
}

Result<QString> searchEvidence(const Case &investigated, const QString &pattern, const QString &node,
                               const QString &source, const std::function<QString(const QString &)> &redacted)
{
    const qsizetype maxLines = source.isEmpty() ? 4 : 50;
    QStringList lines;
    for (const Artifact &each : investigated.artifacts) {
        const NodeRecord *record = investigated.node(each.node);
        if (!record || !isSelected(each.node, node) || !isSelected(each.probe, source)) {
            continue;
        }
        const auto found =
            linesMatching(redacted(QString::fromUtf8(each.output + each.errors)).split(u'\n'), pattern);
        if (!found) {
            return std::unexpected(found.error());
        }
        if (!found->isEmpty()) {
            const QString name =
                each.probe + (isComputed(each.probe) ? u" (computed by Gordian)"_s : QString());
            lines << u"== %1 on %2, matches: %3"_s.arg(name, redacted(record->node.name),
                                                       QString::number(found->size()))
                  << found->last(std::min(found->size(), maxLines));
        }
    }
    return lines.join(u'\n');
}

QString describeArtifact(const Artifact &artifact, const Phrases &phrases)
{
    QByteArray text;
    qsizetype done = 0;
    for (const Section &section : artifact.sections) {
        if (!section.name.isEmpty() && section.offset >= done) {
            text += artifact.output.mid(done, section.offset - done) + "== " + section.name.toUtf8() + '\n';
            done = section.offset;
        }
    }
    text +=
        artifact.output.mid(done) + artifact.errors + (artifact.truncated ? "\n[truncated on the node]" : "");
    return QString::fromUtf8(text)
        + (artifact.state == ArtifactState::Collected
               ? QString()
               : u"\n[%1 %2]"_s.arg(phrases.artifactState(artifact.state), artifact.note));
}

Result<QString> describeObjects(const CaseFormatter &words, const QString &resource, const QString &space,
                                const QString &name)
{
    const auto &covered = words.input().diagnosis.workloads;
    const kube::Kind *kind = kube::kindNamed(resource.section(u'.', 0, 0));
    if (!covered || !kind) {
        return failure(ErrorCode::NothingToDo, u"No such objects were collected. See get_api_object."_s);
    }
    const kube::Store store(words.input().investigated.artifact(covered->source, kObjectsProbe)->output);
    kube::Objects objects = store.all(QLatin1String(kind->name), kind->isNamespaced ? space : QString());
    std::ranges::stable_partition(
        objects, [](const kube::Object *each) { return !each->isReady && each->phase != u"Succeeded"; });
    QStringList lines;
    if (store.listing(QLatin1String(kind->name), space) != kube::Listing::Complete) {
        lines << u"This list may be incomplete."_s;
    }
    for (const kube::Object *each : std::as_const(objects)) {
        if (name.isEmpty()) {
            const bool isPod = each->ref.kind == u"Pod";
            lines << QStringList{each->ref.path(), isPod ? kube::statusOf(*each) : statusText(*each),
                                 each->isReady ? u"Ready"_s : QString(), each->nodeName,
                                 textAt(each->parsed(), "message")}
                         .join(u' ')
                         .simplified();
        } else if (each->ref.name == name) {
            lines << kube::yamlOf(*each);
            for (const kube::Object *event : store.eventsOf(*each)) {
                lines << u"Event %1: %2"_s.arg(textAt(event->json(), "reason"),
                                               textAt(event->json(), "message"));
            }
        }
    }
    return lines.join(u'\n');
}

QString describeChanges(const CaseFormatter &words)
{
    QStringList lines;
    for (const ChangeView view : {ChangeView::Baseline, ChangeView::Peers, ChangeView::NextBoot}) {
        const ChangeSummary summary = summarizeChanges(words, view);
        lines << summary.headline << summary.notCompared;
        for (const ChangeSection &section : summary.sections) {
            for (const ReportedChange &each : section.changes) {
                const QString role =
                    each.cause.isEmpty() ? section.title : u"Behind the cause "_s + each.cause;
                lines << u"- [%1] %2: %3 (%4) %5"_s.arg(role, each.subject, each.values, each.place,
                                                        each.time);
            }
        }
    }
    lines.removeAll(QString());
    return lines.join(u'\n');
}

QString describeNetworkTests(const CaseFormatter &words)
{
    NetworkSummary summary = summarizeNetwork(networkResults(words.input().investigated), words);
    std::ranges::stable_sort(summary.tests, std::greater(), relevanceOf);
    QStringList lines{summary.totals.isEmpty() ? u"No test packets were sent."_s : summary.totals};
    for (const ReportedTest &test : std::as_const(summary.tests)) {
        lines << u"[%1] %2: %3 %4 %5 %6"_s
                     .arg(words.phrases().health(test.health), test.title, test.result, test.drop.sentence,
                          test.drop.location, test.drop.evidence)
                     .simplified();
    }
    return (lines + summary.notChecked).join(u'\n');
}

Result<QString> describePreflight(const CaseFormatter &words)
{
    const auto &preflight = words.input().diagnosis.preflight;
    if (!preflight) {
        return failure(ErrorCode::NothingToDo, u"The check did not run. Call diagnose to see why."_s);
    }
    const PreflightSummary summary = summarizePreflight(*preflight, words);
    QStringList lines{inOneLine(summary.headline)};
    for (const PreflightEntry &entry : summary.entries) {
        lines << u"[%1] %2: %3. %4"_s.arg(preflightGroupTitle(entry.health, words.phrases()), entry.title,
                                          entry.message, entry.steps.value(0).text);
    }
    return lines.join(u'\n');
}

QString describePlan(const Plan &plan, const Phrases &phrases)
{
    const QString language = phrases.language();
    // Without the plan's hash, which would let an assistant with its own shell skip the user's confirmation.
    QStringList lines{
        u"Preview only. The user can run: gordianctl fix apply NODE --fix "_s + plan.fix.id,
        u"%1 on %2 (%3)"_s.arg(plan.fix.title.in(language), plan.node.name, phrases.risk(plan.fix.risk)),
        plan.fix.effect.in(language)};
    for (const Refusal &refusal : plan.refusals) {
        lines << u"Refused: "_s + phrases.refusal(refusal);
    }
    for (const PlannedAction &each : plan.actions) {
        lines << u"== "_s + each.action.text.in(language)
              << (each.isDone ? u"Already done."_s : changeOf(each));
    }
    return lines.join(u'\n');
}

QString lookUpCause(const KnowledgeBase &knowledge, const QString &query, const Phrases &phrases)
{
    if (const CauseRule *cause = knowledge.runbooks().find(query)) {
        return causePage(knowledge, *cause, phrases);
    }
    QStringList lines;
    for (const CauseRule *cause : knowledge.runbooks().search(query)) {
        lines << u"%1: %2"_s.arg(cause->id, runbookTitle(knowledge, *cause, phrases));
    }
    return lines.join(u'\n');
}

} // namespace gordian
