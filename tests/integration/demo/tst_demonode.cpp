// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The demo node over real SSH, as in installer/run.

#include "collect/collector.h"
#include "demo/demonode.h"
#include "fix/nodeshell.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <atomic>

namespace tst_demonode {

using namespace gordian;

namespace {

Probe probe(const QString &id, const QString &run)
{
    Probe result;
    result.id = id;
    result.run = run;
    return result;
}

/// Each call uses a new session.
AgentReply called(const DemoNode &demo, const QByteArray &function, const QByteArrayList &arguments)
{
    DefaultTransportFactory factory(demo.settings());
    NodeShell shell(factory.create(demo.node()), QStringLiteral("/var/lib/gordian/demo-test"));
    std::optional<AgentReply> got;
    shell.ask(&shell, function, arguments, 30, [&got](const AgentReply &reply) { got = reply; });
    shell.open();
    return QTest::qWaitFor([&got] { return got.has_value(); }, 60000) ? *got : AgentReply();
}

} // namespace

class TestDemoNode : public QObject {
    Q_OBJECT

private slots:
    void collectsOverSsh()
    {
        DemoNode demo;
        const Result<Endpoint> endpoint = demo.start();
        QVERIFY2(endpoint.has_value(), endpoint ? "" : qPrintable(endpoint.error().detail));
        QCOMPARE(endpoint->host, QStringLiteral("127.0.0.1"));

        DefaultTransportFactory factory(demo.settings());
        Collector collector(factory, [](const NodeRecord &, int wave, const QVector<Artifact> &) {
            return wave == 1
                ? QVector<Probe>{probe(QStringLiteral("pods"), QStringLiteral("cri pods")),
                                 probe(QStringLiteral("key"),
                                       QStringLiteral("show \"$ROOT/etc/kubernetes/pki/sa.key\"")),
                                 probe(
                                     QStringLiteral("reach"),
                                     QStringLiteral("have wget || have python3 || have ssh || echo nothing"))}
                : QVector<Probe>();
        });
        QHash<QString, Artifact> artifacts;
        NodeRecord record;
        connect(&collector, &Collector::artifactCollected, &collector,
                [&](const Artifact &a) { artifacts.insert(a.probe, a); });
        connect(&collector, &Collector::nodeChanged, &collector, [&](const NodeRecord &r) { record = r; });
        // There is no prompt handler, so an unknown key would fail the run.
        QSignalSpy finished(&collector, &Collector::finished);
        collector.start({demo.node()}, {});
        QVERIFY(finished.wait(30000));
        QVERIFY2(!record.failure, qPrintable(record.failure ? record.failure->detail : QString()));
        QCOMPARE(record.privilege, Privilege::Root);
        QVERIFY(artifacts.value(QStringLiteral("pods")).output.contains("etcd-k8s"));
        QVERIFY(artifacts.value(QStringLiteral("pods")).output.contains("NotReady"));
        QVERIFY(!artifacts.value(QStringLiteral("key")).output.contains("BEGIN"));
        QCOMPARE(artifacts.value(QStringLiteral("reach")).output, QByteArray("nothing\n"));
        QVERIFY(record.clockOffsetMs && qAbs(*record.clockOffsetMs) < 3000);
    }

    void logTimestampsStayCurrent()
    {
        const QDateTime start = QDateTime::fromString(QStringLiteral("2031-05-04T10:00:30Z"), Qt::ISODate);
        std::atomic_int hours = 0;
        DemoNode demo([&] { return start.addSecs(3600LL * hours); });
        QVERIFY(demo.start());
        const QByteArrayList lastLine{"20", "journalctl -u kubelet -n 9 | tail -n 1"};
        QCOMPARE(called(demo, "gr_ask", lastLine).output.left(16), "2031-05-04T10:00");
        hours = 3;
        QCOMPARE(called(demo, "gr_ask", lastLine).output.left(16), "2031-05-04T13:00");
    }

    void aFixRunStaysWithinTheRecording()
    {
        DemoNode demo;
        QVERIFY(demo.start());
        const QTemporaryDir outside;
        const QByteArray file = QFile::encodeName(outside.filePath(QStringLiteral("file")));
        const QByteArray ofNothing = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
        QCOMPARE(called(demo, "gr_open", {"x"}).exitCode, 0);
        QCOMPARE(called(demo, "gr_write", {file, "absent", "", ofNothing, "644", "x"}).exitCode, 0);
        QVERIFY(
            called(demo, "gr_write", {"/../../../../.." + file, "absent", "", ofNothing, "644", "x"}).exitCode
            != 0);
        QVERIFY(called(demo, "gr_run", {"x", "a0", "20", ": >" + file, "", ""}).exitCode != 0);
        QVERIFY(QDir(outside.path()).isEmpty());
        QVERIFY(!QFile::exists(QStringLiteral("/var/lib/gordian/demo-test/x")));
        QCOMPARE(called(demo, "gr_ask", {"20", "cat /proc/sys/kernel/hostname; command -v rm"}).output,
                 "k8s\n");
    }

    void rejectsInvalidRecording()
    {
        DemoNode demo;
        const Result<Endpoint> endpoint = demo.start(QStringLiteral("/nonexistent"));
        QVERIFY(!endpoint.has_value());
        QCOMPARE(endpoint.error().code, ErrorCode::FileNotFound);
    }
};

QTEST_GUILESS_MAIN(TestDemoNode)

} // namespace tst_demonode

#include "tst_demonode.moc"
