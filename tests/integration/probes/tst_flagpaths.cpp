// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The probes look for the files of a control plane pod where its volumes put them on the node.

#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "pluginhost/pluginhost.h"
#include "scriptrun.h"
#include "support/casefixture.h"
#include "support/fakenode.h"
#include "support/sourcetree.h"

#include <QTest>

namespace tst_flagpaths {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

QByteArray manifest(const QByteArray &name, const QByteArray &flag, const QByteArray &mounts,
                    const QByteArray &volumes)
{
    return "\n=== file /etc/kubernetes/manifests/" + name
        + ".yaml\napiVersion: v1\nkind: Pod\nmetadata:\n  name: " + name
        + "\nspec:\n  containers:\n  - command:\n    - " + name + "\n    - " + flag
        + "\n    image: registry.k8s.io/" + name + ":v1.34.1\n    name: " + name
        + "\n    volumeMounts:" + mounts + "\n  hostNetwork: true\n  volumes:" + volumes + "\nstatus: {}\n";
}

const QByteArray kMount = "\n    - mountPath: /etc/inside\n      name: a";
const QByteArray kVolume =
    "\n  - hostPath:\n      path: /srv/outside\n      type: DirectoryOrCreate\n    name: a";

} // namespace

class TestFlagPaths : public QObject {
    Q_OBJECT

    Artifact answer(const test::FakeNode &node, const QString &id) const
    {
        ShellSetup setup = plainShell();
        setup.environment = node.environment();
        Probe asked = *m_plugins.knowledge().probe(id);
        asked.privilege = RequiredPrivilege::Any;
        asked.seconds = 60;
        return collect(setup, {{asked}}, ScriptLimits(), m_plugins.knowledge().distributions())
            .artifacts.value(id);
    }

    PluginHost m_plugins;

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {}).has_value()); }

    void aFileIsLookedUpOnTheHost_data()
    {
        QTest::addColumn<QByteArray>("mounts");
        QTest::addColumn<QByteArray>("volumes");
        QTest::addColumn<QByteArray>("onHost");
        const auto row = [](const char *name, const QByteArray &mounts, const QByteArray &volumes,
                            const QByteArray &onHost) { QTest::newRow(name) << mounts << volumes << onHost; };
        row("another directory", kMount, kVolume, "/srv/outside/tls/ca.crt");
        row("a subPath", kMount + "\n      subPath: cp1", kVolume, "/srv/outside/cp1/tls/ca.crt");
        row("a file", "\n    - name: a\n      mountPath: \"/etc/inside/tls/ca.crt\" # the CA",
            "\n    - name: a\n      hostPath:\n        type: File\n        path: '/srv/my ca.pem'",
            "/srv/my ca.pem");
        row("a mount within another", "\n    - mountPath: /etc/inside/tls/\n      name: b" + kMount,
            kVolume + "\n  - hostPath:\n      path: /opt/tls/\n    name: b", "/opt/tls/ca.crt");
        row("beside a mount with a longer name", kMount + "\n    - mountPath: /etc/inside/t\n      name: b",
            kVolume + "\n  - hostPath:\n      path: /opt\n    name: b", "/srv/outside/tls/ca.crt");
        row("flow style", " [{name: b, mountPath: /x}, {name: a, mountPath: /etc/inside}]",
            "\n  - {name: b, emptyDir: {}}\n  - {hostPath: {path: /srv/outside}, name: a}",
            "/srv/outside/tls/ca.crt");
    }

    void aFileIsLookedUpOnTheHost()
    {
        QFETCH(const QByteArray, mounts);
        QFETCH(const QByteArray, volumes);
        QFETCH(const QByteArray, onHost);
        const QByteArrayList components{"etcd", "kube-apiserver", "kube-controller-manager",
                                        "kube-scheduler"};
        QByteArray files;
        for (const QByteArray &each : components) {
            files += manifest(each, "--client-ca-file=/etc/inside/tls/ca.crt", mounts, volumes);
        }
        test::FakeNode node;
        QVERIFY(node.make(files));
        for (const QByteArray &state : QByteArrayList{"absent", "present"}) {
            // The node's file at the container's path is a different one.
            QVERIFY(node.putFile(state == "absent" ? u"/etc/inside/tls/ca.crt"_s : QString::fromUtf8(onHost),
                                 "x"));
            const QByteArray named = answer(node, u"static-pods.named"_s).output;
            for (const QByteArray &each : components) {
                QVERIFY2(named.contains("file " + state + ' ' + each + ' ' + onHost + '\n'),
                         named.constData());
            }
            QCOMPARE(answer(node, u"apiserver.manifest"_s).section(u"named-files"_s),
                     state + ' ' + onHost + '\n');
        }
    }

    void aFileOutsideTheHostIsNotMissing_data()
    {
        QTest::addColumn<QByteArray>("mounts");
        QTest::addColumn<QByteArray>("volumes");
        QTest::newRow("in the image") << QByteArray(" []") << QByteArray(" []");
        QTest::newRow("in an emptyDir") << kMount << QByteArray("\n  - name: a\n    emptyDir: {}");
        QTest::newRow("at a computed subPath")
            << QByteArray(kMount + "\n      subPathExpr: $(NODE)") << kVolume;
    }

    void aFileOutsideTheHostIsNotMissing()
    {
        QFETCH(const QByteArray, mounts);
        QFETCH(const QByteArray, volumes);
        test::FakeNode node;
        QVERIFY(
            node.make(manifest("kube-apiserver", "--client-ca-file=/etc/inside/ca.crt", mounts, volumes)));
        Case checked = test::readCheckFixtures(inSources("tests/data/changes.case"))->first().inspected;
        for (const QString &probe : {u"static-pods.named"_s, u"apiserver.manifest"_s}) {
            Artifact output = answer(node, probe);
            QVERIFY2(output.output.contains(" /etc/inside/ca.crt\n"), output.output.constData());
            output.node = checked.nodes.first().node.id;
            checked.put(output);
        }
        const Diagnosis diagnosis =
            DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(checked);
        for (const QString &check : {u"apiserver.files"_s, u"apiserver.mounts"_s}) {
            QCOMPARE(findBy(diagnosis.findings, check, &Finding::id)->health, Health::Healthy);
        }
        QVERIFY(!findBy(diagnosis.facts, u"static-pods.absent-file"_s, &Fact::key));
        QVERIFY(diagnosis.overall != Overall::Failures);
    }

    void etcdIsFoundThroughItsVolumes()
    {
        test::FakeNode node;
        QVERIFY(node.make(manifest("etcd",
                                   "--data-dir=/etc/inside/data\n    - --cert-file=/etc/inside/server.crt",
                                   kMount, kVolume)));
        QVERIFY(node.putFile(u"/srv/outside/data/member/snap/db"_s, "x"));
        QVERIFY(node.putProgram(u"etcdctl"_s, "echo \"$@\""));
        const QByteArray data = answer(node, u"etcd.manifest"_s).output;
        QVERIFY2(data.contains("present /srv/outside/data/member\n"), data.constData());
        const QByteArray status = answer(node, u"etcd.status"_s).output;
        QVERIFY2(status.contains("/srv/outside/server.crt "), status.constData());
    }
};

QTEST_GUILESS_MAIN(TestFlagPaths)

} // namespace tst_flagpaths

#include "tst_flagpaths.moc"
