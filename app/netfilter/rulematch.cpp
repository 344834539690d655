// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "netfilter/rulematch.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::netfilter {

using namespace Qt::StringLiterals;

namespace {

/// As text, so that prefixes and ranges of both families compare alike.
QByteArray binaryDigits(const QString &address)
{
    const bool ipv6 = isIpv6(address);
    const auto digits = [&](const QString &part) {
        QByteArray bits;
        for (const QString &group : part.split(ipv6 ? u':' : u'.', Qt::SkipEmptyParts)) {
            bits += QByteArray::number(group.toUInt(nullptr, ipv6 ? 16 : 10), 2)
                        .rightJustified(ipv6 ? 16 : 8, '0');
        }
        return bits;
    };
    if (!ipv6) {
        return digits(address);
    }
    const QByteArray tail = digits(address.section(u"::"_s, 1));
    return digits(address.section(u"::"_s, 0, 0)).leftJustified(128 - tail.size(), '0') + tail;
}

/// The names that rules use for a property of the packet. Empty: unknown.
QStringList protocolValues(const QString &field, const PacketFields &packet)
{
    const bool ipv6 = isIpv6(packet.target);
    if (field == u"protocol" || field == u"nfproto") {
        return (packet.protocol == u"arp" ? u"arp"_s : ipv6 ? u"ip6 ipv6"_s : u"ip ipv4"_s).split(u' ');
    }
    if (field == u"l4proto") {
        return protocolNames(packet.protocol, packet.target);
    }
    if (field == u"syn") {
        return {packet.isReply ? u"clear"_s : u"set"_s};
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
        return {packet.isUntracked   ? u"untracked"_s
                    : packet.isReply ? u"established"_s
                                     : u"new"_s,
                packet.isDnatted ? u"dnat"_s : QString()};
    }
    return {};
}

Applies interfaceMatches(const std::optional<Interface> &link, const QString &field, const QString &value)
{
    if (!link || (field.endsWith(u"group") && value.contains(u'-'))) {
        return Applies::Maybe;
    }
    const QString &name = field.endsWith(u"brname") ? link->bridge
        : field.endsWith(u"group")                  ? link->group
                                                    : link->name;
    return appliesIf(value.endsWith(u'*') ? name.startsWith(value.chopped(1)) : name == value);
}

Applies fieldMatches(const PacketFields &packet, const QString &field, const QString &value, quint32 mask)
{
    const bool isSource = field.contains(u"saddr");
    if (field == u"saddr" || field == u"daddr") {
        const QString &address = isSource ? packet.source : packet.target;
        return mask == ~0U && !address.isEmpty() ? addressMatches(value, address) : Applies::Maybe;
    }
    if (field.startsWith(u"fib ")) {
        const bool isLocal = isSource ? packet.isSourceLocal : packet.isTargetLocal;
        return appliesIf(value == (isLocal ? u"local"_s : u"unicast"_s));
    }
    if (field.endsWith(u"ifname") || field.endsWith(u"brname")
        || (field.endsWith(u"ifgroup") && mask == ~0U)) {
        return interfaceMatches(field.startsWith(u'i') ? packet.in : packet.out, field, value);
    }
    if ((field == u"skuid" || field == u"skgid") && packet.isFromRoot) {
        return appliesIf(value == u"0" || value.startsWith(u"0-") || value == u"root");
    }
    const qint64 number = field == u"dport"                        ? packet.targetPort
        : field == u"sport"                                        ? packet.sourcePort
        : field == u"length"                                       ? packet.size
        : field == u"ttl"                                          ? packet.ttl
        : field == u"mark" && (packet.unknownMarkBits & mask) == 0 ? qint64(packet.mark)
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

Applies ruleApplies(const Rule &rule, const PacketFields &packet)
{
    using enum Applies;
    Applies all = Yes;
    for (const Match &match : rule.matches) {
        Applies any = match.fields.isEmpty() ? Maybe : No;
        for (const QString &value : match.fields.isEmpty() ? QStringList() : match.values) {
            const QStringList parts = value.split(u" . "_s);
            Applies tuple = Yes;
            for (qsizetype i = 0; i < match.fields.size(); ++i) {
                tuple = std::min(tuple, fieldMatches(packet, match.fields.at(i), parts.value(i), match.mask));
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

bool rangeCovers(const QString &range, const QString &address)
{
    if (range.isEmpty() || address.isEmpty() || isIpv6(range) != isIpv6(address)) {
        return false;
    }
    if (range.contains(u'-')) {
        const QByteArray bits = binaryDigits(address);
        return binaryDigits(range.section(u'-', 0, 0)) <= bits
            && bits <= binaryDigits(range.section(u'-', 1));
    }
    return range.contains(u'/') ? binaryDigits(address).startsWith(
               binaryDigits(range.section(u'/', 0, 0)).left(range.section(u'/', 1).toInt()))
                                : range == address;
}

QStringList protocolNames(const QString &protocol, const QString &target)
{
    return (protocol == u"tcp"        ? u"tcp 6"_s
                : protocol == u"udp"  ? u"udp 17"_s
                : protocol == u"ipip" ? u"ipencap ipip ipv4 4"_s
                : protocol != u"icmp" ? u"none"_s
                : isIpv6(target)      ? u"icmpv6 ipv6-icmp 58"_s
                                      : u"icmp 1"_s)
        .split(u' ');
}

} // namespace gordian::netfilter
