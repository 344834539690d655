// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/facts/firewallfacts.h"

#include "core/lists.h"
#include "diagnose/facts/factstore.h"
#include "network/firewallopenings.h"

#include <algorithm>
#include <array>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr int kApiPort = 6443;
constexpr int kEtcdPeerPort = 2380;
constexpr int kKubeletPort = 10250;

/// Empty `subject`: any.
QStringList valuesOf(const FactStore &store, const QString &node, const QString &key,
                     const QString &subject = {})
{
    QStringList values;
    for (const Fact *fact : store.facts(node, key)) {
        if (subject.isEmpty() || fact->subject == subject) {
            values.append(displayValue(fact->value));
        }
    }
    return values;
}

/// The API server and the kubelet may be down because of the firewall.
QSet<int> servedPorts(const FactStore &store, const QString &node)
{
    QSet<int> ports{kKubeletPort};
    if (valuesOf(store, node, u"apiserver.manifest-file"_s).contains(u"present")) {
        ports.insert(kApiPort);
    }
    const auto isLoopback = [](const QString &address) {
        return address.startsWith(u"127.") || address == u"::1";
    };
    for (const Fact *fact : store.facts(node, u"network.port-listening"_s)) {
        const auto *addresses = std::get_if<QStringList>(&fact->value);
        if (addresses && !std::ranges::all_of(*addresses, isLoopback)) {
            ports.insert(fact->subject.toInt());
        }
    }
    return ports;
}

QStringList ownAddresses(const FactStore &store, const QString &node)
{
    QStringList addresses = valuesOf(store, node, u"network.own-address"_s);
    addresses.sort();
    addresses.removeDuplicates();
    return addresses;
}

FirewalledNode clusterOf(const FactStore &store)
{
    FirewalledNode cluster;
    QStringList serviceRanges;
    for (const QString &node : store.nodes()) {
        cluster.nodes += valuesOf(store, node, u"network.node-address"_s);
        cluster.podRanges += valuesOf(store, node, u"network.cluster-range"_s);
        serviceRanges += valuesOf(store, node, u"network.service-range"_s);
        cluster.controlPlane += valuesOf(store, node, u"network.etcd-peer"_s);
        if (servedPorts(store, node).intersects({kApiPort, kEtcdPeerPort})) {
            cluster.controlPlane += ownAddresses(store, node);
        }
    }
    // No packet comes from a Service address.
    cluster.podRanges.removeIf([&](const QString &range) { return serviceRanges.contains(range); });
    return cluster;
}

FirewalledNode describe(const FactStore &store, const QString &id)
{
    FirewalledNode node = clusterOf(store);
    node.addresses = ownAddresses(store, id);
    for (const Fact *fact : store.facts(id, FactRole::Address)) {
        const QString address = displayValue(fact->value).section(u'/', 0, 0);
        if (node.nodes.contains(address) && !node.addresses.contains(address)) {
            node.addresses.append(address);
        }
        node.uplink = address == node.addresses.value(0) ? fact->subject : node.uplink;
        node.usesIpip = node.usesIpip || fact->subject == u"tunl0";
    }
    node.tcpPorts = servedPorts(store, id);
    for (const QString &port : valuesOf(store, id, u"network.tunnel-port"_s)) {
        node.tunnelPorts.insert(port.toInt());
    }
    node.usesUfw = valuesOf(store, id, u"firewall.ufw"_s).contains(u"active");
    node.usesFirewalld = valuesOf(store, id, u"firewall.unit"_s, u"firewalld"_s).contains(u"active");
    node.witnessedDrop = valuesOf(store, id, u"connectivity.dropping-rule"_s).value(0);
    return node;
}

QVector<Fact> factsOf(const FactStore &store, const QString &node, const QString &rulesProbe)
{
    const ParsedArtifact *rules = store.reading(node, rulesProbe);
    // What was not read may be a policy.
    if (!rules || !store.incompleteAmong(node, {rulesProbe}).isEmpty()) {
        return {};
    }
    const FirewallOpenings openings = firewallOpenings(rules->artifact, describe(store, node));
    const std::array lists{std::pair{u"ufw"_s, &openings.ufw},
                           std::pair{u"firewalld"_s, &openings.firewalld},
                           std::pair{u"iptables"_s, &openings.iptables},
                           std::pair{u"iptables-anchor"_s, &openings.iptablesAnchors},
                           std::pair{u"nftables"_s, &openings.nftables},
                           std::pair{u"nftables-anchor"_s, &openings.nftablesAnchors}};
    QVector<Fact> facts;
    for (const auto &[name, commands] : lists) {
        for (const QStringList &words : *commands) {
            facts.append({u"firewall.needs-"_s + name, {}, words, {node, rulesProbe, {}}, {}});
        }
    }
    return facts;
}

} // namespace

QVector<const Fact *> FirewallFacts::of(const FactStore &store, const QString &node,
                                        const FactDeclaration &declared) const
{
    const std::scoped_lock lock(m_cache->mutex);
    auto known = m_cache->byNode.find(node);
    if (known == m_cache->byNode.end()) {
        known = m_cache->byNode.emplace(node, factsOf(store, node, declared.from.value(0))).first;
    }
    QVector<const Fact *> found;
    for (const Fact &fact : known->second) {
        if (fact.key == declared.key) {
            found.append(&fact);
        }
    }
    return found;
}

} // namespace gordian
