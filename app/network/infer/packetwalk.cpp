// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/infer/packetwalk.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::network {

using namespace Qt::StringLiterals;

namespace {

constexpr int kEphemeralPort = 45000;
constexpr int kSmallPacketSize = 84;

NetworkDrop::Kind kindOf(const QString &code)
{
    int kind = 0;
    while (kind < int(NetworkDrop::Kind::Setting) && networkCode(NetworkDrop::Kind(kind)) != code) {
        ++kind;
    }
    return NetworkDrop::Kind(kind);
}

NetworkHop::Kind hopOf(const Netns &at, const QString &location, const QString &code)
{
    using Hop = NetworkHop::Kind;
    const Device device = at.devices.value(location.section(u' ', 0, 0).remove(u','));
    if (at.isPod()) {
        return Hop::Pod;
    }
    if (at.chains.contains(location)) {
        return Hop::Firewall;
    }
    if (code == u"no-route" || code == u"forwarding" || code == u"reverse-path") {
        return Hop::Route;
    }
    return device.isVxlan() || code.startsWith(u"tunnel")  ? Hop::Tunnel
        : device.name.isEmpty()                            ? Hop::Route
        : device.isOnLink(at.node->nodeAddresses.value(0)) ? Hop::Interface
                                                           : Hop::Veth;
}

void deliverLocally(Walk &walk, const Netns &at, const Route &route, Packet packet)
{
    const Netns *owner = walk.topology.owner(packet.target);
    const Device holder = at.deviceWith(packet.target);
    // IPVS and DNS caches hold Service addresses, and handle the packets out of sight.
    if (walk.test.isService() && packet.target == walk.test.target) {
        if (at.isPod()) {
            walk.addDuplicate(at, packet.target);
        } else if (packet.local.untrackedBy && walk.test.reason == NetworkTest::Reason::Refused) {
            // The cache may have been removed, or may only be down.
            walk.addDuplicate(at, packet.target).basis.reset();
        }
        runHook(walk, at, u"ip", u"input", packet);
        return;
    }
    if (owner && owner != &at) {
        if (holder.name.isEmpty()) {
            // With a local route, the node answers in place of the target.
            blameRoute(walk, at, packet, route).canBeBypassed = !walk.isReply;
        } else {
            walk.addDuplicate(at, packet.target);
        }
        return;
    }
    runHook(walk, at, u"ip", u"input", packet);
    checkIpsec(walk, at, packet, u"in");
    if (packet.inner) {
        Packet inner = *packet.inner;
        inner.local = {};
        receivePacket(walk, at, counterpart(at, packet.tunnel), inner);
        return;
    }
    walk.arrivedAt = &at;
    walk.arrived = packet;
}

void leave(Walk &walk, const Netns &at, const Route &route, Packet packet)
{
    packet.local.in.clear();
    runHook(walk, at, u"ip", u"postrouting", packet);
    if (packet.isReply && walk.untranslated.contains(&at)) {
        packet.source = walk.untranslated.value(&at).target;
        packet.sourcePort = walk.untranslated.value(&at).targetPort;
    }
    checkIpsec(walk, at, packet, u"out");
    transmit(walk, at, route, packet);
}

void forwardPacket(Walk &walk, const Netns &at, const Route &route, Packet packet)
{
    const QString link = isIpv6(packet.target) ? u"all"_s : packet.local.in;
    const QString name =
        u"net/%1/conf/%2/forwarding"_s.arg(isIpv6(packet.target) ? u"ipv6"_s : u"ipv4"_s, link);
    const bool isBridged = packet.local.isDnatted && route.device == packet.local.in;
    if (!isBridged && at.sysctls.value(name) == u"0") {
        walk.addObserved(at, "forwarding", link, name + u" = 0"_s);
    }
    if (!isBridged && --packet.ttl <= 0 && packet.ttlSetBy) {
        walk.obstacles.append(*packet.ttlSetBy);
    }
    packet.local.out = route.device;
    if (walk.test.isService() && packet.target == walk.test.target) {
        if (packet.local.untrackedBy) {
            walk.obstacles.append(*packet.local.untrackedBy);
        } else if (packet.local.natSkippedBy) {
            walk.obstacles.append(*packet.local.natSkippedBy);
        }
        runHook(walk, at, u"ip", u"forward", packet);
        if (walk.hopsLeft > 0 && !at.baseChains.isEmpty()) {
            walk.addInferred(at, "service-untranslated", u"nat"_s,
                             u"%1 %2/%3"_s.arg(packet.target, packet.protocol).arg(packet.targetPort));
        }
    } else if (checkRoute(walk, at, packet, route)) {
        checkIpsec(walk, at, packet, u"fwd");
        runHook(walk, at, u"ip", u"forward", packet);
        leave(walk, at, route, packet);
    }
}

/// A request and its reply.
void exchange(Walk &walk, const Netns &from, const QString &target)
{
    const PlannedTest &test = walk.test;
    Packet packet;
    packet.source = from.isPod() ? from.pod.address : test.source;
    packet.target = target;
    packet.protocol = test.isToNode() ? u"icmp"_s : test.protocol;
    packet.sourcePort = packet.protocol == u"icmp" ? 0 : kEphemeralPort;
    packet.targetPort = packet.protocol == u"icmp" ? 0 : test.port;
    packet.size = test.kind == NetworkTest::Kind::FullSize ? test.packetSize() : kSmallPacketSize;
    walk.isReply = walk.isComplete = false;
    walk.arrivedAt = nullptr;
    sendPacket(walk, from, packet);
    const Netns *server = std::exchange(walk.arrivedAt, nullptr);
    if (!server) {
        return;
    }
    if (const auto name = u"net/ipv4/icmp_echo_ignore_all"_s;
        packet.protocol == u"icmp" && server->isPod() && server->sysctls.value(name) == u"1") {
        walk.add(*server, "sysctl", u"sysctl"_s, name + u" = 1"_s);
    }
    static_cast<Flow &>(packet) = {walk.arrived.target, walk.arrived.source, walk.arrived.targetPort,
                                   walk.arrived.sourcePort};
    packet.isReply = walk.isReply = true;
    sendPacket(walk, *server, packet);
    walk.isComplete = walk.arrivedAt == &from;
}

} // namespace

QString Obstacle::key() const
{
    return QStringList{
        node, code, location, evidence, QString::number(int(isInbound)), QString::number(int(isSuspect()))}
        .join(u'|');
}

Obstacle Walk::describe(const Netns &at, const char *code, const QString &location,
                        const QString &evidence) const
{
    static const QRegularExpression quoted(uR"( (?:-m comment --)?comment (?:"(?:[^"\\]|\\.)*"|\S+))"_s);
    constexpr qsizetype kMaxEvidence = 400;
    Obstacle obstacle;
    obstacle.code = QLatin1String(code);
    obstacle.kind = kindOf(obstacle.code);
    obstacle.node = at.node->id;
    obstacle.hop = hopOf(at, location, obstacle.code);
    obstacle.location = location;
    obstacle.evidence = evidence.left(kMaxEvidence);
    obstacle.reply = isReply;
    obstacle.pid = at.pod.pid;
    // A tenant may have set this, so it must not select a fix for the node or add prose to the verdict.
    if (at.isPod()) {
        obstacle.code = obstacle.kind == NetworkDrop::Kind::Firewall ? u"pod-firewall"_s : obstacle.code;
        obstacle.kind = NetworkDrop::Kind::Setting;
        obstacle.location = u"pod %1 %2"_s.arg(at.pod.address, location).remove(u'|').trimmed();
        obstacle.evidence.remove(quoted);
    }
    return obstacle;
}

Obstacle &Walk::add(const Netns &at, const char *code, const QString &location, const QString &evidence)
{
    return obstacles.emplace_back(describe(at, code, location, evidence));
}

Obstacle &Walk::addObserved(const Netns &at, const char *code, const QString &location,
                            const QString &evidence)
{
    Obstacle &found = add(at, code, location, evidence);
    // The causes of the other kinds are about the node, and their fixes change it.
    const NetworkDrop::Kind kind = kindOf(QLatin1String(code));
    found.basis =
        observedIf(!at.isPod() || kind == NetworkDrop::Kind::Firewall || kind == NetworkDrop::Kind::Setting);
    return found;
}

Obstacle &Walk::addInferred(const Netns &at, const char *code, const QString &location,
                            const QString &evidence)
{
    Obstacle &found = addObserved(at, code, location, evidence);
    found.basis = inferredIf(!found.isSuspect());
    return found;
}

Obstacle &Walk::addDuplicate(const Netns &holder, const QString &address)
{
    Obstacle &found = addObserved(holder, "duplicate-address", holder.deviceWith(address).name, address);
    found.canBeBypassed = address == test.target; // the holder answers in place of the target
    return found;
}

bool Walk::isBackend(const QString &address, int port) const
{
    const Netns *owner = topology.owner(address);
    switch (test.kind) {
    case NetworkTest::Kind::Service:
        return test.service.backends.contains(u"%1:%2"_s.arg(address).arg(port));
    case NetworkTest::Kind::DnsService:
        return owner && owner->pod.servesDns && port == test.port;
    case NetworkTest::Kind::ApiService:
        return owner && !owner->isPod() && port == owner->node->apiPort;
    default:
        return false;
    }
}

qint64 Walk::threshold() const
{
    const qint64 answered = test.sender->resendAnswers.value(test.key()).count(u"ok"_s);
    return std::max<qint64>(ResendCount - answered, 2);
}

void sendPacket(Walk &walk, const Netns &at, Packet packet)
{
    if (const auto name = u"net/ipv4/ip_default_ttl"_s; at.sysctls.contains(name) && !isIpv6(packet.target)) {
        packet.ttl = at.sysctls.value(name).toUShort();
        packet.ttlSetBy = walk.describe(at, "ttl", u"sysctl"_s, u"%1 = %2"_s.arg(name).arg(packet.ttl));
        packet.ttlSetBy->basis = Basis::Observed;
    }
    // A new connection gets its source address from a first lookup, which no rule with "from" can match.
    Packet unbound = packet;
    unbound.source.clear();
    if (const Route first = lookUpRoute(at, unbound); at.isPod() && !packet.isReply && first.text.isEmpty()) {
        blameRoute(walk, at, packet, first);
        return;
    }
    Route route = lookUpRoute(at, packet);
    if (packet.source.isEmpty()) {
        QStringList sources{wordAfter(route.text, "src"),
                            at.devices.value(route.device).address(packet.target),
                            at.node->nodeAddresses.value(0)};
        sources.removeAll(QString());
        packet.source = sources.value(0);
    }
    if (route.isLocal || !route.device.isEmpty()) {
        packet.local.out = route.isLocal ? u"lo"_s : route.device;
        runHook(walk, at, u"ip", u"output", packet);
        route = lookUpRoute(at, packet);
    }
    if (route.isLocal) {
        packet.local.in = u"lo"_s;
        deliverLocally(walk, at, route, packet);
    } else if (checkRoute(walk, at, packet, route)) {
        leave(walk, at, route, packet);
    }
}

void receivePacket(Walk &walk, const Netns &at, const Device &device, Packet packet)
{
    if (device.name.isEmpty()) {
        return;
    }
    passDevice(walk, at, device, packet, true);
    runHook(walk, at, u"ip", u"prerouting", packet);
    if (packet.isReply && walk.untranslated.contains(&at)) {
        if (packet.local.untrackedBy) {
            walk.obstacles.append(*packet.local.untrackedBy);
        }
        packet.target = walk.untranslated.value(&at).source;
    }
    checkReversePath(walk, at, packet);
    if (const Route route = lookUpRoute(at, packet); route.isLocal) {
        deliverLocally(walk, at, route, packet);
    } else if (!at.isPod() && walk.hopsLeft > 0) {
        forwardPacket(walk, at, route, packet);
    } else if (at.isPod() && at.has(packet.target)) {
        walk.add(at, "pod-route", device.name, u"%1 → <none> (table local)"_s.arg(packet.target)).basis =
            inferredIf(route.isCertain());
    }
}

Walk walkTest(const Topology &topology, const PlannedTest &test, int backend)
{
    Walk walk{topology, test, backend};
    const Netns *source = test.source.isEmpty() ? topology.host(test.sender) : topology.owner(test.source);
    const Netns *target = topology.owner(test.target);
    // A link that is down also removes routes, so these come first.
    for (const Netns *end : {source, target}) {
        if (end && end->isPod()) {
            checkAttachment(walk, *end);
        }
    }
    if (!source || walk.hopsLeft <= 0) {
        return walk;
    }
    exchange(walk, *source, test.target);
    // The DNS pod passes the query on to the resolvers of its node.
    const QString resolver = test.sender->resolvers.value(0);
    if (test.kind == NetworkTest::Kind::DnsUpstream && target && target->isPod() && !resolver.isEmpty()
        && !resolver.startsWith(u"127.") && isIpv6(resolver) == isIpv6(test.target)) {
        exchange(walk, *target, resolver);
    }
    return walk;
}

} // namespace gordian::network
