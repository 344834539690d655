// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Decides whether a rule selects a packet. Whatever is not known about either gives Maybe, never a guess
// (ADR 28). Pure functions, any thread.

#include "netfilter/ruleset.h"

#include <optional>

namespace gordian::netfilter {

/// Whether a rule, or one of its conditions, selects a packet. Maybe: it cannot be evaluated.
enum class Applies { No, Maybe, Yes };

inline Applies appliesIf(bool matches)
{
    return matches ? Applies::Yes : Applies::No;
}

inline Applies negated(Applies applies)
{
    return applies == Applies::Maybe ? applies : appliesIf(applies == Applies::No);
}

/// An empty address is unknown.
struct Flow {
    QString source;
    QString target;
    int sourcePort = 0;
    int targetPort = 0;
};

struct Interface {
    QString name; ///< empty: the hook has none on that side
    QString bridge = {};
    QString group = {};
};

/// What rules can see of a packet at one hook. A negative number is unknown.
struct PacketFields : Flow {
    QString protocol; ///< "tcp", "udp", "icmp", "ipip" or "arp"
    int size = -1; ///< bytes, with the IP header
    int ttl = -1;
    bool isReply = false; ///< else it opens a connection
    bool isUntracked = false;
    bool isDnatted = false;
    bool isFromRoot = false; ///< else its owner is unknown
    bool isSourceLocal = false;
    bool isTargetLocal = false;
    std::optional<Interface> in; ///< nullopt: unknown
    std::optional<Interface> out;
    quint32 mark = 0;
    quint32 unknownMarkBits = 0;
};

Applies ruleApplies(const Rule &rule, const PacketFields &packet);
/// `range`: a number or FIRST-LAST. Maybe for any other syntax.
Applies numberMatches(const QString &range, quint32 number);
/// `range`: as for rangeCovers(). Maybe for any other syntax.
Applies addressMatches(const QString &range, const QString &address);
/// `range`: an address, a CIDR or FIRST-LAST.
bool rangeCovers(const QString &range, const QString &address);
/// The names and the number of a transport protocol, for a packet to `target`.
QStringList protocolNames(const QString &protocol, const QString &target);

inline bool isIpv6(const QString &address)
{
    return address.contains(u':');
}

} // namespace gordian::netfilter
