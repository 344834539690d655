// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/infer/packetwalk.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::network {

using namespace Qt::StringLiterals;

namespace {

constexpr int kConntrackPriority = -200;
constexpr int kMaxChainDepth = 16;
constexpr int kSetElementsPerRule = 4; // of similar cost

bool selectsByPort(const Netns &at, const Packet &packet, Rule rule)
{
    rule.matches.removeIf(
        [](const Match &match) { return match.isNegated || !match.fields.contains(u"dport"); });
    return !rule.matches.isEmpty() && ruleApplies(at, packet, rule) == Applies::Yes;
}

QString describePacket(const Packet &packet)
{
    return (packet.inner ? u"VXLAN "_s : QString()) + packet.protocol.toUpper()
        + (packet.targetPort > 0 ? u" %1"_s.arg(packet.isReply ? packet.sourcePort : packet.targetPort)
                                 : QString());
}

/// One packet in one base chain. It continues after a drop, so that a passing test can refute later ones too.
class ChainWalk {
public:
    ChainWalk(Walk &walk, const Netns &at, const Chain &base, Packet &packet)
        : m_walk(walk),
          m_at(at),
          m_base(base),
          m_packet(packet)
    {
    }

    /// True if it has applied NAT.
    bool run()
    {
        if (!enter(m_base, true, 0) && !m_base.dropPolicy.isEmpty()) {
            Rule policy;
            policy.text = m_base.dropPolicy;
            policy.isCounted = !counterOf(m_base, policy).isEmpty();
            drop(m_base, policy, !m_mayBeAccepted);
        }
        return m_hasTranslated;
    }

private:
    using enum Rule::Action;

    /// True if the chain decides. `isReached`: the packet certainly gets here, unless it was accepted.
    bool enter(const Chain &chain, bool isReached, int depth)
    {
        bool mayHaveReturned = false;
        m_hasSeenServices |= isServiceChain(chain);
        for (const Rule &rule : chain.rules) {
            for (const Match &match : rule.matches) {
                m_walk.rulesLeft -= match.values.size() / kSetElementsPerRule;
            }
            if (--m_walk.rulesLeft < 0 || depth > kMaxChainDepth) {
                return true;
            }
            Applies applies = ruleApplies(m_at, m_packet, rule);
            if (applies == Applies::Maybe && rule.isIntermittent && m_base.isNat) {
                m_walk.isRandom = true;
                applies = m_walk.backend-- == 0 ? Applies::Yes : Applies::No;
            }
            if (applies == Applies::No) {
                continue;
            }
            const bool isCertain = isReached && !mayHaveReturned && applies == Applies::Yes;
            mark(chain, rule, isCertain);
            if (apply(chain, rule, isCertain, depth) && applies == Applies::Yes) {
                return !mayHaveReturned;
            }
            if (rule.action == Return || rule.action == Goto) {
                if (applies == Applies::Yes) {
                    return false;
                }
                mayHaveReturned = true;
            }
        }
        return false;
    }

    void mark(const Chain &chain, const Rule &rule, bool isCertain)
    {
        Packet::Local &local = m_packet.local;
        m_walk.connectionMarks[&m_at] &= ~rule.clearedConnectionBits;
        // The outer packet of a tunnel belongs to another connection.
        const quint32 connection =
            isCertain && !m_packet.inner ? m_walk.connectionMarks[&m_at] |= rule.connectionMark : 0;
        const quint32 restored = connection & rule.restoredMarkBits;
        const quint32 marked = ((local.mark & rule.markAnd) ^ rule.markXor) | restored;
        if ((rule.obscuresMark && restored == 0) || !isCertain) {
            local.unknownMarkBits |= rule.obscuresMark ? ~0U : marked ^ local.mark;
            return;
        }
        if (const quint32 added = marked & ~local.mark; added != 0) {
            local.markedBy.insert(added, rule.text);
        }
        if ((local.mark & ~marked) != 0 && !local.unmarkedBy) {
            local.unmarkedBy = m_walk.describe(m_at, "unmarked", chain.location(), rule.text);
            local.unmarkedBy->isProven = true;
        }
        local.mark = marked;
        local.unknownMarkBits &= rule.markAnd;
    }

    bool apply(const Chain &chain, const Rule &rule, bool isCertain, int depth)
    {
        const auto described = [&](const char *code) {
            Obstacle obstacle = m_walk.describe(m_at, code, chain.location(), rule.text);
            obstacle.isProven = isCertain && !m_mayBeAccepted;
            return obstacle;
        };
        if ((rule.action == Accept || (rule.action == Return && depth == 0)) && areServicesAhead()) {
            m_packet.local.natSkippedBy = described("nat-skipped");
        }
        if (m_packet.inner && isServiceChain(chain) && selectsByPort(m_at, m_packet, rule)) {
            m_walk.obstacles.append(described("tunnel-captured"));
        }
        switch (rule.action) {
        case Jump:
        case Goto:
            return enter(m_at.chains.value(chain.table + u' ' + rule.argument), isCertain, depth + 1);
        case Accept:
            m_mayBeAccepted = true;
            return true;
        case Drop:
            drop(chain, rule, isCertain && !m_mayBeAccepted);
            return true;
        case Dnat:
        case Snat:
            if (isCertain) {
                translate(chain, rule);
            } else if (rule.action == Dnat && !isServiceChain(chain)) {
                m_walk.obstacles.append(described("nat"));
            }
            return true;
        case NoTrack:
            if (isCertain && m_base.priority < kConntrackPriority) {
                m_packet.local.untrackedBy = described("notrack");
            }
            break;
        case SetTtl:
            m_packet.ttl = rule.argument.toUShort();
            m_packet.ttlSetBy = described("ttl");
            break;
        case Divert:
            m_walk.obstacles.append(described("diverted"));
            break;
        case None:
        case Return:
            break;
        }
        return false;
    }

    /// Its name begins with the class of the rule. Empty if the rule has never dropped a packet.
    QString counterOf(const Chain &chain, const Rule &rule) const
    {
        const QString end = u" %1 | %2"_s.arg(chain.location(), rule.text);
        const QString scope = m_at.counterName({});
        for (auto each = m_at.node->counters.keyBegin(); each != m_at.node->counters.keyEnd(); ++each) {
            if (each->endsWith(end) && each->startsWith(scope) && each->startsWith(u"pod ") == m_at.isPod()) {
                return each->mid(scope.size());
            }
        }
        return {};
    }

    bool isServiceChain(const Chain &chain) const
    {
        return std::ranges::any_of(m_at.rows("service-chain"),
                                   [&](const QString &name) { return chain.location().contains(name); });
    }

    bool areServicesAhead() const
    {
        return m_base.isNat && !m_hasSeenServices && std::ranges::any_of(m_base.rules, [&](const Rule &each) {
                   return isServiceChain(m_at.chains.value(m_base.table + u' ' + each.argument));
               });
    }

    void drop(const Chain &chain, const Rule &rule, bool isCertain)
    {
        if (isServiceChain(chain)) {
            if (isCertain) {
                m_walk.addProven(m_at, "service-rejected", chain.location(), rule.text);
            }
            return;
        }
        if (rule.checksReversePath && !arrivesOffRoute(m_walk, m_at, m_packet, rule.text.contains(u"mark"))) {
            return;
        }
        // ARP requests are rate limited, so they are not repeated with the test.
        if (!rule.isCounted || (m_packet.protocol == u"arp" && isCertain)) {
            if (!rule.isIntermittent || m_walk.threshold() < ResendCount) {
                Obstacle &found = m_walk.add(m_at, "firewall", chain.location(), rule.text);
                found.isProven = isCertain;
                found.packet = describePacket(m_packet);
                found.isMeasured = rule.isIntermittent;
            }
            return;
        }
        const QString counter = counterOf(chain, rule);
        if (m_at.growth(counter) < (isCertain || m_packet.protocol == u"arp" ? 1 : m_walk.threshold())) {
            return;
        }
        // A host policy that denies the tunnel itself cuts off every pod, which is never intended.
        Obstacle &found =
            m_walk.add(m_at, counter.startsWith(u"rule ") || m_packet.inner ? "firewall" : "policy",
                       chain.location(), rule.text);
        found.counter = m_at.node->counters.value(m_at.counterName(counter));
        found.isMeasured = m_at.excess(counter) >= m_walk.threshold();
        found.isProven = isCertain || found.isMeasured;
        found.packet = describePacket(m_packet);
    }

    void translate(const Chain &chain, const Rule &rule)
    {
        static const QRegularExpression form(
            uR"(^(?|([\d.]*)(?:-[\d.]+)?(?::(\d+)[-\d]*)?|\[(.+)\]:(\d+)|([\da-f:]+))$)"_s);
        const QRegularExpressionMatch to = form.match(rule.argument);
        if (!to.hasMatch()) {
            m_walk.hopsLeft = 0; // a map: the packet cannot be followed
            return;
        }
        const QString device = rule.action == Dnat ? m_packet.local.in : m_packet.local.out;
        QString address =
            to.captured(1).isEmpty() ? m_at.devices.value(device).address(m_packet.target) : to.captured(1);
        address = !address.isEmpty() ? address
            : m_at.isPod()           ? m_at.pod.address
                                     : m_at.node->nodeAddresses.value(0);
        if (!m_packet.inner && !m_walk.untranslated.contains(&m_at)) {
            m_walk.untranslated.insert(&m_at, m_packet);
        }
        m_hasTranslated = true;
        if (rule.action == Snat) {
            if (m_at.has(address)) {
                m_packet.source = address;
            } else {
                m_walk.addProven(m_at, "nat", chain.location(), rule.text);
            }
            return;
        }
        const int port = to.captured(2).isEmpty() ? m_packet.targetPort : to.captured(2).toInt();
        if (!m_walk.isBackend(address, port)) {
            m_walk.addProven(m_at, isServiceChain(chain) ? "service-backend" : "nat", chain.location(),
                             rule.text);
        }
        m_packet.target = address;
        m_packet.targetPort = port;
        m_packet.local.isDnatted = true;
    }

    Walk &m_walk;
    const Netns &m_at;
    const Chain &m_base;
    Packet &m_packet;
    bool m_mayBeAccepted = false;
    bool m_hasSeenServices = false;
    bool m_hasTranslated = false;
};

} // namespace

void runHook(Walk &walk, const Netns &at, QStringView family, QStringView hook, Packet &packet)
{
    const QStringView exact = family == u"ip" && isIpv6(packet.target) ? QStringView(u"ip6") : family;
    const bool includesInet = family == u"ip" || (family == u"netdev" && packet.protocol != u"arp");
    const QString device = hook == u"ingress" ? packet.local.in : packet.local.out;
    bool isTranslated = packet.isReply;
    for (const Chain &chain : at.baseChains) {
        if (chain.hook == hook && (chain.family == exact || (includesInet && chain.family == u"inet"))
            && (family != u"netdev" || chain.devices.contains(device))
            && !(chain.isNat && (isTranslated || packet.local.untrackedBy))) {
            isTranslated |= ChainWalk(walk, at, chain, packet).run();
        }
    }
}

} // namespace gordian::network
