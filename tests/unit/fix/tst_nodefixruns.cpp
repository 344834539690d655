// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Fix records from a node are untrusted: they become a file on the workstation and commands on a node.

#include "fix/nodefixruns.h"

#include <QTest>

namespace tst_nodefixruns {

using namespace gordian;

namespace {

const auto Id = QStringLiteral("20261130-120000-0123abcd");

Node asked()
{
    Node node;
    node.id = QStringLiteral("n1");
    node.endpoint.host = QStringLiteral("cp1");
    return node;
}

Plan planOf(const QString &id, const QString &host = QStringLiteral("cp1"))
{
    Plan plan;
    plan.id = id;
    plan.at = QDateTime::fromString(QStringLiteral("2026-11-30T12:00:00Z"), Qt::ISODate);
    plan.node.id = QStringLiteral("n7");
    plan.node.endpoint.host = host;
    plan.actions.resize(2);
    return plan;
}

QByteArray line(const QByteArray &plan, const QByteArray &notes)
{
    return plan.toBase64() + ' ' + notes.toBase64() + '\n';
}

} // namespace

class TestNodeFixRuns : public QObject {
    Q_OBJECT

private slots:
    void tracksFixProgress_data();
    void tracksFixProgress();
    void belongsToQueriedNode();
    void skipsInvalidRecords_data();
    void skipsInvalidRecords();
    void sortsNewestFirst();
};

void TestNodeFixRuns::tracksFixProgress_data()
{
    QTest::addColumn<QByteArray>("notes");
    QTest::addColumn<FixRunState>("state");
    QTest::addColumn<bool>("secondStarted");
    QTest::newRow("claimed") << QByteArray() << FixRunState::Applying << false;
    QTest::newRow("in the second step") << QByteArray(
        "2026-11-30T12:00:01Z begin 0\n2026-11-30T12:00:02Z done 0\n2026-11-30T12:00:03Z begin 1\n")
                                        << FixRunState::Applying << true;
    QTest::newRow("applied") << QByteArray("2026-11-30T12:00:03Z begin 1\n2026-11-30T12:01:00Z applied\n")
                             << FixRunState::Applied << true;
    QTest::newRow("rolling back") << QByteArray(
        "2026-11-30T12:01:00Z applied\n2026-11-30T12:02:00Z undoing\n")
                                  << FixRunState::RollingBack << false;
    QTest::newRow("nonexistent steps and noise")
        << QByteArray("2026-11-30T12:00:01Z begin 2\nx begin -1\nbegin\n\xff\xfe\n") << FixRunState::Applying
        << false;
}

void TestNodeFixRuns::tracksFixProgress()
{
    QFETCH(QByteArray, notes);
    QFETCH(bool, secondStarted);
    const auto held = fixRunsOnNode(line(planToJson(planOf(Id)), notes), asked());
    QCOMPARE(held.size(), 1);
    QTEST(held.first().state, "state");
    const auto &entries = held.first().entries;
    QCOMPARE(std::any_of(entries.cbegin(), entries.cend(),
                         [](const JournalEntry &each) {
                             return each.what == JournalEvent::Begin && each.action == 1;
                         }),
             secondStarted);
    QVERIFY(std::all_of(entries.cbegin(), entries.cend(),
                        [](const JournalEntry &each) { return each.action >= -1 && each.action < 2; }));
}

void TestNodeFixRuns::belongsToQueriedNode()
{
    const auto held = fixRunsOnNode(line(planToJson(planOf(Id, QStringLiteral("elsewhere"))), {}), asked());
    QCOMPARE(held.size(), 1);
    QCOMPARE(held.first().plan.node.endpoint.host, QStringLiteral("cp1"));
    QCOMPARE(held.first().plan.node.id, QStringLiteral("n1"));
}

void TestNodeFixRuns::skipsInvalidRecords_data()
{
    QTest::addColumn<QByteArray>("printed");
    QTest::newRow("nothing") << QByteArray();
    QTest::newRow("noise") << QByteArray("command not found\n\n \n");
    QTest::newRow("a plan that was altered")
        << line(planToJson(planOf(Id)).replace("\"isDone\":false", "\"isDone\":true"), {});
    QTest::newRow("an id that leads out of the directory")
        << line(planToJson(planOf(QStringLiteral("../../.ssh/authorized_keys"))), {});
    QTest::newRow("an id with a newline") << line(planToJson(planOf(Id + QLatin1Char('\n'))), {});
}

void TestNodeFixRuns::skipsInvalidRecords()
{
    QFETCH(QByteArray, printed);
    QVERIFY(fixRunsOnNode(printed, asked()).isEmpty());
}

void TestNodeFixRuns::sortsNewestFirst()
{
    const QString later = QStringLiteral("20261130-130000-00000000");
    const auto held =
        fixRunsOnNode(line(planToJson(planOf(Id)), {}) + line(planToJson(planOf(later)), {}), asked());
    QCOMPARE(held.size(), 2);
    QCOMPARE(held.first().plan.id, later);
}

QTEST_APPLESS_MAIN(TestNodeFixRuns)

} // namespace tst_nodefixruns

#include "tst_nodefixruns.moc"
