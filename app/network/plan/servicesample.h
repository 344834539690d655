// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Selects the application Services that each node tests (ADR 28). Private to this module.

#include "network/observe/nodenetwork.h"

namespace gordian::network {

/// The Services that more than half of the nodes have in the same form, so that a single node can neither add
/// a target nor hide its own missing or stale rule. Sorted by name.
QVector<ServicePort> agreedServices(const QVector<NodeNetwork> &nodes);

/// A few of them, and others for each `nodeIndex`, so that the number of tests grows linearly.
QVector<ServicePort> serviceSample(const QVector<ServicePort> &services, qsizetype nodeIndex);

/// Whether the sender or the node of a backend enforces NetworkPolicies. The tested pod is then unlikely to
/// be an intended client.
bool mayBeRestricted(const ServicePort &service, const NodeNetwork &sender,
                     const QVector<NodeNetwork> &nodes);

} // namespace gordian::network
