// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/infer/packetwalk.h"

#include <algorithm>

namespace gordian::network {

using namespace Qt::StringLiterals;

namespace {

void checkBridgePort(Walk &walk, const Netns &host, const Device &veth, const Device &bridge)
{
    const QString port = u"%1 (%2)"_s.arg(veth.name, bridge.name);
    if (const QString state = wordAfter(veth.text.section(u" bridge_slave "_s, 1), "state");
        !state.isEmpty() && state != u"forwarding") {
        walk.addObserved(host, "bridge-port", port,
                         u"state %1, stp_state %2"_s.arg(state, bridge.get("stp_state")));
    }
    if (veth.get("locked") == u"on") {
        walk.addObserved(host, "bridge-port", port, u"locked on"_s);
    }
    const auto vlan = [&](const Device &device) { return host.row("vlan", device.name).section(u' ', 1); };
    if (bridge.get("vlan_filtering") == u"1" && vlan(veth) != vlan(bridge)) {
        walk.addObserved(host, "bridge-port", port,
                         u"vlan_filtering 1, VLAN [%1] ≠ [%2]"_s.arg(vlan(veth), vlan(bridge)));
    }
}

} // namespace

bool checkUp(Walk &walk, const Netns &at, const Device &device)
{
    const bool isUp = device.isUp();
    // A flow-based tunnel, as of Open vSwitch or Cilium, cannot share its UDP socket.
    const auto rival = std::ranges::find_if(at.devices, [&](const Device &each) {
        return !isUp && device.isVxlan() && each.kind == u"vxlan" && !each.isVxlan() && each.isUp()
            && each.get("dstport") == device.get("dstport");
    });
    if (rival != at.devices.end()) {
        walk.addObserved(at, "tunnel-taken", device.name,
                         u"%1 (external dstport %2)"_s.arg(rival->name, device.get("dstport")));
    } else if (!isUp) {
        walk.addObserved(at, "link-down", device.name,
                         device.flags.contains(u"UP") ? u"protodown on"_s
                                                      : u"<%1>"_s.arg(device.flags.join(u',')));
    }
    return isUp;
}

void checkAttachment(Walk &walk, const Netns &pod)
{
    const Netns &host = *walk.topology.host(pod.node);
    const Device veth = walk.topology.veth(pod);
    const Device master = host.devices.value(veth.get("master"));
    if (veth.name.isEmpty()
        || (!master.name.isEmpty() && master.kind != u"bridge" && master.kind != u"vrf")) {
        walk.hopsLeft = 0; // a datapath that is not modeled
        return;
    }
    checkUp(walk, pod, pod.podDevice());
    checkUp(walk, host, veth);
    const QString gateway =
        wordAfter(pod.row(isIpv6(pod.pod.address) ? "route6" : "route", u"default"_s), "via");
    const Device expected = host.deviceWith(gateway);
    if (expected.kind == u"bridge" && expected.isOnLink(pod.pod.address)
        && !master.isOnLink(pod.pod.address)) {
        walk.addObserved(host, "bridge-detached", veth.name,
                         master.name.isEmpty() ? expected.name
                                               : u"%1 (master %2)"_s.arg(expected.name, master.name));
    } else if (master.name.isEmpty() && expected.name.isEmpty() && pod.podDevice().isOnLink(gateway)
               && veth.address(gateway).isEmpty()) {
        // A routed pod has its gateway on the veth, or outside its subnet.
        walk.addObserved(host, "bridge-missing", veth.name, gateway);
    } else if (master.kind == u"bridge" && checkUp(walk, host, master)) {
        checkBridgePort(walk, host, veth, master);
        // By convention the gateway is the lowest address, which tells a changed bridge from a changed pod.
        const QString own = master.address(gateway);
        const bool isReplaced =
            !master.isOnLink(gateway) || std::pair(gateway.size(), gateway) < std::pair(own.size(), own);
        if (expected.name.isEmpty() && pod.podDevice().isOnLink(gateway) && isReplaced) {
            walk.addObserved(host, "gateway-address", master.name,
                             own.isEmpty() ? gateway : u"%1 (%2: %3)"_s.arg(gateway, master.name, own));
        }
    }
}

} // namespace gordian::network
