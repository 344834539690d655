// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/infer/packetwalk.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::network {

using namespace Qt::StringLiterals;

namespace {

/// The names that rules use for a property of the packet. Empty: unknown.
QStringList protocolValues(const QString &field, const Packet &packet)
{
    const bool ipv6 = isIpv6(packet.target);
    if (field == u"protocol" || field == u"nfproto") {
        return (packet.protocol == u"arp" ? u"arp"_s : ipv6 ? u"ip6 ipv6"_s : u"ip ipv4"_s).split(u' ');
    }
    if (field == u"l4proto") {
        return protocolNames(packet);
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
    const QString &address = field.contains(u"saddr") ? packet.source : packet.target;
    if (field == u"saddr" || field == u"daddr") {
        return mask == ~0U ? addressMatches(value, address) : Applies::Maybe;
    }
    if (field.startsWith(u"fib ")) {
        return appliesIf(value == (at.has(address) ? u"local"_s : u"unicast"_s));
    }
    const QString &port = field.startsWith(u'i') ? packet.local.in : packet.local.out;
    if (field.endsWith(u"ifname") || field.endsWith(u"brname")) {
        const QString name = field.endsWith(u"brname") ? at.devices.value(port).get("master") : port;
        return appliesIf(value.endsWith(u'*') ? name.startsWith(value.chopped(1)) : name == value);
    }
    if (field.endsWith(u"ifgroup") && !value.contains(u'-') && mask == ~0U) {
        return appliesIf(value == at.devices.value(port).get("group"));
    }
    if ((field == u"skuid" || field == u"skgid") && !packet.isReply && !packet.inner) {
        return appliesIf(value == u"0" || value.startsWith(u"0-") || value == u"root"); // who sends the tests
    }
    const qint64 number = field == u"dport"                              ? packet.targetPort
        : field == u"sport"                                              ? packet.sourcePort
        : field == u"length"                                             ? packet.size
        : field == u"ttl"                                                ? packet.ttl
        : field == u"mark" && (packet.local.unknownMarkBits & mask) == 0 ? qint64(packet.local.mark)
                                                                         : -1;
    if (number >= 0) {
        return numberMatches(value, quint32(number) & mask);
    }
    static const QRegularExpression word(uR"(\A(?:[a-z][a-z\d-]*|\d+)\z)"_s);
    static const QStringList states = u"new established related invalid untracked dnat"_s.split(u' ');
    const QStringList names = protocolValues(field, packet);
    const bool isKnown = field == u"ct state" ? states.contains(value) : value.contains(word) && mask == ~0U;
    return names.isEmpty() || !isKnown ? Applies::Maybe : appliesIf(names.contains(value));
}

} // namespace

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
        all = std::min(all, match.isNegated ? negated(any) : any);
        if (all == No) {
            break;
        }
    }
    return all;
}

Applies numberMatches(const QString &range, quint32 number)
{
    bool hasFirst = false;
    bool hasLast = false;
    const quint32 first = range.section(u'-', 0, 0).toUInt(&hasFirst, 0);
    const quint32 last = range.section(u'-', -1).toUInt(&hasLast, 0);
    return hasFirst && hasLast ? appliesIf(first <= number && number <= last) : Applies::Maybe;
}

Applies addressMatches(const QString &range, const QString &address)
{
    static const QRegularExpression form(uR"(\A(\d+(?:\.\d+){3}|[\da-f]*:[\da-f:]+)(?:/\d+|-(?1))?\z)"_s);
    return range.contains(form) ? appliesIf(rangeCovers(range, address)) : Applies::Maybe;
}

QStringList protocolNames(const Packet &packet)
{
    return (packet.protocol == u"tcp"        ? u"tcp 6"_s
                : packet.protocol == u"udp"  ? u"udp 17"_s
                : packet.protocol != u"icmp" ? u"none"_s
                : isIpv6(packet.target)      ? u"icmpv6 ipv6-icmp 58"_s
                                             : u"icmp 1"_s)
        .split(u' ');
}

} // namespace gordian::network
