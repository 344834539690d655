// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/plan/testplan.h"

#include "network/observe/inconclusive.h"
#include "network/observe/testoutcome.h"
#include "network/plan/servicesample.h"
#include "network/plan/targetvalidation.h"

#include <QSet>

#include <algorithm>

namespace gordian::network {

namespace {

constexpr qsizetype kMaxNodesForAllPairs = 8;
constexpr qsizetype kMaxBackends = 3; // per sender, so that the number of tests grows linearly
constexpr int kClosedPort = 9; // a reset shows that the path works, without involving an application
constexpr int kKubeletPort = 10250;
constexpr int kHttpsPort = 443;
constexpr int kDnsPort = 53;

QString gatewayFor(const NodeNetwork &node, const QString &address)
{
    if (!node.value("address", address).isEmpty()) {
        return address; // the node takes it for its own
    }
    QMap<int, QString> byPrefixLength{{0, {}}};
    for (const PodRange &range : node.podRanges) {
        if (isInRange(address, range.cidr)) {
            byPrefixLength.insert(range.cidr.contains(u'/') ? range.cidr.section(u'/', 1).toInt() : 128,
                                  range.gateway);
        }
    }
    return byPrefixLength.last();
}

/// One pod stands for all pods of its node only if the sender has the same next hop for them.
std::optional<Pod> podOnOtherRoute(const NodeNetwork &from, const NodeNetwork &to, const Pod &tested)
{
    if (tested.address.isEmpty()) {
        return {};
    }
    const QString usual = gatewayFor(from, tested.address);
    for (const Pod &pod : to.pods + to.routedPods) {
        if (isIpv6(pod.address) == isIpv6(tested.address) && gatewayFor(from, pod.address) != usual) {
            return pod;
        }
    }
    return {};
}

/// Plans the tests of one address family.
class FamilyPlanner {
    using enum NetworkTest::Kind;
    using Ring = QVector<const NodeNetwork *>;

public:
    FamilyPlanner(const QVector<NodeNetwork> &nodes, bool ipv6) : m_nodes(nodes), m_ipv6(ipv6)
    {
        for (const NodeNetwork &node : nodes) {
            if (!podsOf(node).isEmpty()) {
                m_ring.append(&node);
            }
            m_apiService = m_apiService.isEmpty() ? node.apiService : m_apiService;
        }
    }

    bool hasPods() const { return !m_ring.isEmpty(); }

    QVector<PlannedTest> plan()
    {
        const qsizetype size = m_nodes.size();
        const QVector<ServicePort> services = agreedServices(m_nodes);
        for (qsizetype i = 0; i < size; ++i) {
            const NodeNetwork &node = m_nodes.at(i);
            add(PodToNode, node, &node, addressOf(node), kKubeletPort, "tcp");
            for (qsizetype step = 0; step < (size <= kMaxNodesForAllPairs ? size : 2); ++step) {
                const NodeNetwork &peer = m_nodes.at((i + step) % size);
                addPair(node, peer);
                addPair(peer, node);
            }
            addApi(i);
            addDns(i);
            addWebhooks(node);
            for (const ServicePort &service : serviceSample(services, i)) {
                add(Service, node, nullptr, service.address, service.port, "tcp", {}, {}, service);
                add(ServiceName, node, nullptr, node.dnsService, kDnsPort, "udp", {}, {}, service);
            }
        }
        // Nodes without pods must not break the ring.
        for (qsizetype i = 0; i < m_ring.size(); ++i) {
            addRingPair(i, 1);
        }
        addSuspects();
        return m_tests;
    }

private:
    bool isOtherFamily(const QString &address) const
    {
        return !address.isEmpty() && isIpv6(address) != m_ipv6;
    }

    QVector<Pod> podsOf(const NodeNetwork &node) const
    {
        QVector<Pod> pods = node.pods;
        pods.removeIf([&](const Pod &pod) { return isOtherFamily(pod.address); });
        return pods;
    }

    QString addressOf(const NodeNetwork &node) const
    {
        const auto found = std::ranges::find(node.nodeAddresses, m_ipv6, isIpv6);
        return found == node.nodeAddresses.cend() ? QString() : *found;
    }

    void add(NetworkTest::Kind kind, const NodeNetwork &from, const NodeNetwork *to, const QString &target,
             int port, const char *protocol, const Pod &targetPod = {}, const Pod &host = {},
             const ServicePort &service = {})
    {
        using enum NetworkTest::Reason;
        if (isOtherFamily(target)) {
            return;
        }
        const bool isFromPod = kind != NodeToNode && kind != DnsUpstream;
        PlannedTest test;
        test.kind = kind;
        test.sender = &from;
        test.receiver = to;
        test.from = from.id;
        test.to = to ? to->id : QString();
        test.sourcePod = isFromPod && host.pid == 0 ? podsOf(from).value(0) : host;
        test.targetPod = targetPod;
        test.service = service;
        test.name = service.name;
        test.source = test.sourcePod.address;
        test.target = target;
        test.port = port;
        test.protocol = QLatin1String(protocol);
        test.isForSuspect = m_isForSuspect;
        if (from.unavailable != None || (to && to->unavailable != None)) {
            test.reason = to && from.unavailable == None ? to->unavailable : from.unavailable;
            test.detail = test.reason == MissingTool ? QStringLiteral("nsenter") : QString();
        } else if ((isFromPod && test.source.isEmpty()) || (kind == PodToPod && target.isEmpty())) {
            test.reason = NoPod;
        } else if (target.isEmpty()
                   || ((kind == DnsPod || kind == DnsService || kind == ServiceName)
                       && from.dnsName.isEmpty())) {
            test.reason = NoAddress;
        } else if (kind == Service && mayBeRestricted(service, from, m_nodes)) {
            test.reason = Restricted;
        } else if (!from.answers.contains(test.key()) && !hasVerifiedTarget(test, m_nodes)) {
            // A test with an answer was verified when it ran. A saved case lacks the resolved SSH addresses.
            test.reason = Unverified;
        } else {
            test.isRunnable = true;
            readOutcome(test);
        }
        m_tests.append(test);
    }

    /// Every requested test prints a line, so a complete output without one is from a version before that
    /// test.
    void omitIfNeverRequested()
    {
        const PlannedTest &last = m_tests.last();
        if (!m_isForSuspect && last.sender->hasAllAnswers && !last.sender->answers.contains(last.key())) {
            m_tests.removeLast();
        }
    }

    void addPair(const NodeNetwork &from, const NodeNetwork &to)
    {
        if (m_pairs.contains({from.id, to.id})) {
            return;
        }
        m_pairs.insert({from.id, to.id});
        const Pod pod = podsOf(to).value(&from == &to ? 1 : 0);
        // ICMP alone misses checksum faults; TCP alone mistakes a REJECT rule for the pod's reset.
        add(PodToPod, from, &to, pod.address, 0, "icmp", pod);
        const bool podsTalk = m_tests.last().outcome == NetworkTest::Outcome::Passed;
        if (m_tests.last().isRunnable) {
            add(PodToPod, from, &to, pod.address, kClosedPort, "tcp", pod);
            add(FullSize, from, &to, pod.address, 0, "icmp", pod);
        }
        if (&from != &to) {
            add(NodeToNode, from, &to, addressOf(to), kKubeletPort, "tcp");
            const Pod other = podOnOtherRoute(from, to, pod).value_or(podsOf(to).value(1));
            if (!other.address.isEmpty() && !podsOf(from).isEmpty()) {
                add(PodToPod, from, &to, other.address, 0, "icmp", other);
                omitIfNeverRequested();
            }
        }
        if (&from != &to && !podsTalk
            && (podsOf(from).isEmpty() || pod.address.isEmpty()
                || !from.value("policy-engine", QStringLiteral("netfilter")).isEmpty())) {
            addTunnel(from, to);
        }
    }

    Pod tunnelEndOf(const NodeNetwork &node) const
    {
        const auto found = std::ranges::find_if(node.tunnelEnds,
                                                [&](const Pod &end) { return !isOtherFamily(end.address); });
        return found == node.tunnelEnds.cend() ? Pod() : *found;
    }

    /// Under a default-deny policy, or without pods, no other packet crosses the overlay.
    void addTunnel(const NodeNetwork &from, const NodeNetwork &to)
    {
        const Pod here = tunnelEndOf(from);
        const Pod there = tunnelEndOf(to);
        for (const NetworkTest::Kind kind : {PodToPod, FullSize}) {
            if (here.pid != 0 && there.pid != 0) {
                add(kind, from, &to, there.address, 0, "icmp", there, here);
                m_tests.last().reportedKind = Tunnel;
            }
        }
    }

    void addWebhooks(const NodeNetwork &from)
    {
        const Pod tunnel = tunnelEndOf(from);
        for (const auto &hook : from.failingWebhooks) {
            const NodeNetwork *owner = nodeOfPod(hook.address, m_nodes);
            if (owner && !isOtherFamily(hook.address)) {
                const auto known = std::ranges::find(owner->pods, hook.address, &Pod::address);
                add(PodToPod, from, owner, hook.address, hook.port, "tcp",
                    known == owner->pods.cend() ? Pod{hook.address} : *known,
                    tunnel.pid != 0 ? tunnel : Pod{addressOf(from), 1});
                m_tests.last().reportedKind = NetworkTest::Kind::Webhook;
                m_tests.last().name = hook.name;
            }
        }
    }

    void addRingPair(qsizetype index, qsizetype distance)
    {
        const NodeNetwork &peer = *m_ring.at((index + distance) % m_ring.size());
        addPair(*m_ring.at(index), peer);
        addPair(peer, *m_ring.at(index));
    }

    /// A distant peer shows which end of a failed pair is at fault.
    void addSuspects()
    {
        QSet<QString> suspects;
        for (const PlannedTest &test : std::as_const(m_tests)) {
            if (test.outcome == NetworkTest::Outcome::Failed && test.isBetweenPods()) {
                suspects << test.from << test.to;
            }
        }
        m_isForSuspect = true;
        for (qsizetype i = 0; i < m_ring.size(); ++i) {
            if (suspects.contains(m_ring.at(i)->id)) {
                addRingPair(i, m_ring.size() / 2);
            }
        }
    }

    void addApi(qsizetype index)
    {
        const NodeNetwork &from = m_nodes.at(index);
        for (qsizetype step = 0, backends = 0; step < m_nodes.size() && backends < kMaxBackends; ++step) {
            if (const NodeNetwork &to = m_nodes.at((index + step) % m_nodes.size()); !to.api.isEmpty()) {
                add(ApiServer, from, &to, to.api, to.apiPort, "tcp");
                ++backends;
            }
        }
        add(ApiService, from, nullptr, from.apiService.isEmpty() ? m_apiService : from.apiService, kHttpsPort,
            "tcp");
        const PlannedTest first = m_tests.last();
        // CNI plugins and their agents use the Service from the host network, which has other routes and
        // hooks. The other pods, among them CoreDNS, otherwise only receive packets.
        for (const Pod &source : QList{Pod{addressOf(from), 1}} + podsOf(from).mid(1, kMaxBackends)) {
            if (!first.isRunnable) {
                continue;
            }
            add(ApiService, from, nullptr, first.target, kHttpsPort, "tcp", {}, source);
            omitIfNeverRequested();
        }
    }

    void addDns(qsizetype index)
    {
        const NodeNetwork &from = m_nodes.at(index);
        for (qsizetype step = 0, backends = 0; step < m_nodes.size() && backends < kMaxBackends; ++step) {
            const NodeNetwork &to = m_nodes.at((index + step) % m_nodes.size());
            for (const Pod &pod : podsOf(to)) {
                if (!pod.servesDns || ++backends > kMaxBackends) {
                    continue;
                }
                add(DnsPod, from, &to, pod.address, kDnsPort, "udp", pod);
                add(DnsPod, from, &to, pod.address, kDnsPort, "tcp", pod);
                if (step == 0) {
                    add(DnsUpstream, from, &to, pod.address, kDnsPort, "udp", pod);
                }
            }
        }
        add(DnsService, from, nullptr, from.dnsService, kDnsPort, "udp");
        add(DnsService, from, nullptr, from.dnsService, kDnsPort, "tcp");
        for (const QString &resolver : from.resolvers) {
            add(DnsUpstream, from, nullptr, resolver, kDnsPort, "udp");
        }
    }

    const QVector<NodeNetwork> &m_nodes;
    bool m_ipv6;
    bool m_isForSuspect = false;
    Ring m_ring; ///< the nodes that have pods
    QString m_apiService;
    QSet<std::pair<QString, QString>> m_pairs;
    QVector<PlannedTest> m_tests;
};

} // namespace

int PlannedTest::packetSize() const
{
    // A veth pair whose ends differ drops what the larger end sends, without an ICMP error, so try that size.
    if (const int veth = sender->vethOf(sourcePod).mtu; veth > 0 && veth < sourcePod.mtu) {
        return sourcePod.mtu;
    }
    return qMin(sourcePod.mtu, qMax(targetPod.mtu, receiver ? receiver->vethOf(targetPod).mtu : 0));
}

QString PlannedTest::key() const
{
    const bool isDns = kind == Kind::DnsPod || kind == Kind::DnsService || kind == Kind::DnsUpstream;
    const QString method = isToNode() ? QStringLiteral("host")
        : kind == Kind::FullSize      ? QStringLiteral("full-size")
        : kind == Kind::ServiceName   ? QStringLiteral("name/%1").arg(name)
        : isDns                       ? QStringLiteral("dns-%1").arg(protocol)
                                      : protocol;
    const int headers = isIpv6(target) ? 48 : 28;
    return QStringList{method, source.isEmpty() ? QStringLiteral("node") : source, target,
                       QString::number(kind == Kind::FullSize ? packetSize() - headers : port)}
        .join(u',');
}

QVector<PlannedTest> planTests(const QVector<NodeNetwork> &nodes)
{
    FamilyPlanner ipv4(nodes, false);
    FamilyPlanner ipv6(nodes, true);
    QVector<PlannedTest> tests = ipv4.hasPods() || !ipv6.hasPods() ? ipv4.plan() : QVector<PlannedTest>();
    tests += ipv6.hasPods() ? ipv6.plan() : QVector<PlannedTest>();
    discountAbsentTargets(tests, nodes);
    discountDependentFailures(tests);
    return tests;
}

} // namespace gordian::network
