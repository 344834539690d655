// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/facts/evaluator.h"

#include "core/lists.h"
#include "core/overallhealth.h"
#include "core/text/glob.h"

#include <algorithm>

namespace gordian {

namespace {

Truth negated(Truth truth)
{
    return truth == Truth::Unknown ? truth : truth == Truth::True ? Truth::False : Truth::True;
}

/// Ranks results when any one of them is sufficient.
int weight(Truth truth)
{
    return truth == Truth::True ? 2 : truth == Truth::Unknown ? 1 : 0;
}

Truth truthOf(std::optional<bool> holds)
{
    return !holds ? Truth::Unknown : *holds ? Truth::True : Truth::False;
}

/// The result that a single fact can decide; the opposite one needs all facts.
Truth decidedByOne(const Expression &condition)
{
    return condition.quantifier == Expression::Quantifier::Every ? Truth::False : Truth::True;
}

} // namespace

Evaluator::Evaluator(const FactStore &facts, const LogIndex &log, FindingOf findingOf)
    : m_facts(facts),
      m_log(log),
      m_findingOf(std::move(findingOf))
{
}

Evaluator Evaluator::restricted(LineFilter counts) const
{
    Evaluator result(m_facts, m_log, m_findingOf);
    result.m_counts = std::move(counts);
    return result;
}

EvalResult Evaluator::evaluate(const ExpressionPtr &condition, const QString &node)
{
    if (!condition) {
        return {Truth::False, {}};
    }
    if (!m_facts.isSilent(node)) {
        return work(*condition, node);
    }
    // Similar nodes without output differ only by name, so one represents them all.
    const std::pair key(condition.get(), m_facts.representative(node));
    const auto known = m_silentResults.constFind(key);
    return known != m_silentResults.cend() ? *known
                                           : *m_silentResults.insert(key, work(*condition, key.second));
}

EvalResult Evaluator::work(const Expression &condition, const QString &node)
{
    ++m_evalCount;
    switch (condition.kind) {
    case Expression::Kind::Always:
        return {Truth::True, {}};
    case Expression::Kind::Given:
    case Expression::Kind::All:
        return all(condition, node);
    case Expression::Kind::Any:
        return any(condition, node);
    case Expression::Kind::Not: {
        EvalResult inner = evaluate(condition.children.first(), node);
        inner.truth = negated(inner.truth);
        return inner;
    }
    case Expression::Kind::Fact:
        return onNodes(condition, node, &Evaluator::factOn);
    case Expression::Kind::Seen:
        return onNodes(condition, node, &Evaluator::seenOn);
    case Expression::Kind::Finding:
        return isClusterScoped(condition) ? findingOn(condition, QString())
                                          : onNodes(condition, node, &Evaluator::findingOn);
    }
    return {};
}

/// On the node itself, or on all (other) nodes, evaluated once since every node may need that result.
EvalResult Evaluator::onNodes(const Expression &condition, const QString &node, NodeEvalFn part)
{
    if (condition.where == Expression::Where::SameNode && !node.isEmpty()) {
        EvalResult own = (this->*part)(condition, node);
        EvalResult result{own.truth, {}};
        result.evidenceSet.add(own.evidenceSet);
        return result;
    }
    auto crowd = m_nodeResults.constFind(&condition);
    if (crowd == m_nodeResults.cend()) {
        NodeResults asked;
        for (const QString &each : m_facts.nodes()) {
            asked.add(each, (this->*part)(condition, each));
        }
        asked.finish();
        crowd = m_nodeResults.insert(&condition, asked);
    }
    return condition.where == Expression::Where::OtherNode ? crowd->without(node) : crowd->all();
}

EvalResult Evaluator::all(const Expression &condition, const QString &node)
{
    EvalResult truths{Truth::True, {}};
    EvalResult unknowns{Truth::Unknown, {}};
    std::optional<EvalResult> provisional; // false, but a later operand may be false for certain
    bool unknown = false;
    for (const ExpressionPtr &child : condition.children) {
        EvalResult part = evaluate(child, node);
        if (part.truth == Truth::False) {
            if (!part.evidenceSet.isProvisional) {
                return part;
            }
            provisional = provisional.value_or(part);
            continue;
        }
        unknown = unknown || part.truth == Truth::Unknown;
        (part.truth == Truth::True ? truths : unknowns).evidenceSet.add(part.evidenceSet);
    }
    return provisional.value_or(unknown ? unknowns : truths);
}

EvalResult Evaluator::any(const Expression &condition, const QString &node)
{
    EvalResult best{Truth::False, {}};
    bool mayBecomeTrue = false;
    for (const ExpressionPtr &child : condition.children) {
        const EvalResult part = evaluate(child, node);
        mayBecomeTrue = mayBecomeTrue || part.evidenceSet.isProvisional;
        if (weight(part.truth) > weight(best.truth)) {
            best = {part.truth, {}};
        }
        if (part.truth == best.truth) {
            best.evidenceSet.add(part.evidenceSet);
        }
    }
    best.evidenceSet.isProvisional |= best.truth == Truth::Unknown && mayBecomeTrue;
    return best;
}

/// Expands the node's distribution paths.
const Expression &Evaluator::placed(const Expression &condition, const QString &node)
{
    if (!condition.hasPathPlaceholders) {
        return condition;
    }
    const Distribution &there = m_facts.distribution(node);
    const auto [found, isNew] = m_resolvedConditions.try_emplace({&condition, &there}, condition);
    if (isNew) {
        Expression &result = found->second;
        result.subject = there.filled(result.subject);
        result.ofSubject = there.filled(result.ofSubject);
        for (FactValue &value : result.values) {
            if (auto *text = std::get_if<QString>(&value)) {
                *text = result.test == Expression::Test::Matches ? there.expandedPattern(*text)
                                                                 : there.filled(*text);
            }
        }
    }
    return found->second;
}

EvalResult Evaluator::factOn(const Expression &asked, const QString &node)
{
    const Expression &condition = placed(asked, node);
    QVector<const Fact *> facts;
    const QVector<const Fact *> visible = m_log.tenantText() == TenantText::Included
        ? m_facts.factsWithTenantText(node, condition.id)
        : m_facts.facts(node, condition.id);
    for (const Fact *each : visible) {
        if (condition.subject.isEmpty() || globMatches(condition.subject, each->subject)) {
            facts.append(each);
        }
    }
    const bool exists = condition.test == Expression::Test::Exists;
    const bool wanted = !exists || condition.values.isEmpty() || std::get<bool>(condition.values.first());
    if (facts.isEmpty()) {
        // There may be other subjects.
        return m_facts.hasCompleteOutput(node, condition.id, condition.subject)
            ? EvalResult{truthOf(!wanted), {}}
            : unknownWithout(m_facts, node, m_facts.sourcesOf(node, condition.id, condition.subject));
    }
    if (exists) {
        EvalResult found{wanted ? Truth::True : Truth::False, {}};
        found.evidenceSet.facts = facts;
        return found;
    }
    if (!condition.otherKey.isEmpty()) {
        return allowingForMore(compareFacts(condition, node, facts), condition, node, facts);
    }
    const QVector<Truth> truths = mapped(facts, [&](const Fact *each) {
        return truthOf(m_comparison.holds(each->value, condition, m_facts.now(node)));
    });
    return allowingForMore(evaluateFacts(condition, facts, truths), condition, node, facts);
}

/// `result` holds for the `facts` that were read. An incomplete output may have had more of them.
EvalResult Evaluator::allowingForMore(EvalResult result, const Expression &condition, const QString &node,
                                      const QVector<const Fact *> &facts) const
{
    const QStringList probes =
        m_facts.incompleteAmong(node, m_facts.sourcesOf(node, condition.id, condition.subject));
    const FactDeclaration *declared = m_facts.knowledge().fact(condition.id);
    if (probes.isEmpty() || !declared) {
        return result;
    }
    const EvalResult unknown = unknownWithout(m_facts, node, probes);
    if (declared->count) { // a lower bound
        const bool isMinimum =
            condition.test == Expression::Test::AtLeast || condition.test == Expression::Test::Above;
        return isMinimum && result.truth == Truth::True ? result : unknown;
    }
    // A parser computes some numbers from all lines: a total, a percentile.
    if (declared->pattern.isEmpty() && (declared->type == u"int" || declared->type == u"real")
        && probes.contains(facts.first()->source.probe)) {
        result.evidenceSet.add(unknown.evidenceSet);
    }
    const bool isOneSubject = !condition.subject.isEmpty() && facts.first()->subject == condition.subject;
    if (result.truth == decidedByOne(condition) || isOneSubject) {
        return result;
    }
    const auto isListItem = [](const Fact *fact) {
        return !fact->subject.isEmpty() && fact->subject != fact->source.section;
    };
    if (std::ranges::any_of(facts, isListItem)) {
        return unknown;
    }
    // Usually the only value, so it stands. But another one may follow.
    result.evidenceSet.add(unknown.evidenceSet);
    return result;
}

EvalResult Evaluator::compareFacts(const Expression &condition, const QString &node,
                                   const QVector<const Fact *> &facts)
{
    const bool here = condition.of == Expression::Where::SameNode;
    std::optional<PeerValues> own;
    if (here) {
        own.emplace(m_facts, condition, QStringList{node});
    }
    PeerValues &peers =
        here ? *own : m_peers.try_emplace(&condition, m_facts, condition, m_facts.nodes()).first->second;
    const EvalResult silence = peers.silence(node);
    QVector<Truth> truths;
    QHash<const Fact *, const Fact *> deciding;
    for (const Fact *each : facts) {
        const PeerValues::Verdict verdict = peers.compare(*each, node);
        deciding.insert(each, verdict.with);
        truths.append(verdict.with ? truthOf(verdict.holds) : silence.truth);
    }
    EvalResult result = evaluateFacts(condition, facts, truths);
    for (const Fact *each : QVector<const Fact *>(result.evidenceSet.facts)) {
        if (const Fact *other = deciding.value(each)) {
            addOnce(here ? result.evidenceSet.facts : result.evidenceSet.others, {other});
        }
    }
    if (result.truth == Truth::Unknown
        || (result.truth != decidedByOne(condition) && silence.evidenceSet.isProvisional)) {
        result.evidenceSet.add(silence.evidenceSet);
    }
    return result;
}

EvalResult Evaluator::evaluateFacts(const Expression &condition, const QVector<const Fact *> &facts,
                                    const QVector<Truth> &truths) const
{
    const Truth decides = decidedByOne(condition);
    EvalResult result{truths.contains(decides)              ? decides
                          : truths.contains(Truth::Unknown) ? Truth::Unknown
                                                            : negated(decides),
                      {}};
    for (qsizetype i = 0; i < facts.size(); ++i) {
        if (truths.at(i) == result.truth) {
            result.evidenceSet.facts.append(facts.at(i));
        }
    }
    if (result.truth == Truth::Unknown) {
        result.evidenceSet.reason = UnknownReason::Unparsable;
    }
    return result;
}

EvalResult Evaluator::seenOn(const Expression &condition, const QString &node)
{
    const Signature *signature = m_facts.knowledge().signature(condition.id);
    if (!signature) {
        return {};
    }
    LogEvidence ground{signature, {}};
    QStringList doubts;
    for (const LogLine &line : m_log.lines(node, condition.id)) {
        if ((!condition.in.isEmpty() && !condition.in.contains(line.reading->artifact.probe))
            || (m_counts && !m_counts(*signature, line))) {
            continue;
        }
        const bool counts = line.over ? condition.history
            : condition.withinMinutes
            ? !line.time || *line.time >= m_facts.now(node) - *condition.withinMinutes * 60'000LL
            : condition.history || !line.history;
        if (counts) {
            ground.lines.append(line);
        } else if (doubts.isEmpty()) {
            doubts = m_log.doubtsAbout(node, line);
        }
    }
    if (ground.lines.size() >= condition.atLeast) {
        EvalResult found{Truth::True, {}};
        found.evidenceSet.seen.append(ground);
        return found;
    }
    if (!doubts.isEmpty()) {
        return {Truth::False, unknownWithout(m_facts, node, doubts).evidenceSet};
    }
    const QStringList probes =
        condition.in.isEmpty() ? m_facts.reader().probesOfSignature(condition.id) : condition.in;
    // Most signatures share a few long probe lists.
    const std::pair key(node, probes.constData());
    auto known = m_unseenResults.find(key);
    if (known == m_unseenResults.end()) {
        known = m_unseenResults.insert(key,
                                       m_facts.isConclusive(node, probes)
                                           ? EvalResult{Truth::False, {}}
                                           : unknownWithout(m_facts, node, probes));
    }
    return known->truth == Truth::False ? unseen(*signature, node, probes) : *known;
}

/// One of the `probes` is complete and lacks the signature, but an incomplete one may have had it.
EvalResult Evaluator::unseen(const Signature &signature, const QString &node, const QStringList &probes) const
{
    QStringList open = m_facts.incompleteAmong(node, probes);
    open.removeIf([&](const QString &id) {
        const Probe *probe = m_facts.knowledge().probe(id);
        const bool isHidden =
            probe && probe->writer == Provenance::Tenant && m_log.tenantText() == TenantText::Excluded;
        // "*" is for pasted text. On a node, the line is in a log or in the output of its own component.
        const bool isUnrelated = probe && signature.in.contains(QLatin1String("*")) && !m_facts.isLog(id)
            && probe->component != signature.component;
        return isHidden || isUnrelated;
    });
    if (open.isEmpty()) {
        return {Truth::False, {}};
    }
    // Most signatures are searched for in every log. One slow log must not block every proof with `not seen`.
    EvalResult result = unknownWithout(m_facts, node, open);
    result.truth =
        signature.in.isEmpty() || signature.in.contains(QLatin1String("*")) ? Truth::False : Truth::Unknown;
    return result;
}

bool Evaluator::isClusterScoped(const Expression &finding) const
{
    const Check *check = m_facts.knowledge().check(finding.id);
    const Component *component = check ? m_facts.knowledge().component(check->component) : nullptr;
    return component && component->scope == Scope::Cluster;
}

EvalResult Evaluator::findingOn(const Expression &condition, const QString &node)
{
    const Finding *found = m_findingOf(node, condition.id);
    if (!found) {
        return {Truth::False, {}}; // the component is absent
    }
    const QLatin1String keyword(found->health == Health::Healthy        ? "healthy"
                                    : found->health == Health::Degraded ? "degraded"
                                                                        : "failed");
    EvalResult part{truthOf(condition.health.contains(keyword)), {}};
    if (found->health == Health::Unknown) {
        part.truth = Truth::Unknown;
        part.evidenceSet.reason = found->reason;
        part.evidenceSet.isProvisional = isCutShort(found->reason);
    }
    part.evidenceSet.findings.append(found);
    return part;
}

} // namespace gordian
