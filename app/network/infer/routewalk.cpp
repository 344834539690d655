// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/infer/packetwalk.h"
#include "network/plan/targetvalidation.h"

#include <algorithm>

namespace gordian::network {

using namespace Qt::StringLiterals;

namespace {

/// The route delivers to that node itself, without relying on the network to know the pod ranges.
bool isDirect(const Netns &at, const Route &route, const Netns &peer)
{
    return !route.device.isEmpty() && !route.isDefault()
        && (peer.has(route.gateway) || !at.devices.value(route.device).isEthernet());
}

/// To a pod: through its own interface on this node, or else as a third node has it. Empty if unknown.
QString expectedRoute(const Walk &walk, const Netns &at, const QString &target)
{
    const Netns *pod = walk.topology.owner(target);
    if (!pod || !pod->isPod()) {
        return {};
    }
    if (pod->node == at.node) {
        const Device veth = walk.topology.veth(*pod);
        return u"dev "_s + (veth.get("master").isEmpty() ? veth.name : veth.get("master"));
    }
    for (const Netns &other : walk.topology.all()) {
        const Route route = other.isPod() || &other == &at ? Route() : routeTo(other, target);
        if (isDirect(other, route, *walk.topology.host(pod->node))) {
            return route.text;
        }
    }
    return {};
}

/// For a pod on another node. The way back, or that of a third node, shows what the route should be.
bool checkRemoteRoute(Walk &walk, const Netns &at, const Packet &packet, const Route &route,
                      const Netns &peer)
{
    const Device device = at.devices.value(route.device);
    if (!route.device.isEmpty() && (peer.has(route.gateway) || device.isVxlan())) {
        return true;
    }
    const auto own = std::ranges::find_if(
        at.node->pods, [&](const Pod &pod) { return isIpv6(pod.address) == isIpv6(packet.target); });
    const Route back = own == at.node->pods.cend() ? Route() : routeTo(peer, own->address);
    const Device theirs = peer.devices.value(back.device);
    if (theirs.isVxlan()) {
        const Device ours = counterpart(at, theirs);
        if (ours.name.isEmpty()) {
            blameMissingTunnel(walk, at, peer, back);
            return false;
        }
        if (!checkUp(walk, at, ours)) {
            return false;
        }
    }
    const auto routesDirectly = [&](const Netns &other) {
        return !other.isPod() && &other != &peer && isDirect(other, routeTo(other, packet.target), peer);
    };
    const bool isOtherTunnel = !device.isEthernet() && !peer.devices.value(device.name).name.isEmpty();
    if (route.device.isEmpty()
        || (!isOtherTunnel
            && (isDirect(peer, back, at) || std::ranges::any_of(walk.topology.all(), routesDirectly)))) {
        blameRoute(walk, at, packet, route);
        return false;
    }
    return true;
}

/// The cluster CIDR, if both nodes agree on it.
QString sharedClusterRange(const Netns &at, const Netns &pod)
{
    const QString own = at.node->pods.value(0).address;
    for (const PodRange &range : at.node->podRanges) {
        if (!range.isLocal && isIpv6(own) == isIpv6(pod.pod.address) && isInRange(own, range.cidr)
            && std::ranges::contains(pod.node->podRanges, range.cidr, &PodRange::cidr)) {
            return range.cidr;
        }
    }
    return {};
}

/// The pod CIDR of the pod's node, if that is routed as it should be and no node routes the pod's own
/// address.
QString missedNodeRange(const Walk &walk, const Netns &at, const Netns &pod)
{
    const QString &address = pod.pod.address;
    const auto holdsPod = [&](const PodRange &range) {
        return range.isLocal && isInRange(address, range.cidr);
    };
    if (std::ranges::any_of(pod.node->podRanges, holdsPod) || !expectedRoute(walk, at, address).isEmpty()) {
        return {};
    }
    for (const PodRange &range : pod.node->podRanges) {
        if (range.isLocal && isIpv6(range.cidr) == isIpv6(address)
            && isDirect(at, routeTo(at, range.cidr.section(u'/', 0, 0)), *walk.topology.host(pod.node))) {
            return range.cidr;
        }
    }
    return {};
}

/// The range that a pod on another node's bridge should be in, if it is not: then no node can be expected to
/// have a route. Plugins without a bridge may have address pools of their own.
QString missedRange(const Walk &walk, const Netns &at, const Netns &pod)
{
    if (!pod.isPod() || pod.node == at.node || walk.topology.veth(pod).get("master").isEmpty()) {
        return {};
    }
    return isPodAddress(pod.pod.address, *at.node, *pod.node) ? missedNodeRange(walk, at, pod)
                                                              : sharedClusterRange(at, pod);
}

/// The walk follows the first next hop of a multipath route, but each flow may take another.
void checkNextHops(Walk &walk, const Netns &at, const Route &route)
{
    for (const QString &hop : route.text.split(u"nexthop"_s).mid(1)) {
        if (!hop.contains(u" dead")
            && isDeadNextHop(walk, at, wordAfter(hop, "via"), wordAfter(hop, "dev"))) {
            // With fib_multipath_use_neigh, the kernel avoids such a hop.
            walk.add(at, "no-route", wordAfter(hop, "dev"), QString(route.text).remove(u'\\').simplified())
                .canBeBypassed = true;
        }
    }
}

Obstacle &addRoutingRule(Walk &walk, const Netns &at, const Packet &packet, const Route &route)
{
    QStringList parts{u"rule "_s + route.rule, route.text};
    const quint32 selected = wordAfter(route.rule, "fwmark").section(u'/', 0, 0).toUInt(nullptr, 0);
    for (const auto &[bits, rule] : packet.local.markedBy.asKeyValueRange()) {
        parts.append((bits & selected) != 0 ? rule : QString());
    }
    parts.removeAll(QString());
    // The rule sees the endpoint of a Service, whose port differs from the tested one.
    const bool isEndpoint = walk.test.kind == NetworkTest::Kind::Service && packet.local.isDnatted;
    return walk.add(at, "routing-rule",
                    isEndpoint ? u"endpoint %1:%2"_s.arg(packet.target).arg(packet.targetPort)
                               : packet.target,
                    parts.join(u"; "));
}

Obstacle &addRoute(Walk &walk, const Netns &at, const Packet &packet, const Route &route)
{
    const QString lookup = u"%1 → %2"_s.arg(packet.target, route.text.isEmpty() ? u"<none>"_s : route.text);
    const char *code = !at.isPod() ? "no-route" : route.text.isEmpty() ? "pod-default-route" : "pod-route";
    const QString expected = at.isPod() ? QString() : expectedRoute(walk, at, packet.target);
    return walk.add(at, code, route.device,
                    expected.isEmpty() ? lookup : u"%1 (≠ %2)"_s.arg(lookup, expected));
}

} // namespace

bool isDeadNextHop(const Walk &walk, const Netns &at, const QString &gateway, const QString &device)
{
    const QString entry = at.row("neighbor", u"%1 dev %2"_s.arg(gateway, device));
    return !gateway.isEmpty() && !walk.topology.owner(gateway)
        && (entry.contains(u"FAILED") || entry.contains(u"INCOMPLETE"));
}

Obstacle &blameRoute(Walk &walk, const Netns &at, const Packet &packet, const Route &route)
{
    const Netns *pod = walk.topology.owner(packet.target);
    if (const QString range = pod && !at.isPod() ? missedRange(walk, at, *pod) : QString();
        !range.isEmpty()) {
        Obstacle &found = walk.add(*walk.topology.host(pod->node), "pod-outside-range", packet.target, range);
        found.basis = observedIf(route.isCertain());
        return found;
    }
    Obstacle &found =
        route.rule.isEmpty() ? addRoute(walk, at, packet, route) : addRoutingRule(walk, at, packet, route);
    found.verifiedBy = route.verifiedBy;
    found.basis = route.basis();
    found.isUnfounded = route.isUnreadable;
    return found;
}

bool checkRoute(Walk &walk, const Netns &at, const Packet &packet, const Route &route)
{
    if (const QString mtu = wordAfter(QString(route.text).remove(u" lock"_s), "mtu");
        !walk.isReply && !mtu.isEmpty() && packet.size > mtu.toInt()) {
        walk.add(at, "link-mtu", u"route "_s + route.text.section(u' ', 0, 0),
                 u"%1 < %2"_s.arg(route.text, QString::number(packet.size)))
            .basis = route.basis();
    }
    checkNextHops(walk, at, route);
    const Netns *owner = at.isPod() ? nullptr : walk.topology.owner(packet.target);
    const Device device = at.devices.value(route.device);
    bool isWrong =
        route.device.isEmpty() || device.flags.contains(u"LOOPBACK") || (packet.inner && device.isVxlan());
    if (owner && owner->node != at.node && (owner->isPod() || owner->deviceWith(packet.target).isVxlan())) {
        return checkRemoteRoute(walk, at, packet, route, *walk.topology.host(owner->node));
    }
    // A node sends to a broadcast address, but does not forward to one.
    isWrong |= route.text.startsWith(u"broadcast") && !packet.local.in.isEmpty();
    if (owner && owner->isPod()) {
        const Device veth = walk.topology.veth(*owner);
        isWrong |= (route.device != veth.name && route.device != veth.get("master"))
            || (!route.gateway.isEmpty() && !at.has(route.gateway));
    } else if (!isWrong && !at.isPod()) {
        // A detour to a neighbor on the node's own network may work, so follow it.
        const Device uplink = at.deviceWith(at.node->nodeAddresses.value(0));
        if (uplink.isOnLink(packet.target) && (route.device != uplink.name || !route.gateway.isEmpty())) {
            const QString next = route.gateway.isEmpty() ? packet.target : route.gateway;
            const bool isDead = device.flags.contains(u"NO-CARRIER")
                || !at.row("neighbor", u"%1 dev %2"_s.arg(next, route.device)).contains(u"lladdr");
            Obstacle &found = blameRoute(walk, at, packet, route);
            found.basis = isDead ? found.basis : std::nullopt;
        }
    }
    if (isWrong) {
        blameRoute(walk, at, packet, route);
    }
    return !isWrong;
}

std::optional<Route> arrivesOffRoute(Walk &walk, const Netns &at, const Packet &packet, bool usesMark)
{
    Packet reverse;
    reverse.source = packet.target;
    reverse.target = packet.source;
    if (usesMark) {
        reverse.local.mark = packet.local.mark;
        reverse.local.unknownMarkBits = packet.local.unknownMarkBits;
    }
    const Route back = lookUpRoute(at, reverse);
    const bool isOff = back.device != packet.local.in && checkRoute(walk, at, reverse, back);
    return isOff ? std::optional(back) : std::nullopt;
}

void checkReversePath(Walk &walk, const Netns &at, const Packet &packet)
{
    if (at.has(packet.source)) {
        walk.addDuplicate(at, packet.source);
        return;
    }
    const auto counter = u"kernel TcpExtIPReversePathFilter"_s;
    if (isIpv6(packet.source) || at.growth(counter) <= 0) {
        return;
    }
    const QString own = u"net/ipv4/conf/%1/rp_filter"_s.arg(packet.local.in);
    const QString all = u"net/ipv4/conf/all/rp_filter"_s;
    const QString &effective = at.sysctls.value(own) > at.sysctls.value(all) ? own : all;
    const int mode = at.sysctls.value(effective).toInt();
    const bool isStrict =
        mode == 1 || (mode == 2 && at.devices.value(packet.local.in).address(packet.source).isEmpty());
    const bool usesMark = at.sysctls.value(u"net/ipv4/conf/all/src_valid_mark"_s) == u"1";
    if (const auto back = isStrict ? arrivesOffRoute(walk, at, packet, usesMark) : std::nullopt) {
        Obstacle &found =
            walk.addObserved(at, "reverse-path", packet.local.in,
                             u"%1 = %2; %3"_s.arg(effective, QString::number(mode), back->text));
        found.basis = back->isCertain() ? found.basis : std::nullopt;
        found.counter = at.node->counters.value(at.counterName(counter));
    }
}

void checkIpsec(Walk &walk, const Netns &at, const Packet &packet, QStringView direction)
{
    QMap<uint, QString> policies;
    for (const QString &line : at.rows("xfrm")) {
        if (wordAfter(line, "dir") == direction && policySelects(line, packet) == Applies::Yes) {
            policies.insert(wordAfter(line, "priority").toUInt(), line);
        }
    }
    QString policy = policies.values().value(0);
    if (!policy.contains(u"action block") && (!policy.contains(u" tmpl ") || policy.contains(u"level use"))) {
        return;
    }
    const QString errors = direction == u"out" ? u"kernel XfrmOut"_s : u"kernel XfrmIn"_s;
    walk.add(at, "ipsec", u"xfrm policy"_s, policy.remove(u'\\').simplified()).basis =
        observedIf(at.growth(errors) > 0);
}

} // namespace gordian::network
