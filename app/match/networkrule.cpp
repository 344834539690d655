// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "match/networkrule.h"

#include <QRegularExpression>
#include <algorithm>

namespace gordian {

namespace {

constexpr int kEphemeralPort = 49152; // in the default range of Linux and in that of IANA

quint64 prefixOf(const QString &address, int length)
{
    quint64 bits = 0;
    for (const QString &byte : address.split(u'.')) {
        bits = bits << 8 | byte.toUInt();
    }
    return bits >> (32 - std::min(length, 32));
}

bool hasAddress(const QString &text, const QStringList &addresses)
{
    static const QRegularExpression network(QStringLiteral(R"((\d+(?:\.\d+){3})(?:/(\d\d?))?)"));
    for (const QRegularExpressionMatch &each : network.globalMatch(text)) {
        const int length = each.hasCaptured(2) ? each.captured(2).toInt() : 32;
        if (std::ranges::any_of(addresses, [&](const QString &address) {
                return prefixOf(address, length) == prefixOf(each.captured(1), length);
            })) {
            return true;
        }
    }
    return false;
}

bool hasPort(const QString &list, int port)
{
    static const QRegularExpression range(QStringLiteral(R"((\d+)(?:[:-](\d+))?)"));
    for (const QRegularExpressionMatch &each : range.globalMatch(list)) {
        if (each.captured(1).toInt() <= port && port <= each.capturedTexts().constLast().toInt()) {
            return true;
        }
    }
    return false;
}

bool isLoopback(const RuleTraffic &traffic)
{
    return traffic.peers.value(0).startsWith(u"127.");
}

} // namespace

bool ruleSelects(QString rule, const RuleTraffic &traffic)
{
    static const QRegularExpression ports(QStringLiteral(R"([ds]ports? ([\d,:{} -]*\d))"));
    static const QRegularExpression external(
        QStringLiteral(R"((?: -[io]|[io]if\w*) (?!"?lo\b)|! -[io] lo\b)"));
    static const QRegularExpression exempt(QStringLiteral(R"((?:! -[sd]|addr !=) (?:\{.*?\}|\S+))"));
    static const QRegularExpression statelessInput(
        QStringLiteral(R"(^-A INPUT (?!.*(?:NEW|SYN|udp)).*dport)"));
    // The rule does not show the members of its list.
    static const QRegularExpression byList(QStringLiteral(R"(--match-set |-m (?:recent|geoip) |addr @\w)"));
    if ((isLoopback(traffic) && (rule.contains(external) || rule.contains(byList)))
        || hasAddress(exempt.match(rule).captured(), traffic.peers)) {
        return false;
    }
    const QString listed = ports.match(rule.remove(exempt)).captured(1);
    if (listed.isEmpty()) {
        return hasAddress(rule, traffic.peers) || rule.contains(byList);
    }
    return hasPort(listed, traffic.port)
        || (traffic.isOutgoing && rule.contains(statelessInput) && hasPort(listed, kEphemeralPort));
}

bool allowlistOmits(const QString &rule, const QString &ruleset, const RuleTraffic &traffic)
{
    // The traffic is IPv4, so a rule for IPv6 is selective too.
    static const QRegularExpression selective(
        QStringLiteral(R"([ds]port|\d\.\d|FORWARD|forward|INVALID|[^!] -[io] |[io]if\w* [^!]|-p (?:udp|icmp))"
                       R"(|\b(?:ip|icmp)v?6\b|::)"));
    return !rule.contains(selective) && !isLoopback(traffic)
        && !ruleset.contains(
            QRegularExpression(QStringLiteral(R"(dports? [\d,:{ -]*\b%1\b)").arg(traffic.port)));
}

} // namespace gordian
