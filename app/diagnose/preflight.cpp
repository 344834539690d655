// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/preflight.h"

#include "core/overallhealth.h"
#include "core/text/glob.h"
#include "knowledge/expressions.h"

#include <algorithm>

namespace gordian {

namespace {

QStringList dependentsOn(RuleEvaluator &eval, const QString &node, const QString &stopped)
{
    QStringList down{stopped};
    for (qsizetype i = 0; i < down.size(); ++i) {
        for (const Component &each : eval.facts().knowledge().components()) {
            const bool needsIt = std::ranges::any_of(each.needs, [&](const Need &need) {
                return need.component == down.at(i) && !need.otherNodes;
            });
            if (needsIt && !down.contains(each.id) && eval.isPresent(node, each) == Truth::True) {
                down.append(each.id);
            }
        }
    }
    return down.mid(1);
}

void addPredictions(RuleEvaluator &eval, const QString &node, Preflight &preflight)
{
    const PlannedChange &change = eval.facts().record(node)->change;
    for (const Check &check : eval.facts().knowledge().checks()) {
        const Finding *finding = change.selects(check.before) ? eval.finding(node, check.id) : nullptr;
        if (!finding) {
            continue;
        }
        PreflightItem item{*finding, {}, {}, check.sources};
        if (change.isFixRun() && finding->says.isEmpty()) {
            // A refusal must say what could not be checked.
            item.finding.says = eval.textRenderer().fill(check.otherwise.says, node, check.component, {});
        }
        if (finding->health != Health::Healthy && !finding->says.isEmpty()) {
            item.steps = eval.textRenderer().fillSteps(check.steps, check.id, node, check.component, {});
        }
        if (finding->health == Health::Failed && check.stopsComponent) {
            item.dependents = dependentsOn(eval, node, check.component);
        }
        preflight.items.append(item);
    }
}

/// Maintenance must not start while any node is failing. A failing workload is only a warning.
void addCurrentProblems(const KnowledgeBase &knowledge, const Diagnosis &diagnosis, Preflight &preflight)
{
    const auto severityFor = [&](const QString &id) {
        const Component *component = knowledge.component(id);
        return component && component->tenant ? Health::Degraded : Health::Failed;
    };
    QMap<QString, Finding> failures;
    for (const Finding &finding : diagnosis.findings) {
        if (finding.health == Health::Failed || finding.health == Health::Blocked) {
            failures.insert(findingKey(finding), finding)->health = severityFor(finding.component);
        }
    }
    for (const CauseVerdict &cause : diagnosis.causes) {
        if (cause.confidence == Confidence::Possible) {
            continue;
        }
        Health health = Health::Degraded;
        for (const QString &id : cause.explains) {
            if (failures.contains(id)
                && (failures.take(id).health == Health::Failed
                    || severityFor(cause.component) == Health::Failed)) {
                health = Health::Failed;
            }
        }
        preflight.items.append({{cause.id, cause.node, cause.component, health, UnknownReason::None,
                                 cause.title, cause.sentence, cause.proof + cause.supports},
                                cause.steps,
                                {},
                                cause.sources});
    }
    for (const Finding &finding : std::as_const(failures)) {
        preflight.items.append({finding});
    }
}

void addCoverageGaps(const KnowledgeBase &knowledge, const Coverage &coverage, Preflight &preflight)
{
    for (const CoverageGap &gap : coverage.gaps) {
        if (isRelevantGap(gap)) {
            const Probe *probe = knowledge.probe(gap.probe);
            preflight.items.append(PreflightItem{{gap.probe,
                                                  gap.node,
                                                  {},
                                                  Health::Unknown,
                                                  gap.reason,
                                                  probe ? probe->title : LocalizedText(),
                                                  {},
                                                  {}}});
        }
    }
}

void addProbesOf(const KnowledgeBase &knowledge, const Check &check, QStringList &globs)
{
    for (const Outcome &outcome : check.outcomes) {
        forEachLeaf(outcome.condition, [&](const Expression &leaf) {
            if (leaf.kind == Expression::Kind::Finding) {
                addProbesOf(knowledge, *knowledge.check(leaf.id), globs);
                return;
            }
            for (const QString &key : {leaf.id, leaf.otherKey}) {
                if (const FactDeclaration *fact = knowledge.fact(key)) {
                    globs += fact->from;
                }
            }
        });
    }
}

} // namespace

QVector<Probe> probesForPreconditions(const KnowledgeBase &knowledge, const PlannedChange &change)
{
    QStringList needed{kServicesProbe};
    for (const Check &check : knowledge.checks()) {
        if (change.selects(check.before)) {
            addProbesOf(knowledge, check, needed);
        }
    }
    QVector<Probe> probes = knowledge.probes();
    probes.removeIf(
        [&](const Probe &probe) { return !anyGlobMatches(needed, probe.id) || probe.id == kPlanProbe; });
    return probes;
}

std::optional<Preflight> preflightOf(RuleEvaluator &eval, const Diagnosis &diagnosis)
{
    const FactStore &facts = eval.facts();
    Preflight preflight;
    for (const NodeRecord &record : facts.investigated().nodes) {
        if (facts.isPasted(record.node.id)) {
            continue;
        }
        // Once a node is diagnosed again by itself, the result no longer covers the cluster.
        const bool differs = preflight.change.isValid() && record.change != preflight.change;
        if (!record.change.isValid() || (differs && !record.change.isFixRun())) {
            return std::nullopt;
        }
        preflight.change = record.change;
        if (record.failure && facts.inspected(record.node.id) && !facts.isUnreachable(record.node.id)) {
            // The connection was lost midway, which leaves no gap for the whole node.
            preflight.items.append(PreflightItem{
                {{}, record.node.id, {}, Health::Unknown, UnknownReason::NodeNotReached, {}, {}, {}}});
        }
        if (record.isChangeTarget) {
            preflight.nodes.append(record.node.id);
        }
    }
    if (!preflight.change.isValid()) {
        return std::nullopt;
    }
    if (preflight.nodes.isEmpty()) {
        return preflight;
    }
    // A fix is for a cluster that has problems, and collects only what its preconditions read.
    if (preflight.change.kind != kExpiry && !preflight.change.isFixRun()) {
        addCurrentProblems(facts.knowledge(), diagnosis, preflight);
    }
    for (const QString &node : std::as_const(preflight.nodes)) {
        // Without output, the preconditions of a fix are unknown rather than absent.
        if (preflight.change.isFixRun() || (facts.inspected(node) && !facts.isUnreachable(node))) {
            addPredictions(eval, node, preflight);
        }
    }
    if (!preflight.change.isFixRun()) {
        addCoverageGaps(facts.knowledge(), diagnosis.coverage, preflight);
    }
    for (PreflightItem &item : preflight.items) {
        item.finding.evidence.removeIf([](const Evidence &each) { return each.source.probe == kPlanProbe; });
    }
    const QVector order{Health::Failed, Health::Unknown, Health::Degraded, Health::Healthy};
    std::ranges::stable_sort(preflight.items, {},
                             [&](const PreflightItem &item) { return order.indexOf(item.finding.health); });
    preflight.verdict = preflight.items.isEmpty() ? Health::Unknown : preflight.items.first().finding.health;
    if (facts.investigated().damage && preflight.verdict != Health::Failed) {
        preflight.verdict = Health::Unknown; // a blocker may have been in the lost records
    }
    return preflight;
}

} // namespace gordian
