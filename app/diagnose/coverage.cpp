// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/coverage.h"

#include "core/overallhealth.h"
#include "diagnose/facts/outputstatus.h"

#include <algorithm>

namespace gordian {

namespace {

/// Probes whose missing output is a gap. Pasted text is always partial, so there only deciding probes count.
QStringList expectedProbes(RuleEvaluator &eval, const QStringList &telling, const QString &node)
{
    QStringList expected;
    if (eval.facts().isPasted(node)) {
        expected = telling;
    } else {
        for (const Probe &probe : eval.facts().knowledge().probes()) {
            const Component *component = eval.facts().knowledge().component(probe.component);
            if (component && eval.isPresent(node, *component) != Truth::False) {
                expected.append(probe.id);
            }
        }
    }
    expected.sort();
    expected.removeDuplicates();
    return expected;
}

/// The path that root skipped because another account can modify it, or what the output omits.
QString placeOf(const FactStore &facts, const QString &node, const QString &probe, UnknownReason reason)
{
    const ParsedArtifact *read = facts.reading(node, probe);
    if (!read) {
        return {};
    }
    if (reason == UnknownReason::UntrustedPath) {
        return QString::fromUtf8(read->artifact.errors);
    }
    QStringList omitted;
    for (const Omission &omission : read->artifact.omissions) {
        if (!omission.what.isEmpty() && reasonOf(omission) == reason) {
            omitted.append(omission.what);
        }
    }
    return omitted.join(QLatin1String(", "));
}

/// A request must fail while something that its component needs is down, and that outage is reported itself.
bool needsWhatIsDown(const KnowledgeBase &knowledge, const Diagnosis &diagnosis, const QString &node,
                     const QString &probe)
{
    const Component *component = knowledge.component(knowledge.probe(probe)->component);
    return component && std::ranges::any_of(diagnosis.vertices, [&](const GraphVertex &vertex) {
               return vertex.node == node
                   && (vertex.health == Health::Failed || vertex.health == Health::Blocked)
                   && std::ranges::contains(component->needs, vertex.component, &Need::component);
           });
}

/// Why a reachable node has no output at all, if one of the script's own tools is untrusted or missing.
QVector<CoverageGap> skippedByScript(const FactStore &facts, const QString &node)
{
    QVector<CoverageGap> gaps;
    for (const ParsedArtifact *read : facts.parsedArtifacts(node)) {
        if (const Artifact &skipped = read->artifact; skipped.note == UntrustedPathNote) {
            gaps.append(
                {node, skipped.probe, UnknownReason::UntrustedPath, true, QString::fromUtf8(skipped.errors)});
        } else if (skipped.state == ArtifactState::CommandMissing) {
            gaps.append({node, skipped.probe, UnknownReason::CommandMissing, true, {}});
        }
    }
    return gaps;
}

} // namespace

Coverage coverageOf(RuleEvaluator &eval, const Diagnosis &diagnosis, const Hypotheses &hypotheses)
{
    Coverage result;
    PendingOutputs decisive = hypotheses.undecided;
    for (const EvaluatedCheck *each : eval.all()) {
        if (each->finding.reason == UnknownReason::NotApplicable) {
            continue;
        }
        ++result.checks;
        result.checksEvaluated += each->finding.health != Health::Unknown ? 1 : 0;
        decisive.add(each->missing);
    }
    QStringList telling;
    for (const CauseVerdict &cause : diagnosis.causes) {
        telling += cause.decidedBy;
    }
    telling.removeDuplicates();
    for (const QString &node : eval.facts().nodes()) {
        ++result.nodes;
        if (!eval.facts().inspected(node)) {
            result.gaps.append({node, QString(), eval.facts().probeReason(node, QString()), true, {}});
            result.gaps += skippedByScript(eval.facts(), node);
            continue;
        }
        if (eval.facts().isUnreachable(node)) {
            result.gaps.append({node, QString(), UnknownReason::NodeNotReached, true, {}});
            continue;
        }
        ++result.nodesDiagnosed;
        for (const QString &probe : expectedProbes(eval, telling, node)) {
            const UnknownReason reason = eval.facts().probeReason(node, probe);
            if (reason != UnknownReason::None && reason != UnknownReason::NotApplicable) {
                // Symptoms are also read from outputs that no check uses.
                const bool open =
                    decisive.contains(node, probe) || (isCutShort(reason) && eval.facts().isQueried(node));
                const bool isExplained = !hypotheses.settledBy(node).isEmpty()
                    || (reason == UnknownReason::CommandFailed
                        && needsWhatIsDown(eval.facts().knowledge(), diagnosis, node, probe));
                result.gaps.append(
                    {node, probe, reason, open && !isExplained, placeOf(eval.facts(), node, probe, reason)});
            }
        }
    }
    return result;
}

Overall overallOf(const RuleEvaluator &eval, const Diagnosis &diagnosis)
{
    const auto anyVertex = [&](Health health) {
        return std::ranges::contains(diagnosis.vertices, health, &GraphVertex::health);
    };
    const auto &causes = diagnosis.causes;
    const bool named = std::any_of(causes.cbegin(), causes.cend(), [](const CauseVerdict &cause) {
        return cause.confidence != Confidence::Possible;
    });
    const bool hasErrorLine = std::ranges::contains(diagnosis.meanings, Health::Failed, &LineMeaning::health);
    if (hasErrorLine || anyVertex(Health::Failed) || anyVertex(Health::Blocked)) {
        return Overall::Failures;
    }
    if (named || anyVertex(Health::Degraded)) {
        return Overall::Warnings;
    }
    const Coverage &coverage = diagnosis.coverage;
    if (coverage.nodesDiagnosed == 0
        || (coverage.checks > 0 && coverage.checksEvaluated == 0 && !diagnosis.workloads)) {
        // Unrecognized text, or a machine with none of the binaries, says nothing about a cluster.
        return Overall::NothingDiagnosed;
    }
    // Pasted text is only the user's selection: it cannot confirm health.
    const QStringList nodes = eval.facts().nodes();
    const bool pasted =
        std::ranges::any_of(nodes, [&](const QString &node) { return eval.facts().isPasted(node); });
    const auto &objects = diagnosis.workloads;
    const bool open = hasRelevantGaps(coverage) || (pasted && coverage.checksEvaluated < coverage.checks)
        || (objects && !(objects->unread.isEmpty() && objects->uncheckedKinds.isEmpty()))
        || eval.facts().investigated().damage;
    return open ? Overall::PartlyDiagnosedNoProblems : Overall::NoProblems;
}

} // namespace gordian
