// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Writes openings in the syntax of each firewall tool. Private to this module.

#include "network/firewall/placement.h"

namespace gordian::network {

struct Opening {
    RulePlace placement;
    netfilter::Traffic traffic;
    bool isForwarded = false;
};

/// Those that differ only in their port or source share a rule, where the tool allows that.
FirewallOpenings commandsFor(const QVector<Opening> &openings);

} // namespace gordian::network
