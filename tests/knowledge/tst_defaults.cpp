// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What the engine makes of an edit on a node that has no baseline and no peers, on tests/data/defaults.case.

#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QTest>

namespace tst_defaults {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestDefaults : public QObject {
    Q_OBJECT

    enum Fixture { Healthy, Job, Pod, Rejected, Silent };

    /// The recorded node shows each manifest in the output of its component.
    static void addManifests(Case &checked)
    {
        Artifact all = *findBy(checked.artifacts, u"etcd.manifest"_s, &Artifact::probe);
        all.probe = u"static-pods.manifests"_s;
        all.output.clear();
        all.sections.clear();
        for (const Artifact &each : std::as_const(checked.artifacts)) {
            for (Section section : each.probe.endsWith(u".manifest") ? each.sections : QVector<Section>()) {
                const QByteArray text = each.output.mid(section.offset, section.length);
                section.offset = all.output.size();
                all.output += section.name.endsWith(u".yaml") ? text : QByteArray();
                all.sections += section.name.endsWith(u".yaml") ? QVector{section} : QVector<Section>();
            }
        }
        checked.put(all);
    }

    /// Replaces `from` in the file whose name ends with `name`, and returns its path.
    static QString edit(Case &checked, const QString &name, const QByteArray &from, const QByteArray &to)
    {
        QString path;
        for (Artifact &artifact : checked.artifacts) {
            const QByteArray heading = artifact.output.mid(2, artifact.output.indexOf('\n') - 2);
            if (artifact.sections.isEmpty() && heading.endsWith(name.toUtf8())) {
                artifact.output.replace(from, to);
                return QString::fromUtf8(heading);
            }
            qsizetype growth = 0;
            for (Section &section : artifact.sections) {
                section.offset += growth;
                const qsizetype at = artifact.output.indexOf(from, section.offset);
                if (section.name.endsWith(name) && at >= 0 && at < section.offset + section.length) {
                    artifact.output.replace(at, from.size(), to);
                    section.length += growth = to.size() - from.size();
                    path = section.name;
                }
            }
        }
        return path;
    }

    Diagnosis diagnose(int fixture, const QString &name, const QByteArray &from, const QByteArray &to,
                       const QByteArray &time = "2026-12-25T18:53:13Z") const
    {
        Case checked = m_fixtures.at(fixture).inspected;
        addManifests(checked);
        Artifact times = *findBy(checked.artifacts, u"kubelet.unit-files"_s, &Artifact::probe);
        times.probe = u"host.changes"_s;
        times.output = time + " changed " + edit(checked, name, from, to).toUtf8() + '\n';
        checked.put(times);
        return DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(checked);
    }

    PluginHost m_plugins;
    QVector<test::CheckFixture> m_fixtures;

private slots:
    void initTestCase()
    {
        QVERIFY(m_plugins.load({}, {}));
        m_fixtures = test::readCheckFixtures(inSources("tests/data/defaults.case")).value();
    }

    void namesTheSettingAndRevertsOnlyASafeOne_data()
    {
        QTest::addColumn<int>("fixture");
        QTest::addColumn<QString>("file");
        QTest::addColumn<QByteArray>("from");
        QTest::addColumn<QByteArray>("to");
        QTest::addColumn<QString>("named");
        QTest::addColumn<bool>("isOffered");
        const auto row = [](Fixture fixture, const char *file, const QByteArray &from, const QByteArray &to,
                            const char *named) -> QTestData & {
            return QTest::addRow("%s %s %s", file, named, to.constData())
                << int(fixture) << QString::fromUtf8(file) << from << to << QString::fromUtf8(named);
        };
        const auto flag = [&](Fixture fixture, const char *file, const QByteArray &added) -> QTestData & {
            return row(fixture, file, "    - --", "    - " + added + "\n    - --",
                       added.left(added.indexOf('=')));
        };
        flag(Job, "apiserver.yaml", "--goaway-chance=0.02") << true;
        flag(Job, "apiserver.yaml", "--tls-min-version=VersionTLS13") << false;
        flag(Job, "apiserver.yaml", "--audit-policy-file=/etc/a") << false;
        flag(Job, "apiserver.yaml", "--athorization-mode=RBAC") << false;
        flag(Job, "apiserver.yaml", "--goaway-chance=0.02\n    - --watch-cache=false") << false;
        flag(Job, "apiserver.yaml", "--encryption-provider-config=/etc/k") << false;
        flag(Job, "manager.yaml", "--kube-api-qps=0.001") << true;
        flag(Job, "etcd.yaml", "--max-request-bytes=512") << true;
        flag(Pod, "scheduler.yaml", "--scheduler-name=batch") << true;
        row(Job, "apiserver.yaml", "=Node,RBAC", "=RBAC", "--authorization-mode") << false;
        row(Job, "apiserver.yaml", "=10.96.0.0/12", "=10.0.0.0/24", "--service-cluster-ip-range") << false;
        row(Job, "apiserver.yaml", "=X-Remote-Group", "=G", "--requestheader-group-headers") << false;
        row(Job, "manager.yaml", "=*,", "=*,-job,", "--controllers") << false;
        row(Job, "apiserver.yaml", "privileged=true", "privileged=false", "--allow-privileged") << false;
        row(Job, "apiserver.yaml", "port=6443", "port=8443", "--secure-port") << true;
        row(Job, "apiserver.yaml", "    - --secure-port=6443\n", "", "--secure-port") << true;
        row(Silent, "90-local.conf", "Environment", "TasksMax=6\nEnvironment", "Service.TasksMax") << true;
        row(Silent, "90-local.conf", "Environment", "BindPaths=/data:/var/lib/kubelet\nEnvironment",
            "Service.BindPaths")
            << false;
        row(Job, "etcd.yaml", "count=10000", "count=1", "--snapshot-count") << false;
        row(Pod, "scheduler.yaml", " --kubeconfig=/etc/kubernetes/scheduler",
            " --kubeconfig=/etc/kubernetes/staging", "--kubeconfig")
            << false;
        row(Rejected, "apiserver.yaml", "apiserver-kubelet-client.crt", "front-proxy-client.crt",
            "--kubelet-client-certificate")
            << false;
        row(Rejected, "apiserver.yaml",
            "    - --kubelet-client-certificate=/etc/kubernetes/pki/apiserver-kubelet-client.crt\n", "",
            "--kubelet-client-certificate")
            << false;
        row(Rejected, "kubelet/config.yaml", "pki/ca.crt", "other-ca/ca.crt",
            "authentication.x509.clientCAFile")
            << false;
        row(Rejected, "kubelet/config.yaml", "kind:", "address: 127.0.0.1\nkind:", "address") << false;
        row(Rejected, "50-local.conf", "Limit", "PrivateMounts=yes\nLimit", "Service.PrivateMounts") << false;
        row(Silent, "90-local.conf", "Environment", "PrivateNetwork=yes\nEnvironment",
            "Service.PrivateNetwork")
            << false;
    }

    void namesTheSettingAndRevertsOnlyASafeOne()
    {
        QFETCH(const int, fixture);
        QFETCH(const QString, file);
        QFETCH(const QByteArray, from);
        QFETCH(const QByteArray, to);
        const CauseVerdict cause = diagnose(fixture, file, from, to).causes.value(0);
        QTEST(cause.fault.object.name, "named");
        QCOMPARE(cause.confidence, Confidence::Likely);
        QVERIFY(!cause.proof.isEmpty() && !cause.explains.isEmpty());
        QTEST(!cause.fixes.value(0).reverts.isEmpty(), "isOffered");
    }

    void aDifferenceIsNoCauseWithoutAFailureOrInAnOldFile()
    {
        const auto causesOf = [&](Fixture fixture, const QByteArray &time) {
            return diagnose(fixture, u"manager.yaml"_s, "=*,", "=*,-job,", time).causes.size();
        };
        QCOMPARE(causesOf(Job, "2026-12-25T18:53:13Z"), 1);
        QCOMPARE(causesOf(Healthy, "2026-12-25T18:53:13Z"), 0);
        QCOMPARE(causesOf(Job, "2026-12-21T18:53:13Z"), 0);
    }

    void theAgeOfAFileAloneIsNoCause()
    {
        for (const char *file : {"apiserver.yaml", "manager.yaml", "scheduler.yaml", "etcd.yaml"}) {
            const Diagnosis diagnosis = diagnose(Job, QLatin1String(file), "kind", "kind");
            QCOMPARE(diagnosis.stateChanges.all.size(), 1);
            QCOMPARE(diagnosis.stateChanges.all.first().reference, ChangeReference::Timestamp);
            QVERIFY(diagnosis.causes.isEmpty());
        }
    }
};

QTEST_GUILESS_MAIN(TestDefaults)

} // namespace tst_defaults

#include "tst_defaults.moc"
