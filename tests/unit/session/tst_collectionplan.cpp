// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/collectionplan.h"

#include <QTest>

namespace tst_collectionplan {

using namespace gordian;

class TestCollectionPlan : public QObject {
    Q_OBJECT

private slots:
    void aClusterProbeRunsOnTheFirstNodeThatCan()
    {
        QVector<Probe> probes(2);
        probes[1].id = kObjectsProbe;
        probes[1].isClusterWide = true;
        probes[1].privilege = RequiredPrivilege::Root;
        CollectionPlan plan;
        plan.planner = [&](const NodeRecord &, int, const QVector<Artifact> &) { return probes; };
        runClusterProbesOnce(plan);
        const auto plannedWith = [&](Privilege privilege) {
            NodeRecord record;
            record.privilege = privilege;
            return plan.planner(record, 2, {}).size();
        };
        QCOMPARE(plannedWith(Privilege::None), 2);
        QCOMPARE(plannedWith(Privilege::Root), 2);
        QCOMPARE(plannedWith(Privilege::Root), 1);
    }
};

QTEST_GUILESS_MAIN(TestCollectionPlan)

} // namespace tst_collectionplan

#include "tst_collectionplan.moc"
