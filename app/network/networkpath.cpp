// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/infer/droplocator.h"

#include <algorithm>

namespace gordian::network {

namespace {

/// The hops on one node, from its pod outward. The hop with the drop is marked.
QVector<NetworkHop> hopsOn(const PlannedTest &test, bool isSender)
{
    using Hop = NetworkHop::Kind;
    using enum NetworkDrop::Kind;
    const NodeNetwork &node = isSender ? *test.sender : *test.receiver;
    const Pod &pod = isSender ? test.sourcePod : test.targetPod;
    const bool isLocal = test.from == test.to;
    const QString targetVeth = node.vethOf(test.targetPod).name;
    const bool isAtTarget = test.drop
        && (test.drop->location.section(u' ', 1, 1) == test.target
            || test.drop->location.section(u' ', 0, 0) == targetVeth);
    const NetworkDrop drop = test.drop && test.drop->node == node.id && (isSender != isAtTarget || !isLocal)
        ? *test.drop
        : NetworkDrop();
    QVector<NetworkHop> hops;
    const auto add = [&](Hop kind, const QString &name, const QString &detail, bool drops) {
        hops.append({kind,
                     drops ? NetworkHop::State::Dropped : NetworkHop::State::Unknown,
                     node.id,
                     name,
                     detail,
                     {}});
        const QString counter = QLatin1String((kind == Hop::Veth) == isSender ? "rx " : "tx ") + name;
        if (drops && drop.counter) {
            hops.last().packets = drop.counter->after - drop.counter->before;
        } else if (test.resent > 0 && kind != Hop::Interface && node.counters.contains(counter)) {
            hops.last().packets = node.counters.value(counter).after - node.counters.value(counter).before;
        }
    };
    // The input and output hooks see the encapsulated packet.
    const Link out = node.linkTo(isSender ? test.target : test.source);
    const bool isOuter = !isLocal && !out.vni.isEmpty() && drop.hop == Hop::Firewall && drop.kind != Policy
        && (drop.location.contains(u"put", Qt::CaseInsensitive) || drop.evidence.contains(out.port));
    add(Hop::Pod, {}, pod.address, drop.hop == Hop::Pod);
    add(Hop::Veth, node.vethOf(pod).name, {}, drop.hop == Hop::Veth);
    if (drop.hop == Hop::Firewall && !isOuter) {
        add(Hop::Firewall, {}, drop.location, true);
    }
    const bool isRouting = drop.hop == Hop::Route;
    if ((isSender && !isLocal) || isRouting) {
        add(Hop::Route, {}, isRouting ? drop.location : node.value("route", test.target).section(u' ', 0, 0),
            isRouting);
    }
    if (isLocal) {
        return hops;
    }
    if (!out.vni.isEmpty()) {
        add(Hop::Tunnel, out.name, QStringLiteral("VNI %1").arg(out.vni), drop.hop == Hop::Tunnel);
    } else if (drop.hop == Hop::Tunnel) {
        add(Hop::Tunnel, drop.location, {}, true);
    }
    if (isOuter) {
        add(Hop::Firewall, {}, drop.location, true);
    }
    const QString uplink = out.vni.isEmpty() ? out.name : out.parent;
    const QString address = node.nodeAddresses.value(0);
    add(Hop::Interface, uplink, node.value("address", address) == uplink ? address : QString(),
        drop.hop == Hop::Interface);
    return hops;
}

} // namespace

QVector<NetworkHop> pathOf(const PlannedTest &test)
{
    using enum NetworkHop::State;
    QVector<NetworkHop> path = hopsOn(test, true);
    if (test.from != test.to) {
        const QString port = test.sender->linkTo(test.target).port;
        const bool drops = test.drop && test.drop->kind == NetworkDrop::Kind::InTransit;
        path.append({NetworkHop::Kind::Underlay,
                     drops ? Dropped : Unknown,
                     {},
                     {},
                     port.isEmpty() ? port : QStringLiteral("UDP %1").arg(port),
                     {}});
    }
    const QVector<NetworkHop> inbound = hopsOn(test, false);
    std::copy(inbound.crbegin(), inbound.crend(), std::back_inserter(path));
    const bool isLocated = std::ranges::contains(path, Dropped, &NetworkHop::state);
    NetworkHop::State state = isLocated || test.outcome == NetworkTest::Outcome::Passed ? Passed : Unknown;
    for (NetworkHop &hop : path) {
        if (hop.state != Dropped) {
            hop.state = state;
        } else if (test.drop && !test.drop->reply) {
            state = NotReached;
        }
        // Such a counter shows only the packets of other tests.
        if (hop.state == NotReached && hop.packets != 0) {
            hop.packets.reset();
        }
    }
    return path;
}

} // namespace gordian::network
