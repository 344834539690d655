// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests probes on files that are valid but easily misparsed.

#include "pluginhost/pluginhost.h"
#include "scriptrun.h"
#include "support/fakenode.h"

#include <QFileInfo>
#include <QTest>

#include <unistd.h>

namespace tst_probeoutputs {

using namespace gordian;

class TestProbeOutputs : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {}).has_value()); }
    void calicoPolicyIsNotABinary();
    void countsNoTenantTextAsANetworkError();
    void stripsPasswordFromUrl();
    void skipsUnusedCertificates();
    void aFlagIsReadInEveryForm_data();
    void aFlagIsReadInEveryForm();
    void distinguishesDockerAndK3sContainerd();
    void containerdWithoutAFileHasItsDefaults();
    void findsTheCopyOfAManifestThatRuns();
    void anUntrackedShimCountsOnlyWithAContainer();
    void asksTheRunningKubeletForItsHealth_data();
    void asksTheRunningKubeletForItsHealth();
    void crictlTellsWhyAContainerExited();
    void crictlKeepsAnAppliedPodSpecOnTheNode();
    void crictlReportsTheMembersOfADegradedEtcd();
    void firewalldOpensThePortsOfIncludedServices();
    void unreadableEtcdDataIsNotAbsent();
    void readsUpgradesFromTheLogOfDnf();
    void keepsOnlyKnownKernelParameters();

private:
    QByteArray answer(const test::FakeNode &node, const char *id, ShellSetup setup = plainShell()) const
    {
        const Probe *asked = m_plugins.knowledge().probe(QLatin1String(id));
        setup.environment = node.environment();
        return asked
            ? collect(setup, {{*asked}}, ScriptLimits(), m_plugins.knowledge().distributions())[id].output
            : QByteArray();
    }

    PluginHost m_plugins;
};

void TestProbeOutputs::calicoPolicyIsNotABinary()
{
    // As Calico's installer writes it: https://docs.tigera.io/calico/latest/reference/configure-cni-plugins
    test::FakeNode node;
    QVERIFY(node.make("\n=== file /etc/cni/net.d/10-calico.conflist\n"
                      "{\"name\": \"k8s-pod-network\", \"cniVersion\": \"0.3.1\", \"plugins\": [\n"
                      "  {\"type\": \"calico\", \"ipam\": {\"type\": \"calico-ipam\"},\n"
                      "   \"policy\": {\n      \"type\": \"k8s\"\n    }},\n"
                      "  {\"type\": \"portmap\", \"capabilities\": {\"portMappings\": true}}\n]}\n"));
    for (const char *program : {"calico", "calico-ipam", "portmap", "loopback"}) {
        const QString path = QStringLiteral("/opt/cni/bin/") + QLatin1String(program);
        QVERIFY(node.putFile(path, "x"));
        QVERIFY(QFile::setPermissions(node.root() + path, QFile::ReadOwner | QFile::ExeOwner));
    }
    const QByteArray said = answer(node, "cni.binaries");
    QVERIFY2(said.contains("main calico\n") && said.contains("found portmap"), said.constData());
    QVERIFY2(!said.contains("nowhere"), said.constData());
}

void TestProbeOutputs::readsUpgradesFromTheLogOfDnf()
{
    test::FakeNode node;
    QVERIFY(node.make("\n=== file /var/log/dnf.rpm.log\n"
                      "2026-05-01T09:12:30+0200 SUBDEBUG Upgrade: containerd.io-2.1.5-1.el9.x86_64\n"
                      "2026-05-01T09:12:31+0200 SUBDEBUG Upgrade: runc-4:1.2.4-1.el9.x86_64\n"
                      "2026-05-01T09:12:32+0200 SUBDEBUG Upgrade: vim-2:9.1-2.el9.x86_64\n"
                      "2026-05-01T09:12:40+0200 SUBDEBUG Upgraded: containerd.io-1.7.27-3.1.el9.x86_64\n"
                      "2026-05-01T09:12:41+0200 SUBDEBUG Upgraded: runc-4:1.1.12-4.el9.x86_64\n"
                      "2026-05-01T09:12:42+0200 SUBDEBUG Upgraded: vim-2:9.0-1.el9.x86_64\n")
            && node.putProgram(QStringLiteral("rpm"), ":"));
    QByteArrayList said = answer(node, "host.packages").split('\n');
    said.removeIf([](const QByteArray &line) { return !line.startsWith("upgraded "); });
    QCOMPARE(said,
             QByteArrayList({"upgraded containerd.io 2026-05-01T07:12:40Z 1.7.27-3.1.el9 2.1.5-1.el9",
                             "upgraded runc 2026-05-01T07:12:41Z 1.1.12-4.el9 1.2.4-1.el9"}));
}

void TestProbeOutputs::keepsOnlyKnownKernelParameters()
{
    test::FakeNode node;
    QVERIFY(node.make("\n=== file /proc/cmdline\nro ipv6.disable=1 ds=nocloud;s=PLANTED\n")
            && node.putProgram(QStringLiteral("journalctl"),
                               "echo 'Linux version 6.1.0-18-amd64 (gcc-12) #1 SMP'; "
                               "echo 'Command line: ro selinux=0 ds=PLANTED'; "
                               "echo 'Kernel command line: ro selinux=0 ds=PLANTED'"));
    QByteArrayList said = answer(node, "host.boots").trimmed().split('\n');
    said.removeIf([](const QByteArray &line) { return line.endsWith(" default"); });
    QCOMPARE(said, QByteArrayList({"boot ipv6.disable 1", "boot Linux 6.1.0-18-amd64", "boot selinux 0"}));
}

void TestProbeOutputs::countsNoTenantTextAsANetworkError()
{
    test::FakeNode node;
    QVERIFY(node.make({}) && node.putProgram(QStringLiteral("journalctl"), R"(cat <<'END'
09:00:01 cp1 kubelet[7]: E0105 09:00:01.0 7 kubelet.go:3] "Container runtime network not ready" networkReady="cni plugin not initialized"
09:00:02 cp1 kubelet[7]: E0105 09:00:02.0 7 log.go:32] "RunPodSandbox from runtime service failed" err="no profile: cni plugin not initialized"
09:00:03 cp1 kubelet[7]: E0105 09:00:03.0 7 log.go:32] "RunPodSandbox from runtime service failed" err="failed to find plugin"
END)"));
    const QByteArray said = answer(node, "cni.errors");
    QVERIFY2(said.startsWith("not-ready 1\nprogram-missing 1\n"), said.constData());
}

void TestProbeOutputs::stripsPasswordFromUrl()
{
    test::FakeNode node;
    QVERIFY(node.make("\n=== file /etc/kubernetes/kubelet.conf\napiVersion: v1\nclusters:\n- cluster:\n"
                      "    server: https://admin:S3cr3t@10.0.0.11:6443\n"));
    const QByteArray said = answer(node, "certificates.files");
    QVERIFY2(said.contains("api-host 10.0.0.11\n"), said.constData());
}

void TestProbeOutputs::skipsUnusedCertificates()
{
    test::FakeNode node;
    QVERIFY(node.make("\n=== file /etc/kubernetes/manifests/kube-apiserver.yaml\n"
                      "    - --oidc-ca-file=/etc/kubernetes/pki/oidc.crt\n"));
    for (const char *name : {"ca", "oidc", "apiserver-old"}) {
        QVERIFY(node.putFile(QStringLiteral("/etc/kubernetes/pki/%1.crt").arg(QLatin1String(name)),
                             "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"));
    }
    QCOMPARE(answer(node, "certificates.files").count("BEGIN CERTIFICATE"), 2);
}

void TestProbeOutputs::aFlagIsReadInEveryForm_data()
{
    QTest::addColumn<QByteArray>("file");
    QTest::newRow("with an equals sign") << QByteArray("KUBELET_EXTRA_ARGS=\"--v=2 --node-ip=10.0.0.7\"");
    QTest::newRow("with a space") << QByteArray("KUBELET_EXTRA_ARGS=\"--node-ip 10.0.0.7 --v=2\"");
    QTest::newRow("without quotes") << QByteArray("KUBELET_EXTRA_ARGS=--node-ip=10.0.0.7");
    QTest::newRow("not in a comment")
        << QByteArray("KUBELET_EXTRA_ARGS=--node-ip=10.0.0.7\n# --node-ip=10.0.0.9");
}

void TestProbeOutputs::aFlagIsReadInEveryForm()
{
    QFETCH(QByteArray, file);
    test::FakeNode node;
    QVERIFY(node.make("\n=== file /etc/default/kubelet\n" + file + '\n'));
    const QByteArray said = answer(node, "cni.state");
    QVERIFY2(said.contains("node-address 10.0.0.7\n"), said.constData());
}

void TestProbeOutputs::containerdWithoutAFileHasItsDefaults()
{
    test::FakeNode node;
    // As containerd 1.6.20 does.
    QVERIFY(node.make({})
            && node.putProgram(QStringLiteral("containerd"),
                               "case $2 in default) echo 'SystemdCgroup = false' ;; "
                               "*) echo 'containerd: failed to load TOML' >&2; exit 1 ;; esac"));
    QCOMPARE(answer(node, "runtime.config"), "SystemdCgroup = false\n");
    QVERIFY(node.putFile(QStringLiteral("/etc/containerd/config.toml"), "[not TOML\n"));
    QCOMPARE(answer(node, "runtime.config"), "");
}

void TestProbeOutputs::findsTheCopyOfAManifestThatRuns()
{
    const auto withProcess = [this](const QByteArray &flags) {
        const QByteArray file = "\n=== file /etc/kubernetes/manifests/kube-apiserver.yaml";
        test::FakeNode node;
        return node.make(file + "\n  - kube-apiserver\n  - --v=2\n  - \"--new=secret\"" + file
                         + ".bak\n  - kube-apiserver\n  - --v=2\n=== process kube-apiserver\nkube-apiserver\n"
                         + flags)
            ? answer(node, "static-pods.overridden")
            : QByteArray("no node");
    };
    QCOMPARE(withProcess("--v=2\n"), "kube-apiserver runs without --new\n");
    QCOMPARE(withProcess("--v=2\n--new=secret\n"), "");
    QCOMPARE(withProcess("--v=1\n"), ""); // the kubelet has yet to restart it
}

void TestProbeOutputs::distinguishesDockerAndK3sContainerd()
{
    test::FakeNode node;
    QVERIFY(node.make("\n=== file /etc/containerd/config.toml\ndisabled_plugins = [\"cri\"]\n"
                      "=== file /var/lib/rancher/k3s/data/current/bin/runc\n\n"
                      "=== file /var/lib/rancher/k3s/agent/etc/containerd/config.toml\nversion = 2\n"
                      "=== file /var/lib/rancher/k3s/agent/etc/containerd/config.toml.tmpl\nversion = 2\n"));
    const QByteArray said = answer(node, "runtime.config-file");
    QVERIFY2(said.contains("version = 2") && !said.contains("disabled_plugins"), said.constData());
}

void TestProbeOutputs::anUntrackedShimCountsOnlyWithAContainer()
{
    QByteArray description =
        "\n=== file /run/containerd/io.containerd.runtime.v2.task/k8s.io/aa/init.pid\n201\n";
    for (const char *id : {"aa", "bb", "cc"}) { // processes 101 to 103
        description +=
            "=== process containerd-shim-runc-v2\n-id\n" + QByteArray(id) + "\n-address\n/run/c.sock\n";
    }
    test::FakeNode node;
    QVERIFY(node.make(description
                      + "=== file /proc/201/stat\n201 (pause) S 101 201\n"
                        "=== file /proc/202/stat\n202 (pause) S 102 202\n"
                        "=== file /proc/203/stat\n203 (a) b) S 102 203\n"));
    const QByteArray said = answer(node, "host.processes");
    QVERIFY2(said.contains("shims 3 left-over 1\n"), said.constData());
}

void TestProbeOutputs::asksTheRunningKubeletForItsHealth_data()
{
    QTest::addColumn<QByteArray>("savedPort");
    QTest::addColumn<QByteArray>("listener");
    QTest::addColumn<QByteArray>("expected");
    const auto row = [](const char *name, QByteArray savedPort, QByteArray listener, QByteArray expected) {
        QTest::newRow(name) << savedPort << listener << expected;
    };
    const QByteArray kubelet = " *:* users:((\"kubelet\",pid=101,fd=9))";
    row("edited since the start", "10300", "127.0.0.1:10400" + kubelet, "ok");
    row("set by a flag, on all addresses", "10248", "*:10400" + kubelet, "ok");
    row("disabled", "0", "*:10250" + kubelet, "");
    row("disabled, and the kubelet has not started", "0", "", "refused");
    row("another process responds", "10300", "*:10400 *:* users:((\"nginx\",pid=1010,fd=9))", "refused");
}

void TestProbeOutputs::asksTheRunningKubeletForItsHealth()
{
    QFETCH(QByteArray, savedPort);
    QFETCH(QByteArray, listener);
    QFETCH(QByteArray, expected);
    test::FakeNode node;
    QVERIFY(node.make("\n=== file /var/lib/kubelet/config.yaml\nhealthzPort: " + savedPort
                      + "\n=== process kubelet\n/usr/bin/kubelet\n=== program ss\ntcp LISTEN 0 4096 "
                      + listener + '\n'));
    QVERIFY(node.putProgram(QStringLiteral("curl"),
                            "case $* in *127.0.0.1:10400/*) echo ok ;; *) echo refused; exit 7 ;; esac"));
    QCOMPARE(answer(node, "kubelet.healthz").trimmed(), expected);
}

void TestProbeOutputs::crictlTellsWhyAContainerExited()
{
    test::FakeNode node;
    QVERIFY(node.make({}) && node.putRecordedProgram(QStringLiteral("crictl")));
    const QByteArray output = answer(node, "runtime.exited");
    QVERIFY2(output.contains(R"("exitCode": 3)") && output.contains(R"("reason": "Error")"),
             output.constData());
}

void TestProbeOutputs::crictlKeepsAnAppliedPodSpecOnTheNode()
{
    test::FakeNode node;
    QVERIFY(node.make({}) && node.putRecordedProgram(QStringLiteral("crictl")));
    const QByteArray output = answer(node, "runtime.sandboxes");
    QVERIFY2(output.contains("SANDBOX_READY") && !output.contains("apiVersion"), output.constData());
}

void TestProbeOutputs::crictlReportsTheMembersOfADegradedEtcd()
{
    test::FakeNode node;
    QVERIFY(node.make("\n=== file /etc/kubernetes/manifests/etcd.yaml\nkind: Pod\n"));
    QVERIFY(node.putRecordedProgram(QStringLiteral("crictl")));
    QCOMPARE(answer(node, "etcd.status").count(R"("Endpoint":)"), 2);
}

void TestProbeOutputs::firewalldOpensThePortsOfIncludedServices()
{
    test::FakeNode node;
    QVERIFY(node.make("\n=== program systemctl\nactive\n"));
    QVERIFY(node.putRecordedProgram(QStringLiteral("firewall-cmd")));
    QCOMPARE(answer(node, "firewall.zone"),
             "zone public target default\nzone-port 6443 open public\nzone-port 10250 closed public\n"
             "zone-port 2379 open public\nzone-port 2380 open public\n");
}

void TestProbeOutputs::unreadableEtcdDataIsNotAbsent()
{
    test::FakeNode node;
    QVERIFY(node.make("\n=== file /var/lib/etcd/member/snap/db\nx\n"));
    ShellSetup setup = plainShell();
    if (::geteuid() == 0) {
        setup.arguments = QStringList{QStringLiteral("--reuid=65534"), setup.program} + setup.arguments;
        setup.program = QStringLiteral("/usr/bin/setpriv");
    }
    for (const QString &path : {node.root(), QFileInfo(node.root()).path()}) {
        QVERIFY(QFile::setPermissions(path, QFile::permissions(path) | QFile::ExeGroup));
    }
    const QString data = node.root() + QStringLiteral("/var/lib/etcd");
    QVERIFY(QFile::setPermissions(data, {}));
    const QByteArray output = answer(node, "etcd.manifest", setup);
    QVERIFY(QFile::setPermissions(data, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
    QVERIFY2(output.contains("absent /etc/etcd.env") && !output.contains("/member"), output.constData());
}

QTEST_GUILESS_MAIN(TestProbeOutputs)

} // namespace tst_probeoutputs

#include "tst_probeoutputs.moc"
