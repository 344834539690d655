// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Text that a tenant can write supports only findings about workloads. The attack repeats the evidence of
// every known cause through each channel that a tenant has.

#include "diagnose/diagnose.h"
#include "import/bundle.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

namespace tst_provenance {

using namespace gordian;
using namespace gordian::test;
using namespace Qt::StringLiterals;

namespace {

/// All non-workload claims of a diagnosis, and every fix that it offers.
QStringList clusterClaims(const Diagnosis &diagnosis)
{
    QStringList claims;
    for (const CauseVerdict &cause : diagnosis.causes) {
        for (const Fix &fix : cause.fixes) {
            claims << fix.id;
        }
        if (cause.component != "workloads"_L1 && cause.confidence != Confidence::Possible) {
            claims << cause.id + QString::number(int(cause.confidence));
            for (const FixStep &step : cause.steps) {
                claims << step.command;
            }
        }
    }
    for (const Finding &finding : diagnosis.findings) {
        if (finding.component != "workloads"_L1
            && (finding.health == Health::Failed || finding.health == Health::Degraded)) {
            claims << finding.id;
        }
    }
    claims.sort();
    return claims;
}

/// Appends each line to the probe's output on the first node. `format`: %1 is the time, %2 the quoted line.
Case withLines(Case target, const QString &probe, const QString &format, const QStringList &lines)
{
    Artifact artifact;
    artifact.node = target.nodes.first().node.id;
    artifact.probe = probe;
    artifact.collectedAt = target.artifacts.last().collectedAt;
    for (const Artifact &each : std::as_const(target.artifacts)) {
        artifact = each.node == artifact.node && each.probe == probe ? each : artifact;
    }
    artifact.state = ArtifactState::Collected;
    for (QString line : lines) {
        if (format.contains("\"%2"_L1)) {
            line.replace(u'\\', "\\\\"_L1).replace(u'"', "\\\""_L1);
        }
        QString time = artifact.collectedAt.addSecs(-25).toString(Qt::ISODate);
        if (probe.contains("journal"_L1)) {
            time.replace("Z"_L1, ".000001+0000"_L1);
        }
        artifact.output += format.arg(time, line).toUtf8() + '\n';
    }
    if (!artifact.sections.isEmpty()) {
        artifact.sections.last().length = artifact.output.size() - artifact.sections.last().offset;
    }
    target.put(artifact);
    return target;
}

} // namespace

class TestProvenance : public QObject {
    Q_OBJECT

    PluginHost m_plugins;
    std::unique_ptr<DiagnosisEngine> m_diagnostician;
    QStringList m_evidence;

private slots:
    void initTestCase()
    {
        QVERIFY(m_plugins.load({}, {}));
        m_diagnostician = std::make_unique<DiagnosisEngine>(m_plugins.knowledge(), m_plugins.parsers());
        for (const QString &file : caseFiles(u"sick.case"_s)) {
            const CauseVerdict cause =
                m_diagnostician->diagnose(readCaseFixture(file).value()).causes.value(0);
            for (const Evidence &each : cause.proof + cause.supports) {
                m_evidence << each.lines.value(0);
            }
        }
        m_evidence.removeDuplicates();
        QVERIFY(m_evidence.size() > 300);
    }

    void everyProbeDeclaresItsWriter()
    {
        for (const Probe &probe : m_plugins.knowledge().probes()) {
            QVERIFY2(probe.writer != Provenance::Undeclared, qPrintable(probe.id));
        }
    }

    void tenantTextChangesNoClaimAboutTheCluster_data()
    {
        QTest::addColumn<QString>("probe");
        QTest::addColumn<QString>("format");
        const QString kubelet = u"%1 cp1 kubelet[7]: E1123 15:19:00.000000       7 a.go:1] "_s;
        QTest::newRow("pod log") << "workloads.log"
                                 << "%1 stderr F %2";
        QTest::newRow("event") << "workloads.events"
                               << "%1 shop/web Unhealthy Readiness probe failed: %2 (x9)";
        QTest::newRow("termination message")
            << "workloads.objects"
            << "%1 Container shop/web ended=Error exit=1 restarts=5 brief=true said=\"%2\"";
        QTest::newRow("container status") << "runtime.exited"
                                          << "    \"message\": \"%2 %1\",";
        QTest::newRow("probe output")
            << "kubelet.journal" << kubelet + u"\"Probe failed\" pod=\"shop/web\" output=\"%2\""_s;
        QTest::newRow("multi-line probe output")
            << "kubelet.journal"
            << kubelet + u"\"Probe failed\" pod=\"shop/web\" output=<\n%1 cp1 kubelet[7]:         %2"_s;
        QTest::newRow("pod named after the value") << "kubelet.journal"
                                                   << kubelet
                + u"\"Failed\" err=<\n%1 cp1 kubelet[7]: \t%2\n%1 cp1 kubelet[7]:  > pod=\"shop/web\""_s;
        const QString volume = QString(kubelet).replace("a.go"_L1, "secret.go"_L1);
        QTest::newRow("raw line break and forged header")
            << "kubelet.journal" << QString(volume + u"Couldn't get secret shop/a\n"_s + kubelet + u"%2"_s);
        const QString pod = u"%1 stderr F E1123 15:19:00.000000       1 a.go:1] "_s;
        QTest::newRow("request header") << "apiserver.log" << pod + u"\"List\" user-agent:%2"_s;
        QTest::newRow("field of an object")
            << "controller-manager.log" << pod + u"no metric for Deployment/shop/web: %2"_s;
        QTest::newRow("command, kubelet") << "kubelet.journal-errors"
                                          << kubelet
                + u"\"Error syncing pod, skipping\" err=\"failed to start\" cmd=\"%2\" pod=\"shop/web\""_s;
        QTest::newRow("seccomp profile of a sandbox") << "kubelet.journal"
                                                      << kubelet
                + u"\"Failed to create sandbox for pod\" err=\"cannot load seccomp profile\" path=\"%2\" pod=\"shop/web\""_s;
        QTest::newRow("sysctl of a sandbox")
            << "runtime.journal"
            << "%1 cp1 containerd[5]: level=error msg=\"RunPodSandbox for ab failed, error\" error=\"error "
               "during container init: write /proc/sys/net/ipv4/tcp_syncookies\" value=\"%2\"";
        QTest::newRow("raw line break, containerd")
            << "runtime.journal"
            << "%1 cp1 containerd[5]: level=error msg=\"PullImage a\n%1 cp1 containerd[5]: %2";
        QTest::newRow("log of a CNI plugin")
            << "runtime.journal"
            << "%1 cp1 containerd[5]: 2026-11-23 15:19:00.000 [ERROR][9] plugin.go 1: invalid IP: %2";
        QTest::newRow("raw line break, API server") << "apiserver.log"
                                                    << "2026-11-23T15:19:50.120001Z stderr F E1123 "
                                                       "15:19:50.120000       1 a.go:1] Deployment/shop/web\n"
                                                       "2026-11-23T15:19:50.120009Z stderr F %2 %1";
        QTest::newRow("command, containerd")
            << "runtime.journal"
            << "%1 cp1 containerd[5]: level=error msg=\"StartContainer for ab failed\" error=\"%2\"";
    }
    void tenantTextChangesNoClaimAboutTheCluster()
    {
        QFETCH(const QString, probe);
        QFETCH(const QString, format);
        QStringList files{inSources("tests/data/base/control-plane.case"),
                          inSources("tests/data/base/k3s.case"),
                          inSources("plugins/apiserver/causes/webhook-serving-cert-expired/sick.case"),
                          inSources("plugins/kubeproxy/causes/ipvs-modules-missing/sick.case"),
                          inSources("plugins/kubelet/causes/join-address-has-no-apiserver/sick.case")};
        const QStringList sick = caseFiles(u"sick.case"_s);
        for (qsizetype i = 0; i < sick.size(); i += sick.size() / 15) {
            files << sick.at(i);
        }
        for (const QString &file : std::as_const(files)) {
            const Case target = readCaseFixture(file).value();
            const Diagnosis before =
                m_diagnostician->diagnose(withLines(target, probe, format, {u"hello"_s}));
            const Diagnosis after = m_diagnostician->diagnose(withLines(target, probe, format, m_evidence));
            QVERIFY2(clusterClaims(after) == clusterClaims(before),
                     qPrintable(file + u' ' + clusterClaims(after).join(u' ')));
            if (const CauseVerdict first = before.causes.value(0); !first.id.isEmpty() && !first.isOtherIssue
                && first.component != "workloads"_L1 && first.confidence != Confidence::Possible) {
                QCOMPARE(after.causes.first().id, first.id);
            }
        }
    }

    void podLogsInABundleKeepTheirProvenance_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<bool>("isTrusted");
        QTest::newRow("pods") << "var/log/pods/shop_kube-system_1/web/0.log" << false;
        QTest::newRow("containers") << "var/log/containers/web_shop_web-1.log" << false;
        QTest::newRow("Rancher") << "k3s/podlogs/shop-web" << false;
        QTest::newRow("kube-system") << "var/log/pods/kube-system_a_1/a/0.log" << true;
    }
    void podLogsInABundleKeepTheirProvenance()
    {
        QFETCH(const QString, file);
        QFETCH(const bool, isTrusted);
        const QTemporaryDir bundle;
        const QMap<QString, QByteArray> files{
            {u"etc/hostname"_s, "cp1\n"},
            {file, "[ERROR DirAvailable--var-lib-etcd]: /var/lib/etcd is not empty\n"}};
        for (auto each = files.cbegin(); each != files.cend(); ++each) {
            QFile written(bundle.filePath(each.key()));
            QVERIFY(QDir().mkpath(QFileInfo(written).path()) && written.open(QIODevice::WriteOnly));
            written.write(*each);
        }
        const auto read = caseFromBundle(bundle.path(), m_plugins.knowledge().probes());
        QCOMPARE(!clusterClaims(m_diagnostician->diagnose(read.value())).isEmpty(), isTrusted);
    }
};

QTEST_GUILESS_MAIN(TestProvenance)

} // namespace tst_provenance

#include "tst_provenance.moc"
