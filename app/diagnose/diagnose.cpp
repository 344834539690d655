// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/diagnose.h"

#include "diagnose/causeorder.h"
#include "diagnose/coverage.h"
#include "diagnose/log.h"
#include "diagnose/meanings.h"
#include "diagnose/nextquestions.h"
#include "diagnose/ownlines.h"
#include "diagnose/ranking.h"
#include "diagnose/timeline.h"

#include <QElapsedTimer>

#include <algorithm>
#include <chrono>

namespace gordian {

namespace {

// On the window's thread. What is not known by then is asked: better a probe too many.
constexpr std::chrono::milliseconds kPlanningPatience{2000};

void addFindings(Judge &judge, Diagnosis &diagnosis)
{
    for (const Judged *each : judge.all()) {
        diagnosis.findings.append(each->finding);
    }
}

/// What a tenant can write never displaces a cause in the cluster itself. Only a confirmed workload failure
/// stays ahead of a cause that merely slows a node down.
void demoteTenantCauses(const FactBook &facts, QVector<CauseVerdict> &causes)
{
    for (auto tenant = causes.end(); tenant != causes.begin();) {
        if (!restsOnTenantText(facts, *--tenant)) {
            continue;
        }
        const auto outranks = [&](const CauseVerdict &each) {
            return each.confidence != Confidence::Possible && each.component != tenant->component
                && (tenant->confidence != Confidence::Proved || !isBesideThePoint(facts.knowledge(), each));
        };
        const auto end = std::find_if(causes.rbegin(), std::make_reverse_iterator(tenant), outranks).base();
        if (end != tenant) {
            tenant->outrankedBy = Precedence::Deeper;
            std::rotate(tenant, tenant + 1, end);
            causes.first().outrankedBy = Precedence::None;
        }
    }
}

void addDerived(Judge &judge, Diagnosis &diagnosis)
{
    holdAgainstChanges(judge, diagnosis);
    explainOwnLines(judge, diagnosis.causes);
    const Derived derived = derivedCauses(judge, diagnosis);
    const QVector<Finding> findings = derived.findings + failuresInOwnLines(judge, diagnosis.causes);
    diagnosis.causes = inOrder(judge.facts().knowledge(), diagnosis.causes, derived);
    demoteTenantCauses(judge.facts(), diagnosis.causes);
    explainOwnLines(judge, diagnosis.causes); // now the derived ones, too
    if (findings.isEmpty()) {
        return;
    }
    for (const Finding &finding : findings) {
        judge.add(finding);
    }
    diagnosis.findings.clear();
    diagnosis.vertices.clear();
    diagnosis.edges.clear();
    addFindings(judge, diagnosis);
    buildGraph(judge, diagnosis);
}

void addAlibis(Judge &judge, Diagnosis &diagnosis)
{
    const Vertices vertices(diagnosis.vertices);
    for (const Judged *each : judge.all()) {
        const Finding &finding = each->finding;
        if (!each->alibi || finding.health != Health::Healthy) {
            continue;
        }
        const GraphVertex *vertex = vertices.at(vertexId(finding.node, finding.component));
        if (vertex && vertex->health == Health::Healthy) {
            diagnosis.alibis.append({finding.node, finding.component, finding.says, finding.evidence});
        }
    }
}

Finding unreadFinding(const Reading &reading, const Probe &probe)
{
    Finding finding;
    finding.id = probe.id + QLatin1String(".unread");
    finding.node = reading.artifact.node;
    finding.component = probe.component;
    finding.reason = reading.unread;
    finding.title = probe.title;
    return finding;
}

/// An answer that reached a limit is a finding of its own: whatever it holds, nobody has judged it. It comes
/// after the others of its component, or at the end.
void addUnread(const FactBook &facts, Diagnosis &diagnosis)
{
    QHash<QString, QVector<Finding>> unread; // by vertex
    QStringList places; // of `unread`, in their order
    for (const QString &node : facts.nodes()) {
        for (const Reading *reading : facts.readings(node)) {
            const Probe *probe = facts.knowledge().probe(reading->artifact.probe);
            if (reading->unread != UnknownReason::None && probe) {
                const QString place = vertexId(node, probe->component);
                places.append(place);
                unread[place].append(unreadFinding(*reading, *probe));
            }
        }
    }
    if (unread.isEmpty()) {
        return;
    }
    QVector<Finding> all;
    for (qsizetype i = 0; i < diagnosis.findings.size(); ++i) {
        const Finding &finding = diagnosis.findings.at(i);
        all.append(finding);
        const bool isLast = i + 1 == diagnosis.findings.size()
            || diagnosis.findings.at(i + 1).node != finding.node
            || diagnosis.findings.at(i + 1).component != finding.component;
        if (isLast) {
            all += unread.take(vertexId(finding.node, finding.component));
        }
    }
    for (const QString &place : std::as_const(places)) {
        all += unread.take(place);
    }
    diagnosis.findings = all;
}

void placeCauses(Diagnosis &diagnosis)
{
    const Vertices vertices(diagnosis.vertices);
    for (const CauseVerdict &cause : std::as_const(diagnosis.causes)) {
        if (cause.node.isEmpty()) { // of the cluster: it sits on every node
            for (const qsizetype place : vertices.ofComponent(cause.component)) {
                diagnosis.vertices[place].causes.append(cause.id);
            }
            continue;
        }
        for (const QString &node : {cause.node, QString()}) {
            if (GraphVertex *vertex = vertices.at(vertexId(node, cause.component))) {
                vertex->causes.append(cause.id);
            }
        }
    }
}

/// Probes of wave 2 whose condition is known not to hold, or whose component is known not to be there.
QSet<QString> notNeeded(Judge &judge, const QString &node)
{
    QSet<QString> found;
    for (const Probe &probe : judge.facts().knowledge().probes()) {
        const auto when = judge.facts().knowledge().whenOf(probe.id);
        if (probe.wave == 2 && when && judge.evaluator().evaluate(when, node).truth == Truth::False) {
            found.insert(probe.id);
        }
    }
    return found;
}

} // namespace

struct Diagnostician::Private {
    Private(const KnowledgeBase &k, const std::vector<std::unique_ptr<Parser>> &parsers,
            const ParserLimits &limits)
        : knowledge(k),
          reader(k, parsers, limits)
    {
    }

    const KnowledgeBase &knowledge;
    Reader reader;
};

Diagnostician::Diagnostician(const KnowledgeBase &knowledge,
                             const std::vector<std::unique_ptr<Parser>> &parsers, const ParserLimits &limits)
    : d(std::make_unique<Private>(knowledge, parsers, limits))
{
}

Diagnostician::~Diagnostician() = default;

Diagnosis Diagnostician::diagnose(const Case &investigated) const
{
    return diagnoseSoFar(investigated, QDeadlineTimer(QDeadlineTimer::Forever)).diagnosis;
}

Diagnostician::Interim Diagnostician::diagnoseSoFar(const Case &investigated,
                                                    const QDeadlineTimer &patience) const
{
    QElapsedTimer clock;
    clock.start();
    FactBook facts(investigated, d->knowledge, d->reader, patience);
    {
        Judge planning(facts);
        for (const QString &node : facts.nodes()) {
            facts.setNotNeeded(node, notNeeded(planning, node));
        }
    }
    Judge judge(facts);
    Diagnosis diagnosis;
    addFindings(judge, diagnosis);
    buildGraph(judge, diagnosis);
    const RankedCauses ranked = rankCauses(judge, diagnosis);
    diagnosis.causes = ranked.causes;
    diagnosis.dismissed = ranked.dismissed;
    addDerived(judge, diagnosis);
    blockFailures(judge, diagnosis);
    explainCycles(judge, diagnosis);
    placeCauses(diagnosis);
    addAlibis(judge, diagnosis);
    diagnosis.meanings = meaningsOf(judge);
    diagnosis.timeline = timelineOf(judge);
    diagnosis.facts = facts.allFacts();
    diagnosis.coverage = coverageOf(judge, diagnosis, ranked);
    diagnosis.overall = overallOf(judge, diagnosis);
    diagnosis.next = nextQuestions(judge, diagnosis);
    addUnread(facts, diagnosis);
    d->reader.keepOnly(investigated.artifacts);
    qCInfo(diagnoseLog, "judged %lld answers of %lld nodes in %lld ms: %lld findings, %lld causes",
           qint64(investigated.artifacts.size()), qint64(investigated.nodes.size()), clock.elapsed(),
           qint64(diagnosis.findings.size()), qint64(diagnosis.causes.size()));
    return {diagnosis, facts.isComplete()};
}

QVector<Probe> Diagnostician::plan(const NodeRecord &node, int wave, const QVector<Artifact> &soFar) const
{
    // Asked on the window's thread after every wave: the last time, with all logs there, nothing is left to
    // plan.
    const auto &probes = d->knowledge.probes();
    if (std::none_of(probes.cbegin(), probes.cend(), [&](const Probe &p) { return p.wave == wave; })) {
        return {};
    }
    Case known;
    known.nodes = {node};
    for (const Artifact &artifact : soFar) {
        if (artifact.node == node.node.id) {
            known.put(artifact);
        }
    }
    const FactBook facts(known, d->knowledge, d->reader, QDeadlineTimer(kPlanningPatience));
    Judge judge(facts);
    const QSet<QString> unneeded = wave == 1 ? QSet<QString>() : notNeeded(judge, node.node.id);
    QVector<Probe> planned;
    for (const Probe &probe : probes) {
        const Component *component = d->knowledge.component(probe.component);
        const bool absent = component && component->scope == Scope::Node
            && judge.isPresent(node.node.id, *component) == Truth::False;
        if (probe.wave == wave && !absent && !unneeded.contains(probe.id) && node.node.via != Via::Offline) {
            planned.append(probe);
        }
    }
    return planned;
}

} // namespace gordian
