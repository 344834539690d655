// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Decides where, and with which tool, dropped traffic can be accepted without passing over a rule that
// restricts it. Private to this module.

#include "netfilter/passage.h"
#include "network/firewallopenings.h"

#include <optional>

namespace gordian::network {

struct RulePlace {
    enum class Tool { Ufw, Firewalld, Iptables, Nftables };

    Tool tool = Tool::Iptables;
    bool isFirst = false; ///< ufw and firewalld: before their other rules, one of which drops it; else after
    QString zone = {}; ///< firewalld
    const netfilter::Chain *chain = nullptr; ///< the others: before `rule`, or last if that is null
    const netfilter::Rule *rule = nullptr;

    bool operator==(const RulePlace &) const = default;
};

/// For a passage with a drop. nullopt: a network plugin drops the traffic, or a policy follows the rule that
/// does.
std::optional<RulePlace> placementFor(const netfilter::Passage &passage, const netfilter::Chain &base,
                                      const netfilter::Traffic &traffic, const FirewalledNode &node);

} // namespace gordian::network
