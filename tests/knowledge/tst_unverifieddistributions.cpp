// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Distributions not tested on a live node, and their tools' support bundles. The data is handwritten, based
// on their source code.

#include "collect/transcript.h"
#include "diagnose/diagnose.h"
#include "pluginhost/pluginhost.h"
#include "report/summary/narrative.h"
#include "session/filereading.h"
#include "support/casefixture.h"
#include "support/diagnosistext.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

namespace tst_unverifieddistributions {

using namespace gordian;
using namespace gordian::test;

namespace {

/// All problems reported for the nodes, excluding guesses.
QString reportedCausesIn(const Diagnosis &found)
{
    QStringList said;
    for (const CauseVerdict &cause : found.causes) {
        said += cause.confidence == Confidence::Possible ? QStringList()
                                                         : QStringList{cause.node + u' ' + cause.id};
    }
    for (const Finding &finding : found.findings) {
        if (finding.health == Health::Degraded || finding.health == Health::Failed) {
            said << QStringList{finding.node, finding.id, finding.says.in(QStringLiteral("en"))}.join(u' ');
        }
    }
    for (const GraphVertex &vertex : found.vertices) {
        if (vertex.health == Health::Degraded || vertex.health == Health::Failed) {
            said << vertex.id;
        }
    }
    return said.join(u'\n');
}

bool append(const QString &path, const QByteArray &text)
{
    QFile file(path);
    return QDir().mkpath(QFileInfo(path).path()) && file.open(QIODevice::Append)
        && file.write(text) == text.size();
}

} // namespace

class TestUnverifiedDistributions : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void areDetectedByFiles_data();
    void areDetectedByFiles();
    void healthyNodesHaveNoCause_data();
    void healthyNodesHaveNoCause();
    void readsSupportBundles_data();
    void readsSupportBundles();
    void limitationsComeFirst_data();
    void limitationsComeFirst();
    void offersNoFixOnOpenShift();

private:
    PluginHost m_plugins;
    std::unique_ptr<DiagnosisEngine> m_diagnostician;
};

void TestUnverifiedDistributions::initTestCase()
{
    QVERIFY(m_plugins.load({}, {}).has_value());
    m_diagnostician = std::make_unique<DiagnosisEngine>(m_plugins.knowledge(), m_plugins.parsers());
}

void TestUnverifiedDistributions::areDetectedByFiles_data()
{
    QTest::addColumn<QString>("files");
    QTest::newRow("openshift") << "etc/kubernetes/kubelet.conf etc/machine-config-daemon/currentconfig";
    QTest::newRow("kubeadm")
        << "etc/kubernetes/kubelet.conf var/lib/k0s/pki/admin.conf var/lib/k0s/kubelet/a";
    QTest::newRow("k0s") << "var/lib/k0s/pki/admin.conf var/lib/k0s/kubelet/a";
    QTest::newRow("k0s-controller") << "var/lib/k0s/pki/admin.conf";
    QTest::newRow("k0s-worker") << "var/lib/k0s/kubelet/a";
}

void TestUnverifiedDistributions::areDetectedByFiles()
{
    QFETCH(const QString, files);
    const QTemporaryDir root;
    for (const QString &file : files.split(u' ')) {
        QVERIFY(append(root.filePath(file), {}));
    }
    Probe probe;
    probe.id = QStringLiteral("host.places");
    probe.run = QStringLiteral("true");
    const QVector<Distribution> &all = m_plugins.knowledge().distributions();
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("GORDIAN_ROOT"), root.path());
    QProcess shell;
    shell.setProcessEnvironment(environment);
    const QString script = root.filePath(QStringLiteral("collect.sh"));
    QVERIFY(append(script, transcriptScript({probe}, all)));
    shell.start(QStringLiteral("sh"), {script});
    shell.closeWriteChannel();
    QVERIFY(shell.waitForFinished(60000));
    const auto node = readTranscript(shell.readAllStandardOutput(), {probe}, all);
    QVERIFY2(node.has_value(), shell.readAllStandardError().constData());
    QCOMPARE(node->record.distribution, QLatin1String(QTest::currentDataTag()));
}

void TestUnverifiedDistributions::healthyNodesHaveNoCause_data()
{
    QTest::addColumn<QString>("green");
    QTest::newRow("microk8s") << "s1/kubelet s1/apiserver a1/kubelet";
    QTest::newRow("k0s") << "s1/kubelet s1/apiserver s1/etcd a1/kubelet a1/runtime";
    QTest::newRow("openshift") << "s1/kubelet s1/runtime a1/kubelet";
}

void TestUnverifiedDistributions::healthyNodesHaveNoCause()
{
    QFETCH(const QString, green);
    const auto nodes =
        readCaseFixture(inSources("tests/data/base/%1.case").arg(QLatin1String(QTest::currentDataTag())));
    QVERIFY2(nodes.has_value(), nodes ? "" : qPrintable(nodes.error().detail));
    const Diagnosis found = m_diagnostician->diagnose(*nodes);
    QVERIFY2(reportedCausesIn(found).isEmpty(), qPrintable(reportedCausesIn(found)));
    for (const QString &id : green.split(u' ')) {
        const auto vertex = std::ranges::find(found.vertices, id, &GraphVertex::id);
        QVERIFY2(vertex != found.vertices.cend() && vertex->health == Health::Healthy, qPrintable(id));
    }
}

/// Each is healthy as is, and fails once the same-named files under "sick" are appended to its own.
void TestUnverifiedDistributions::readsSupportBundles_data()
{
    QTest::addColumn<QString>("distribution");
    QTest::addColumn<QString>("cause");
    QTest::newRow("inspection-report") << "microk8s"
                                       << "microk8s-dqlite-files-damaged";
    QTest::newRow("k3s-server") << "k3s"
                                << "k3s-server-token-changed";
    QTest::newRow("rke2-server") << "rke2"
                                 << "rke2-etcd-user-missing";
    QTest::newRow("rke2-agent") << "rke2-agent"
                                << "k3s-node-password-rejected";
    QTest::newRow("microk8s-inspect.txt") << "microk8s"
                                          << "cgroup-memory-disabled";
    QTest::newRow("k3s-check-config.txt") << "k3s-agent"
                                          << "cgroup-memory-disabled";
    QTest::newRow("k0s-sysinfo.txt") << "k0s-worker"
                                     << "k0s-preflight-refused";
}

void TestUnverifiedDistributions::readsSupportBundles()
{
    QFETCH(const QString, distribution);
    QFETCH(const QString, cause);
    const QString name = QLatin1String(QTest::currentDataTag());
    const QTemporaryDir work;
    for (const char *state : {"well", "sick"}) {
        const QDir from(inSources("tests/data/collected/") + QLatin1String(state));
        QDirIterator files(from.path(), QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            QVERIFY(append(work.filePath(from.relativeFilePath(file.fileName())), file.readAll()));
        }
        QString path = work.filePath(name);
        if (QFileInfo(path).isDir()) {
            // Real bundles are megabytes, and large text is evaluated differently from a short paste.
            QVERIFY(
                append(path + QLatin1String("/systemlogs/cron"),
                       QByteArray("pam_unix(cron:session): session closed for user root\n").repeated(1500)));
            path += QLatin1String(".tar.gz");
            QCOMPARE(
                QProcess::execute(QStringLiteral("tar"),
                                  {QStringLiteral("-C"), work.path(), QStringLiteral("-czf"), path, name}),
                0);
        }
        const auto read = caseFromFiles({path}, m_plugins.knowledge());
        QVERIFY(read.has_value());
        QCOMPARE(read->nodes.size(), 1);
        QCOMPARE(read->nodes.first().distribution, distribution);
        const Diagnosis found = m_diagnostician->diagnose(*read);
        if (QLatin1String(state) == QLatin1String("well")) {
            QVERIFY2(reportedCausesIn(found).isEmpty() && found.causes.isEmpty(),
                     qPrintable(verdictText(found) + reportedCausesIn(found)));
        } else {
            QVERIFY2(!found.causes.isEmpty() && found.causes.first().id == cause
                         && found.causes.first().confidence != Confidence::Possible,
                     qPrintable(verdictText(found)));
        }
    }
}

void TestUnverifiedDistributions::limitationsComeFirst_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("said");
    QTest::newRow("Talos") << QByteArray(
        "user: warning: [2024-03-16T11:59:30.1Z]: [talos] service[kubelet](Running): "
        "Health check successful\n")
                           << "Talos detected";
    QTest::newRow("OpenShift") << QByteArray(
        "Mar 16 11:59:30 m0 kubenswrapper[2231]: I0316 11:59:30.000000 2231 "
        "server.go:1256] \"Started kubelet\"\n")
                               << "OpenShift or OKD detected";
    QTest::newRow("built from OpenShift's sources") << QByteArray(
        "default  28m  Warning  KubeAPIReadyz  namespace/openshift-kube-apiserver  readyz=true\n")
                                                    << QString();
    QTest::newRow("neither") << QByteArray(
        "Mar 16 11:59:30 talos-fan kubelet[2231]: I0316 11:59:30.000000 2231 "
        "server.go:1256] \"Started kubelet\"\n")
                             << QString();
}

void TestUnverifiedDistributions::limitationsComeFirst()
{
    QFETCH(const QByteArray, text);
    QFETCH(const QString, said);
    const auto pasted = caseFromTexts({text}, m_plugins.knowledge());
    QVERIFY(pasted.has_value());
    const Diagnosis found = m_diagnostician->diagnose(*pasted);
    const QString caveat =
        narrate({*pasted, found, m_plugins.knowledge()}, Phrases(QStringLiteral("en"))).headline.caveat;
    QVERIFY2(said.isEmpty() ? caveat.isEmpty() : caveat.startsWith(said), qPrintable(caveat));
}

void TestUnverifiedDistributions::offersNoFixOnOpenShift()
{
    const QString cause = QStringLiteral("kubelet-stopped");
    auto sick = readCaseFixture(causeDirectory(cause) + QStringLiteral("/sick.case"));
    QVERIFY(sick.has_value());
    for (const bool isOpenShift : {false, true}) {
        for (NodeRecord &record : sick->nodes) {
            record.distribution = isOpenShift ? QStringLiteral("openshift") : QString();
        }
        const Diagnosis found = m_diagnostician->diagnose(*sick);
        QVERIFY2(!found.causes.isEmpty() && found.causes.first().id == cause, qPrintable(verdictText(found)));
        QCOMPARE(found.causes.first().fixes.isEmpty(), isOpenShift);
    }
}

QTEST_GUILESS_MAIN(TestUnverifiedDistributions)

} // namespace tst_unverifieddistributions

#include "tst_unverifieddistributions.moc"
