// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/infer/packetwalk.h"

#include <algorithm>

namespace gordian::network {

using namespace Qt::StringLiterals;

namespace {

/// An interface with an IP layer, and the bridge port behind which the other end is.
struct LinkEnd {
    const Netns &netns;
    Device device;
    QString port = {};
};

void checkQueues(Walk &walk, const Netns &at, const Device &device, bool isInbound)
{
    const QString start = at.counterName(u"tc %1 "_s.arg(device.name));
    const auto &counters = at.node->counters;
    for (auto each = counters.lowerBound(start); each != counters.cend() && each.key().startsWith(start);
         ++each) {
        const QString text = each.key().mid(start.size());
        if ((text.contains(u" ingress ") == isInbound || text.contains(u" clsact "))
            && each->after - each->before >= walk.threshold()) {
            Obstacle &found = walk.add(at, "traffic-control", device.name, text);
            found.counter = *each;
            found.isMeasured = at.node->excess(each.key()) >= walk.threshold();
            found.basis = observedIf(found.isMeasured);
        }
    }
}

void runBridgeHook(Walk &walk, const Netns &host, QStringView hook, Packet packet, const QString &in,
                   const QString &out)
{
    packet.local.in = in;
    packet.local.out = out;
    runHook(walk, host, u"bridge", hook, packet);
}

void passArp(Walk &walk, const LinkEnd &from, const LinkEnd &to, Packet arp)
{
    arp.local.out = from.device.name;
    runHook(walk, from.netns, u"arp", u"output", arp);
    runHook(walk, from.netns, u"netdev", u"egress", arp);
    const Netns &host = *walk.topology.host(from.netns.node);
    if (!to.port.isEmpty()) {
        runBridgeHook(walk, host, u"prerouting", arp, to.port, {});
    }
    if (!to.port.isEmpty() || !from.port.isEmpty()) {
        runBridgeHook(walk, host,
                      from.port.isEmpty()     ? u"input"
                          : to.port.isEmpty() ? u"output"
                                              : u"forward",
                      arp, to.port, from.port);
    }
    arp.local = {};
    arp.local.in = to.device.name;
    runHook(walk, to.netns, u"netdev", u"ingress", arp);
    runHook(walk, to.netns, u"arp", u"input", arp);
}

void explainUnresolved(Walk &walk, const LinkEnd &from, const LinkEnd &to, const QString &address)
{
    for (const LinkEnd *end : {&from, &to}) {
        if (end->device.flags.contains(u"NOARP")) {
            walk.addObserved(end->netns, "arp", end->device.name, u"NOARP"_s);
        }
    }
    if (isIpv6(address)) {
        return;
    }
    Packet arp;
    arp.protocol = u"arp"_s;
    arp.source = from.device.address(address);
    arp.target = address;
    for (const QString &scope : {to.device.name, u"all"_s}) {
        const QString name = u"net/ipv4/conf/%1/arp_ignore"_s.arg(scope);
        const QString mode = to.netns.sysctls.value(name);
        if (mode == u"8" || (mode == u"2" && !to.device.isOnLink(arp.source))
            || (mode == u"1" && to.netns.has(address) && !to.device.isOnLink(address))) {
            walk.addObserved(to.netns, "arp", to.device.name, u"%1 = %2"_s.arg(name, mode));
        }
    }
    const Netns &host = *walk.topology.host(from.netns.node);
    if (host.devices.value(from.port).get("bcast_flood") == u"off") {
        walk.addObserved(host, "bridge-port", from.port, u"bcast_flood off"_s);
    }
    passArp(walk, from, to, arp);
    std::swap(arp.source, arp.target);
    arp.isReply = true;
    passArp(walk, to, from, arp);
}

void resolveNeighbor(Walk &walk, const LinkEnd &from, const LinkEnd &to, const QString &address)
{
    const QString entry = from.netns.row("neighbor", u"%1 dev %2"_s.arg(address, from.device.name));
    const QString mac = wordAfter(entry, "lladdr");
    if (mac.isEmpty() || (from.device.flags.contains(u"NOARP") && !entry.contains(u"PERMANENT"))) {
        explainUnresolved(walk, from, to, address);
    } else if (mac != to.device.mac()) {
        for (const Netns &other : walk.topology.all()) {
            if (&other != &to.netns && other.deviceWith(address).mac() == mac) {
                walk.addDuplicate(other, address);
            }
        }
        // Some cloud networks answer ARP requests with an address of their own.
        walk.add(from.netns, "neighbor", from.device.name,
                 u"neighbor %1 (%2 %3: %4)"_s.arg(entry, to.netns.isPod() ? address : to.netns.node->name,
                                                  to.device.name, to.device.mac()))
            .basis = observedIf(entry.contains(u"PERMANENT") || entry.contains(u"NOARP")
                                || from.netns.node == to.netns.node);
    }
}

void checkUniqueMac(Walk &walk, const Netns &pod, const QString &bridge)
{
    const QString mac = pod.podDevice().mac();
    QMap<int, QString> owners; // by veth: a dual-stack pod is listed twice
    for (const Netns &each : walk.topology.all()) {
        if (each.node == pod.node && each.isPod() && each.podDevice().mac() == mac
            && walk.topology.veth(each).get("master") == bridge) {
            owners.insert(each.pod.hostLink, each.pod.address);
        }
    }
    if (!mac.isEmpty() && owners.size() > 1) {
        // The bridge delivers to the pod that sent last, so a test that passes does not refute this.
        walk.addObserved(*walk.topology.host(pod.node), "pod-mac-shared", bridge,
                         u"%1 (%2)"_s.arg(mac, owners.values().join(u", ")))
            .canBeBypassed = true;
    }
}

/// From the node into a pod. `in`: the port of another pod, if the bridge forwards the frame itself.
void deliverToPod(Walk &walk, const Netns &pod, const QString &in, Packet packet)
{
    const Netns &host = *walk.topology.host(pod.node);
    const Device veth = walk.topology.veth(pod);
    if (!veth.get("master").isEmpty()) {
        if (veth.get("isolated") == u"on" && host.devices.value(in).get("isolated") == u"on") {
            walk.addObserved(host, "bridge-port", u"%1, %2 (%3)"_s.arg(in, veth.name, veth.get("master")),
                             u"isolated on"_s);
        }
        if (in == veth.name && veth.get("hairpin") == u"off"
            && !host.devices.value(veth.get("master")).flags.contains(u"PROMISC")) {
            walk.addObserved(host, "bridge-port", veth.name, u"hairpin off"_s);
        }
        checkUniqueMac(walk, pod, veth.get("master"));
        const QString entry = host.row("fdb", pod.podDevice().mac());
        if (entry.contains(u" master ")
            && (wordAfter(entry, "dev") != veth.name || entry.endsWith(u"permanent"))) {
            walk.addObserved(host, "bridge-port", veth.name, u"fdb "_s + entry);
        } else if (entry.isEmpty() && veth.get("flood") == u"off" && veth.get("learning") == u"off") {
            walk.addObserved(host, "bridge-port", veth.name, u"learning off flood off"_s);
        }
        runBridgeHook(walk, host, in.isEmpty() ? u"output" : u"forward", packet, in, veth.name);
        runBridgeHook(walk, host, u"postrouting", packet, {}, veth.name);
        passDevice(walk, host, veth, packet, false);
    }
    // A pod discards packets from its own address, so kube-proxy marks them to be masqueraded.
    if (packet.local.isDnatted && packet.source == packet.target) {
        if (packet.local.unmarkedBy) {
            walk.obstacles.append(*packet.local.unmarkedBy);
        }
        return;
    }
    packet.local = {};
    receivePacket(walk, pod, pod.podDevice(), packet);
}

/// Between two pods on one bridge. The IP hooks see the packet only through br_netfilter.
void bridgeToPod(Walk &walk, const Netns &pod, const Device &bridge, Packet packet)
{
    const Netns &host = *walk.topology.host(pod.node);
    const bool ipv6 = isIpv6(packet.target);
    const QString name =
        ipv6 ? u"net/bridge/bridge-nf-call-ip6tables"_s : u"net/bridge/bridge-nf-call-iptables"_s;
    const bool needsNat = walk.isReply && walk.untranslated.contains(&host);
    if (host.sysctls.value(name) == u"1"
        || bridge.get(ipv6 ? "nf_call_ip6tables" : "nf_call_iptables") == u"1") {
        packet.local.in = packet.local.out = bridge.name;
        for (const char16_t *hook : {u"prerouting", u"forward", u"postrouting"}) {
            runHook(walk, host, u"ip", hook, packet);
        }
        if (needsNat && packet.local.untrackedBy) {
            walk.obstacles.append(*packet.local.untrackedBy);
        }
    } else if (needsNat) {
        walk.addObserved(host, "bridge-netfilter", bridge.name,
                         u"%1 = %2"_s.arg(name, host.sysctls.value(name, u"<none>"_s)));
    }
    deliverToPod(walk, pod, packet.local.bridgePort, packet);
}

/// Nothing on the node has the address of the pod's next hop. True if the node answers for it anyway.
bool checkProxyArp(Walk &walk, const Netns &pod, const LinkEnd &gateway, const Route &route,
                   const Packet &packet)
{
    const QString name = u"net/ipv4/conf/%1/proxy_arp"_s.arg(gateway.device.name);
    Packet request;
    request.target = route.gateway.isEmpty() ? packet.target : route.gateway;
    if (pod.row("neighbor", request.target).contains(u"lladdr")) {
        return true;
    }
    if (!gateway.device.address(packet.target).isEmpty()) {
        blameRoute(walk, pod, packet, route);
        return false;
    }
    if (gateway.netns.sysctls.value(name) == u"0") {
        walk.addObserved(gateway.netns, "arp", gateway.device.name, name + u" = 0"_s);
    } else if (const Route onward = lookUpRoute(gateway.netns, request); onward.device.isEmpty()) {
        blameRoute(walk, gateway.netns, request, onward);
    }
    return true;
}

void leavePod(Walk &walk, const Netns &pod, const Route &route, Packet packet)
{
    const Netns &host = *walk.topology.host(pod.node);
    const Device veth = walk.topology.veth(pod);
    const Device bridge = host.devices.value(veth.get("master"));
    const bool isBridged = bridge.kind == u"bridge";
    const LinkEnd gateway{host, isBridged ? bridge : veth, isBridged ? veth.name : QString()};
    const QString next = route.gateway.isEmpty() ? packet.target : route.gateway;
    const Netns *neighbor = walk.topology.owner(next);
    const bool isNeighbor = isBridged && neighbor && neighbor->isPod() && neighbor->node == pod.node;
    if (route.device != pod.podDevice().name || (isNeighbor && next != packet.target)) {
        blameRoute(walk, pod, packet, route);
        return;
    }
    if (isNeighbor) {
        resolveNeighbor(walk, {pod, pod.podDevice(), walk.topology.veth(*neighbor).name},
                        {*neighbor, neighbor->podDevice(), veth.name}, next);
    } else if (host.has(next) || checkProxyArp(walk, pod, gateway, route, packet)) {
        qsizetype found = walk.obstacles.size();
        resolveNeighbor(walk, {pod, pod.podDevice()}, gateway, next);
        // br_netfilter routes a packet that it has translated, whatever its destination MAC address.
        for (; isBridged && walk.test.isService() && found < walk.obstacles.size(); ++found) {
            walk.obstacles[found].canBeBypassed = true;
        }
    } else {
        return;
    }
    packet.local = {};
    packet.local.bridgePort = gateway.port;
    if (isBridged) {
        passDevice(walk, host, veth, packet, true);
        runBridgeHook(walk, host, u"prerouting", packet, veth.name, {});
        if (isNeighbor) {
            bridgeToPod(walk, *neighbor, bridge, packet);
            return;
        }
        runBridgeHook(walk, host, u"input", packet, veth.name, {});
    }
    receivePacket(walk, host, gateway.device, packet);
}

void leaveNode(Walk &walk, const Netns &at, const Route &route, Packet packet)
{
    const Device device = at.devices.value(route.device);
    const Netns *owner = walk.topology.owner(packet.target);
    const Netns *peer = owner ? walk.topology.host(owner->node) : nullptr;
    const QString next = route.gateway.isEmpty() ? packet.target : route.gateway;
    if (isDeadNextHop(walk, at, route.gateway, device.name)) {
        blameRoute(walk, at, packet, route);
    }
    walk.crossings.append({&at, peer, packet.inner ? packet.tunnel : device, walk.isReply});
    if (!peer) {
        if (const Netns *sender = walk.topology.owner(packet.source);
            sender && sender->isPod() && walk.test.kind == NetworkTest::Kind::DnsUpstream) {
            walk.addObserved(at, "no-masquerade", device.name,
                             u"%1 → %2"_s.arg(packet.source, packet.target));
        }
        walk.isComplete = !walk.test.receiver || walk.topology.host(walk.test.receiver);
        return;
    }
    Device arrival = peer->deviceWith(peer->has(next) ? next : peer->node->nodeAddresses.value(0));
    if (!device.isEthernet()) {
        arrival = peer->devices.value(device.name);
    } else if (peer->has(next)) {
        resolveNeighbor(walk, {at, device}, {*peer, arrival}, next);
    }
    packet.local = {};
    receivePacket(walk, *peer, arrival, packet);
}

} // namespace

void passDevice(Walk &walk, const Netns &at, const Device &device, Packet &packet, bool isInbound)
{
    walk.devices.append({&at, device.name});
    (isInbound ? packet.local.in : packet.local.out) = device.name;
    // A reply may be fragmented. A bridge and a tunnel receive packets of any size.
    const int mtu = device.get("mtu").toInt();
    if (!walk.isReply && packet.size > mtu
        && (!isInbound || (device.isEthernet() && device.kind != u"bridge"))) {
        const QString needed = packet.inner ? u"%1 (pod mtu %2 + VXLAN %3)"_s.arg(packet.size)
                                                  .arg(packet.inner->size)
                                                  .arg(packet.size - packet.inner->size)
                                            : u"pod mtu %1"_s.arg(packet.size);
        walk.addObserved(at, "link-mtu", device.name, u"mtu %1 < %2"_s.arg(mtu).arg(needed)).isInbound =
            isInbound;
    }
    if (const QString master = device.get("master");
        isInbound && (device.isVxlan() || at.isPod()) && !master.isEmpty()) {
        walk.addObserved(at, "bridge-port", device.name, u"master "_s + master);
    }
    if (isInbound && device.text.contains(u" prog/xdp ")) {
        walk.add(at, "traffic-control", device.name,
                 u"prog/xdp "_s + device.text.section(u" prog/xdp "_s, 1));
    }
    checkQueues(walk, at, device, isInbound);
    runHook(walk, at, u"netdev", isInbound ? u"ingress" : u"egress", packet);
}

void transmit(Walk &walk, const Netns &at, const Route &route, Packet packet)
{
    const Device device = at.devices.value(route.device);
    if (--walk.hopsLeft < 0 || device.name.isEmpty()) {
        return;
    }
    passDevice(walk, at, device, packet, false);
    const Netns *owner = walk.topology.owner(packet.target);
    if (at.isPod()) {
        leavePod(walk, at, route, packet);
    } else if (device.isVxlan()) {
        encapsulate(walk, at, route, packet);
    } else if (owner && owner->isPod() && owner->node == at.node) {
        const QString port = device.kind == u"bridge" ? walk.topology.veth(*owner).name : QString();
        resolveNeighbor(walk, {at, device, port}, {*owner, owner->podDevice()}, packet.target);
        deliverToPod(walk, *owner, packet.local.isDnatted ? packet.local.bridgePort : QString(), packet);
    } else if (owner || !device.isOnLink(at.node->pods.value(0).address)) {
        leaveNode(walk, at, route, packet);
    }
}

} // namespace gordian::network
