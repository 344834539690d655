// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Follows a packet through a base chain and the chains that it calls, as netfilter does. Both the network
// tests and the check of cluster ports use it. Pure functions, any thread.

#include "netfilter/rulematch.h"

#include <functional>

namespace gordian::netfilter {

/// A rule that selects the packet, or may. A policy that drops is the last rule of its chain.
struct RuleHit {
    const Chain &chain;
    const Rule &rule;
    bool isReached = false; ///< it certainly applies, unless the packet was accepted
    bool mayBeAccepted = false; ///< by an earlier rule

    bool isCertain() const { return isReached && !mayBeAccepted; }
};

using RuleTest = std::function<Applies(const Rule &)>;

/// Calls `visit` for each hit, in order, until one certainly ends the chain. Rules can loop or multiply, so
/// each one uses up some of `budget`. Returns false if that ran out first.
bool traverse(const Chains &chains, const Chain &base, qsizetype &budget, const RuleTest &applies,
              const std::function<void(const RuleHit &)> &visit);

struct DropVerdict {
    Applies drops = Applies::No;
    Rule rule = {}; ///< the one that certainly does
};

/// Whether `base` drops the packet that `applies` stands for. Rules that change the packet are not applied.
DropVerdict dropVerdict(const Chains &chains, const Chain &base, const RuleTest &applies);

} // namespace gordian::netfilter
