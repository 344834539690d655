// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a node has to receive from the rest of its cluster. Private to this module.

#include "netfilter/passage.h"
#include "network/firewallopenings.h"

namespace gordian::network {

/// The same packets from each of several sources.
struct Demand {
    netfilter::Traffic traffic;
    QStringList sources;
};

/// The packets for the node itself.
QVector<Demand> inputDemands(const FirewalledNode &node);
/// Without those that another contains, and those that contain a node: they would let in the whole site.
QStringList podRangesOf(const FirewalledNode &node);
QStringList peersOf(const FirewalledNode &node);

} // namespace gordian::network
