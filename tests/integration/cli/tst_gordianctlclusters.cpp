// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "gordianctlrun.h"
#include "support/sshdfixture.h"
#include "support/webhookserver.h"

#include <QJsonDocument>
#include <QProcess>
#include <QTest>

namespace tst_gordianctlclusters {

class TestGordianctlClusters : public QObject {
    Q_OBJECT

private slots:
    void savesChecksAndRemoves();
    void aFindingReachesTheWebhookOnce();
    void rejectsMisuse_data();
    void rejectsMisuse();
};

void TestGordianctlClusters::savesChecksAndRemoves()
{
    const Gordianctl cli;
    SshdFixture sshd;
    const QString key = sshd.makeKey(QStringLiteral("key"));
    QVERIFY(sshd.start());
    cli.write(QStringLiteral("known"), sshd.knownHostsLine() + '\n');
    const auto run = [&](const QString &line) { return cli.run(line.split(u' ')); };
    const QString add = QStringLiteral("clusters add prod %1@127.0.0.1:%2 --identity %3 --no-sudo")
                            .arg(SshdFixture::account(), QString::number(sshd.port()), key);
    QCOMPARE(run(add).code, 0);
    QVERIFY(run(add).reportsError("already exists"));
    QVERIFY(run(QStringLiteral("clusters list")).out.startsWith("prod: not checked yet"));

    const QString options =
        QStringLiteral(" --cluster prod --known-hosts ") + cli.path(QStringLiteral("known"));
    const RunResult first = run(QStringLiteral("diagnose") + options);
    QVERIFY2(first.out.endsWith("First check\n"), first.all());
    const RunResult fixes = run(QStringLiteral("fix list") + options);
    QVERIFY2(fixes.err.contains("Changed since the last check") && !fixes.err.contains("First check"),
             fixes.all());
    sshd.stop();
    const RunResult down = run(QStringLiteral("diagnose --json -") + options);
    QCOMPARE(down.code, 2);
    QVERIFY2(QJsonDocument::fromJson(down.out).isObject(), down.all());

    QVERIFY(run(QStringLiteral("clusters list")).out.startsWith("prod: Unreachable\n"));
    QCOMPARE(run(QStringLiteral("clusters history prod")).out.count("UTC: "), 3);
    QVERIFY(run(QStringLiteral("clusters history prod --lang ru")).out.contains("Первая проверка"));
    QCOMPARE(run(QStringLiteral("clusters remove prod")).code, 0);
    QVERIFY(run(QStringLiteral("diagnose") + options).reportsError("no saved cluster named prod"));
}

void TestGordianctlClusters::aFindingReachesTheWebhookOnce()
{
    // Prints its port and each request, and refuses the first one.
    gordian::test::WebhookServer server;
    QVERIFY(server.start({500, 200, 200}));
    const Gordianctl cli;
    cli.write(QStringLiteral("hook"), server.url().toUtf8());
    const auto run = [&](const QString &line) { return cli.run(line.split(u' ')); };
    const QString check = QStringLiteral("clusters check --webhook-file ") + cli.path(QStringLiteral("hook"));
    QCOMPARE(run(QStringLiteral("clusters add prod root@127.0.0.1:1")).code, 0);
    QVERIFY2(run(check).out.isEmpty(), "it has no schedule");
    QCOMPARE(run(QStringLiteral("clusters schedule prod --every 6h")).code, 0);
    const RunResult refused = run(check);
    QVERIFY2(refused.code == 1 && refused.out.contains("New: ") && !refused.err.contains("PLANTED"),
             refused.all());
    QCOMPARE(run(check).code, 0); // no check is due, but the delivery is
    QCOMPARE(run(check + QStringLiteral(" prod")).code, 2);
    QCOMPARE(server.messageCount(), 2);
}

void TestGordianctlClusters::rejectsMisuse_data()
{
    QTest::addColumn<QByteArray>("error");
    QTest::newRow("clusters") << QByteArray("takes list");
    QTest::newRow("clusters add prod") << QByteArray("cluster name, nodes");
    QTest::newRow("clusters add prod cp1 --allow-command nc") << QByteArray("does not support");
    QTest::newRow("clusters remove") << QByteArray("one cluster");
    QTest::newRow("diagnose --cluster prod cp1") << QByteArray("cannot be combined with node addresses");
    QTest::newRow("diagnose --cluster prod --demo") << QByteArray("mutually exclusive");
}

void TestGordianctlClusters::rejectsMisuse()
{
    QFETCH(QByteArray, error);
    const RunResult result = Gordianctl().run(QString::fromUtf8(QTest::currentDataTag()).split(u' '));
    QVERIFY2(result.reportsError(error), result.all());
}

QTEST_GUILESS_MAIN(TestGordianctlClusters)

} // namespace tst_gordianctlclusters

#include "tst_gordianctlclusters.moc"
