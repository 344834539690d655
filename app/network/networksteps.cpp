// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/networksteps.h"

#include "core/lists.h"
#include "network/plan/testplan.h"

#include <algorithm>

namespace gordian {

namespace network {
namespace {

bool belongsToStep(const PlannedTest &test, const QString &step)
{
    if (step == TestsProbe || step == SuspectsProbe) {
        return test.isRunnable && test.isForSuspect == (step == SuspectsProbe);
    }
    if (step == RecheckProbe) {
        return test.outcome == NetworkTest::Outcome::Failed
            || (test.sender->answers.contains(test.key())
                && test.reason == NetworkTest::Reason::NotCollected);
    }
    return test.outcome == NetworkTest::Outcome::Failed;
}

/// Every value is a number, or an address or a name that readNodes() has validated.
QString argumentsFor(const NodeNetwork &node, const QVector<PlannedTest> &tests, bool isResend)
{
    QStringList sent;
    QStringList routes;
    QStringList flows;
    for (const PlannedTest &test : tests) {
        if (test.sender == &node) {
            sent.append(QStringList{test.key(), QString::number(test.sourcePod.pid),
                                    QString::number(isResend ? ResendCount : test.attempts()),
                                    test.source.isEmpty() ? QStringLiteral(".") : node.dnsName}
                            .join(u','));
            if (test.kind == NetworkTest::Kind::ServiceName) {
                sent.last() += QStringLiteral(",%1,%2").arg(test.service.address).arg(test.service.port);
            }
        }
        if (!isResend && test.isBetweenPods() && (test.sender == &node || test.receiver == &node)) {
            const QString &local = test.sender == &node ? test.source : test.target;
            routes << local + u',' + test.source << local + u',' + test.target;
        }
        // Only the kernel's own lookup can confirm that a route is at fault.
        if (isResend && test.sender == &node) {
            const QString ends = test.source + u',' + test.target;
            routes << ends
                   << (test.sourcePod.pid > 1 ? ends + u',' + QString::number(test.sourcePod.pid) : ends);
        }
        if (isResend && test.sender == &node && !test.source.isEmpty() && !test.isService()) {
            flows << flowKey(test.source, test.target,
                             test.isToNode() ? QStringLiteral("icmp") : test.protocol, test.port);
        }
    }
    routes.removeDuplicates();
    flows.removeDuplicates();
    return QStringLiteral("TESTS='%1'\nROUTES='%2'\nFLOWS='%3'\nWAIT=%4\n")
        .arg(sent.join(u' '), routes.join(u' '), flows.join(u' '))
        .arg(isResend ? 1 : 2);
}

QString stateArguments(const NodeNetwork &node, const QVector<PlannedTest> &tests)
{
    QStringList services;
    for (const PlannedTest &test : tests) {
        if (test.sender == &node && test.kind == NetworkTest::Kind::Service) {
            services.append(test.name);
        }
    }
    const QStringList pids = mapped(node.pods, [](const Pod &pod) { return QString::number(pod.pid); });
    return QStringLiteral("PODS='%1'\nSERVICES='%2'\n").arg(pids.join(u' '), services.join(u'|'));
}

QHash<QString, Probe> probesOfStep(const Case &investigated, const Probe &probe)
{
    QHash<QString, Probe> probes;
    const QVector<NodeNetwork> nodes = readNodes(investigated);
    QVector<PlannedTest> tests = planTests(nodes);
    tests.removeIf([&](const PlannedTest &test) { return !belongsToStep(test, probe.id); });
    // A host may filter tests of its own address on purpose. That rule must not be blamed for other failures.
    if (probe.id == ResendProbe && !std::ranges::all_of(tests, &PlannedTest::isToNode)) {
        tests.removeIf([](const PlannedTest &test) { return test.isToNode(); });
    }
    // The backend of a Service can be on any node, and working nodes show what a setting should be.
    const bool readsAllNodes = probe.id == BeforeProbe || probe.id == AfterProbe || probe.id == StateProbe;
    const bool readsCounters = readsAllNodes || probe.id == RecheckProbe;
    for (const NodeNetwork &node : nodes) {
        const auto involvesNode = [&](const PlannedTest &test) {
            return test.sender == &node || (readsCounters && test.receiver == &node)
                || ((readsAllNodes || (readsCounters && test.isForApplication()))
                    && node.unavailable == NetworkTest::Reason::None);
        };
        if (std::ranges::any_of(tests, involvesNode)) {
            probes.insert(node.id, probe)
                ->run.prepend(readsCounters ? stateArguments(node, tests)
                                            : argumentsFor(node, tests, probe.id == ResendProbe));
        }
    }
    return probes;
}

} // namespace
} // namespace network

QVector<Probe> firstNetworkStep(const QVector<Probe> &probes)
{
    const auto found = std::ranges::find(probes, QString(network::EndpointsProbe), &Probe::id);
    return found == probes.cend() ? QVector<Probe>() : QList{*found};
}

bool takesNetworkSteps(const Case &investigated, const QString &node)
{
    const Artifact *endpoints = investigated.artifact(node, network::EndpointsProbe);
    return endpoints && endpoints->state == ArtifactState::Collected;
}

QHash<QString, Probe> nextNetworkStep(const Case &investigated, const QVector<Probe> &probes)
{
    using namespace network;
    const QStringList steps{TestsProbe, SuspectsProbe, BeforeProbe, ResendProbe,
                            AfterProbe, StateProbe,    RecheckProbe};
    qsizetype done = 0;
    for (const Artifact &artifact : investigated.artifacts) {
        done = std::max(done, steps.indexOf(artifact.probe) + 1);
    }
    QHash<QString, Probe> next;
    for (; done < steps.size() && next.isEmpty(); ++done) {
        if (const auto probe = std::ranges::find(probes, steps.at(done), &Probe::id);
            probe != probes.cend()) {
            next = probesOfStep(investigated, *probe);
        }
    }
    return next;
}

bool isNetworkTestOutput(const Artifact &artifact)
{
    return artifact.probe.startsWith(u"connectivity.");
}

} // namespace gordian
