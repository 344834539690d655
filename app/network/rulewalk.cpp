// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/packetwalk.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::network {

using namespace Qt::StringLiterals;

namespace {

enum class Applies { No, Maybe, Yes };

constexpr int kConntrackPriority = -200;
constexpr int kMaxChainDepth = 16;
constexpr int kSetElementsPerRule = 4; // of similar cost

/// The names that rules use for a property of the packet. Empty: unknown.
QStringList protocolValues(const QString &field, const Packet &packet)
{
    const bool ipv6 = isIpv6(packet.target);
    if (field == u"protocol" || field == u"nfproto") {
        return (packet.protocol == u"arp" ? u"arp"_s : ipv6 ? u"ip6 ipv6"_s : u"ip ipv4"_s).split(u' ');
    }
    if (field == u"l4proto") {
        return (packet.protocol == u"tcp"       ? u"tcp 6"_s
                    : packet.protocol == u"udp" ? u"udp 17"_s
                    : packet.protocol == u"arp" ? u"none"_s
                    : ipv6                      ? u"icmpv6 ipv6-icmp 58"_s
                                                : u"icmp 1"_s)
            .split(u' ');
    }
    if (field == u"type") {
        return (packet.isReply ? u"echo-reply 0 129"_s : u"echo-request 8 128"_s).split(u' ');
    }
    if (field == u"arp operation") {
        return {packet.isReply ? u"reply"_s : u"request"_s};
    }
    if (field == u"pkttype") {
        return (packet.protocol == u"arp" && !packet.isReply ? u"broadcast"_s : u"host unicast"_s)
            .split(u' ');
    }
    if (field == u"ct state") {
        return {packet.local.untrackedBy ? u"untracked"_s
                    : packet.isReply     ? u"established"_s
                                         : u"new"_s,
                packet.local.isDnatted ? u"dnat"_s : QString()};
    }
    return {};
}

Applies fieldMatches(const Netns &at, const Packet &packet, const QString &field, const QString &value,
                     quint32 mask)
{
    const auto known = [](bool matches) { return matches ? Applies::Yes : Applies::No; };
    const QString &address = field.contains(u"saddr") ? packet.source : packet.target;
    if (field == u"saddr" || field == u"daddr") {
        return known(rangeCovers(value, address));
    }
    if (field.startsWith(u"fib ")) {
        return known(value == (at.has(address) ? u"local"_s : u"unicast"_s));
    }
    const QString &port = field.startsWith(u'i') ? packet.local.in : packet.local.out;
    if (field.endsWith(u"ifname") || field.endsWith(u"brname")) {
        const QString name = field.endsWith(u"brname") ? at.devices.value(port).get("master") : port;
        return known(value.endsWith(u'*') ? name.startsWith(value.chopped(1)) : name == value);
    }
    if (field.endsWith(u"ifgroup") && !value.contains(u'-') && mask == ~0U) {
        return known(value == at.devices.value(port).get("group"));
    }
    if ((field == u"skuid" || field == u"skgid") && !packet.isReply && !packet.inner) {
        return known(value == u"0" || value.startsWith(u"0-") || value == u"root"); // who sends the tests
    }
    const qint64 number = field == u"dport"                              ? packet.targetPort
        : field == u"sport"                                              ? packet.sourcePort
        : field == u"length"                                             ? packet.size
        : field == u"ttl"                                                ? packet.ttl
        : field == u"mark" && (packet.local.unknownMarkBits & mask) == 0 ? qint64(packet.local.mark)
                                                                         : -1;
    if (number >= 0 && !value.isEmpty() && value.front().isDigit()) {
        return known(numberMatches(value, quint32(number) & mask));
    }
    const QStringList names = protocolValues(field, packet);
    return names.isEmpty() ? Applies::Maybe : known(names.contains(value));
}

Applies ruleApplies(const Netns &at, const Packet &packet, const Rule &rule)
{
    using enum Applies;
    Applies all = Yes;
    for (const Match &match : rule.matches) {
        Applies any = match.fields.isEmpty() ? Maybe : No;
        for (const QString &value : match.fields.isEmpty() ? QStringList() : match.values) {
            const QStringList parts = value.split(u" . "_s);
            Applies tuple = Yes;
            for (qsizetype i = 0; i < match.fields.size(); ++i) {
                tuple =
                    std::min(tuple, fieldMatches(at, packet, match.fields.at(i), parts.value(i), match.mask));
            }
            any = std::max(any, tuple);
        }
        all = std::min(all, !match.isNegated || any == Maybe ? any : any == Yes ? No : Yes);
        if (all == No) {
            break;
        }
    }
    return all;
}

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
                m_walk.add(m_at, "service-rejected", chain.location(), rule.text);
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
                m_walk.add(m_at, "nat", chain.location(), rule.text);
            }
            return;
        }
        const int port = to.captured(2).isEmpty() ? m_packet.targetPort : to.captured(2).toInt();
        if (!m_walk.isBackend(address, port)) {
            m_walk.add(m_at, isServiceChain(chain) ? "service-backend" : "nat", chain.location(), rule.text);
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

bool numberMatches(const QString &range, quint32 number)
{
    return range.section(u'-', 0, 0).toUInt(nullptr, 0) <= number
        && number <= range.section(u'-', -1).toUInt(nullptr, 0);
}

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
