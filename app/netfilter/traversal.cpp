// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "netfilter/traversal.h"

#include <QSet>

namespace gordian::netfilter {

namespace {

using enum Rule::Action;

/// The calls that are in progress. A node chooses how deep they go, so they are not on the C++ stack.
class CallStack {
public:
    struct Frame {
        const Chain *chain = nullptr;
        bool isReached = true; ///< the packet certainly gets to the next rule, unless it was accepted
        bool mayHaveReturned = false;
        qsizetype next = 0;
        Applies applies = Applies::No; ///< the rule before `next`
    };

    explicit CallStack(const Chain &base) { enter(base, true); }

    bool isEmpty() const { return m_frames.isEmpty(); }
    bool isDecided() const { return m_isDecided; }
    Frame &top() { return m_frames.last(); }

    /// False for a loop, which the kernel would have rejected.
    bool enter(const Chain &chain, bool isReached)
    {
        if (m_open.contains(&chain)) {
            return false;
        }
        m_open.insert(&chain);
        m_frames.append({&chain, isReached});
        return true;
    }

    void leave()
    {
        m_open.remove(m_frames.takeLast().chain);
        finishRule(false);
    }

    /// `decides`: the current rule has a verdict, or the chain that it called had one.
    void finishRule(bool decides)
    {
        while (!isEmpty()) {
            Frame &frame = top();
            const Rule::Action action = frame.chain->rules.at(frame.next - 1).action;
            const bool returns = action == Return || action == Goto;
            if (frame.applies != Applies::Yes || (!decides && !returns)) {
                frame.mayHaveReturned |= returns;
                return;
            }
            decides = decides && !frame.mayHaveReturned;
            m_open.remove(m_frames.takeLast().chain);
        }
        m_isDecided = decides;
    }

private:
    QVector<Frame> m_frames;
    QSet<const Chain *> m_open;
    bool m_isDecided = false;
};

qsizetype costOf(const Rule &rule)
{
    constexpr int kSetElementsPerRule = 4;
    qsizetype cost = 1;
    for (const Match &match : rule.matches) {
        cost += match.values.size() / kSetElementsPerRule;
    }
    return cost;
}

Rule policyOf(const Chain &base)
{
    Rule policy;
    policy.text = base.dropPolicy;
    policy.action = Drop;
    policy.line = base.policyLine;
    return policy;
}

} // namespace

bool traverse(const Chains &chains, const Chain &base, qsizetype &budget, const RuleTest &applies,
              const std::function<void(const RuleHit &)> &visit)
{
    CallStack stack(base);
    bool mayBeAccepted = false;
    while (!stack.isEmpty()) {
        CallStack::Frame &frame = stack.top();
        if (frame.next == frame.chain->rules.size()) {
            stack.leave();
            continue;
        }
        const Rule &rule = frame.chain->rules.at(frame.next++);
        if ((budget -= costOf(rule)) < 0) {
            return false;
        }
        if (frame.applies = applies(rule); frame.applies == Applies::No) {
            continue;
        }
        const bool isReached = frame.isReached && !frame.mayHaveReturned && frame.applies == Applies::Yes;
        visit({*frame.chain, rule, isReached, mayBeAccepted});
        mayBeAccepted |= rule.action == Accept;
        const auto called = rule.action == Jump || rule.action == Goto
            ? chains.constFind(frame.chain->table + u' ' + rule.argument)
            : chains.cend();
        if (called == chains.cend() || !stack.enter(*called, isReached)) {
            stack.finishRule(rule.action == Accept || rule.action == Drop || rule.action == Dnat
                             || rule.action == Snat);
        }
    }
    if (!stack.isDecided() && !base.dropPolicy.isEmpty()) {
        visit({base, policyOf(base), true, mayBeAccepted});
    }
    return true;
}

DropVerdict dropVerdict(const Chains &chains, const Chain &base, const RuleTest &applies)
{
    qsizetype budget = 50'000;
    DropVerdict verdict;
    const bool isComplete = traverse(chains, base, budget, applies, [&](const RuleHit &hit) {
        if (hit.rule.action == Drop && verdict.drops != Applies::Yes) {
            verdict = hit.isCertain() ? DropVerdict{Applies::Yes, hit.rule} : DropVerdict{Applies::Maybe};
        }
    });
    return isComplete ? verdict : DropVerdict{Applies::Maybe};
}

} // namespace gordian::netfilter
