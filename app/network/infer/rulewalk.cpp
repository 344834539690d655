// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "netfilter/traversal.h"
#include "network/infer/packetwalk.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::network {

using namespace Qt::StringLiterals;

namespace {

constexpr int kConntrackPriority = -200;

using netfilter::Match;
using netfilter::PacketFields;
using netfilter::RuleHit;

PacketFields fieldsOf(const Netns &at, const Packet &packet)
{
    const auto link = [&](const QString &name) {
        const Device device = at.devices.value(name);
        return netfilter::Interface{name, device.get("master"), device.get("group")};
    };
    PacketFields fields;
    static_cast<Flow &>(fields) = packet;
    fields.protocol = packet.protocol;
    fields.size = packet.size;
    fields.ttl = packet.ttl;
    fields.isReply = packet.isReply;
    fields.isUntracked = packet.local.untrackedBy.has_value();
    fields.isDnatted = packet.local.isDnatted;
    fields.isFromRoot = !packet.isReply && !packet.inner; // who sends the tests
    fields.isSourceLocal = at.has(packet.source);
    fields.isTargetLocal = at.has(packet.target);
    fields.in = link(packet.local.in);
    fields.out = link(packet.local.out);
    fields.mark = packet.local.mark;
    fields.unknownMarkBits = packet.local.unknownMarkBits;
    return fields;
}

bool selectsByPort(Rule rule, const PacketFields &packet)
{
    rule.matches.removeIf(
        [](const Match &match) { return match.isNegated || !match.fields.contains(u"dport"); });
    return !rule.matches.isEmpty() && ruleApplies(rule, packet) == Applies::Yes;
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
          m_packet(packet),
          m_fields(fieldsOf(at, packet))
    {
    }

    /// True if it has applied NAT.
    bool run()
    {
        traverse(
            m_at.chains, m_base, m_walk.rulesLeft, [this](const Rule &rule) { return selects(rule); },
            [this](const RuleHit &hit) {
                mark(hit.chain, hit.rule, hit.isReached);
                apply(hit);
                m_fields = fieldsOf(m_at, m_packet);
            });
        return m_hasTranslated;
    }

private:
    using enum Rule::Action;

    Applies selects(const Rule &rule)
    {
        const Applies applies = ruleApplies(rule, m_fields);
        if (applies == Applies::Maybe && rule.isIntermittent && m_base.isNat) {
            m_walk.isRandom = true;
            return appliesIf(m_walk.backend-- == 0);
        }
        return applies;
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
            local.unmarkedBy->basis = Basis::Inferred;
        }
        local.mark = marked;
        local.unknownMarkBits &= rule.markAnd;
    }

    void apply(const RuleHit &hit)
    {
        const Chain &chain = hit.chain;
        const Rule &rule = hit.rule;
        const auto described = [&](const char *code) {
            Obstacle obstacle = m_walk.describe(m_at, code, chain.location(), rule.text);
            obstacle.basis = inferredIf(hit.isCertain());
            return obstacle;
        };
        if ((rule.action == Accept || (rule.action == Return && &chain == &m_base)) && areServicesAhead()) {
            m_packet.local.natSkippedBy = described("nat-skipped");
        }
        if (m_packet.inner && isServiceChain(chain) && selectsByPort(rule, m_fields)) {
            m_walk.obstacles.append(described("tunnel-captured"));
        }
        switch (rule.action) {
        case Jump:
        case Goto:
            m_hasSeenServices |= callsServiceChain(rule);
            break;
        case Drop:
            drop(chain, rule, hit.isCertain());
            break;
        case Dnat:
        case Snat:
            if (hit.isReached) {
                translate(chain, rule);
            } else if (rule.action == Dnat && !isServiceChain(chain)) {
                m_walk.obstacles.append(described("nat"));
            }
            break;
        case NoTrack:
            if (hit.isReached && m_base.priority < kConntrackPriority) {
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
        case Accept:
        case Return:
            break;
        }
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

    bool callsServiceChain(const Rule &rule) const
    {
        return isServiceChain(m_at.chains.value(m_base.table + u' ' + rule.argument));
    }

    bool areServicesAhead() const
    {
        return m_base.isNat && !m_hasSeenServices && !isServiceChain(m_base)
            && std::ranges::any_of(m_base.rules, [&](const Rule &each) { return callsServiceChain(each); });
    }

    void drop(const Chain &chain, const Rule &rule, bool isCertain)
    {
        if (isServiceChain(chain)) {
            if (isCertain) {
                m_walk.addInferred(m_at, "service-rejected", chain.location(), rule.text);
            }
            return;
        }
        if (rule.checksReversePath && !arrivesOffRoute(m_walk, m_at, m_packet, rule.text.contains(u"mark"))) {
            return;
        }
        m_walk.meetsFilter |= isCertain || rule.text.contains(u"reject", Qt::CaseInsensitive);
        const bool isCounted =
            rule.text == chain.dropPolicy ? !counterOf(chain, rule).isEmpty() : rule.isCounted;
        // ARP requests are rate limited, so they are not repeated with the test.
        if (!isCounted || (m_packet.protocol == u"arp" && isCertain)) {
            if (!rule.isIntermittent || m_walk.threshold() < ResendCount) {
                Obstacle &found = m_walk.add(m_at, "firewall", chain.location(), rule.text);
                found.basis = inferredIf(isCertain);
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
        found.basis = observedIf(isCertain || found.isMeasured); // either way, its counter has grown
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
                m_walk.addInferred(m_at, "nat", chain.location(), rule.text);
            }
            return;
        }
        const int port = to.captured(2).isEmpty() ? m_packet.targetPort : to.captured(2).toInt();
        if (!m_walk.isBackend(address, port)) {
            m_walk.addInferred(m_at, isServiceChain(chain) ? "service-backend" : "nat", chain.location(),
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
    PacketFields m_fields; ///< of `m_packet`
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
