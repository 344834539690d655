// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/firewall/placement.h"

#include "core/lists.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::network {

using namespace Qt::StringLiterals;

namespace {

using netfilter::Chain;
using netfilter::Passage;
using netfilter::Traffic;
using Step = Passage::Step;
using Tool = RulePlace::Tool;

bool enforcesPolicies(const QString &chain)
{
    static const QRegularExpression known(
        u"^(?:cali-|KUBE-(?:ROUTER|POD-FW|NWPLCY)|WEAVE-NPC|AZURE-NPM|MULTI-)"_s);
    return chain.contains(known);
}

/// A program rewrites it, and means what it drops.
bool isGenerated(const QString &chain)
{
    static const QRegularExpression known(
        u"^(?:KUBE-|CILIUM|ANTREA|WEAVE|FLANNEL|CNI-|DOCKER(?!-USER)|f2b-)"_s);
    return enforcesPolicies(chain) || chain.contains(known);
}

class Placer {
public:
    Placer(const Passage &passage, const Chain &base, const Traffic &traffic)
        : m_steps(passage.steps),
          m_drop(passage.drop),
          m_base(base),
          m_traffic(traffic),
          m_isForwarded(base.hook == u"forward")
    {
    }

    const Step &drop() const { return m_steps.at(m_drop); }

    /// Any chain that pod traffic is sent to may be that of a policy controller, unless it is known not to
    /// be.
    bool isDroppedOnPurpose() const
    {
        const bool isSingledOut =
            m_traffic.from == Traffic::From::Pod
            && std::ranges::any_of(m_steps.first(m_drop), [&](const Step &step) {
                   return step.calls() && step.rule->argument == drop().chain->name && step.selectsBySource();
               });
        return isGenerated(drop().chain->name)
            || ((m_isForwarded || isSingledOut) && isForeign(*drop().chain));
    }

    std::optional<RulePlace> inUfw() const
    {
        const QString own = u"ufw-user-"_s + m_base.hook;
        const qsizetype call = indexWhere(m_steps.first(m_drop), [&](const Step &step) {
            return step.calls() && step.isReached && step.rule->argument == own;
        });
        const bool isFirst = drop().chain->name == own;
        qsizetype at = call + 1;
        while (!isFirst && at < m_drop && m_steps.at(at).chain->name.startsWith(u"ufw-user-")) {
            ++at;
        }
        // ufw has no rule for IPIP.
        return call >= 0 && m_traffic.protocol != u"ipip" && canAcceptAt(at)
            ? std::optional(RulePlace{Tool::Ufw, isFirst})
            : std::nullopt;
    }

    std::optional<RulePlace> inFirewalld() const
    {
        static const QRegularExpression zoneChain(u"^(?:filter_)?(?:IN|FWD[IO]?)_(?!policy_)(.+)"_s);
        static const QRegularExpression rulesChain(u"_(?:pre|deny|allow|post)$"_s);
        const qsizetype call = indexWhere(m_steps.first(m_drop), [&](const Step &step) {
            return step.calls() && step.isReached && step.rule->argument.contains(zoneChain);
        });
        if (call < 0) {
            return std::nullopt;
        }
        // Only the trusted zone forwards without a reload, and it replaces the whole zone of the traffic.
        const bool isFirst = m_isForwarded || drop().chain->name.contains(rulesChain);
        const QString zone =
            m_isForwarded ? u"trusted"_s : zoneChain.match(m_steps.at(call).rule->argument).captured(1);
        return canAcceptAt(isFirst ? call + 1 : m_drop)
            ? std::optional(RulePlace{Tool::Firewalld, isFirst, zone})
            : std::nullopt;
    }

    std::optional<RulePlace> inChain() const
    {
        const Tool tool = m_base.table.startsWith(u"nftables") ? Tool::Nftables : Tool::Iptables;
        return canAcceptAt(m_drop) ? std::optional(RulePlace{tool, false, {}, drop().chain, drop().rule})
                                   : std::nullopt;
    }

private:
    bool isForeign(const Chain &chain) const
    {
        return &chain != &m_base && !netfilter::isHostChain(chain.name);
    }

    /// A rule before the step `at` passes over only the drop, and what the drop makes unreachable anyway. A
    /// policy chain counts even while it is empty.
    bool canAcceptAt(qsizetype at) const
    {
        const bool concernsPods = m_isForwarded || m_traffic.from == Traffic::From::Pod;
        const auto isPolicy = [&](const Step &step) {
            if (step.calls()) {
                return concernsPods && enforcesPolicies(step.rule->argument);
            }
            return step.drops() && step.chain != drop().chain
                && (concernsPods ? isForeign(*step.chain) : enforcesPolicies(step.chain->name));
        };
        return std::ranges::none_of(m_steps.mid(at, m_drop - at), &Step::drops)
            && std::ranges::none_of(m_steps.mid(at), isPolicy);
    }

    const QVector<Step> &m_steps;
    qsizetype m_drop;
    const Chain &m_base;
    const Traffic &m_traffic;
    bool m_isForwarded;
};

} // namespace

std::optional<RulePlace> placementFor(const Passage &passage, const Chain &base, const Traffic &traffic,
                                      const FirewalledNode &node)
{
    const Placer placer(passage, base, traffic);
    if (placer.isDroppedOnPurpose()) {
        return std::nullopt;
    }
    const bool isOrdinary = !traffic.isReply && traffic.from != Traffic::From::Itself;
    std::optional<RulePlace> managed;
    if (node.usesUfw && isOrdinary) {
        managed = placer.inUfw();
    }
    if (!managed && node.usesFirewalld && isOrdinary) {
        managed = placer.inFirewalld();
    }
    // firewalld may own its table, and then nothing else can write to it.
    return managed || (node.usesFirewalld && base.table.endsWith(u" firewalld")) ? managed : placer.inChain();
}

} // namespace gordian::network
