// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/diagnose.h"

#include "core/lists.h"
#include "core/toolprobe.h"
#include "diagnose/coverage.h"
#include "diagnose/fixes.h"
#include "diagnose/grading/grading.h"
#include "diagnose/hypotheses/changecauses.h"
#include "diagnose/hypotheses/fatalline.h"
#include "diagnose/hypotheses/objectcauses.h"
#include "diagnose/log.h"
#include "diagnose/logs/meanings.h"
#include "diagnose/nextprobes.h"
#include "diagnose/preflight.h"
#include "diagnose/timeline.h"
#include "network/networksteps.h"
#include "remedy/offers.h"

#include <QElapsedTimer>

#include <algorithm>
#include <chrono>

namespace gordian {

namespace {

// On the GUI thread. Anything unknown by then is probed: better one probe too many.
constexpr std::chrono::milliseconds kPlanningTimeout{2000};

/// One whose API server is not down, and of those the one that has listed the objects.
QString apiNodeOf(RuleEvaluator &eval, const QVector<Symptom> &symptoms)
{
    const FactStore &facts = eval.facts();
    QStringList nodes = facts.nodes();
    nodes.removeIf([&](const QString &node) { return !facts.isQueried(node) || !servesApi(eval, node); });
    const auto best = std::ranges::min_element(nodes, {}, [&](const QString &node) {
        const bool isDown = std::ranges::any_of(symptoms, [&](const Symptom &each) {
            const Component *component = facts.knowledge().component(each.finding.component);
            return each.isDown() && each.finding.node == node && component && component->client == u"kubectl";
        });
        return std::pair(isDown || facts.record(node)->failure, node != facts.objectSource());
    });
    return best == nodes.end() ? QString() : *best;
}

QString replaceablePodAt(const FactStore &facts, const QString &address)
{
    kube::Objects pods = facts.objects() ? facts.objects()->all(QStringLiteral("Pod")) : kube::Objects();
    pods.removeIf([&](const kube::Object *each) { return each->address != address || each->hasEnded(); });
    // The owner of a static pod's mirror is its node.
    return pods.size() == 1 && !pods.first()->owner.isNull() && pods.first()->owner.kind != u"Node"
        ? pods.first()->ref.text()
        : QString();
}

void addOffers(RuleEvaluator &eval, const Graded &graded, Diagnosis &diagnosis)
{
    const FactStore &facts = eval.facts();
    chooseOffers(
        diagnosis, RemedyContext::of(facts.investigated(), diagnosis, facts.knowledge()),
        {[&](const AssessedChange &change) { return fixesForChange(eval, change); },
         [&](const CauseVerdict &cause) { return reliesOnTenantText(facts, cause); },
         [&](const CauseVerdict &cause) { return hasObjectFromTenantText(facts, cause); },
         [&](const QString &address) { return replaceablePodAt(facts, address); },
         [&](const QString &node) { return facts.isQueried(node.isEmpty() ? diagnosis.apiNode : node); },
         [&](const QString &node) { return servesApi(eval, node); },
         [&](const CauseVerdict &cause) {
             return graded.outages.values({cause.node, cause.id});
         }});
}

/// Returns the undecided items, without the candidates.
Hypotheses addCauses(RuleEvaluator &eval, Diagnosis &diagnosis)
{
    const FactStore &facts = eval.facts();
    const ErrorCatalog catalog(facts);
    QVector<Symptom> symptoms = findSymptoms(eval, catalog);
    ObjectCauses objects(eval, catalog);
    objects.addSymptoms(symptoms);
    diagnosis.workloads = objects.coverage();
    diagnosis.next = objects.nextChecks();
    diagnosis.next.removeIf(
        [&](const NextProbe &each) { return wasAnswered(each.command, facts.investigated()); });
    const Impact impact(eval, symptoms);
    Hypotheses hypotheses = proposeKnownCauses(eval, impact);
    requireInnermostError(facts, hypotheses.candidates);
    hypotheses.candidates += proposeFromSymptoms(eval, catalog, impact, symptoms);
    mergeByWorkload(facts, symptoms, hypotheses.candidates);
    objects.propose(symptoms, hypotheses.candidates);
    const Graded graded = gradeHypotheses(facts, impact, hypotheses, diagnosis);
    hypotheses.leads = graded.leads;
    for (const Finding &finding : graded.findings) {
        eval.add(finding);
    }
    diagnosis.facts = facts.allFacts();
    diagnosis.state =
        std::make_shared<ClusterState>(addChangeCauses(eval, catalog, impact, symptoms, diagnosis));
    diagnosis.apiNode = apiNodeOf(eval, symptoms);
    addOffers(eval, graded, diagnosis);
    for (CauseVerdict &cause : diagnosis.causes) {
        cause.proof = eval.textRenderer().withSources(cause.proof);
        cause.supports = eval.textRenderer().withSources(cause.supports);
    }
    for (const EvaluatedCheck *each : eval.all()) {
        diagnosis.findings.append(each->finding);
    }
    hypotheses.candidates.clear(); // they refer to the symptoms
    return hypotheses;
}

void addHealthyChecks(RuleEvaluator &eval, Diagnosis &diagnosis)
{
    const Vertices vertices(diagnosis.vertices);
    for (const EvaluatedCheck *each : eval.all()) {
        const Finding &finding = each->finding;
        if (!each->healthyCheck || finding.health != Health::Healthy) {
            continue;
        }
        const GraphVertex *vertex = vertices.at(vertexId(finding.node, finding.component));
        if (vertex && vertex->health == Health::Healthy) {
            diagnosis.healthyChecks.append({finding.node, finding.component, finding.says, finding.evidence});
        }
    }
}

Finding unreadFinding(const ParsedArtifact &reading, const Probe &probe)
{
    Finding finding;
    finding.id = probe.id + QLatin1String(".unread");
    finding.node = reading.artifact.node;
    finding.component = probe.component;
    finding.reason = reading.unread;
    finding.title = probe.title;
    return finding;
}

/// Output that hit a limit gets its own finding, since its content was never evaluated. It goes after its
/// component's other findings, or at the end.
void addUnread(const FactStore &facts, Diagnosis &diagnosis)
{
    auto &all = diagnosis.findings;
    for (const QString &node : facts.nodes()) {
        for (const ParsedArtifact *reading : facts.parsedArtifacts(node)) {
            const Probe *probe = facts.knowledge().probe(reading->artifact.probe);
            if (reading->unread != UnknownReason::None && probe) {
                const auto last = std::find_if(all.crbegin(), all.crend(), [&](const Finding &each) {
                    return each.node == node && each.component == probe->component;
                });
                all.insert(last == all.crend() ? all.cend() : last.base(), unreadFinding(*reading, *probe));
            }
        }
    }
}

void placeCauses(Diagnosis &diagnosis)
{
    const Vertices vertices(diagnosis.vertices);
    for (const CauseVerdict &cause : std::as_const(diagnosis.causes)) {
        for (const QString &id : vertices.ofComponent(cause.component)) {
            GraphVertex &vertex = *vertices.at(id);
            if (cause.node.isEmpty() || vertex.node.isEmpty() || vertex.node == cause.node) {
                vertex.causes.append(cause.id);
            }
        }
    }
}

/// Another node runs such a probe, or the case is older than it.
QSet<QString> leftToOthers(const FactStore &facts, const QString &node)
{
    QSet<QString> found;
    for (const Probe &probe : facts.knowledge().probes()) {
        if (probe.isClusterWide && !facts.reading(node, probe.id)) {
            found.insert(probe.id);
        }
    }
    return found;
}

/// Active tests, which can be turned off, and probes of wave 2 whose condition is known not to hold.
QSet<QString> notNeeded(RuleEvaluator &eval, const QString &node)
{
    const NodeRecord *record = eval.facts().record(node);
    const bool isPreflight = record && record->change.isValid();
    QSet<QString> found;
    for (const Probe &probe : eval.facts().knowledge().probes()) {
        const auto when = eval.facts().knowledge().conditionForProbe(probe.id);
        if (probe.wave == kActiveTestWave || probe.wave == kToolWave || probe.id == kPlanProbe
            || (probe.wave == kPreflightWave && !isPreflight)
            || (when && eval.evaluator().evaluate(when, node).truth == Truth::False)) {
            found.insert(probe.id);
        }
    }
    return found;
}

} // namespace

struct DiagnosisEngine::Private {
    Private(const KnowledgeBase &k, const std::vector<std::unique_ptr<Parser>> &parsers,
            const ParserLimits &limits)
        : knowledge(k),
          reader(k, parsers, limits)
    {
    }

    const KnowledgeBase &knowledge;
    Reader reader;
};

DiagnosisEngine::DiagnosisEngine(const KnowledgeBase &knowledge,
                                 const std::vector<std::unique_ptr<Parser>> &parsers,
                                 const ParserLimits &limits)
    : d(std::make_unique<Private>(knowledge, parsers, limits))
{
}

DiagnosisEngine::~DiagnosisEngine() = default;

Diagnosis DiagnosisEngine::diagnose(const Case &investigated) const
{
    return diagnosePartial(investigated, QDeadlineTimer(QDeadlineTimer::Forever)).diagnosis;
}

DiagnosisEngine::Interim DiagnosisEngine::diagnosePartial(const Case &investigated,
                                                          const QDeadlineTimer &timeout) const
{
    QElapsedTimer clock;
    clock.start();
    // A saved case may have the summaries of an older version.
    Case analyzed = investigated;
    for (const Artifact &summary : networkSummaries(investigated)) {
        analyzed.put(summary);
    }
    addPlannedChanges(analyzed);
    FactStore facts(analyzed, d->knowledge, d->reader, timeout);
    {
        RuleEvaluator planning(facts);
        for (const QString &node : facts.nodes()) {
            facts.setNotNeeded(node, notNeeded(planning, node) + leftToOthers(facts, node));
        }
    }
    RuleEvaluator eval(facts);
    Diagnosis diagnosis;
    const Hypotheses hypotheses = addCauses(eval, diagnosis);
    buildGraph(eval, diagnosis);
    blockFailures(eval, diagnosis);
    explainCycles(eval, diagnosis);
    placeCauses(diagnosis);
    addHealthyChecks(eval, diagnosis);
    diagnosis.meanings = meaningsOf(eval);
    diagnosis.timeline = timelineOf(eval);
    diagnosis.coverage = coverageOf(eval, diagnosis, hypotheses);
    diagnosis.overall = overallOf(eval, diagnosis);
    diagnosis.next += suggestNextProbes(eval, diagnosis, hypotheses.leads);
    addUnread(facts, diagnosis);
    diagnosis.preflight = preflightOf(eval, diagnosis);
    d->reader.keepOnly(analyzed.artifacts);
    qCInfo(diagnoseLog, "evaluated %lld outputs of %lld nodes in %lld ms: %lld findings, %lld causes",
           qint64(investigated.artifacts.size()), qint64(investigated.nodes.size()), clock.elapsed(),
           qint64(diagnosis.findings.size()), qint64(diagnosis.causes.size()));
    return {diagnosis, facts.isComplete()};
}

QVector<Probe> DiagnosisEngine::plan(const NodeRecord &node, int wave, const QVector<Artifact> &soFar) const
{
    if (node.change.isFixRun()) {
        return wave == 1 ? probesForPreconditions(d->knowledge, node.change) : QVector<Probe>();
    }
    // Called on the GUI thread after every wave; after the last, with all logs in, nothing is left to plan.
    const auto &probes = d->knowledge.probes();
    if (wave >= kActiveTestWave
        || std::none_of(probes.cbegin(), probes.cend(), [&](const Probe &p) { return p.wave == wave; })) {
        return {};
    }
    Case known;
    known.nodes = {node};
    for (const Artifact &artifact : soFar) {
        if (artifact.node == node.node.id) {
            known.put(artifact);
        }
    }
    addPlannedChanges(known);
    const FactStore facts(known, d->knowledge, d->reader, QDeadlineTimer(kPlanningTimeout));
    RuleEvaluator eval(facts);
    const QSet<QString> unneeded = wave == 1 ? QSet<QString>() : notNeeded(eval, node.node.id);
    QVector<Probe> planned;
    for (const Probe &probe : probes) {
        const Component *component = d->knowledge.component(probe.component);
        const bool absent = component && component->scope == Scope::Node
            && eval.isPresent(node.node.id, *component) == Truth::False;
        const bool isDue = (probe.wave == kPreflightWave ? 2 : probe.wave) == wave;
        if (isDue && !absent && !unneeded.contains(probe.id) && node.node.via != Via::Offline) {
            planned.append(probe);
        }
    }
    return planned;
}

} // namespace gordian
