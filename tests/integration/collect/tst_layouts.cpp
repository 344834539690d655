// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The role, the unit and the paths of a distribution come from the node's units and settings, not from the
// directories that happen to exist.

#include "pluginhost/pluginhost.h"
#include "scriptrun.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_layouts {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

const char kHelpers[] = R"sh(set -e; cd "$0"; mkdir bin
put() { mkdir -p "$(dirname "$1")"; printf "$2" >"$1"; }
put bin/systemctl '#!/bin/sh
for u; do case $u in *.service) echo "Id=$u"
  cat "$GORDIAN_ROOT/$u" 2>/dev/null || echo ActiveState=inactive; echo ;; esac; done\n'
chmod 755 bin/systemctl
state() { echo "ActiveState=$2" >"$1.service"; }
k3s=var/lib/rancher/k3s rke2=var/lib/rancher/rke2 units=etc/systemd/system
)sh";

} // namespace

class TestLayouts : public QObject {
    Q_OBJECT

private slots:
    void theNodeIsAsked_data()
    {
        QTest::addColumn<QString>("setup");
        QTest::addColumn<QString>("distribution");
        QTest::addColumn<QString>("asked");
        QTest::addColumn<QString>("expected");
        const QString unit = u"{unit.kubelet}"_s;
        const QString both = u"mkdir -p $rke2/server/tls $rke2/agent; "_s;
        QTest::newRow("an agent that was a server")
            << both + u"state rke2-agent active"_s << "rke2-agent" << unit << "rke2-agent";
        QTest::newRow("a server that fails beside an agent")
            << both + u"state rke2-agent active; state rke2-server failed"_s << "rke2" << unit
            << "rke2-server";
        QTest::newRow("no unit is in use") << both << "rke2" << unit << "rke2-server";
        QTest::newRow("a renamed agent")
            << R"(mkdir -p $k3s/agent; put $units/edge.service 'ExecStart=/usr/local/bin/k3s \\\n  agent \\\n\n'
                  state edge active)"
            << "k3s-agent" << unit << "edge";
        QTest::newRow("a unit of another program")
            << "mkdir -p $k3s/agent; put $units/edge.service 'ExecStart=/bin/edge agent'; state edge active"
            << "k3s-agent" << unit << "k3s-agent";
        const QString cni = u"{path.cni-config} {path.cni-programs}"_s;
        const QString config = u"put $k3s/agent/etc/containerd/config.toml "_s;
        QTest::newRow("k3s without its Flannel")
            << config + u"'version = 3'"_s << "k3s-agent" << cni << "/etc/cni/net.d /opt/cni/bin";
        QTest::newRow("k3s with its Flannel")
            << config + u"'  bin_dirs = []\\n  conf_dir = \"/a\"'"_s << "k3s-agent" << cni
            << "/var/lib/rancher/k3s/agent/etc/cni/net.d /var/lib/rancher/k3s/data/current/bin";
        const QString k0s = u"put var/lib/k0s/kubelet.conf ''; mkdir var/lib/kubelet; "_s;
        QTest::newRow("k0s with the usual kubelet directory") << k0s << "k0s-worker"
                                                              << "{path.kubelet}"
                                                              << "/var/lib/kubelet";
        QTest::newRow("k0s with a kubelet directory of its own")
            << k0s + u"put $units/k0sworker.service 'ExecStart=/bin/k0s worker --kubelet-root-dir=/data/k'"_s
            << "k0s-worker"
            << "{path.kubelet}"
            << "/data/k";
    }
    void theNodeIsAsked()
    {
        QFETCH(const QString, setup);
        QFETCH(const QString, asked);
        QFETCH(const QString, expected);
        const QTemporaryDir root;
        QCOMPARE(QProcess::execute(u"sh"_s, {u"-c"_s, QLatin1String(kHelpers) + setup, root.path()}), 0);
        ShellSetup node = plainShell();
        node.environment.insert(u"GORDIAN_ROOT"_s, root.path());
        node.environment.insert(u"PATH"_s, root.filePath(u"bin"_s) + u":/usr/bin:/bin"_s);
        PluginHost plugins;
        QVERIFY(plugins.load({}, {}));
        const Run run =
            collect(node, {{probe(u"a"_s, u"echo "_s + asked)}}, {}, plugins.knowledge().distributions());
        QTEST(run.record.distribution, "distribution");
        QCOMPARE(QString::fromUtf8(run["a"].output).trimmed(), expected);
    }
};

QTEST_GUILESS_MAIN(TestLayouts)

} // namespace tst_layouts

#include "tst_layouts.moc"
