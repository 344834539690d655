// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// UI models under QAbstractItemModelTester: row inserts, updates and removals cause no reset; checkmarks
// stay.

#include "connect/hostkeymodel.h"
#include "fixes/causelistmodel.h"
#include "progress/collectclock.h"
#include "progress/collectmodel.h"
#include "shared/nodemodel.h"
#include "shared/summary.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QTest>

namespace tst_uimodels {

using namespace gordian;
using namespace gordian::ui;

namespace {

NodeRow node(const QString &id, const QString &state = {})
{
    NodeRow row;
    row.id = id;
    row.name = id;
    row.state = state;
    return row;
}

CollectRow collected(const QString &id, int arrived)
{
    CollectRow row;
    row.id = id;
    row.name = id;
    row.commands = arrived;
    return row;
}

HostKeyOffer offer(const QString &node, const QString &fingerprint)
{
    HostKeyOffer result;
    result.node = node;
    result.hop.host = node;
    result.key.type = QStringLiteral("ssh-ed25519");
    result.key.sha256 = fingerprint;
    return result;
}

} // namespace

class TestUiModels : public QObject {
    Q_OBJECT

private slots:
    void nodeRowsUpdateInPlace();
    void collectRowsNeverMove();
    void timeAtPromptsIsNotCounted();
    void uncheckedIsNotHealthy_data();
    void uncheckedIsNotHealthy();
    void checkStateFollowsKey();
    void causesKeepTheirRows();
};

void TestUiModels::nodeRowsUpdateInPlace()
{
    NodeModel model;
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    QSignalSpy resets(&model, &QAbstractItemModel::modelReset);
    QSignalSpy changes(&model, &QAbstractItemModel::dataChanged);
    model.setRows({node(QStringLiteral("a")), node(QStringLiteral("b"))});
    model.setRows({node(QStringLiteral("a"), QStringLiteral("busy")), node(QStringLiteral("c")),
                   node(QStringLiteral("b"))});
    QCOMPARE(changes.count(), 1);
    QCOMPARE(model.rowOf(QStringLiteral("b")), 2);
    model.setRows({node(QStringLiteral("b")), node(QStringLiteral("c"))});
    QCOMPARE(model.rowOf(QStringLiteral("b")), 0);
    QCOMPARE(model.rowCount(), 2);
    QCOMPARE(resets.count(), 0);
}

void TestUiModels::collectRowsNeverMove()
{
    CollectModel model;
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    model.setRows({collected(QStringLiteral("a"), 0), collected(QStringLiteral("b"), 0)});
    const QPersistentModelIndex second = model.index(1, 0);
    QSignalSpy resets(&model, &QAbstractItemModel::modelReset);
    model.setRows({collected(QStringLiteral("b"), 2), collected(QStringLiteral("a"), 1),
                   collected(QStringLiteral("c"), 0)});
    QCOMPARE(second.row(), 1);
    QCOMPARE(second.data().toString(), QStringLiteral("b"));
    QCOMPARE(model.rowCount(), 3);
    QCOMPARE(resets.count(), 0);
}

void TestUiModels::timeAtPromptsIsNotCounted()
{
    using Activity = CollectClock::Activity;
    const QString first = QStringLiteral("a");
    const QString second = QStringLiteral("b");
    CollectClock clock;
    QCOMPARE(clock.total(0), -1);
    clock.startRun(0);
    clock.setActivity(first, Activity::Working, 0);
    clock.setActivity(second, Activity::Working, 0);
    clock.setActivity(first, Activity::AtPrompt, 1);
    clock.setActivity(second, Activity::Idle, 5);
    QVERIFY(clock.isAtPrompt());
    QCOMPARE(clock.total(90), 1);
    clock.setActivity(first, Activity::Working, 100);
    clock.setActivity(first, Activity::Idle, 107);
    QCOMPARE(clock.total(500), 8);
    QCOMPARE(clock.ofNode(first, 500), 8);

    clock.startRun(600);
    clock.setActivity(first, Activity::Working, 600);
    QCOMPARE(clock.total(602), 2);
    QCOMPARE(clock.ofNode(first, 602), 2);
    QCOMPARE(clock.ofNode(second, 602), 5);
}

void TestUiModels::uncheckedIsNotHealthy_data()
{
    QTest::addColumn<QVector<GraphVertex>>("vertices");
    QTest::addColumn<Health>("health");
    const auto vertex = [](Health health, UnknownReason reason = UnknownReason::None) {
        GraphVertex result;
        result.node = QStringLiteral("cp1");
        result.health = health;
        result.reason = reason;
        return result;
    };
    const GraphVertex okStatus = vertex(Health::Healthy);
    const GraphVertex unknown = vertex(Health::Unknown, UnknownReason::NotPermitted);
    QTest::newRow("all is healthy") << QList{okStatus, okStatus} << Health::Healthy;
    QTest::newRow("unknown outranks healthy") << QList{okStatus, unknown, okStatus} << Health::Unknown;
    QTest::newRow("order does not matter") << QList{unknown, okStatus} << Health::Unknown;
    QTest::newRow("failed outranks unknown") << QList{unknown, vertex(Health::Failed)} << Health::Failed;
    QTest::newRow("absent components are ignored")
        << QList{okStatus, vertex(Health::Unknown, UnknownReason::NotApplicable)} << Health::Healthy;
}

void TestUiModels::uncheckedIsNotHealthy()
{
    QFETCH(QVector<GraphVertex>, vertices);
    Diagnosis diagnosis;
    diagnosis.vertices = vertices;
    QTEST(nodeHealth(diagnosis, QStringLiteral("cp1")), "health");
}

void TestUiModels::checkStateFollowsKey()
{
    HostKeyModel model;
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    model.setOffers({offer(QStringLiteral("a"), QStringLiteral("SHA256:one"))});
    QVERIFY(model.checkedNodes().isEmpty());
    QVERIFY(model.setData(model.index(0, 0), Qt::Checked, Qt::CheckStateRole));
    QVERIFY(model.index(0).data().toString().endsWith(QLatin1String("\nSHA256:one")));
    const QPersistentModelIndex looked = model.index(0);
    model.setOffers({offer(QStringLiteral("b"), QStringLiteral("SHA256:two")),
                     offer(QStringLiteral("a"), QStringLiteral("SHA256:one"))});
    QCOMPARE(model.checkedNodes(), QStringList{QStringLiteral("a")});
    QCOMPARE(looked.row(), 0); // the row being viewed does not move
    QCOMPARE(model.rowCount(), 2);
    model.setOffers({offer(QStringLiteral("a"), QStringLiteral("SHA256:another"))});
    QVERIFY(model.checkedNodes().isEmpty());
    model.setAllChecked();
    QCOMPARE(model.checkedNodes(), QStringList{QStringLiteral("a")});
}

void TestUiModels::causesKeepTheirRows()
{
    CauseListModel model;
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    const CauseRow first{
        QStringLiteral("x"), QStringLiteral("n"), QStringLiteral("title"), {}, Confidence::Likely};
    model.setRows({first});
    QSignalSpy resets(&model, &QAbstractItemModel::modelReset);
    CauseRow renamed = first;
    renamed.title = QStringLiteral("заголовок");
    model.setRows({renamed});
    QCOMPARE(resets.count(), 0);
    QCOMPARE(model.index(0).data().toString(), renamed.title);
    model.setRows({});
    QCOMPARE(model.rowCount(), 0);
}

QTEST_MAIN(TestUiModels)

} // namespace tst_uimodels

#include "tst_uimodels.moc"
