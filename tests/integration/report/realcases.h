// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Realistically sized cases, for tests of report length and redaction. Test thread only.

#include "pluginhost/pluginhost.h"
#include "session/fixing/fixrunner.h"
#include "session/investigation.h"
#include "support/casefixture.h"
#include "support/democluster.h"

#include <QTemporaryDir>
#include <QTest>

namespace gordian::test {

/// Has no artifacts if the demo node did not respond.
inline Case collectedDemo(const PluginHost &plugins)
{
    constexpr int kTimeout = 120'000;
    DemoCluster cluster;
    if (!cluster.start(1)) {
        return {};
    }
    Investigation session(plugins, cluster);
    session.addNodes(cluster.nodes());
    session.collect();
    return QTest::qWaitFor([&] { return !session.isCollecting() && !session.isDiagnosing(); }, kTimeout)
        ? session.currentCase()
        : Case();
}

/// The demo node at each stage of its fix. A stage that was not reached is empty.
struct DemoFixStages {
    Case applied; ///< not diagnosed again yet
    Case resolved;
    Case rolledBack; ///< the data is still that of the healthy node
};

inline DemoFixStages fixedDemo(const PluginHost &plugins)
{
    constexpr int kTimeout = 120'000;
    DemoCluster cluster;
    if (!cluster.start(1)) {
        return {};
    }
    Investigation session(plugins, cluster);
    const QTemporaryDir journals;
    FixRunner runner(session, journals.path());
    const auto settles = [&] {
        return QTest::qWaitFor(
            [&] { return !session.isCollecting() && !session.isDiagnosing() && !runner.isBusy(); }, kTimeout);
    };
    Plan plan;
    QObject::connect(&runner, &FixRunner::planned, &runner, [&](const Plan &planned) { plan = planned; });
    session.addNodes(cluster.nodes());
    session.collect();
    const CauseVerdict cause = settles() ? session.diagnosis().causes.value(0) : CauseVerdict();
    Fix fix = cause.fixes.value(0);
    fix.verification.stableSeconds = 1;
    DemoFixStages stages;
    if (runner.plan(cause, fix) && settles() && runner.apply(plan, hashOf(plan)) && settles()) {
        stages.applied = session.currentCase();
        session.collect();
        stages.resolved = settles() ? session.currentCase() : Case();
        stages.rolledBack =
            runner.resume(plan.id, FixRunner::Way::Undo) && settles() ? session.currentCase() : Case();
    }
    return stages;
}

inline Case fixtureOf(const QString &cause, const QString &file = QStringLiteral("sick.case"))
{
    return readCaseFixture(causeDirectory(cause) + u'/' + file).value_or(Case());
}

/// Worst case for report length: three demo nodes, six nodes with a different fault each, and one unreachable
/// node.
inline Case tenNodes(const Case &demo)
{
    constexpr qsizetype kOtherFaults = 6;
    QVector<Case> parts(3, demo);
    const QStringList files = caseFiles(QStringLiteral("sick.case"));
    for (qsizetype i = 0; i < kOtherFaults; ++i) {
        parts << readCaseFixture(files.value(i * files.size() / kOtherFaults)).value_or(demo);
    }
    Case whole = newCase(QStringLiteral("Ten nodes"));
    for (const Case &part : std::as_const(parts)) {
        NodeRecord record = part.nodes.value(0);
        const QString before =
            std::exchange(record.node.id, QStringLiteral("n%1").arg(whole.nodes.size() + 1));
        record.node.name = record.node.id;
        record.node.origin = NodeOrigin::Typed;
        whole.nodes << record;
        for (Artifact artifact : part.artifacts) {
            if (std::exchange(artifact.node, record.node.id) == before) {
                whole.artifacts << artifact;
            }
        }
    }
    NodeRecord &lost = whole.nodes.emplace_back();
    lost.node.id = lost.node.name = lost.node.endpoint.host = QStringLiteral("faraway");
    lost.state = ConnectState::Failed;
    lost.failure.emplace().layer = ConnectLayer::TcpRefused;
    lost.failure->hop = lost.node.endpoint;
    return whole;
}

} // namespace gordian::test
