// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Runs every probe of every pack on the demo recording.

#include "collect/collector.h"
#include "demo/recording.h"
#include "diagnose/diagnose.h"
#include "integration/collect/shelltransport.h"
#include "knowledge/packedknowledge.h"
#include "pluginhost/pluginhost.h"
#include "report/summary/componentstate.h"

#include <QSignalSpy>
#include <QTest>

namespace tst_demoscenario {

using namespace gordian;

namespace {

KnowledgeBase packs()
{
    const auto built = embeddedKnowledge();
    return built ? built->knowledge : KnowledgeBase();
}

} // namespace

class TestScenario : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        auto unpacked = Recording::unpack(Recording::builtIn(), QDateTime::currentDateTimeUtc());
        QVERIFY2(unpacked.has_value(), unpacked ? "" : qPrintable(unpacked.error().detail));
        m_recording = std::move(*unpacked);
        ShellSetup setup;
        setup.program = QStringLiteral("/bin/sh");
        setup.environment = m_recording->environment();
        ShellFactory factory(setup);
        const KnowledgeBase knowledge = packs();
        const QVector<Probe> &probes = knowledge.probes();
        QVERIFY(probes.size() > 50);
        Collector collector(factory, [&](const NodeRecord &, int wave, const QVector<Artifact> &) {
            return wave == 1 ? probes : QVector<Probe>();
        });
        connect(&collector, &Collector::artifactCollected, &collector,
                [this](const Artifact &a) { m_artifacts.insert(a.probe, a); });
        connect(&collector, &Collector::nodeChanged, &collector,
                [this](const NodeRecord &r) { m_record = r; });
        QSignalSpy finished(&collector, &Collector::finished);
        Node node;
        node.id = QStringLiteral("demo");
        node.via = Via::Local;
        CollectOptions options;
        options.distributions = knowledge.distributions();
        collector.start({node}, options);
        QVERIFY(!finished.isEmpty() || finished.wait(90000));
        QCOMPARE(m_artifacts.size(), probes.size());
    }

    void everyCommandIsRecorded()
    {
        QVERIFY2(m_recording->unanswered().isEmpty(),
                 qPrintable(m_recording->unanswered().join(QLatin1Char('\n'))));
    }

    void everyProbeFinishesInTime()
    {
        for (const Artifact &artifact : std::as_const(m_artifacts)) {
            const bool fine = artifact.state == ArtifactState::Collected
                || artifact.state == ArtifactState::NotApplicable
                || artifact.state == ArtifactState::CommandMissing;
            QVERIFY2(fine, qPrintable(artifact.probe + QLatin1Char(' ') + artifact.note));
            QVERIFY2(!artifact.errors.contains("not found"),
                     qPrintable(artifact.probe + QLatin1String(artifact.errors)));
        }
    }

    void matchesScenario_data()
    {
        QTest::addColumn<QString>("probe");
        QTest::addColumn<QByteArray>("line");
        QTest::newRow("containerd's effective driver")
            << QStringLiteral("runtime.config") << QByteArray("SystemdCgroup = false");
        QTest::newRow("the kubelet's driver")
            << QStringLiteral("kubelet.config") << QByteArray("cgroupDriver: systemd");
        QTest::newRow("CNI not initialized")
            << QStringLiteral("kubelet.journal") << QByteArray("cni plugin not initialized");
        QTest::newRow("API server connection refused")
            << QStringLiteral("kubelet.journal")
            << QByteArray("dial tcp 192.168.124.8:6443: connect: connection refused");
        QTest::newRow("etcd received a shutdown signal")
            << QStringLiteral("etcd.log") << QByteArray("received signal; shutting down");
        QTest::newRow("stopped sandboxes")
            << QStringLiteral("runtime.sandboxes") << QByteArray("SANDBOX_NOTREADY");
        QTest::newRow("the operator waits for the API")
            << QStringLiteral("calico.operator-log")
            << QByteArray("10.96.0.1:443: connect: connection refused");
        QTest::newRow("no CNI configuration")
            << QStringLiteral("cni.config") << QByteArray("directory /etc/cni/net.d");
        QTest::newRow("certificates exist")
            << QStringLiteral("certificates.files") << QByteArray("BEGIN CERTIFICATE");
        QTest::newRow("certificate keys match")
            << QStringLiteral("certificates.files") << QByteArray("public /etc/kubernetes/pki/apiserver.key");
        QTest::newRow("time is fine") << QStringLiteral("time.sync") << QByteArray("NTPSynchronized=yes");
    }

    void matchesScenario()
    {
        QFETCH(QString, probe);
        QFETCH(QByteArray, line);
        QVERIFY2(m_artifacts.value(probe).output.contains(line),
                 m_artifacts.value(probe).output.right(2000).constData());
    }

    void chainLeadsFromThePodNetworkToTheRuntime()
    {
        PluginHost plugins;
        QVERIFY(plugins.load({}, {}).has_value());
        Case collected;
        collected.nodes = {m_record};
        for (const Artifact &artifact : std::as_const(m_artifacts)) {
            collected.put(artifact);
        }
        const Diagnosis diagnosis =
            DiagnosisEngine(plugins.knowledge(), plugins.parsers()).diagnose(collected);
        QStringList cards;
        for (const ComponentCard &card : failurePathCards(diagnosis, Phrases(QStringLiteral("en")))) {
            cards << QStringLiteral("%1 %2 %3 %4")
                         .arg(card.step)
                         .arg(card.name, card.version, card.status)
                         .simplified();
        }
        QCOMPARE(cards,
                 QStringList({QStringLiteral("5 containerd 1.7.24 Running · driver: cgroupfs"),
                              QStringLiteral("4 Static pods Restarting"),
                              QStringLiteral("3 etcd 3.5.24 CrashLoopBackOff · 6 restarts"),
                              QStringLiteral("2 kube-apiserver 1.35.2 CrashLoopBackOff · 2 restarts"),
                              QStringLiteral("1 Pod network (CNI) Not initialized")}));
    }

    void matchesRecordedNode()
    {
        QCOMPARE(m_record.privilege, Privilege::Root);
        QCOMPARE(m_record.node.name, QStringLiteral("k8s"));
        // Its journal ends now.
        const QByteArray today =
            QDateTime::currentDateTimeUtc().addSecs(-120).toString(Qt::ISODate).left(10).toLatin1();
        QVERIFY(m_artifacts.value(QStringLiteral("kubelet.journal")).output.contains(today));
        for (const Artifact &artifact : std::as_const(m_artifacts)) {
            QVERIFY2(!artifact.output.contains("PRIVATE KEY"), qPrintable(artifact.probe));
        }
    }

private:
    std::unique_ptr<Recording> m_recording;
    QHash<QString, Artifact> m_artifacts;
    NodeRecord m_record;
};

QTEST_GUILESS_MAIN(TestScenario)

} // namespace tst_demoscenario

#include "tst_demoscenario.moc"
