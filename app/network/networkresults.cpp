// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/networkresults.h"

#include "network/infer/droplocator.h"
#include "network/infer/dropsources.h"
#include "network/networksteps.h"
#include "network/observe/inconclusive.h"

#include <algorithm>
#include <array>

namespace gordian {

const NetworkTest *NetworkResults::between(const QString &from, const QString &to) const
{
    const NetworkTest *worst = nullptr;
    for (const NetworkTest &test : tests) {
        if ((test.kind == NetworkTest::Kind::PodToPod || test.kind == NetworkTest::Kind::FullSize
             || (test.kind == NetworkTest::Kind::Tunnel && test.outcome == NetworkTest::Outcome::Failed))
            && test.from == from && test.to == to && (!worst || test.outcome > worst->outcome)) {
            worst = &test;
        }
    }
    return worst;
}

int NetworkResults::count(NetworkTest::Outcome outcome) const
{
    return static_cast<int>(std::ranges::count(tests, outcome, &NetworkTest::outcome));
}

NetworkResults networkResults(const Case &investigated)
{
    NetworkResults results;
    const QVector<network::NodeNetwork> nodes = network::readNodes(investigated);
    for (const network::NodeNetwork &node : nodes) {
        results.nodes.append(node.id);
    }
    QVector<network::PlannedTest> tests = network::planTests(nodes);
    network::locateDrops(tests, nodes);
    network::discountFiltered(tests);
    for (const network::PlannedTest &test : std::as_const(tests)) {
        results.tests.append(test);
        results.tests.last().kind = test.reportedKind.value_or(test.kind);
        const QString policies = test.drop
            ? std::ranges::find(nodes, test.drop->node, &network::NodeNetwork::id)
                  ->value("policies", test.drop->location.section(u' ', -1))
            : QString();
        if (test.outcome == NetworkTest::Outcome::Denied) {
            results.tests.last().detail = policies;
        } else if (auto &drop = results.tests.last().drop;
                   drop && !drop->isSuspect() && drop->packet.startsWith(u"VXLAN") && !policies.isEmpty()) {
            drop->location += QStringLiteral(", NetworkPolicy ") + policies;
        }
        if (test.isBetweenPods() && !test.reportedKind && test.kind != NetworkTest::Kind::DnsPod) {
            results.tests.last().path = network::pathOf(test);
        }
    }
    network::addSources(results, investigated);
    QVector<QDateTime> times;
    for (const Artifact &artifact : investigated.artifacts) {
        if (isNetworkTestOutput(artifact) && artifact.collectedAt.isValid()) {
            times << artifact.collectedAt.addMSecs(-artifact.milliseconds) << artifact.collectedAt;
        }
    }
    if (!times.isEmpty()) {
        results.testedAt = std::ranges::max(times);
        results.milliseconds = std::ranges::min(times).msecsTo(results.testedAt);
    }
    return results;
}

QString networkCode(NetworkTest::Kind kind)
{
    static constexpr std::array kCodes{
        "node-to-node", "pod-to-node",  "pod-to-pod", "full-size", "api-server", "api-service", "dns-pod",
        "dns-service",  "dns-upstream", "tunnel",     "webhook",   "service",    "service-name"};
    return QLatin1String(kCodes.at(static_cast<size_t>(kind)));
}

QString networkCode(NetworkTest::Outcome outcome)
{
    static constexpr std::array kCodes{"not-checked", "passed", "denied", "failed"};
    return QLatin1String(kCodes.at(static_cast<size_t>(outcome)));
}

QString networkCode(NetworkTest::Reason reason)
{
    static constexpr std::array kCodes{"none",          "no-pod",          "no-address",     "missing-tool",
                                       "not-permitted", "not-collected",   "unverified",     "not-running",
                                       "no-upstream",   "possible-policy", "lower-path-mtu", "restricted",
                                       "changed",       "path-failed",     "pings-blocked",  "overridden",
                                       "timeout",       "unreachable",     "refused",        "bad-answer"};
    return QLatin1String(kCodes.at(static_cast<size_t>(reason)));
}

QString networkCode(NetworkDrop::Kind kind)
{
    static constexpr std::array kCodes{"firewall",     "policy",      "no-route",        "forwarding",
                                       "reverse-path", "tunnel-peer", "tunnel-mismatch", "mtu",
                                       "in-transit",   "setting"};
    return QLatin1String(kCodes.at(static_cast<size_t>(kind)));
}

QString networkCode(NetworkHop::Kind kind)
{
    static constexpr std::array kCodes{"pod", "veth", "route", "tunnel", "interface", "underlay", "firewall"};
    return QLatin1String(kCodes.at(static_cast<size_t>(kind)));
}

QString networkCode(NetworkHop::State state)
{
    static constexpr std::array kCodes{"passed", "dropped", "not-reached", "unknown"};
    return QLatin1String(kCodes.at(static_cast<size_t>(state)));
}

} // namespace gordian
