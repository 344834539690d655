// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/firewall/clustertraffic.h"

#include "netfilter/rulematch.h"

#include <algorithm>
#include <array>

namespace gordian::network {

using namespace Qt::StringLiterals;

namespace {

using From = netfilter::Traffic::From;

enum class Clients { ControlPlane, Nodes, NodesAndPods };

struct Service {
    int port;
    Clients clients;
};

// https://kubernetes.io/docs/reference/networking/ports-and-protocols/, BGP, Typha and the RKE2 supervisor.
// metrics-server is a pod, and reaches the kubelets of other nodes with the address of its own.
constexpr std::array kServices{Service{179, Clients::Nodes},         Service{2379, Clients::ControlPlane},
                               Service{2380, Clients::ControlPlane}, Service{5473, Clients::Nodes},
                               Service{6443, Clients::NodesAndPods}, Service{9345, Clients::Nodes},
                               Service{10250, Clients::NodesAndPods}};

QStringList without(QStringList addresses, const QStringList &own)
{
    addresses.removeIf([&](const QString &each) { return own.contains(each); });
    addresses.sort();
    addresses.removeDuplicates();
    return addresses;
}

} // namespace

QStringList peersOf(const FirewalledNode &node)
{
    return without(node.nodes + node.controlPlane, node.addresses);
}

QStringList podRangesOf(const FirewalledNode &node)
{
    QStringList ranges = without(node.podRanges, {});
    ranges.removeIf([&](const QString &range) {
        return std::ranges::any_of(node.nodes,
                                   [&](const QString &each) { return netfilter::rangeCovers(range, each); });
    });
    const auto prefixOf = [](const QString &range) { return range.section(u'/', 1).toInt(); };
    ranges.removeIf([&, all = ranges](const QString &range) {
        return std::ranges::any_of(all, [&](const QString &other) {
            return prefixOf(other) < prefixOf(range)
                && netfilter::rangeCovers(other, range.section(u'/', 0, 0));
        });
    });
    return ranges;
}

QVector<Demand> inputDemands(const FirewalledNode &node)
{
    const QStringList peers = peersOf(node);
    const QStringList pods = podRangesOf(node);
    const QStringList itself{node.addresses.value(0, u"127.0.0.1"_s)};
    QVector<Demand> demands;
    // Without a protocol: the replies to the connections that the node opens.
    const auto add = [&](From from, const QStringList &sources, const QString &protocol = {}, int port = 0) {
        demands.append(
            {{from, {}, node.addresses.value(0), protocol, port, protocol.isEmpty(), node.uplink}, sources});
    };
    for (const auto [port, clients] : kServices) {
        if (node.tcpPorts.contains(port)) {
            add(From::Itself, itself, u"tcp"_s, port);
            add(From::Node,
                clients == Clients::ControlPlane ? without(node.controlPlane, node.addresses) : peers,
                u"tcp"_s, port);
            add(From::Pod, clients == Clients::NodesAndPods ? pods : QStringList(), u"tcp"_s, port);
        }
    }
    QList<int> tunnelPorts = node.tunnelPorts.values();
    std::ranges::sort(tunnelPorts);
    for (const int port : std::as_const(tunnelPorts)) {
        add(From::Node, peers, u"udp"_s, port);
    }
    add(From::Node, node.usesIpip ? peers : QStringList(), u"ipip"_s);
    add(From::Itself, itself);
    add(From::Node, peers);
    add(From::Pod, pods);
    return demands;
}

} // namespace gordian::network
