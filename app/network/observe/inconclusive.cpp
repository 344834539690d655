// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/observe/inconclusive.h"

#include <QSet>

#include <algorithm>

namespace gordian::network {

namespace {

bool isGone(const NodeNetwork *node, const Pod &pod)
{
    return node && !node->value("gone", QString::number(pod.pid)).isEmpty();
}

/// The rules for the Service were updated on some node between the start and the end of the tests.
bool hasServiceChanged(const PlannedTest &test, const QVector<NodeNetwork> &nodes)
{
    return test.isForApplication() && std::ranges::any_of(nodes, [&](const NodeNetwork &node) {
               const ServicePort before = node.services.value(test.name);
               const QStringList after = node.value("service", test.name).split(u' ');
               return !node.value("services", QStringLiteral("listed")).isEmpty()
                   && (before.address != after.first() || before.backends != after.mid(2));
           });
}

/// A host firewall may drop pings to the node's tunnel address after the overlay has delivered them.
bool isFilteredByHost(const PlannedTest &test)
{
    return test.drop && test.drop->kind == NetworkDrop::Kind::Firewall
        && !test.drop->packet.startsWith(u"VXLAN") && !test.drop->evidence.contains(u"udp");
}

bool hasUnreadPolicies(const PlannedTest &test, const NodeNetwork *node)
{
    return hasPolicyEngine(node, "unreadable")
        || (hasPolicyEngine(node, "netfilter") && test.resent > 0 && node->counters.isEmpty());
}

} // namespace

void discount(PlannedTest &test, NetworkTest::Reason reason)
{
    test.outcome = NetworkTest::Outcome::NotChecked;
    test.reason = reason;
    test.detail.clear();
    test.drop.reset();
}

void discountAbsentTargets(QVector<PlannedTest> &tests, const QVector<NodeNetwork> &nodes)
{
    using enum NetworkTest::Kind;
    QSet<QString> workingResolvers;
    QSet<QString> resolvingNodes;
    for (const PlannedTest &test : std::as_const(tests)) {
        if (test.kind == DnsUpstream && !test.receiver && test.outcome == NetworkTest::Outcome::Passed) {
            workingResolvers.insert(test.target);
            resolvingNodes.insert(test.from);
        }
    }
    const bool isApiDown = std::ranges::any_of(nodes, &NodeNetwork::isApiDown)
        && std::ranges::all_of(nodes,
                               [](const NodeNetwork &node) { return node.api.isEmpty() || node.isApiDown; });
    for (PlannedTest &test : tests) {
        if (!test.isRunnable || test.outcome == NetworkTest::Outcome::Passed) {
            continue;
        }
        if (isGone(test.sender, test.sourcePod) || isGone(test.receiver, test.targetPod)) {
            discount(test, NetworkTest::Reason::NoPod);
        } else if (hasServiceChanged(test, nodes)) {
            discount(test, NetworkTest::Reason::Changed);
        } else if ((test.kind == ApiServer && test.receiver->isApiDown)
                   || (test.kind == ApiService && isApiDown)) {
            discount(test, NetworkTest::Reason::NotRunning);
            test.isRunnable = false;
        } else if (test.kind == DnsUpstream && test.outcome == NetworkTest::Outcome::Failed
                   && !(test.receiver ? resolvingNodes.contains(test.from)
                                      : workingResolvers.contains(test.target))) {
            discount(test, NetworkTest::Reason::NoUpstream);
        }
    }
}

void discountDependentFailures(QVector<PlannedTest> &tests)
{
    const auto hasFailed = [](const PlannedTest &test) {
        return test.outcome == NetworkTest::Outcome::Failed;
    };
    // Lost pings may be blocked on purpose, and must not hide an application that fails.
    const auto isOutweighed = [&](const PlannedTest &ping) {
        return ping.protocol == u"icmp" && std::ranges::any_of(tests, [&](const PlannedTest &each) {
                   return each.kind == NetworkTest::Kind::PodToPod && each.from == ping.from
                       && each.to == ping.to && each.protocol == u"tcp"
                       && each.outcome == NetworkTest::Outcome::Passed;
               });
    };
    const bool isPathBroken = std::ranges::any_of(tests, [&](const PlannedTest &test) {
        return hasFailed(test) && !isOutweighed(test) && !test.isForApplication() && !test.isToNode()
            && test.kind != NetworkTest::Kind::DnsUpstream;
    });
    for (PlannedTest &test : tests) {
        if (isPathBroken && hasFailed(test) && test.isForApplication()) {
            discount(test, NetworkTest::Reason::PathFailed);
            test.isRunnable = false;
        }
    }
}

void discountFiltered(QVector<PlannedTest> &tests)
{
    // A tunnel test only stands in for pods that cannot be tested.
    QSet<std::pair<QString, QString>> failedPairs;
    for (const PlannedTest &test : std::as_const(tests)) {
        if (test.kind == NetworkTest::Kind::PodToPod && !test.reportedKind
            && test.outcome == NetworkTest::Outcome::Failed) {
            failedPairs.insert({test.from, test.to});
        }
    }
    tests.removeIf([&](const PlannedTest &test) {
        return test.reportedKind == NetworkTest::Kind::Tunnel
            && (failedPairs.contains({test.from, test.to}) || isFilteredByHost(test));
    });
    const bool knowsDnsPods = std::ranges::contains(tests, NetworkTest::Kind::DnsPod, &NetworkTest::kind);
    for (PlannedTest &test : tests) {
        // Only the API server needs the kubelet port, so a firewall may close it between workers.
        if (test.kind == NetworkTest::Kind::NodeToNode && test.sender->api.isEmpty()) {
            test.drop.reset();
        }
        if (test.isForApplication() && test.outcome == NetworkTest::Outcome::Failed && !test.drop) {
            // A rollout can lose one connection, and charts declare ports on which nothing listens.
            if (test.resent == 0) {
                discount(test, NetworkTest::Reason::NotCollected);
            } else if (test.reason == NetworkTest::Reason::Refused) {
                discount(test, NetworkTest::Reason::Refused);
            }
        }
        const bool isLocated =
            test.drop && !test.drop->isSuspect() && test.drop->kind != NetworkDrop::Kind::InTransit;
        if (test.outcome != NetworkTest::Outcome::Failed || test.reason == NetworkTest::Reason::BadAnswer
            || isLocated || test.source.isEmpty() || test.reportedKind) {
            continue;
        }
        // An ingress policy counts its drops on the backend's node, which may not be part of the case.
        const bool endsElsewhere = test.kind == NetworkTest::Kind::DnsService && !knowsDnsPods;
        const bool dropsUnseen = hasPolicyEngine(test.sender, "opaque")
            || (endsElsewhere && hasPolicyEngine(test.sender, "netfilter"));
        if ((dropsUnseen && test.reason == NetworkTest::Reason::Timeout)
            || hasUnreadPolicies(test, test.sender) || hasUnreadPolicies(test, test.receiver)) {
            discount(test, NetworkTest::Reason::PossiblePolicy);
        }
    }
}

} // namespace gordian::network
