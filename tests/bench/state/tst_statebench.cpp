// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What snapshots cost. GORDIAN_BENCH_CASE names a case of a live cluster, such as those that
// tests/lab/mutations saves.

#include "casefile/casestore.h"
#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "overview/overview.h"
#include "pluginhost/pluginhost.h"
#include "session/clusters/clusterstore.h"
#include "state/references.h"

#include <QDirIterator>
#include <QElapsedTimer>
#include <QTemporaryDir>
#include <QTest>

namespace tst_statebench {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

template <typename Work> qint64 millisecondsOf(const Work &work)
{
    QElapsedTimer clock;
    clock.start();
    work();
    return clock.elapsed();
}

/// No two nodes share a group, so that none is stored only once.
ClusterSnapshot withTenNodes(ClusterSnapshot snapshot)
{
    const QVector<NodeSnapshot> real = std::exchange(snapshot.nodes, {});
    for (int i = 0; i < 10; ++i) {
        NodeSnapshot &node = snapshot.nodes.emplace_back(real.at(i % real.size()));
        node.id = node.name = u"node-%1"_s.arg(i);
        for (ObjectGroup &group : node.groups) {
            group.values.insert(u"node"_s, node.id);
        }
    }
    return snapshot;
}

} // namespace

class StateBench : public QObject {
    Q_OBJECT

    PluginHost m_plugins;
    Case m_case;
    Diagnosis m_diagnosis;
    qint64 m_analysisMs = 0;

private slots:
    void initTestCase()
    {
        const auto read = CaseStore::read(qEnvironmentVariable("GORDIAN_BENCH_CASE"));
        if (!read) {
            QSKIP("set GORDIAN_BENCH_CASE to a case of a live cluster");
        }
        QVERIFY(m_plugins.load({}, {}));
        m_case = *read;
        m_analysisMs = millisecondsOf([&] {
            m_diagnosis = DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(m_case);
        });
    }

    void shareOfADiagnosis()
    {
        const QTemporaryDir directory;
        const SnapshotStore store(directory.path(), u"a"_s);
        const KnowledgeBase &knowledge = m_plugins.knowledge();
        QVERIFY(store.setBaseline(snapshotOf(m_case, m_diagnosis, knowledge)));
        const qint64 comparing = millisecondsOf([&] {
            differencesFromReferences(readClusterState(m_case, m_diagnosis.facts, knowledge),
                                      {store.baseline().value(), true, {}}, knowledge);
        });
        const qint64 storing = millisecondsOf([&] {
            const ClusterSnapshot snapshot = snapshotOf(m_case, m_diagnosis, knowledge);
            QVERIFY(store.addCheck(snapshot) && store.setBaseline(snapshot));
        });
        // As if no other probe ran meanwhile. The rules need the output of all others anyway.
        QHash<QString, qint64> byNode;
        for (const Artifact &each : std::as_const(m_case.artifacts)) {
            byNode[each.node] +=
                each.probe == u"host.inventory" || each.probe == u"host.copies" ? each.milliseconds : 0;
        }
        QVector<QDateTime> times = mapped(m_case.artifacts, &Artifact::collectedAt);
        times.removeIf(std::not_fn(&QDateTime::isValid));
        const qint64 whole =
            std::ranges::min(times).msecsTo(std::ranges::max(times)) + m_analysisMs + storing;
        const qint64 added = std::ranges::max(byNode) + comparing + storing;
        qInfo(
            "%lld ms on a node, %lld ms to compare and %lld ms to store add %lld%% to %lld ms (target: 20%%)",
            std::ranges::max(byNode), comparing, storing, 100 * added / (whole - added), whole - added);
    }

    void aYearOfDailyChecks()
    {
        const QTemporaryDir directory;
        ClusterStore store(directory.path());
        const QString id = store.add(u"a"_s, mapped(m_case.nodes, &NodeRecord::node), {}).value().id;
        const ClusterSnapshot snapshot = withTenNodes(snapshotOf(m_case, m_diagnosis, m_plugins.knowledge()));
        ClusterCheck check;
        check.snapshot = snapshot;
        check.hasData = true;
        for (int day = 0; day < 365; ++day) {
            check.snapshot.time = snapshot.time.addDays(day);
            QVERIFY(store.snapshots(id).addCheck(check.snapshot)
                    && store.snapshots(id).setBaseline(check.snapshot));
            QVERIFY(store.update(id, [&](SavedCluster &cluster) { cluster.addCheck(check); }));
        }
        qint64 bytes = 0;
        for (QDirIterator each(directory.path(), QDir::Files, QDirIterator::Subdirectories);
             each.hasNext();) {
            bytes += each.nextFileInfo().size();
        }
        qInfo("10 nodes take %.1f MB (target: 200 MB)", double(bytes) / 1e6);
    }
};

QTEST_GUILESS_MAIN(StateBench)

} // namespace tst_statebench

#include "tst_statebench.moc"
