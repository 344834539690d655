// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "netfilter/passage.h"

#include "netfilter/traversal.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::netfilter {

using namespace Qt::StringLiterals;

namespace {

using enum Applies;
using From = Traffic::From;

constexpr qsizetype kBudget = 50'000;

/// Yes if the rule's `range` has all of `wanted`, and Maybe if it has a part.
Applies rangeMatches(const QString &range, const QString &wanted)
{
    if (wanted.isEmpty()) {
        return Maybe;
    }
    const Applies first = addressMatches(range, wanted.section(u'/', 0, 0));
    if (!wanted.contains(u'/') || first == Maybe) {
        return first;
    }
    if (first == Yes && range.contains(u'/')
        && range.section(u'/', 1).toInt() <= wanted.section(u'/', 1).toInt()) {
        return Yes;
    }
    return first == Yes || rangeCovers(wanted, range.section(u'/', 0, 0).section(u'-', 0, 0)) ? Maybe : No;
}

Applies linkMatches(const QString &field, const QString &pattern, const Traffic &traffic, bool isForwarded)
{
    static const QRegularExpression otherBridge(u"^(?:lo$|docker|br-|virbr|lxdbr|podman)"_s);
    static const QRegularExpression card(u"^(?:eth|en[a-hj-z*]|wl|bond|team)"_s);
    const bool isIncoming = field == u"iifname";
    const QString known = traffic.from == From::Itself ? u"lo"_s
        : traffic.from == From::Node                   ? traffic.uplink
                                                       : QString();
    if (isIncoming && !known.isEmpty()) {
        return appliesIf(pattern.endsWith(u'*') ? known.startsWith(pattern.chopped(1)) : known == pattern);
    }
    const bool isPodSide = isIncoming == (traffic.from == From::Pod);
    return pattern.contains(otherBridge) || (isPodSide && pattern.contains(card))
            || (!isIncoming && !isForwarded)
        ? No
        : Maybe;
}

class Selector {
public:
    Selector(const Traffic &traffic, const Chain &base)
        : m_traffic(traffic),
          m_isForwarded(base.hook == u"forward")
    {
        constexpr int kEphemeralPort = 40'000;
        m_packet.protocol = traffic.protocol.isEmpty() ? u"tcp"_s : traffic.protocol;
        m_packet.source = traffic.source.contains(u'/') ? QString() : traffic.source;
        m_packet.target = traffic.target.contains(u'/') ? QString() : traffic.target;
        m_packet.sourcePort = -1;
        m_packet.targetPort = traffic.isReply ? kEphemeralPort : traffic.port;
        m_packet.isReply = traffic.isReply;
        m_packet.isSourceLocal = traffic.from == From::Itself;
        m_packet.isTargetLocal = !m_isForwarded;
    }

    Applies operator()(const Rule &rule)
    {
        Applies all = Yes;
        for (const Match &match : rule.matches) {
            if (all = std::min(all, applies(match, rule)); all == No) {
                return No;
            }
        }
        m_packet.unknownMarkBits |= rule.obscuresMark ? ~0U : rule.markXor;
        return all;
    }

private:
    Applies applies(const Match &match, const Rule &rule) const
    {
        static const QStringList transport{u"l4proto"_s, u"sport"_s, u"dport"_s, u"type"_s, u"syn"_s};
        const QString field = match.fields.size() == 1 ? match.fields.first() : QString();
        const bool isAddress = (field == u"saddr" || field == u"daddr") && match.mask == ~0U;
        if (isAddress || field.endsWith(u"ifname")) {
            Applies any = No;
            for (const QString &value : match.values) {
                any = std::max(
                    any,
                    isAddress ? rangeMatches(value, field == u"saddr" ? m_traffic.source : m_traffic.target)
                              : linkMatches(field, value, m_traffic, m_isForwarded));
            }
            return match.isNegated ? negated(any) : any;
        }
        Rule alone;
        alone.matches = {match};
        const Applies sample = ruleApplies(alone, m_packet);
        if (!m_traffic.protocol.isEmpty() || !transport.contains(field)
            || (m_traffic.isReply && field == u"dport")) {
            return sample;
        }
        // An exception for one protocol or port leaves the others dropped.
        if (rule.action == Rule::Action::Accept || rule.action == Rule::Action::Return) {
            return No;
        }
        return m_traffic.isReply ? sample : Maybe;
    }

    const Traffic &m_traffic;
    bool m_isForwarded;
    PacketFields m_packet;
};

/// A hit does not outlive its visit, and a policy is no rule of its chain.
Passage::Step stepOf(const RuleHit &hit)
{
    const bool isPolicy = !hit.chain.dropPolicy.isEmpty() && hit.rule.text == hit.chain.dropPolicy;
    return {&hit.chain, isPolicy ? nullptr : &hit.rule, hit.isReached};
}

} // namespace

bool Passage::Step::calls() const
{
    return rule && (rule->action == Rule::Action::Jump || rule->action == Rule::Action::Goto);
}

bool Passage::Step::drops() const
{
    return !rule || rule->action == Rule::Action::Drop || rule->action == Rule::Action::Divert;
}

bool Passage::Step::selectsBySource() const
{
    return rule && std::ranges::any_of(rule->matches, [](const Match &match) {
               return !match.isNegated && match.fields.contains(u"saddr");
           });
}

Passage passageOf(const Chains &chains, const Chain &base, const Traffic &traffic, const QString &witnessed)
{
    Passage passage;
    qsizetype budget = kBudget;
    const bool isExact = traffic.from != From::Pod && !traffic.protocol.isEmpty();
    traverse(chains, base, budget, Selector(traffic, base), [&](const RuleHit &hit) {
        if (passage.drop < 0 && hit.rule.action == Rule::Action::Drop
            && (hit.isReached || (isExact && hit.rule.text.simplified() == witnessed))) {
            passage.drop = passage.steps.size();
            passage.mayBeAccepted = hit.mayBeAccepted;
        }
        passage.steps.append(stepOf(hit));
    });
    if (passage.drop < 0) {
        return passage;
    }
    // Up to the drop, the second run meets the same rules.
    const Passage::Step drop = passage.steps.at(passage.drop);
    Selector selects(traffic, base);
    passage.steps.clear();
    budget = kBudget;
    const bool isComplete = traverse(
        chains, base, budget,
        [&](const Rule &rule) {
            return std::min(selects(rule), rule.action == Rule::Action::Drop ? Maybe : Yes);
        },
        [&](const RuleHit &hit) { passage.steps.append(stepOf(hit)); });
    return isComplete && passage.steps.value(passage.drop).rule == drop.rule ? passage : Passage();
}

bool isHostChain(const QString &name)
{
    static const QRegularExpression known(
        u"^(KUBE-(?!ROUTER|POD-FW|NWPLCY)|DOCKER|ufw6?-|FORWARD_|FWD[IO]?_|FINAL_|LIBVIRT_|filter_|RH-Firewall|LOG|MARK)"_s);
    return name.contains(known);
}

} // namespace gordian::netfilter
