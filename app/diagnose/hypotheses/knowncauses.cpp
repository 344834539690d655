// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/hypotheses/hypothesis.h"

#include "core/text/glob.h"
#include "diagnose/fixes.h"
#include "diagnose/hypotheses/onetenant.h"
#include "diagnose/repairs.h"
#include "diagnose/vertices.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr double kMinIndicatorScore = 2; // one strong sign, or two moderate ones

struct Indicators {
    double weight = 0;
    double pastWeight = 0; ///< of log lines that have stopped
    EvidenceSet evidenceSet;
    QVector<Sign> current;
};

/// The part of a proof that shows the fault, without the context that a healthy node has too.
struct FaultEvidence {
    EvidenceSet evidenceSet;
    bool needsHistory = false; ///< it holds only with old lines that no longer recur
    bool isUnobserved = false; ///< it holds only by context
};

/// One cause on one node (empty: the cluster).
class CauseEvaluation {
public:
    CauseEvaluation(RuleEvaluator &eval, const CauseRule &rule, const QString &node)
        : m_eval(eval),
          m_rule(rule),
          m_node(node),
          m_excluded(evaluate(rule.excludedBy)),
          m_proof(evaluate(rule.proof)),
          m_fault(hasProof() ? faultIn(rule.proof) : FaultEvidence()),
          m_for(weigh(rule.supports)),
          m_against(weigh(rule.contradicts)),
          m_evidenceSet(hasProof() ? m_proof.evidenceSet : EvidenceSet())
    {
        m_evidenceSet.add(m_for.evidenceSet);
    }

    /// Returns false if there is no evidence for it at all.
    bool addTo(Hypotheses &all, const Impact &impact) const;

private:
    const FactStore &facts() const { return m_eval.facts(); }
    const TextRenderer &textRenderer() const { return m_eval.textRenderer(); }
    bool hasProof() const { return m_proof.truth == Truth::True; }
    EvalResult evaluate(const ExpressionPtr &condition) const
    {
        return (m_ofOneTenant ? *m_ofOneTenant : m_eval.evaluator(m_rule.component))
            .evaluate(condition, m_node);
    }
    LocalizedText fill(const LocalizedText &text) const
    {
        return textRenderer().fill(text, m_node, m_rule.component, m_evidenceSet);
    }
    FaultEvidence faultIn(const ExpressionPtr &proof) const;
    Indicators weigh(const QVector<WeightedCondition> &conditions) const;
    bool isCurrentError(const LogEvidence &seen) const;
    QStringList openProbes() const;
    QStringList brokenVertices() const;
    QStringList errorsIn(const Impact::Reach &reach) const;
    void state(CauseVerdict &verdict) const;
    void pointToObject(Hypothesis &hypothesis) const;
    bool hasConflictingProof() const;
    QVector<Evidence> quotedProof() const;
    const Component *failingProgram(const QVector<Evidence> &proof) const;
    Hypothesis hypothesis(const Impact &impact) const;

    RuleEvaluator &m_eval;
    const CauseRule &m_rule;
    QString m_node;
    std::unique_ptr<Evaluator> m_ofOneTenant = evaluatorOfOneTenant(m_eval, m_rule, m_node);
    EvalResult m_excluded;
    EvalResult m_proof;
    FaultEvidence m_fault;
    Indicators m_for;
    Indicators m_against;
    EvidenceSet m_evidenceSet;
};

/// `proof` must be true.
FaultEvidence CauseEvaluation::faultIn(const ExpressionPtr &proof) const
{
    using enum Expression::Kind;
    if (proof->kind != All && proof->kind != Any) {
        const EvidenceSet found = proof->kind == Given ? EvidenceSet() : evaluate(proof).evidenceSet;
        // A failed check shows that something is broken, not that an old line is the reason.
        const bool hasOnlyChecks =
            m_proof.evidenceSet.facts.isEmpty() && !m_proof.evidenceSet.findings.isEmpty();
        return {found,
                m_eval.log().hasStopped(found) && (hasOnlyChecks || found.seen.last().lines.last().history),
                proof->kind == Given};
    }
    FaultEvidence fault{{}, proof->kind == Any, true};
    for (const ExpressionPtr &child : proof->children) {
        if (evaluate(child).truth == Truth::True) {
            const FaultEvidence part = faultIn(child);
            fault.evidenceSet.add(part.evidenceSet);
            fault.isUnobserved &= part.isUnobserved;
            fault.needsHistory = proof->kind == Any ? fault.needsHistory && part.needsHistory
                                                    : fault.needsHistory || part.needsHistory;
        }
    }
    return fault;
}

Indicators CauseEvaluation::weigh(const QVector<WeightedCondition> &conditions) const
{
    Indicators signs;
    for (const WeightedCondition &each : conditions) {
        if (const EvalResult answer = evaluate(each.condition); answer.truth == Truth::True) {
            if (m_eval.log().hasStopped(answer.evidenceSet)) {
                signs.pastWeight += each.weight;
            } else {
                signs.weight += each.weight;
                signs.current.append({each.weight, answer.evidenceSet});
            }
            signs.evidenceSet.add(answer.evidenceSet);
        }
    }
    return signs;
}

/// Signs that are only warnings also occur on healthy nodes. A single kernel message is soon history.
bool CauseEvaluation::isCurrentError(const LogEvidence &seen) const
{
    constexpr qint64 kRecentMs = 60'000;
    const LogLine &last = seen.lines.last();
    const Artifact &log = last.reading->artifact;
    const LogRecord record = logRecord(QByteArrayView(log.output).sliced(last.hit.offset, last.hit.length));
    const bool isError = seen.signature->health == Health::Failed
        || (isFaulty(seen.signature->health)
            && (hasProof() || record.isEvent || (facts().isQueried(m_node) && !facts().isLog(log.probe))));
    const bool isOneOff = record.program == u"kernel" && facts().isQueried(log.node)
        && last.time < facts().now(log.node) - kRecentMs;
    return isError && !isOneOff && !seen.signature->noise && m_eval.log().isOngoing(seen);
}

QStringList CauseEvaluation::openProbes() const
{
    QStringList probes;
    for (const QString &glob : m_rule.decidedBy) {
        for (const Probe &probe : facts().knowledge().probes()) {
            probes += globMatches(glob, probe.id) ? QStringList{probe.id} : QStringList();
        }
    }
    probes += m_proof.evidenceSet.missing.probes();
    probes.removeDuplicates();
    probes.removeIf([&](const QString &probe) { return !facts().lacksOutput(m_node, probe); });
    return probes;
}

QStringList CauseEvaluation::brokenVertices() const
{
    QStringList nodes = m_node.isEmpty() ? facts().nodes() : QStringList{m_node};
    // A proof may observe the effect from another node, such as a blocked connection.
    for (const Fact *fact : hasProof() ? m_proof.evidenceSet.facts : QVector<const Fact *>()) {
        nodes.append(fact->source.node);
    }
    nodes.removeDuplicates();
    QStringList vertices;
    for (const Component &component : facts().knowledge().components()) {
        if (m_rule.explains.isEmpty() ? component.id == m_rule.component
                                      : anyGlobMatches(m_rule.explains, component.id)) {
            for (const QString &node : std::as_const(nodes)) {
                vertices.append(vertexId(node, component.id));
            }
        }
    }
    return vertices;
}

/// "node/signature" of the errors on its node that a fix should stop.
QStringList CauseEvaluation::errorsIn(const Impact::Reach &reach) const
{
    QStringList errors;
    const auto isCurrent = [](const LogLine &line) { return !line.history && !line.over; };
    for (const Signature &signature : facts().knowledge().signatures()) {
        if (!signature.noise && isFaulty(signature.health)
            && std::ranges::any_of(m_eval.log(m_rule.component).lines(m_node, signature.id), isCurrent)
            && (signature.component == m_rule.component
                || reach.contains(vertexId(m_node, signature.component))
                || std::ranges::contains(m_evidenceSet.seen, &signature, &LogEvidence::signature))) {
            errors.append(vertexId(m_node, signature.id));
        }
    }
    return errors;
}

/// The cause's sentence states a fact. Without proof it is the title, and the error has the details.
void CauseEvaluation::state(CauseVerdict &verdict) const
{
    // A measurement or a setting is a fact, even if it is only likely to be the reason.
    const bool isMeasured = !m_rule.proof && !verdict.supports.isEmpty() && m_for.evidenceSet.seen.isEmpty();
    const LocalizedText stated = fill(m_rule.sentence);
    const bool isStated = (hasProof() || isMeasured) && !TextRenderer::hasGaps(stated);
    verdict.sentence = isStated ? stated : verdict.title;
    QSet<QString> messages;
    // State that proves the cause needs no error.
    for (const Evidence &each : !isStated          ? verdict.supports
             : m_proof.evidenceSet.facts.isEmpty() ? verdict.proof
                                                   : QVector<Evidence>()) {
        const LogRecord line = logRecord(each.lines.value(0).toUtf8());
        if (!line.message.isEmpty()
            && (line.severity != LogRecord::Severity::Bare || !line.program.isEmpty())) {
            messages.insert(line.message);
        }
    }
    verdict.fault.error = messages.size() == 1 ? shortenMessage(*messages.cbegin()) : QString();
}

void CauseEvaluation::pointToObject(Hypothesis &hypothesis) const
{
    CauseVerdict &verdict = hypothesis.verdict;
    for (const ObjectRule &rule : m_rule.objects) {
        EvalResult answer = rule.condition ? evaluate(rule.condition) : EvalResult{Truth::True, {}};
        const QVector<Evidence> objectEvidence = textRenderer().evidence(answer.evidenceSet);
        answer.evidenceSet.addOtherKeys(m_evidenceSet);
        Fault fault = filledFault(rule.fault, [&](const QString &text) {
            return textRenderer().fillValue(text, m_node, verdict.component, answer.evidenceSet);
        });
        if (answer.truth != Truth::True || fault.object.name.isEmpty()) {
            continue;
        }
        fault.error = verdict.fault.error;
        // Without proof, a value that the pack spells out is only what the cause would imply.
        if (!hasProof() && fault.actual == rule.fault.actual) {
            fault.actual.clear();
        }
        verdict.fault = fault;
        hypothesis.objectComponent = rule.component;
        const LocalizedText stated =
            textRenderer().fill(rule.sentence, m_node, verdict.component, answer.evidenceSet);
        if (hasProof() && !stated.isEmpty() && !TextRenderer::hasGaps(stated)) {
            verdict.sentence = stated;
            hypothesis.objectEvidence = objectEvidence;
        }
        return;
    }
}

/// Pasted text may show a setting before and after a change, so neither value is known to be current.
bool CauseEvaluation::hasConflictingProof() const
{
    return facts().isPasted(m_node) && std::ranges::any_of(m_proof.evidenceSet.facts, [&](const Fact *fact) {
               return std::ranges::any_of(m_against.evidenceSet.facts, [&](const Fact *other) {
                   return other->key == fact->key && other->subject == fact->subject
                       && other->value != fact->value;
               });
           });
}

/// What healthy nodes have too comes last: a reader may stop at the first quotation.
QVector<Evidence> CauseEvaluation::quotedProof() const
{
    QVector<Evidence> proof = textRenderer().evidence(m_proof.evidenceSet);
    const QVector<Evidence> fault = textRenderer().evidence(m_fault.evidenceSet);
    std::ranges::stable_partition(proof, [&](const Evidence &each) { return overlap(fault, {each}); });
    return proof;
}

/// A cause that several programs can have belongs to the one whose log proves it.
const Component *CauseEvaluation::failingProgram(const QVector<Evidence> &proof) const
{
    const KnowledgeBase &knowledge = facts().knowledge();
    const bool isShared = !proof.isEmpty() && m_rule.explains.contains(m_rule.component)
        && knowledge.component(m_rule.component)->runningIf;
    for (const QString &id : isShared ? m_rule.explains : QStringList()) {
        const Component *other = id == m_rule.component ? nullptr : knowledge.component(id);
        if (other && std::ranges::all_of(proof, [&](const Evidence &each) {
                return each.source.probe == other->log;
            })) {
            return other;
        }
    }
    return nullptr;
}

Hypothesis CauseEvaluation::hypothesis(const Impact &impact) const
{
    const LogIndex &log = m_eval.log();
    Hypothesis result;
    result.rule = &m_rule;
    result.source = hasProof() ? Hypothesis::Source::ProofOfCause : Hypothesis::Source::IndicatorsOfCause;
    result.broken = brokenVertices();
    result.basis =
        observedOrLogged(hasProof() && !log.isOnlyLogged(m_fault.evidenceSet) && !m_fault.needsHistory
                         && !m_fault.isUnobserved && !hasConflictingProof());
    result.isCircumstantial = !hasProof() && m_for.weight - m_against.weight < kMinIndicatorScore;
    result.signs = m_for.current;
    EvidenceSet logged;
    logged.seen = m_proof.evidenceSet.seen;
    result.isStale = hasProof() && log.hasStopped(logged);
    result.hasOwnError = std::ranges::any_of(m_evidenceSet.seen,
                                             [&](const LogEvidence &seen) { return isCurrentError(seen); });
    result.logged = m_evidenceSet.seen;
    result.isOnlyLogged =
        !result.logged.isEmpty() && m_evidenceSet.facts.isEmpty() && m_evidenceSet.findings.isEmpty();
    CauseVerdict &verdict = result.verdict;
    verdict.id = m_rule.id;
    verdict.node = m_node;
    verdict.component = m_rule.component;
    verdict.weight = m_for.weight - m_against.weight + m_rule.prior;
    verdict.proof = hasProof() ? quotedProof() : QVector<Evidence>();
    if (const Component *writer = failingProgram(verdict.proof)) {
        verdict.component = writer->id;
        result.broken = QStringList{vertexId(m_node, writer->id)};
    }
    verdict.supports = textRenderer().evidence(m_for.evidenceSet);
    verdict.contradicts = textRenderer().evidence(m_against.evidenceSet);
    verdict.title = fill(m_rule.title);
    state(verdict);
    pointToObject(result);
    verdict.why = fill(m_rule.why);
    verdict.silences = errorsIn(impact.of(result.broken));
    verdict.steps =
        textRenderer().fillSteps(m_rule.steps, m_rule.id, m_node, m_rule.component,
                                 reliesOnTenantText(facts(), verdict) ? EvidenceSet() : m_evidenceSet);
    if (!result.isCircumstantial) {
        verdict.fixes = fixesFor(m_eval, verdict, m_evidenceSet);
        verdict.repair = repairFor(m_eval, verdict, m_rule.id, m_rule.repairs, m_evidenceSet);
    }
    recommendRecovery(m_eval, m_rule, m_evidenceSet, verdict);
    verdict.decidedBy = result.isObserved() ? QStringList() : openProbes();
    verdict.sources = m_rule.sources;
    return result;
}

bool CauseEvaluation::addTo(Hypotheses &all, const Impact &impact) const
{
    if (m_proof.truth == Truth::Unknown && m_excluded.truth != Truth::True) {
        all.undecided.add(m_proof.evidenceSet.missing);
    }
    if (!hasProof() && m_for.weight <= 0 && m_evidenceSet.seen.isEmpty()) {
        return false;
    }
    const auto dismiss = [&](DismissalReason why, const EvidenceSet &against) {
        all.dismissed.append({m_rule.id,
                              m_node,
                              m_rule.component,
                              why,
                              {},
                              fill(m_rule.title),
                              textRenderer().evidence(m_evidenceSet),
                              textRenderer().evidence(against),
                              {}});
    };
    // Pasted text is partial, so it disproves nothing.
    const bool isDisproved = m_rule.proof && m_proof.truth == Truth::False && !facts().isPasted(m_node);
    const bool hasStopped = m_eval.log().hasStopped(hasProof() ? m_fault.evidenceSet : m_evidenceSet);
    if (m_excluded.truth == Truth::True) {
        dismiss(DismissalReason::Excluded, m_excluded.evidenceSet);
    } else if (hasStopped && (hasProof() || m_for.pastWeight - m_against.weight >= kMinIndicatorScore)) {
        dismiss(DismissalReason::Resolved, {}); // weaker signs do not show that the fault ever existed
    } else if (isDisproved) {
        dismiss(DismissalReason::Disproved, m_proof.evidenceSet);
    } else if (hasStopped) {
        dismiss(DismissalReason::ExplainsNothing, {});
    } else if (!hasProof() && m_for.weight <= m_against.weight) {
        dismiss(DismissalReason::Outweighed, m_against.evidenceSet);
    } else {
        all.candidates.append(hypothesis(impact));
        all.undecided.add(hasProof() ? MissingOutputs() : m_excluded.evidenceSet.missing);
        if (!m_rule.settles.isEmpty() && hasProof()) {
            all.settling.insert(m_node, &m_rule);
        }
    }
    return true;
}

bool applies(RuleEvaluator &eval, const CauseRule &rule, const QString &node)
{
    const Component &component = *eval.facts().knowledge().component(rule.component);
    return !anyGlobMatches(eval.facts().distribution(node).exemptions, rule.id)
        && (node.isEmpty() || component.scope == Scope::Cluster
            || eval.isPresent(node, component) != Truth::False);
}

/// A fault that is part of another cause's proof is its consequence, not an independent observation.
void markConsequences(QVector<Hypothesis> &all)
{
    for (Hypothesis &part : all) {
        const QVector<Evidence> &proof = part.verdict.proof;
        const auto includesIt = [&](const Hypothesis &whole) {
            return whole.isObserved() && whole.verdict.id != part.verdict.id
                && whole.verdict.proof.size() > proof.size()
                && std::ranges::all_of(proof, [&](const Evidence &each) {
                       return std::ranges::contains(whole.verdict.proof, each.source, &Evidence::source);
                   });
        };
        if (part.isObserved() && !proof.isEmpty() && std::ranges::any_of(all, includesIt)) {
            part.basis = Basis::Inferred;
        }
    }
}

} // namespace

QString Hypotheses::settledBy(const QString &node, const QString &cause) const
{
    const QList<const CauseRule *> proven = settling.values(node);
    if (std::ranges::contains(proven, cause, &CauseRule::id)) {
        return {};
    }
    const auto found = std::ranges::find_if(
        proven, [&](const CauseRule *each) { return anyGlobMatches(each->settles, cause); });
    return found == proven.cend() ? QString() : (*found)->id;
}

Hypotheses proposeKnownCauses(RuleEvaluator &eval, const Impact &impact)
{
    const FactStore &facts = eval.facts();
    Hypotheses all;
    for (const CauseRule &rule : facts.knowledge().causes()) {
        QSet<QString> skipped; // one node without output represents all
        for (const QString &node : rule.scope == Scope::Cluster ? QStringList{QString()} : facts.nodes()) {
            if (!skipped.contains(facts.representative(node))
                && !(applies(eval, rule, node) && CauseEvaluation(eval, rule, node).addTo(all, impact))) {
                skipped.insert(facts.representative(node));
            }
        }
    }
    markConsequences(all.candidates);
    return all;
}

} // namespace gordian
