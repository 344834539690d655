// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/observe/netns.h"

#include "core/lists.h"

#include <algorithm>

namespace gordian::network {

using namespace Qt::StringLiterals;

namespace {

void readDevices(Netns &netns)
{
    for (const QString &line : netns.rows("link")) {
        const QString name = line.section(u' ', 1, 1).section(u':', 0, 0).section(u'@', 0, 0);
        netns.devices.insert(name,
                             {name,
                              line.section(u"\\ "_s, 2, 2).section(u' ', 0, 0),
                              line.section(u':', 0, 0).toInt(),
                              line.section(u'<', 1).section(u'>', 0, 0).split(u','),
                              line,
                              {}});
    }
    for (const QString &line : netns.rows("address")) {
        if (const auto device = netns.devices.find(line.section(u' ', 1, 1)); device != netns.devices.end()) {
            device->addresses.append(line.section(u' ', 3, 3));
        }
    }
}

/// iptables-save lists the rules of a dormant table, which the kernel skips. Only nft shows that flag.
/// The probe omits the chains of iptables-nft there, so a table with chains is another one of the same name.
void bypassDormantChains(Chains &chains, const QStringList &nftLines)
{
    for (Chain &chain : chains) {
        const QString table = chain.family + u' ' + chain.table.section(u' ', 1);
        const qsizetype start = nftLines.indexOf(u"table %1 {"_s.arg(table));
        if (start >= 0 && nftLines.value(start + 1).startsWith(u"flags dormant")
            && !nftLines.value(start + 2).startsWith(u"chain ")) {
            Rule bypass;
            bypass.text = u"table %1 { flags dormant }"_s.arg(table);
            bypass.action = Rule::Action::Accept;
            chain.rules.prepend(bypass);
        }
    }
}

Netns netnsFrom(const NodeNetwork &node, const Pod &pod, const QHash<QString, QStringList> &lines)
{
    Netns netns{&node, pod, lines, {}, {}, {}, {}};
    readDevices(netns);
    for (const QString &line : netns.rows("sysctl")) {
        netns.sysctls.insert(line.section(u':', 0, 0), line.section(u':', 1));
    }
    netns.chains = netfilter::readNftRuleset(netns.rows("nftables"));
    for (const char *tool : {"iptables", "ip6tables", "iptables-legacy"}) {
        netns.chains.insert(
            netfilter::readIptablesSave(QLatin1String(tool), netns.rows(tool), netns.rows("ipset")));
    }
    bypassDormantChains(netns.chains, netns.rows("nftables"));
    QMap<std::pair<int, QString>, Chain> ordered;
    for (const Chain &chain : std::as_const(netns.chains)) {
        if (!chain.hook.isEmpty()) {
            ordered.insert({chain.priority, chain.location()}, chain);
        }
    }
    netns.baseChains = ordered.values();
    return netns;
}

} // namespace

QString Device::address(const QString &like) const
{
    const QString *found = findIf(addresses, [&](const QString &each) {
        return isIpv6(each) == isIpv6(like) && !each.startsWith(u"fe80:");
    });
    return found ? found->section(u'/', 0, 0) : QString();
}

bool Device::isOnLink(const QString &target) const
{
    return std::ranges::any_of(addresses, [&](const QString &each) { return rangeCovers(each, target); });
}

QString Netns::row(const char *kind, const QString &start) const
{
    const QString prefix = start + u' ';
    for (const QString &line : rows(kind)) {
        if (line.startsWith(prefix)) {
            return line;
        }
    }
    return {};
}

Device Netns::deviceWith(const QString &address) const
{
    const QString prefix = address + u'/';
    for (const Device &device : devices) {
        for (const QString &each : device.addresses) {
            if (each == address || each.startsWith(prefix)) {
                return device;
            }
        }
    }
    return {};
}

QString Netns::counterName(const QString &name) const
{
    return isPod() ? u"pod %1 %2"_s.arg(QString::number(pod.pid), name) : name;
}

qint64 Netns::growth(const QString &counter) const
{
    const NetworkDrop::Counter read = node->counters.value(counterName(counter));
    return read.after - read.before;
}

Topology::Topology(const QVector<NodeNetwork> &nodes)
{
    for (const NodeNetwork &node : nodes) {
        add(node);
    }
    // An address that a node has by mistake does not take it from its pod or node.
    for (const Netns &netns : m_namespaces) {
        for (const QString &line :
             netns.isPod() ? QStringList() : netns.rows("address").filter(u"scope global")) {
            if (const QString address = line.section(u' ', 3, 3).section(u'/', 0, 0);
                !m_owners.contains(address)) {
                m_owners.insert(address, &netns);
            }
        }
    }
}

void Topology::add(const NodeNetwork &node)
{
    QHash<int, QHash<QString, QStringList>> lines;
    for (const QByteArray &bytes : node.dump.split('\n')) {
        const QStringList row = QString::fromUtf8(bytes).simplified().split(u' ');
        if (row.size() > 2) {
            lines[row.at(0).toInt()][row.at(1)].append(row.mid(2).join(u' '));
        }
    }
    // Something that is missing is evidence only if the listing succeeded.
    const auto isListed = [&](int pid) { return lines.value(pid).contains(u"complete"_s); };
    if (!isListed(0)) {
        return;
    }
    m_hosts.insert(&node, &m_namespaces.emplace_back(netnsFrom(node, {}, lines.value(0))));
    for (const QString &address : node.nodeAddresses) {
        m_owners.insert(address, host(&node));
    }
    for (const Pod &pod : node.pods) {
        if (pod.pid > 1 && isListed(pod.pid)) {
            m_owners.insert(pod.address,
                            &m_namespaces.emplace_back(netnsFrom(node, pod, lines.value(pod.pid))));
        }
    }
}

Device Topology::veth(const Netns &pod) const
{
    for (const Device &device : host(pod.node)->devices) {
        if (device.index == pod.pod.hostLink && device.kind == u"veth"
            && pod.deviceWith(pod.pod.address).kind == u"veth") {
            return device;
        }
    }
    return {};
}

} // namespace gordian::network
