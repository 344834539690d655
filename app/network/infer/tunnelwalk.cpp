// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/infer/packetwalk.h"
#include "network/plan/targetvalidation.h"

#include <algorithm>

namespace gordian::network {

using namespace Qt::StringLiterals;

namespace {

constexpr int kOuterSourcePort = 45000;

QString tunnelSettings(const Device &tunnel)
{
    return u"id %1 dstport %2"_s.arg(tunnel.get("id"), tunnel.get("dstport"));
}

/// The two ends of a VXLAN tunnel.
struct TunnelWalk {
    Walk &walk;
    const Netns &at;
    const Netns &peer;
    Device ours;
    Device theirs;

    /// What each node that has this tunnel says.
    QStringList poll(const std::function<QString(const Netns &, const Device &)> &question) const
    {
        QStringList answers;
        for (const Netns &netns : walk.topology.all()) {
            if (const Device device = netns.isPod() ? Device() : counterpart(netns, ours); device.isVxlan()) {
                answers.append(question(netns, device));
            }
        }
        return answers;
    }

    void checkSettings() const
    {
        if (const QString local = ours.get("local"); !local.isEmpty() && !at.has(local)) {
            walk.addObserved(at, "tunnel-source", ours.name, u"local "_s + local);
        }
        if (tunnelSettings(ours) == tunnelSettings(theirs)) {
            return;
        }
        const QStringList used =
            poll([](const Netns &, const Device &device) { return tunnelSettings(device); });
        const bool isOurs = std::pair(used.count(tunnelSettings(ours)), peer.node->id)
            < std::pair(used.count(tunnelSettings(theirs)), at.node->id);
        const Device &odd = isOurs ? ours : theirs;
        walk.addObserved(isOurs ? at : peer, "tunnel-mismatch", odd.name,
                         u"%1 (%2: %3)"_s.arg(tunnelSettings(odd), (isOurs ? peer : at).node->name,
                                              tunnelSettings(isOurs ? theirs : ours)));
    }

    Obstacle &blameEntry(const QString &entry, const QString &actual, const QString &expected) const
    {
        return walk.addObserved(at, "tunnel-peer", ours.name,
                                u"%1 %2 (%3: %4)"_s.arg(entry, actual.isEmpty() ? u"<none>"_s : actual,
                                                        peer.node->name, expected));
    }

    void checkNeighbor(const Route &route, const Packet &packet) const
    {
        const auto recorded = [&](const Netns &netns, const Device &device) {
            return wordAfter(
                netns.row(
                    "neighbor",
                    u"%1 dev %2"_s.arg(route.gateway.isEmpty() ? packet.target : route.gateway, device.name)),
                "lladdr");
        };
        const QString mac = recorded(at, ours);
        if (mac == theirs.mac()) {
            return;
        }
        const QStringList known = poll(recorded);
        if (!peer.has(route.gateway) && !theirs.address(packet.target).isEmpty()) {
            blameRoute(walk, at, packet, route);
        } else if (ours.flags.contains(u"NOARP") && mac == ours.mac()) {
            walk.addObserved(at, "arp", ours.name, u"NOARP"_s); // the kernel made this entry itself
        } else if (!mac.isEmpty() && known.count(mac) > 1 && !known.contains(theirs.mac())) {
            walk.addObserved(peer, "tunnel-mac", theirs.name,
                             u"%1 (%2: %3)"_s.arg(theirs.mac(), at.node->name, mac));
        } else {
            blameEntry(u"neighbor %1 lladdr"_s.arg(route.gateway), mac, theirs.mac());
        }
    }

    /// An address on the peer's pod bridge or tunnel, which cannot be the endpoint of that tunnel.
    bool isBehindTunnel(const QString &address) const
    {
        return peer.has(address) && !peer.node->nodeAddresses.contains(address)
            && isPodAddress(address, *at.node, *peer.node);
    }

    /// Returns the destination of the outer packet.
    QString checkFdb() const
    {
        const auto recorded = [&](const Netns &netns, const Device &device) {
            return netns.row("fdb", u"%1 dev %2 dst"_s.arg(theirs.mac(), device.name));
        };
        const auto isPeers = [&](const QString &line) {
            return peer.has(wordAfter(line, "dst")) && !isBehindTunnel(wordAfter(line, "dst"));
        };
        const QString entry = recorded(at, ours);
        const QString name = u"fdb %1 dst"_s.arg(theirs.mac());
        const auto overrides = [&](const char *word, const char *setting) {
            return !wordAfter(entry, word).isEmpty() && wordAfter(entry, word) != theirs.get(setting);
        };
        QStringList owners = poll([&](const Netns &netns, const Device &device) {
            return device.mac() == theirs.mac() ? netns.node->name : QString();
        });
        owners.removeAll(QString());
        if (owners.size() > 1) {
            walk.addObserved(peer, "tunnel-mac-shared", theirs.name,
                             u"%1 (%2)"_s.arg(theirs.mac(), owners.join(u", ")));
        }
        if (const QString grouped = at.row("fdb", u"%1 dev %2 nhid"_s.arg(theirs.mac(), ours.name));
            !grouped.isEmpty()) {
            // The members of a next hop group are not collected, and may be correct.
            blameEntry(u"fdb %1 nhid"_s.arg(theirs.mac()), wordAfter(grouped, "nhid"),
                       peer.node->nodeAddresses.value(0))
                .basis.reset();
        } else if (entry.isEmpty()
                   || isBehindTunnel(wordAfter(entry, "dst"))
                   // Behind NAT, no node uses an address that the peer has itself.
                   || (!isPeers(entry) && std::ranges::any_of(poll(recorded), isPeers))) {
            blameEntry(name, wordAfter(entry, "dst"), peer.node->nodeAddresses.value(0));
        } else if (overrides("port", "dstport") || overrides("vni", "id") || entry.contains(u" via ")) {
            blameEntry(name, entry.section(u' ', 4), tunnelSettings(theirs));
        }
        return isPeers(entry) ? wordAfter(entry, "dst") : peer.node->nodeAddresses.value(0);
    }
};

} // namespace

qint64 lostBetweenTunnels(const Topology &topology)
{
    qint64 lost = 0;
    for (const Netns &netns : topology.all()) {
        for (const Device &device : netns.devices) {
            if (netns.isPod() || !device.isVxlan()) {
                continue;
            }
            if (!netns.node->counters.contains(u"rx "_s + device.name)) {
                return 0;
            }
            lost += netns.node->excess(u"tx "_s + device.name) - netns.growth(u"rx "_s + device.name);
        }
    }
    return lost;
}

Device counterpart(const Netns &at, const Device &tunnel)
{
    if (Device named = at.devices.value(tunnel.name); named.kind == u"vxlan") {
        return named;
    }
    const auto carriesPods = [&](const Device &device) {
        return isPodAddress(device.address(at.node->pods.value(0).address), *at.node, *at.node)
            || std::ranges::any_of(at.rows("route") + at.rows("route6"), [&](const QString &line) {
                   return wordAfter(line, "dev") == device.name && line.contains(u" via ");
               });
    };
    // Some plugins put the VNI into the name.
    Device similar;
    for (const Device &device : at.devices) {
        if (device.isVxlan() && tunnelSettings(device) == tunnelSettings(tunnel) && carriesPods(device)) {
            return device;
        }
        if (device.isVxlan() && device.name.section(u'.', 0, 0) == tunnel.name.section(u'.', 0, 0)) {
            similar = device;
        }
    }
    return similar;
}

void blameMissingTunnel(Walk &walk, const Netns &at, const Netns &peer, const Route &peerRoute)
{
    const QString settings = tunnelSettings(peer.devices.value(peerRoute.device));
    for (const Device &device : at.devices) {
        if (device.isVxlan() && tunnelSettings(device) == settings) {
            walk.addObserved(at, "tunnel-taken", peerRoute.device, u"%1 (%2)"_s.arg(device.name, settings));
            return;
        }
    }
    walk.addObserved(at, "tunnel-missing", peerRoute.device,
                     u"%1: %2"_s.arg(peer.node->name, peerRoute.text));
}

void encapsulate(Walk &walk, const Netns &at, const Route &route, const Packet &packet)
{
    const Netns *owner = walk.topology.owner(packet.target);
    if (!owner) {
        return;
    }
    const Netns &peer = *walk.topology.host(owner->node);
    const Device ours = at.devices.value(route.device);
    const TunnelWalk tunnel{walk, at, peer, ours, counterpart(peer, ours)};
    if (tunnel.theirs.name.isEmpty()) {
        // A leftover device attracts the traffic, while the nodes share another one.
        if (std::ranges::any_of(peer.devices, [&](const Device &each) {
                return each.isVxlan() && at.devices.contains(each.name);
            })) {
            blameRoute(walk, at, packet, route);
        } else {
            blameMissingTunnel(walk, peer, at, route);
        }
        return;
    }
    checkUp(walk, peer, tunnel.theirs);
    tunnel.checkSettings();
    Packet outer;
    outer.target = peer.node->nodeAddresses.value(0);
    // A device with a default destination learns its entries from traffic.
    if (at.row("fdb", u"00:00:00:00:00:00 dev "_s + ours.name).isEmpty()) {
        tunnel.checkNeighbor(route, packet);
        outer.target = tunnel.checkFdb();
    }
    outer.source = ours.get("local");
    outer.protocol = u"udp"_s;
    outer.sourcePort = kOuterSourcePort;
    outer.targetPort = ours.get("dstport").toInt();
    outer.size = packet.size + (isIpv6(outer.target) ? 70 : 50);
    outer.inner = &packet;
    outer.tunnel = ours;
    outer.local.mark = packet.local.mark;
    outer.local.markedBy = packet.local.markedBy;
    const QString parent = ours.get("dev");
    const Device uplink = at.devices.value(lookUpRoute(at, outer).device);
    if (!parent.isEmpty() && parent != uplink.name && !at.devices.value(parent).isOnLink(outer.target)
        && uplink.isOnLink(outer.target)) {
        walk.addObserved(at, "tunnel-source", ours.name,
                         u"dev %1 (%2: dev %3)"_s.arg(parent, outer.target, uplink.name));
    }
    sendPacket(walk, at, outer);
}

} // namespace gordian::network
