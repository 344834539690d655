// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The rules that the host firewall of a node lacks for the traffic of its cluster. Each accepts only what
// is dropped now, only from nodes and pod ranges, and only after the chains that enforce NetworkPolicies.
// Pure functions, any thread.

#include "core/artifact.h"

#include <QSet>
#include <QStringList>

namespace gordian {

/// Addresses and ranges are IPv4.
struct FirewalledNode {
    QStringList addresses; ///< its own
    QString uplink; ///< the interface that has them; empty: unknown
    QSet<int> tcpPorts; ///< on which it serves other machines
    QSet<int> tunnelPorts; ///< UDP
    bool usesIpip = false;
    bool usesUfw = false;
    bool usesFirewalld = false;
    QString witnessedDrop; ///< the rule that dropped packets of the network tests; may be empty

    QStringList nodes; ///< the addresses of all nodes
    QStringList controlPlane; ///< those of etcd members and API servers
    QStringList podRanges;
};

/// Each item is the words of one command, in the order in which they must run.
struct FirewallOpenings {
    using Commands = QVector<QStringList>;

    Commands ufw; ///< "rule" or "route", and the rest of the arguments
    Commands firewalld; ///< a zone, "source" or "rich-rule", and the entries
    Commands iptables; ///< the program and its arguments, up to the target
    Commands nftables; ///< the arguments of nft, up to the verdict
    /// What the positions above rest on: the program, the table, the chain, a position from 1, and its rule.
    Commands iptablesAnchors;
    Commands nftablesAnchors; ///< the same, with the family in place of the program
};

/// `rules`: sections of iptables-save(8), named after the program, and "nft" for `nft list ruleset`.
FirewallOpenings firewallOpenings(const Artifact &rules, const FirewalledNode &node);

} // namespace gordian
