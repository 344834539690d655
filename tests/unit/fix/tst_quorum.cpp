// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// A cluster must not lose etcd quorum or its last API server.

#include "fix/quorum.h"

#include <QtTest>

namespace tst_quorum {

using namespace gordian;

namespace {

GraphVertex vertex(const QString &node, const QString &component, Health health)
{
    GraphVertex result;
    result.node = node;
    result.component = component;
    result.health = health;
    return result;
}

Fact number(const QString &key, qint64 value, const QString &node = {})
{
    Fact result;
    result.source.node = node;
    result.key = key;
    result.value = value;
    return result;
}

} // namespace

class TestQuorum : public QObject {
    Q_OBJECT

private slots:
    void preservesQuorum_data();
    void preservesQuorum();
    void failsClosed_data();
    void failsClosed();
    void preservesLastApiServer_data();
    void preservesLastApiServer();
};

void TestQuorum::preservesQuorum_data()
{
    QTest::addColumn<int>("members");
    QTest::addColumn<int>("answering");
    QTest::addColumn<bool>("isTargetUp");
    QTest::addColumn<QString>("refused");
    QTest::newRow("all three answer") << 3 << 3 << true << "";
    QTest::newRow("two of three answer, ours too") << 3 << 2 << true << "1/3";
    QTest::newRow("two of three answer, ours is the third") << 3 << 2 << false << "";
    QTest::newRow("the quorum is lost already") << 3 << 1 << true << "";
    QTest::newRow("four of five answer") << 5 << 4 << true << "";
    QTest::newRow("three of five answer") << 5 << 3 << true << "2/5";
    QTest::newRow("both of two") << 2 << 2 << true << "1/2";
    QTest::newRow("the only one") << 1 << 1 << true << "";
}

void TestQuorum::preservesQuorum()
{
    QFETCH(int, members);
    QFETCH(int, answering);
    QFETCH(bool, isTargetUp);
    QFETCH(QString, refused);
    Fix fix;
    fix.node = QStringLiteral("n1");
    Diagnosis diagnosis;
    diagnosis.facts = {number(QStringLiteral("etcd.members"), members),
                       number(QStringLiteral("etcd.members-answering"), answering)};
    diagnosis.facts.append(number(QStringLiteral("etcd.leader-metric"),
                                  isTargetUp && answering > members / 2 ? 1 : 0, fix.node));
    QVERIFY(!quorumRefusal(fix, diagnosis));

    Fix serviceFix = fix;
    Action restart;
    restart.kind = Action::Kind::Unit;
    restart.verb = QStringLiteral("restart");
    restart.unit = QStringLiteral("all-in-one");
    serviceFix.actions = {restart};
    QVERIFY(!quorumRefusal(serviceFix, diagnosis));
    serviceFix.distribution.places.insert(QStringLiteral("runs.etcd"), QStringLiteral("all-in-one.service"));
    QCOMPARE(quorumRefusal(serviceFix, diagnosis).value_or(Refusal()).detail, refused);

    fix.interrupts = {QStringLiteral("etcd")};
    const auto refusal = quorumRefusal(fix, diagnosis);
    QCOMPARE(refusal ? refusal->detail : QString(), refused);
    QVERIFY(!refusal || refusal->refusalReason == RefusalReason::QuorumAtRisk);
}

void TestQuorum::failsClosed_data()
{
    QTest::addColumn<QString>("facts"); // NODE:KEY:VALUE
    QTest::addColumn<bool>("isAllowed");
    QTest::newRow("nothing is known") << "" << false;
    QTest::newRow("a follower without a member list") << "n1:leader-metric:1" << false;
    QTest::newRow("a member list without their state") << "n1:members:3" << false;
    QTest::newRow("the others cannot be queried")
        << "n1:members:3 n1:members-answering:1 n1:leader-metric:1" << false;
    QTest::newRow("a failed member still votes") << "n1:members:3 n1:members-answering:2" << false;
    QTest::newRow("two voters and a learner") << "n1:members:3 n1:members-answering:3 n1:learners:1" << false;
    QTest::newRow("three voters and a learner")
        << "n1:members:4 n1:members-answering:4 n1:learners:1" << true;
    QTest::newRow("a leader without peers") << "n1:leader-metric:1 n1:leading-metric:1" << true;
    QTest::newRow("a leader with peers") << "n1:leader-metric:1 n1:leading-metric:1 n1:peer-count:2" << false;
    QTest::newRow("both peers vote") << "n1:peer-count:2 n2:leader-metric:1 n3:leader-metric:1" << true;
    QTest::newRow("one peer is a learner")
        << "n1:peer-count:2 n2:leader-metric:1 n3:leader-metric:1 n3:learner-metric:1" << false;
}

void TestQuorum::failsClosed()
{
    QFETCH(QString, facts);
    QFETCH(bool, isAllowed);
    Fix fix;
    fix.node = QStringLiteral("n1");
    fix.distribution.places = {{QStringLiteral("path.manifests"), QStringLiteral("/m")},
                               {QStringLiteral("path.etcd-data"), QStringLiteral("/d")}};
    // It does not declare that it interrupts etcd.
    fix.actions.emplaceBack().file = QStringLiteral("/m/etcd.yaml");
    Diagnosis diagnosis;
    diagnosis.vertices = {vertex(fix.node, QStringLiteral("etcd"), Health::Failed)};
    for (const QString &fact : facts.split(u' ', Qt::SkipEmptyParts)) {
        const QStringList parts = fact.split(u':');
        diagnosis.facts.append(
            number(QStringLiteral("etcd.") + parts.at(1), parts.at(2).toInt(), parts.at(0)));
        if (parts.at(1) == u"learners") {
            diagnosis.facts.last().value = QStringList{QStringLiteral("n4")};
        }
    }
    QCOMPARE(!quorumRefusal(fix, diagnosis), isAllowed);
}

void TestQuorum::preservesLastApiServer_data()
{
    QTest::addColumn<QStringList>("up");
    QTest::addColumn<QStringList>("down");
    QTest::addColumn<int>("members");
    QTest::addColumn<QString>("refused");
    const QString ours = QStringLiteral("n1");
    const QString two = QStringLiteral("n2");
    const QString three = QStringLiteral("n3");
    QTest::newRow("another one answers") << QStringList{ours, two} << QStringList{three} << 3 << "";
    QTest::newRow("the others are down") << QStringList{ours} << QStringList{two, three} << 3 << "0/3";
    QTest::newRow("the others were not checked") << QStringList{ours} << QStringList{} << 3 << "0/3";
    QTest::newRow("the target is down") << QStringList{} << QStringList{ours, two} << 2 << "";
    QTest::newRow("it is alone") << QStringList{ours} << QStringList{} << 1 << "";
}

void TestQuorum::preservesLastApiServer()
{
    QFETCH(QStringList, up);
    QFETCH(QStringList, down);
    QFETCH(int, members);
    QFETCH(QString, refused);
    Fix fix;
    fix.node = QStringLiteral("n1");
    Diagnosis diagnosis;
    diagnosis.facts = {number(QStringLiteral("etcd.members"), members)};
    for (const QString &node : up) {
        diagnosis.vertices.append(vertex(node, QStringLiteral("apiserver"), Health::Healthy));
    }
    for (const QString &node : down) {
        diagnosis.vertices.append(vertex(node, QStringLiteral("apiserver"), Health::Failed));
    }
    QVERIFY(!lastControlPlaneRefusal(fix, diagnosis));
    fix.interrupts = {QStringLiteral("apiserver")};
    const auto refusal = lastControlPlaneRefusal(fix, diagnosis);
    QCOMPARE(refusal ? refusal->detail : QString(), refused);
    QVERIFY(!refusal || refusal->refusalReason == RefusalReason::LastControlPlane);
}

QTEST_GUILESS_MAIN(TestQuorum)

} // namespace tst_quorum

#include "tst_quorum.moc"
