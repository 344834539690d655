// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The netfilter rules of one network namespace, in one form for iptables and nftables. Plain values
// and pure functions, any thread. Every string comes from a node and is untrusted.

#include <QHash>
#include <QStringList>

namespace gordian::netfilter {

/// Fields have their nftables names, such as "saddr" and "ct state". One without fields cannot be evaluated.
struct Match {
    QStringList fields; ///< several for a concatenation
    QStringList values; ///< alternatives: "10.0.0.0/8", "1-1023", "cali*", "10.96.0.1 . tcp . 443"
    bool isNegated = false;
    quint32 mask = ~0U;
};

struct Rule {
    enum class Action { None, Accept, Drop, Return, Jump, Goto, Dnat, Snat, NoTrack, SetTtl, Divert };

    QString text; ///< without counters
    QVector<Match> matches;
    Action action = Action::None;
    QString argument; ///< a chain, a TTL, or ADDRESS[:PORT], where no address means the interface's
    bool isCounted = false;
    bool isIntermittent = false; ///< applies at random, or above a rate
    bool checksReversePath = false;
    quint32 markAnd = ~0U;
    quint32 markXor = 0;
    bool obscuresMark = false;
    quint32 connectionMark = 0; ///< the bits that it sets
    quint32 clearedConnectionBits = 0; ///< that it may clear
    quint32 restoredMarkBits = 0; ///< that it copies from the connection to the packet
    int line = 0; ///< its index in the lines that were read
};

struct Chain {
    QString table; ///< "iptables filter", "nftables inet firewalld"
    QString name;
    QString family; ///< ip, ip6, inet, bridge, netdev or arp
    QString hook; ///< empty: not a base chain
    QStringList devices;
    int priority = 0;
    bool isNat = false;
    QString dropPolicy; ///< its text; empty if the policy accepts
    int policyLine = 0;
    QVector<Rule> rules;

    QString location() const { return table + u' ' + name; }
};

using Chains = QHash<QString, Chain>; ///< by location

/// `lines`: iptables-save(8), without counters; those before any table belong to "filter". `sets`: `ipset
/// save`.
Chains readIptablesSave(const QString &tool, const QStringList &lines, const QStringList &sets);
/// `lines`: `nft list ruleset`, without indentation.
Chains readNftRuleset(const QStringList &lines);

/// Splits at spaces, except within quotes and braces. Removes the quotes.
QStringList ruleWords(const QString &text);

} // namespace gordian::netfilter
