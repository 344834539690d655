// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/infer/droplocator.h"

#include "network/infer/indirectevidence.h"
#include "network/observe/inconclusive.h"

#include <QSet>

#include <algorithm>

namespace gordian::network {

namespace {

constexpr int kMaxBackendsWalked = 3;
constexpr int kDiscardPort = 9;

/// A loss between the nodes, which their counters show.
Drop dropAt(NetworkDrop::Kind kind, const NodeNetwork &node, const QString &location, const QString &evidence)
{
    NetworkDrop drop{kind, node.id, location, evidence, std::nullopt, false, networkCode(kind)};
    drop.basis = Basis::Observed;
    return drop;
}

class Locator {
public:
    Locator(const QVector<PlannedTest> &tests, const QVector<NodeNetwork> &nodes)
        : m_tests(tests),
          m_topology(nodes)
    {
        for (const PlannedTest &test : tests) {
            // A reset may come from a rule that rejects the packet, so only an answer shows an open path.
            const bool isAnswered = test.isToNode() ? test.microseconds.has_value()
                                                    : test.sender->answers.value(test.key()).contains(u"ok");
            if (test.outcome != NetworkTest::Outcome::Passed || !isAnswered) {
                continue;
            }
            const Walk walk = walkTest(m_topology, test, 0);
            // The rules of a Service that works are not collected. Its packets were translated all the same,
            // and a firewall may accept them for that reason alone.
            const bool lacksRules = std::ranges::any_of(
                walk.obstacles, [](const Obstacle &each) { return each.code == u"service-untranslated"; });
            for (const Obstacle &obstacle : walk.isRandom ? QVector<Obstacle>() : walk.obstacles) {
                if (!obstacle.canBeBypassed && !(lacksRules && obstacle.code == u"firewall")) {
                    m_harmless.insert(obstacle.key());
                }
            }
        }
    }

    Drop locate(const PlannedTest &test) const
    {
        const Walk walk = walkTest(m_topology, test, 0);
        QVector<Obstacle> found = walk.obstacles;
        for (int backend = 1; walk.isRandom && backend < kMaxBackendsWalked; ++backend) {
            found += walkTest(m_topology, test, backend).obstacles;
        }
        found.removeIf([&](const Obstacle &each) { return !explains(each, test); });
        if (const auto certain = std::ranges::find_if_not(found, &Obstacle::isSuspect);
            certain != found.end()) {
            return *certain;
        }
        if (test.reason == NetworkTest::Reason::BadAnswer || hasLearnedMtu(test)) {
            return {};
        }
        // The application itself may be at fault, so only an obstacle on the path is evidence.
        if (test.isForApplication()) {
            return found.isEmpty() ? Drop() : Drop(found.first());
        }
        const Drop counted = countedDrop(walk);
        const Drop setting = differenceDrop(walk);
        const Drop difference = isTargetAlive(test) ? setting : Drop();
        // A tunnel discards packets with options that it lacks before it counts them. A pod may not have sent
        // any.
        const bool isLocal =
            difference && (difference->code == u"vxlan" || difference->evidence.contains(u"/ip_local_"));
        return firstDrop({found.isEmpty() ? Drop() : Drop(found.first()),
                          conntrackDrop(walk, counted, setting), counted, mtuDrop(walk), kernelDrop(walk),
                          isLocal ? difference : transitDrop(walk), difference});
    }

    /// Path MTU discovery works, so nothing is lost. Its result outlives a corrected MTU by ten minutes.
    bool hasLearnedMtu(const PlannedTest &test) const
    {
        return test.kind == FullSize && test.reason == NetworkTest::Reason::Unreachable && answersPing(test);
    }

    /// Applications do not need pings. A reset alone proves little, because a rule may have sent it, so the
    /// path must be free of filters too.
    bool isOnlyPingLost(const PlannedTest &test) const
    {
        const auto isOfPair = [&](const PlannedTest &each) {
            return each.kind == PodToPod && each.from == test.from && each.to == test.to;
        };
        const auto isClearFor = [&](const QString &protocol) {
            PlannedTest other = test;
            other.kind = PodToPod;
            other.protocol = protocol;
            other.port = kDiscardPort;
            const Walk walk = walkTest(m_topology, other, 0);
            return walk.isComplete && !walk.meetsFilter
                && std::ranges::none_of(walk.obstacles,
                                        [&](const Obstacle &each) { return explains(each, other); });
        };
        // Without a rule or setting to blame, a ping that sometimes passes shows a lossy or narrow path.
        const bool isBlocked =
            (test.drop && !test.drop->isSuspect() && test.drop->kind != NetworkDrop::Kind::InTransit
             && test.drop->kind != NetworkDrop::Kind::Mtu)
            || std::ranges::none_of(m_tests, [&](const PlannedTest &each) {
                   return isOfPair(each) && each.protocol == u"icmp"
                       && (each.sender->answers.value(each.key())
                           + each.sender->resendAnswers.value(each.key()))
                              .contains(u"ok");
               });
        return test.protocol == u"icmp" && isBlocked && (test.kind != FullSize || !answersPing(test))
            && passes([&](const PlannedTest &each) { return isOfPair(each) && each.protocol == u"tcp"; })
            && isClearFor(QStringLiteral("tcp")) && isClearFor(QStringLiteral("udp"));
    }

private:
    using enum NetworkTest::Kind;

    bool passes(const std::function<bool(const PlannedTest &)> &selects) const
    {
        return std::ranges::any_of(m_tests, [&](const PlannedTest &each) {
            return each.outcome == NetworkTest::Outcome::Passed && selects(each);
        });
    }

    /// A server that answers nobody says nothing about the network.
    bool isTargetAlive(const PlannedTest &test) const
    {
        return test.kind == PodToPod || passes([&](const PlannedTest &each) {
                   return each.kind == test.kind && each.target == test.target
                       && each.protocol == test.protocol;
               });
    }

    bool explains(const Obstacle &obstacle, const PlannedTest &test) const
    {
        if (obstacle.isUnfounded || (!obstacle.isMeasured && m_harmless.contains(obstacle.key()))) {
            return false;
        }
        if (obstacle.code == u"no-masquerade") {
            return passes([&](const PlannedTest &each) {
                return each.from == test.from && each.target == test.sender->resolvers.value(0);
            });
        }
        if (obstacle.code.startsWith(u"service-")) {
            const NetworkTest::Kind direct = test.kind == DnsService ? DnsPod : ApiServer;
            return passes(
                [&](const PlannedTest &each) { return each.from == test.from && each.kind == direct; });
        }
        // An error from a DNS server shows that the query arrived, though perhaps at the wrong server.
        return test.reason != NetworkTest::Reason::BadAnswer || test.kind == DnsUpstream
            || obstacle.code == u"nat";
    }

    /// The target pod counts the pings that reach it, which other traffic hardly disturbs.
    bool hasArrived(const PlannedTest &test) const
    {
        qint64 expected = 0;
        for (const PlannedTest &each : m_tests) {
            expected += each.target == test.target && each.protocol == u"icmp" ? each.resent : 0;
        }
        const Netns *target = m_topology.owner(test.target);
        return target && expected > 0
            && target->growth(
                   QStringLiteral("kernel Icmp%1InEchos").arg(QLatin1String(isIpv6(test.target) ? "6" : "")))
            >= expected;
    }

    bool answersPing(const PlannedTest &test) const
    {
        return passes([&](const PlannedTest &each) {
            return each.from == test.from && each.to == test.to && each.kind == PodToPod
                && each.protocol == u"icmp";
        });
    }

    Drop mtuDrop(const Walk &walk) const
    {
        const PlannedTest &test = walk.test;
        // An MTU stops every packet of that size.
        if (test.kind != FullSize || !answersPing(test) || walk.threshold() < ResendCount) {
            return {};
        }
        const bool isReply = hasArrived(test);
        const NodeNetwork &from = isReply ? *test.receiver : *test.sender;
        Drop drop =
            dropAt(NetworkDrop::Kind::Mtu, from, QStringLiteral("pod mtu %1").arg(test.packetSize()),
                   QStringLiteral("%1 → %2").arg(from.name, (isReply ? test.sender : test.receiver)->name));
        drop->reply = isReply;
        return drop;
    }

    /// The receiving tunnel counted fewer packets than the tests sent to it.
    bool missesPackets(const Crossing &crossing) const
    {
        qint64 sent = 0;
        for (const PlannedTest &each : m_tests) {
            sent += each.receiver == crossing.to->node && each.from != each.to ? each.resent : 0;
        }
        const QString counter = QStringLiteral("rx ") + counterpart(*crossing.to, crossing.device).name;
        return crossing.to->node->counters.contains(counter) && crossing.to->excess(counter) < sent;
    }

    /// For an unknown reason, the pod at one end does not even reach its own node.
    bool isLostWithinNode(const PlannedTest &test) const
    {
        return std::ranges::any_of(m_tests, [&](const PlannedTest &each) {
            return each.kind == PodToNode && each.outcome == NetworkTest::Outcome::Failed
                && (each.source == test.source || each.source == test.target)
                && walkTest(m_topology, each, 0).obstacles.isEmpty();
        });
    }

    Drop transitDrop(const Walk &walk) const
    {
        const PlannedTest &test = walk.test;
        if (!walk.isComplete || walk.crossings.isEmpty() || test.isService()
            || test.reason == NetworkTest::Reason::Refused || !isTargetAlive(test)
            || isLostWithinNode(test)) {
            return {};
        }
        const Crossing &lost = hasArrived(test) ? walk.crossings.last() : walk.crossings.first();
        const bool isTunnel = lost.device.isVxlan();
        // The network cannot tell the packets in a tunnel apart, so there the ping stands for all tests.
        if ((test.protocol != u"icmp" && (isTunnel || (test.receiver && !answersPing(test))))
            || lost.from->growth(QStringLiteral("tx ") + lost.device.name) < test.resent) {
            return {};
        }
        if (isTunnel && lost.to && !missesPackets(lost) && lostBetweenTunnels(m_topology) < test.resent) {
            return {};
        }
        const QString port =
            test.port > 0 ? QStringLiteral(" %1 %2").arg(test.protocol.toUpper()).arg(test.port) : QString();
        Drop drop = dropAt(
            NetworkDrop::Kind::InTransit, *lost.from->node,
            lost.device.name
                + (isTunnel ? QString(QStringLiteral(", VXLAN UDP ") + lost.device.get("dstport")) : port),
            QStringLiteral("%1 → %2").arg(lost.from->node->name,
                                          lost.to ? lost.to->node->name : test.target));
        drop->reply = lost.isReply;
        return drop;
    }

    const QVector<PlannedTest> &m_tests;
    Topology m_topology;
    QSet<QString> m_harmless; ///< obstacles that the packets of another test have passed
};

/// For a test without evidence of its own: the drop of a test that shares its path.
Drop sharedDrop(const PlannedTest &test, const PlannedTest &other)
{
    using enum NetworkTest::Kind;
    Drop drop = other.drop;
    if (!drop) {
        return {};
    }
    const bool isSameWay = other.to == test.to && drop->kind == NetworkDrop::Kind::InTransit;
    const bool isBackend = (test.kind == DnsService && other.kind == DnsPod)
        || (test.kind == ApiService && other.kind == ApiServer);
    const bool isEgressDenied = test.kind == PodToNode && drop->kind == NetworkDrop::Kind::Policy
        && drop->node == test.from && other.to != test.from;
    return isSameWay || isBackend || isEgressDenied ? drop : Drop();
}

} // namespace

void locateDrops(QVector<PlannedTest> &tests, const QVector<NodeNetwork> &nodes)
{
    QMap<QString, QVector<PlannedTest *>> bySender;
    QVector<PlannedTest *> lost;
    for (PlannedTest &test : tests) {
        bySender[test.from].append(&test);
        if (test.outcome == NetworkTest::Outcome::Failed) {
            lost.append(&test);
        }
    }
    if (lost.isEmpty()) {
        return;
    }
    const Locator locator(tests, nodes);
    for (PlannedTest *test : std::as_const(lost)) {
        // The query for a Service name takes the path of the DNS tests, which have passed.
        test->drop =
            test->resent > 0 && test->kind != NetworkTest::Kind::ServiceName ? locator.locate(*test) : Drop();
    }
    for (PlannedTest *test : std::as_const(lost)) {
        for (const PlannedTest *other : bySender.value(test->from)) {
            const Drop shared =
                test->reason == NetworkTest::Reason::BadAnswer ? Drop() : sharedDrop(*test, *other);
            if (shared && (!test->drop || (!shared->isSuspect() && test->drop->isSuspect()))) {
                test->drop = shared;
            }
        }
        if (test->drop && test->drop->kind == NetworkDrop::Kind::Policy) {
            test->outcome = NetworkTest::Outcome::Denied;
        } else if (!test->drop && locator.hasLearnedMtu(*test)) {
            discount(*test, NetworkTest::Reason::LowerPathMtu);
        } else if (locator.isOnlyPingLost(*test)) {
            discount(*test, NetworkTest::Reason::PingsBlocked);
        }
    }
}

} // namespace gordian::network
