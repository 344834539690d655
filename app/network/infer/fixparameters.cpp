// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/infer/fixparameters.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace gordian::network {

namespace {

using Nodes = QVector<NodeNetwork>;
using Parameters = QMap<QString, QStringList>;

/// This keeps each list within the length of a placeholder value. The next fix run takes the next paths.
constexpr qsizetype kMaxPaths = 4;

/// Between a pod on the node that drops the packets and a pod on another node.
struct Path {
    const NodeNetwork &node;
    const NodeNetwork &peer;
    QString local;
    QString remote;
};

QString ipv4Of(const NodeNetwork &node)
{
    const auto found = std::ranges::find_if_not(node.nodeAddresses, isIpv6);
    return found == node.nodeAddresses.cend() ? QString() : *found;
}

QString gatewayTo(const NodeNetwork &node, const QString &address)
{
    return wordAfter(node.value("route", address), "via");
}

/// LINK=GATEWAY=MAC=DESTINATION
QString tunnelEntry(const Path &path, const Nodes &nodes)
{
    static const QRegularExpression unicast(
        QStringLiteral(R"(\A(?![0:]+\z)[0-9a-f][02468ace](:[0-9a-f]{2}){5}\z)"));
    const QString link = path.node.linkTo(path.remote).name;
    const QString gateway = gatewayTo(path.node, path.remote);
    const QString mac = path.peer.linkTo(path.local).mac;
    // By reporting the MAC address or a pod of a third node, the peer would receive that node's traffic.
    const bool isContested = std::ranges::any_of(nodes, [&](const NodeNetwork &other) {
        const auto isBehindGateway = [&](const Pod &pod) {
            return gatewayTo(path.node, pod.address) == gateway;
        };
        return &other != &path.peer
            && (std::ranges::contains(other.links, mac, &Link::mac)
                || !other.value("address", gateway).isEmpty()
                || std::ranges::any_of(other.pods, isBehindGateway));
    });
    const QString current = path.node.value("fdb", link + u' ' + mac);
    const QString destination = path.peer.value("address", current).isEmpty() ? ipv4Of(path.peer) : current;
    return isContested || !mac.contains(unicast) ? QString()
                                                 : QStringList{link, gateway, mac, destination}.join(u'=');
}

void addSettings(Parameters &parameters, NetworkDrop::Kind kind, const Path &path, const Nodes &nodes)
{
    if (kind == NetworkDrop::Kind::TunnelPeer) {
        parameters[QStringLiteral("tunnel-entries")] += tunnelEntry(path, nodes);
    } else if (kind == NetworkDrop::Kind::NoRoute) {
        static const QRegularExpression discarding(
            QStringLiteral(R"((?:blackhole|unreachable|prohibit) (\d[\d./]+))"));
        parameters[QStringLiteral("discarded-ranges")] +=
            discarding.match(path.node.value("route", path.remote)).captured(1);
    } else if (kind == NetworkDrop::Kind::Forwarding) {
        for (const QString &link : {path.node.linkTo(path.local).name, path.node.linkTo(path.remote).name}) {
            if (!path.node.value("no-forwarding", QStringLiteral("ipv4 ") + link).isEmpty()) {
                parameters[QStringLiteral("links-not-forwarding")] += link;
            }
        }
    } else if (kind == NetworkDrop::Kind::ReversePath) {
        for (const Link &link : path.node.links) {
            if (!link.vni.isEmpty() && link.vni == path.peer.linkTo(path.local).vni) {
                parameters[QStringLiteral("receiving-tunnel")] += link.name;
            }
        }
    }
}

/// `faulty`: the nodes that drop packets. A path to one of them stays broken until it is fixed too.
Parameters pathParameters(const NodeNetwork &node, const Nodes &nodes,
                          const QVector<const NetworkTest *> &dropped, const QSet<QString> &faulty)
{
    Parameters parameters;
    QSet<QString> peers;
    QStringList retests;
    for (const NetworkTest *test : dropped) {
        const bool isSender = test->from == node.id;
        const auto peer = std::ranges::find(nodes, isSender ? test->to : test->from, &NodeNetwork::id);
        const auto pod = std::ranges::find(node.pods, isSender ? test->source : test->target, &Pod::address);
        if (peer == nodes.cend() || pod == node.pods.cend() || peers.contains(peer->id)
            || peers.size() == kMaxPaths) {
            continue;
        }
        peers.insert(peer->id);
        const Path path{node, *peer, pod->address, isSender ? test->target : test->source};
        addSettings(parameters, test->drop->kind, path, nodes);
        if (!faulty.contains(peer->id)) {
            retests += QStringList{QString::number(pod->pid), path.local, path.remote}.join(u'=');
        }
    }
    if (!peers.isEmpty()) {
        parameters.insert(QStringLiteral("retests"),
                          retests.isEmpty() ? QStringList{QStringLiteral("none")} : retests);
    }
    return parameters;
}

/// The largest pod MTU that fits the interface below every VXLAN device, and every path between nodes that
/// loses only large packets; empty if there is none.
QString fittingMtu(const Nodes &nodes, const NetworkResults &results)
{
    constexpr int kIpv4Overhead = 50;
    constexpr int kIpv6Overhead = 70;
    QVector<int> sizes;
    for (const NodeNetwork &node : nodes) {
        const int overhead =
            std::ranges::any_of(node.pods, isIpv6, &Pod::address) ? kIpv6Overhead : kIpv4Overhead;
        QSet<QString> parents;
        for (const Link &link : node.links) {
            parents.insert(link.vni.isEmpty() ? QString() : link.parent);
        }
        for (const Link &link : node.links) {
            if (link.mtu > overhead && parents.contains(link.name)) {
                sizes += link.mtu - overhead;
            }
        }
        for (const NetworkTest &test : results.tests) {
            const int measured = node.value("path-mtu", test.source + u',' + test.target).toInt();
            if (measured > 0 && test.drop && test.drop->kind == NetworkDrop::Kind::Mtu) {
                sizes += measured;
            }
        }
    }
    return sizes.isEmpty() ? QString() : QString::number(std::ranges::min(sizes));
}

} // namespace

QHash<QString, QStringList> fixParameters(const Nodes &nodes, const NetworkResults &results)
{
    QHash<QString, QVector<const NetworkTest *>> dropped;
    for (const NetworkTest &test : results.tests) {
        if (test.kind == NetworkTest::Kind::PodToPod && test.outcome == NetworkTest::Outcome::Failed
            && test.drop && test.drop->kind != NetworkDrop::Kind::InTransit && test.from != test.to
            && !isIpv6(test.target)) {
            dropped[test.drop->node] += &test;
        }
    }
    const QSet<QString> faulty(dropped.keyBegin(), dropped.keyEnd());
    const QString mtu = fittingMtu(nodes, results);
    QHash<QString, QStringList> lines;
    for (const NodeNetwork &node : nodes) {
        Parameters parameters = pathParameters(node, nodes, dropped.value(node.id), faulty);
        parameters[QStringLiteral("fitting-mtu")] += mtu;
        for (auto each = parameters.begin(); each != parameters.end(); ++each) {
            each->removeAll(QString());
            each->removeDuplicates();
            if (!each->isEmpty()) {
                lines[node.id] += QStringLiteral("parameter %1 %2").arg(each.key(), each->join(u'+'));
            }
        }
    }
    return lines;
}

} // namespace gordian::network
