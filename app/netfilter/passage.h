// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Follows a whole class of packets, such as all from one range, through a base chain: which rule drops them,
// and what else they meet. Pure functions, any thread.

#include "netfilter/ruleset.h"

namespace gordian::netfilter {

/// Packets that one rule can accept.
struct Traffic {
    enum class From { Node, Itself, Pod, Anywhere };

    From from = From::Node;
    QString source = {}; ///< an address or a CIDR; empty: any
    QString target = {};
    QString protocol = {}; ///< "tcp", "udp" or "ipip"; empty: any
    int port = 0;
    bool isReply = false;
    QString uplink = {}; ///< where packets from other nodes arrive; empty: unknown
};

/// Points into the chains that were passed.
struct Passage {
    struct Step {
        const Chain *chain = nullptr;
        const Rule *rule = nullptr; ///< null: the policy of the chain
        bool isReached = false; ///< by all of the traffic that was not accepted before

        bool calls() const;
        bool drops() const;
        bool selectsBySource() const;
        QString text() const { return rule ? rule->text : chain->dropPolicy; }
    };

    /// The rules that select some of the traffic, in order, as if no drop ended the chain.
    QVector<Step> steps;
    qsizetype drop = -1; ///< the step that drops the traffic; -1: none
    bool mayBeAccepted = false; ///< before that step
};

/// `witnessed`: the text of a rule that is known to drop test packets. It counts for the traffic of a node
/// even if its conditions cannot be evaluated.
Passage passageOf(const Chains &chains, const Chain &base, const Traffic &traffic, const QString &witnessed);

/// By its name, the chain belongs to a host firewall, Docker or kube-proxy, and not to a network plugin.
bool isHostChain(const QString &name);

} // namespace gordian::netfilter
