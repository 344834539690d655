// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The state of the network namespaces of nodes and pods, from the probe connectivity.state. Private to this
// module.

#include "network/observe/nodenetwork.h"

#include <deque>

namespace gordian::network {

using netfilter::Chain;
using netfilter::Chains;
using netfilter::Rule;

/// A line of `ip -d -o link`.
struct Device {
    QString name; ///< empty: no such device
    QString kind; ///< "veth", "bridge", "vxlan"; empty for a physical one
    int index = 0;
    QStringList flags;
    QString text;
    QStringList addresses; ///< with their prefix lengths

    QString get(const char *attribute) const { return wordAfter(text, attribute); }
    QString mac() const { return get("link/ether"); }
    /// protodown takes the carrier from a device that keeps its UP flag and its routes.
    bool isUp() const { return flags.contains(u"UP") && get("protodown") != u"on"; }
    bool isVxlan() const { return kind == u"vxlan" && !text.contains(u" external "); }
    /// The node chooses the MAC address of the next hop.
    bool isEthernet() const { return !mac().isEmpty() && kind != u"vxlan" && kind != u"geneve"; }
    /// A global address in the family of `like`.
    QString address(const QString &like) const;
    bool isOnLink(const QString &target) const;
};

struct Netns {
    const NodeNetwork *node = nullptr;
    Pod pod; ///< no PID: the node's own namespace
    QHash<QString, QStringList> lines; ///< by the kind of row
    QMap<QString, Device> devices;
    QMap<QString, QString> sysctls; ///< by the path below /proc/sys
    Chains chains;
    QVector<Chain> baseChains; ///< by priority

    bool isPod() const { return pod.pid != 0; }
    QStringList rows(const char *kind) const { return lines.value(QLatin1String(kind)); }
    /// The first row that begins with these words.
    QString row(const char *kind, const QString &start) const;
    Device deviceWith(const QString &address) const;
    /// The interface of a pod that has its address.
    Device podDevice() const { return deviceWith(pod.address); }
    bool has(const QString &address) const { return !deviceWith(address).name.isEmpty(); }
    /// The name under which the node reports a counter of this namespace.
    QString counterName(const QString &name) const;
    qint64 growth(const QString &counter) const;
    qint64 excess(const QString &counter) const { return node->excess(counterName(counter)); }
};

/// Borrows the nodes. Lookups return null for a namespace that was not collected.
class Topology {
public:
    explicit Topology(const QVector<NodeNetwork> &nodes);
    Q_DISABLE_COPY_MOVE(Topology)
    ~Topology() = default;

    const std::deque<Netns> &all() const { return m_namespaces; }
    const Netns *host(const NodeNetwork *node) const { return m_hosts.value(node); }
    const Netns *owner(const QString &address) const { return m_owners.value(address); }
    /// The node's end of a pod's veth pair.
    Device veth(const Netns &pod) const;

private:
    void add(const NodeNetwork &node);

    std::deque<Netns> m_namespaces;
    QHash<const NodeNetwork *, const Netns *> m_hosts;
    QHash<QString, const Netns *> m_owners;
};

} // namespace gordian::network
