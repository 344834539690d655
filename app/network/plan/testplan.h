// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Selects the tests for a cluster and reads their outcomes. Private to this module.

#include "network/observe/nodenetwork.h"

namespace gordian::network {

/// Enough packets to stand out from stray ones in a counter.
inline constexpr int ResendCount = 8;

/// Points into the nodes that it was planned for.
struct PlannedTest : NetworkTest {
    const NodeNetwork *sender = nullptr;
    const NodeNetwork *receiver = nullptr; ///< null for a Service or a resolver
    Pod sourcePod;
    Pod targetPod;
    ServicePort service; ///< set if isForApplication()
    /// A Tunnel or Webhook test is sent and located like one between pods, with the node as a Pod of PID 1.
    std::optional<Kind> reportedKind;
    bool isRunnable = false;
    bool isForSuspect = false;

    bool isService() const
    {
        return kind == Kind::ApiService || kind == Kind::DnsService || kind == Kind::Service;
    }
    bool isForApplication() const { return kind == Kind::Service || kind == Kind::ServiceName; }
    bool isToNode() const { return kind == Kind::NodeToNode || kind == Kind::PodToNode; }
    bool isBetweenPods() const { return !source.isEmpty() && !targetPod.address.isEmpty(); }
    /// A Service selects a backend for each connection.
    int attempts() const { return !isService() ? 1 : service.backends.size() > 1 ? ResendCount : 3; }
    /// Of a full-size packet, in bytes with the IP header.
    int packetSize() const;
    /// Identifies it in the arguments and the output of the probe.
    QString key() const;
};

/// With the outcomes known so far.
QVector<PlannedTest> planTests(const QVector<NodeNetwork> &nodes);

} // namespace gordian::network
