// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A node's firewall rules, modeled enough to decide whether a new TCP connection to a port passes. Conditions
// on the peer (addresses, sets) never count as blocking unless the rule names the port, and unknown ones
// never do. Borrows the lines; any thread.

#include "sdk/lines.h"

#include <QMap>
#include <QString>
#include <QVector>

#include <optional>

namespace gordian {

struct PacketRule {
    enum class Verdict { None, Accept, Block, Return, Jump };
    ArtifactLine line;
    QString text; ///< without counters
    QVector<QPair<int, int>> ports; ///< ranges of destination ports; empty: any
    bool conditional = false; ///< conditions besides the port
    bool isUnknown = false; ///< one of them is not modeled, so the rule may apply to nobody
    bool never = false; ///< cannot match a new connection from outside (loopback, established)
    QString protocol; ///< "tcp", "udp"; empty: any
    Verdict verdict = Verdict::None;
    QString target; ///< Jump: the chain

    bool listsPort(int port) const;
    bool canMatch(const char *wanted) const
    {
        return !never && (protocol.isEmpty() || protocol == QLatin1String(wanted));
    }
};

struct PacketRules {
    struct Policy {
        QString text; ///< "ACCEPT", "DROP"
        ArtifactLine line;
        QString said; ///< for display: "INPUT policy DROP" or nft's "hook input policy drop"
    };
    QMap<QString, QVector<PacketRule>> chains;
    QMap<QString, Policy> policies; ///< built-in chains of the filter table

    struct Block {
        QString text;
        ArtifactLine line;
    };
    /// The rule or policy in `chain` blocking a new connection to `port`, if any.
    std::optional<Block> blocks(const QString &chain, int port) const;
    /// The rule or policy that drops forwarded pod traffic, if no rule or network plugin chain allows it.
    std::optional<Block> dropsForwarded() const;
};

/// `iptables-save [-c]`: man 8 iptables-save. Only the filter table is read.
PacketRules readIptables(const QVector<ArtifactLine> &lines);
/// `nft list ruleset`: man 8 nft. Base chains are named by their hook: INPUT, OUTPUT, FORWARD.
PacketRules readNft(const QVector<ArtifactLine> &lines);

} // namespace gordian
