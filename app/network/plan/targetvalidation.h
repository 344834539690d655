// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Decides where a node may send test packets (ADR 28). Private to this module.

#include "core/addressrange.h"
#include "network/plan/testplan.h"

namespace gordian::network {

/// Whether `sender` has evidence of its own that this address, which `owner` reports, belongs to a pod.
bool isPodAddress(const QString &address, const NodeNetwork &sender, const NodeNetwork &owner);

/// False if only the node that reported the target vouches for it.
bool hasVerifiedTarget(const PlannedTest &test, const QVector<NodeNetwork> &nodes);

/// The node that claims this pod address, or null.
const NodeNetwork *nodeOfPod(const QString &address, const QVector<NodeNetwork> &nodes);

} // namespace gordian::network
