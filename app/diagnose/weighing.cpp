// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/weighing.h"

#include "core/glob.h"
namespace gordian {

namespace {

constexpr double kLikely = 2;

Weighed weigh(Evaluator &evaluator, const QVector<WeightedCondition> &conditions, const QString &node)
{
    Weighed sum;
    for (const WeightedCondition &each : conditions) {
        const Answered answer = evaluator.evaluate(each.condition, node);
        if (answer.truth == Truth::True) {
            sum.weight += each.weight;
            sum.grounds.add(answer.grounds);
        }
    }
    return sum;
}

/// The node was asked, and what would prove the cause is not so: old log lines must not accuse. Pasted text
/// is a part of what the node would have said; what it does not show is not disproved.
bool isDisproved(const Judge &judge, const Considered &cause)
{
    return cause.rule->proof && cause.proof.truth == Truth::False && !judge.facts().isPasted(cause.node);
}

const Grounds &groundsAgainst(const Considered &cause, Dismissal why)
{
    switch (why) {
    case Dismissal::Excluded:
        return cause.excluded.grounds;
    case Dismissal::Disproved:
        return cause.proof.grounds;
    default:
        return cause.contradicts.grounds;
    }
}

} // namespace

Confidence Considered::confidence() const
{
    return proof.truth == Truth::True ? Confidence::Proved
        : sum() >= kLikely            ? Confidence::Likely
                                      : Confidence::Possible;
}

std::optional<Considered> consider(Judge &judge, const CauseRule &rule, const QString &node)
{
    const Component *component = judge.facts().knowledge().component(rule.component);
    const bool onNodes = rule.scope != Scope::Cluster && component && component->scope == Scope::Node;
    if (!component || anyGlobMatches(judge.facts().distribution(node).spares, rule.id)
        || (onNodes && judge.isPresent(node, *component) == Truth::False)) {
        return std::nullopt;
    }
    Evaluator &evaluator = judge.evaluator(rule.component);
    Considered cause;
    cause.rule = &rule;
    cause.node = node;
    cause.excluded = evaluator.evaluate(rule.excludedBy, node);
    cause.proof = evaluator.evaluate(rule.proof, node);
    cause.supports = weigh(evaluator, rule.supports, node);
    cause.contradicts = weigh(evaluator, rule.contradicts, node);
    return cause;
}

std::optional<Dismissal> dismissalOf(const Judge &judge, const Considered &cause)
{
    if (cause.excluded.truth == Truth::True) {
        return Dismissal::Excluded;
    }
    if (cause.proof.truth == Truth::True) {
        return std::nullopt;
    }
    if (cause.sum() <= 0) {
        return Dismissal::Outweighed;
    }
    return isDisproved(judge, cause) ? std::optional(Dismissal::Disproved) : std::nullopt;
}

DismissedCause dismissed(const Judge &judge, const Considered &cause, Dismissal why)
{
    const Wording &wording = judge.wording();
    Grounds grounds = cause.supports.grounds;
    if (cause.proof.truth == Truth::True) {
        grounds.add(cause.proof.grounds);
    }
    DismissedCause made;
    made.id = cause.rule->id;
    made.node = cause.node;
    made.component = cause.rule->component;
    made.why = why;
    made.title = wording.fill(cause.rule->title, cause.node, cause.rule->component, grounds);
    made.supports = wording.evidence(grounds);
    made.against = wording.evidence(groundsAgainst(cause, why));
    return made;
}

} // namespace gordian
