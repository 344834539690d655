// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Root executes nothing that another account can change: the collection script in real shells, with real file
// ownership.

#include "pluginhost/pluginhost.h"
#include "scriptrun.h"
#include "support/skip.h"

#include <QFile>
#include <QFileInfo>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <unistd.h>

namespace tst_executables {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestExecutables : public QObject {
    Q_OBJECT

private:
    /// Runs `script` in the test directory. `plant FILE` creates an executable that records when it runs.
    bool prepare(const QString &script) const
    {
        const QString helpers =
            uR"sh(set -e; umask 022; cd "$0"; chmod 755 .; mkdir -p bin home; chown 4711 home
plant() { printf '#!/bin/sh\necho "$0" >>"$RAN"\n' >"$1"; chmod 755 "$1"; }
)sh"_s;
        return QProcess::execute(u"sh"_s, {u"-c"_s, helpers + script, m_directory->path()}) == 0;
    }

    ShellSetup withPath(ShellSetup setup) const
    {
        setup.environment.insert(u"PATH"_s, path(u"bin"_s) + u":/usr/bin:/bin"_s);
        setup.environment.insert(u"RAN"_s, path(u"ran"_s));
        return setup;
    }

    /// A node on which the test's own directory, such as etc, lies over the system's.
    ShellSetup withOwn(const QString &directory) const
    {
        ShellSetup node = withPath({});
        node.program = u"/usr/bin/unshare"_s;
        node.arguments = {u"-m"_s,
                          u"sh"_s,
                          u"-c"_s,
                          u"mount -t overlay -o lowerdir=$0/$1:/$1 own /$1 && exec dash -s"_s,
                          m_directory->path(),
                          directory};
        return node;
    }

    QString path(const QString &name) const { return m_directory->filePath(name); }

    QByteArray ran() const
    {
        QFile file(path(u"ran"_s));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    std::optional<QTemporaryDir> m_directory;

private slots:
    void init()
    {
        if (geteuid() != 0) {
            SKIP_OR_FAIL("needs root to create files of another account");
        }
        m_directory.emplace();
    }

    void anUntrustedBinaryIsSkippedAndReported_data()
    {
        QTest::addColumn<QString>("setup");
        QTest::addColumn<QString>("reported");
        QTest::newRow("owner") << "chown 4711 bin/tool"
                               << "bin/tool";
        QTest::newRow("system account") << "chown 33 bin/tool"
                                        << "bin/tool";
        QTest::newRow("group") << "chgrp 4711 bin/tool; chmod g+w bin/tool"
                               << "bin/tool";
        QTest::newRow("system group") << "chgrp 1 bin/tool; chmod g+w bin/tool"
                                      << "bin/tool";
        QTest::newRow("sticky file") << "chmod 1777 bin/tool"
                                     << "bin/tool";
        QTest::newRow("not executable yet") << "chown 4711 bin/tool; chmod 644 bin/tool"
                                            << "bin/tool";
        QTest::newRow("directory") << "chown 4711 bin"
                                   << "bin";
        QTest::newRow("symlink") << "mv bin/tool home; ln -s ../home/tool bin"
                                 << "home";
        QTest::newRow("symlink chain") << "mv bin/tool home; ln -s home/tool a; ln -s $PWD/a bin/tool"
                                       << "home";
        QTest::newRow("dangling symlink") << "ln -sf $PWD/home/later bin/tool"
                                          << "home";
        QTest::newRow("symlink through a directory of another account")
            << "mv bin/tool real; ln -s ../real home/link; ln -s home/link a; ln -s ../a bin/tool"
            << "home";
        QTest::newRow("symlink to a sibling")
            << "mv bin/tool bin/real; chown 4711 bin/real; ln -s real bin/tool"
            << "bin/real";
        QTest::newRow("interpreter") << "cp /bin/sh home; sed -i \"1c#!$PWD/home/sh\" bin/tool"
                                     << "home";
        QTest::newRow("wrapper, by path") << "plant home/x; echo exec $PWD/home/x >>bin/tool"
                                          << "home";
        const QString real = u"plant bin/tool.real; chown 4711 bin/tool.real; "_s;
        QTest::newRow("no shebang") << real + u"echo exec tool.real >bin/tool"_s << "bin/tool.real";
        QTest::newRow("dirname") << real + u"echo '\"$(dirname \"$0\")/tool.real\"' >>bin/tool"_s
                                 << "bin/tool.real";
        QTest::newRow("own name") << real + u"echo '${0}.real' >>bin/tool"_s << "bin/tool.real";
        QTest::newRow("variable") << real + u"echo D=$PWD '; $D/bin/tool.real' >>bin/tool"_s
                                  << "bin/tool.real";
        const QString library = u"mkdir lib@1; plant lib@1/xy; chown 4711 lib@1/xy; echo >>bin/tool "_s;
        QTest::newRow("after a hash") << library + u"': $#;' $PWD/lib@1/xy"_s << "lib@1/xy";
        QTest::newRow("late line") << library + u"\"$(yes : | head -200);\" $PWD/lib@1/xy"_s << "lib@1/xy";
        QTest::newRow("pattern") << library + u"$PWD/lib@1/'*y'"_s << "lib@1/xy";
        QTest::newRow("extended PATH") << library + u"PATH=$PWD/lib@1 xy"_s << "lib@1/xy";
        QTest::newRow("nested source") << "plant home/x; echo . $PWD/home/x >rc; echo . $PWD/rc >>bin/tool"
                                       << "home";
        QTest::newRow("space in a path") << "mkdir 'a b'; echo \"'$PWD/a b/x'\" >>bin/tool"
                                         << "a b (ambiguous name)";
        QTest::newRow("too long") << "yes : | head -1000 >>bin/tool"
                                  << "bin/tool (> 1000 lines)";
        QTest::newRow("wrapper, by name") << "plant bin/xy; chown 4711 bin/xy; echo xy >>bin/tool"
                                          << "bin/xy";
    }
    void anUntrustedBinaryIsSkippedAndReported()
    {
        QFETCH(const QString, setup);
        QFETCH(const QString, reported);
        QVERIFY(prepare(u"plant bin/tool; "_s + setup));
        for (const QString &shell : {u"dash -s"_s, u"bash --posix -s"_s, u"busybox sh -s"_s}) {
            ShellSetup node = withPath({});
            node.arguments = shell.split(u' ');
            node.program = QStandardPaths::findExecutable(node.arguments.takeFirst());
            const Run run =
                collect(node, {{probe(u"uses"_s, u"tool"_s), probe(u"names"_s, u"echo tool"_s)}}, {});
            QCOMPARE(ran(), QByteArray());
            QCOMPARE(run["uses"].note, UntrustedPathNote);
            QCOMPARE(run["uses"].errors, path(reported).toUtf8());
            QCOMPARE(run["names"].output, QByteArray("tool\n"));
        }
    }

    void aCommandIsCheckedHoweverItIsCalled_data() { addShells(); }
    /// Each call runs the trusted program, and neither runs nor conceals the untrusted one beside it.
    void aCommandIsCheckedHoweverItIsCalled()
    {
        QVERIFY(prepare(u"plant bin/good; plant bin/evil; chown 4711 bin/evil"_s));
        const QStringList calls{u"quietly() { \"$@\" >/dev/null 2>&1 || :; }; quietly %1%2"_s,
                                u"a=%1; ${a}%2"_s,
                                u"a=%1; exec ${a}%2"_s,
                                u"a=%1; timeout 9 env A=1 nice ${a}%2 2>/dev/null; echo healthy"_s,
                                u"echo %1%2 | xargs -I @ env @"_s,
                                u"a=%1; find / -maxdepth 0 -exec ${a}%2 ';'"_s,
                                u"echo %1%2 | sh"_s,
                                u"awk 'BEGIN { system(\"%1\" \"%2\") }'"_s,
                                u"awk 'BEGIN { (\"%1\" \"%2\") | getline }'"_s,
                                u"a=%1; recall v ${a}%2; :"_s,
                                u"a=%1; recall v ${a}%2; true"_s,
                                u"a=%1; requires %3/${a}%2; %3/${a}%2"_s,
                                u"%3/%1%2"_s};
        const auto run = [&](const QString &head, const QString &tail) {
            QVector<Probe> probes;
            for (QString call : calls) {
                call.replace(u"%1"_s, head).replace(u"%2"_s, tail).replace(u"%3"_s, path(u"bin"_s));
                probes.append(probe(u"p%1"_s.arg(probes.size()), call));
            }
            probes.append(probe(u"last"_s, u"echo evil"_s));
            return collect(withPath(shellOfRow()), {probes});
        };
        Run refused = run(u"ev"_s, u"il"_s);
        QCOMPARE(ran(), QByteArray());
        QCOMPARE(refused.artifacts.take(u"last"_s).output, QByteArray("evil\n"));
        QCOMPARE(refused.artifacts.size(), calls.size());
        for (const Artifact &each : std::as_const(refused.artifacts)) {
            QVERIFY2(each.note == UntrustedPathNote && each.output.isEmpty(), qPrintable(each.command));
            QCOMPARE(each.errors, path(u"bin/evil"_s).toUtf8());
        }
        for (const Artifact &each : run(u"go"_s, u"od"_s).artifacts) {
            QVERIFY2(each.state == ArtifactState::Collected && each.exitCode == 0, qPrintable(each.command));
        }
        // In a shared shell, `recall` runs it once.
        QVERIFY(ran().count("/good\n") >= calls.size() - 1);
    }

    void aChildWithoutOurDescriptorsFindsNoUntrustedProgram()
    {
        QVERIFY(prepare(u"plant bin/evil; chown 4711 bin/evil"_s));
        const Run run =
            collect(withPath(plainShell()), {{probe(u"a"_s, u"sh -c 'exec 6<&-; evil; expr 1 + 1'"_s)}}, {});
        QCOMPARE(ran(), QByteArray());
        QCOMPARE(run["a"].output, QByteArray("2\n"));
    }

    void theSystemsDirectoriesAreCheckedToo_data()
    {
        QTest::addColumn<QString>("setup");
        QTest::addColumn<QString>("reported");
        QTest::newRow("owner") << "chown 4711 tool"
                               << "/usr/sbin/tool";
        QTest::newRow("wrapper") << "echo exec $0/home/x >>tool"
                                 << "/home";
        QTest::newRow("interpreter") << "cp /bin/sh own-sh; chown 4711 own-sh; yes '#' | head -9999 >>tool; "
                                        "sed -i '1c#!/usr/sbin/own-sh' tool"
                                     << "/usr/sbin/own-sh";
    }
    void theSystemsDirectoriesAreCheckedToo()
    {
        QFETCH(const QString, setup);
        QFETCH(const QString, reported);
        QVERIFY(prepare(u"mkdir -p usr/sbin; cd usr/sbin; plant tool; "_s + setup));
        const Run run = collect(
            withOwn(u"usr/sbin"_s),
            {{probe(u"a"_s, u"echo tool | sh"_s), probe(u"b"_s, u"timeout 9 chroot / echo b"_s)}}, {});
        QCOMPARE(ran(), QByteArray());
        QVERIFY2(run["a"].errors.endsWith(reported.toUtf8()), run["a"].errors.constData());
        QCOMPARE(run["b"].output, QByteArray("b\n"));
    }

    void aWrapperMayNameAnyProgramOfTheSystem()
    {
        QVERIFY(prepare(
            u"mkdir -p usr/sbin; plant bin/tool; echo ': /bin/$1 /usr/bin/$1 /sbin/$1' >>bin/tool"_s));
        const auto run = [&] {
            return collect(withOwn(u"usr/sbin"_s), {{probe(u"a"_s, u"tool"_s)}}, {})["a"];
        };
        QCOMPARE(run().state, ArtifactState::Collected);
        QCOMPARE(ran().count('\n'), 1);
        QVERIFY(prepare(u"plant usr/sbin/evil; chown 4711 usr/sbin/evil"_s));
        QCOMPARE(run().errors, QByteArray("/usr/sbin/evil"));
        QVERIFY(prepare(u"rm usr/sbin/evil; mkdir usr/sbin/own; chown 4711 usr/sbin/own"_s));
        QCOMPARE(run().errors, QByteArray("/usr/sbin/own"));
        QCOMPARE(ran().count('\n'), 1);
    }

    void withoutMountNamespacesNothingRuns()
    {
        QVERIFY(prepare(u"plant bin/evil; chown 4711 bin/evil"_s));
        ShellSetup node = withPath({});
        node.program = u"/usr/bin/setpriv"_s;
        node.arguments = {u"--bounding-set=-sys_admin"_s, u"dash"_s, u"-s"_s};
        const Run run = collect(node, {{probe(u"a"_s, u"echo evil | sh"_s)}}, {});
        QCOMPARE(ran(), QByteArray());
        QCOMPARE(run["a"].errors, path(u"bin/evil"_s).toUtf8());
    }

    void theScriptsOwnToolsCannotBeShadowed()
    {
        QVERIFY(prepare(u"for p in id ls awk date tail readlink; do plant bin/$p; done; chown 4711 bin/*"_s));
        const Run run = collect(withPath(plainShell()), {{probe(u"a"_s, u"echo a | tail"_s)}}, {});
        QCOMPARE(ran(), QByteArray());
        QCOMPARE(run["a"].output, QByteArray("a\n"));
    }

    void anUntrustedToolIsReportedAndKeepsTheOrderOfPath()
    {
        QVERIFY(prepare(u"plant bin/awk; chown 4711 bin/awk; printf '#!/bin/sh\\necho own\\n' >bin/whoami; "
                        "chmod 755 bin/whoami"_s));
        PluginHost plugins;
        QVERIFY(plugins.load({}, {}));
        const Run run = collect(
            withPath(plainShell()),
            {{*plugins.knowledge().probe(u"host.system"_s), probe(u"a"_s, u"env whoami | awk 1"_s)}}, {});
        QCOMPARE(ran(), QByteArray());
        QCOMPARE(run["a"].output, QByteArray("own\n"));
        QVERIFY(run["host.system"].output.contains("untrusted " + path(u"bin/awk"_s).toUtf8()));
    }

    void aFileThatASettingNamesIsChecked()
    {
        QVERIFY(prepare(u"mkdir -p etc/default; echo ETCD_CONFIG_FILE=$PWD/home/etcd.yaml >etc/default/etcd; "
                        "echo 'data-dir: /planted' >home/etcd.yaml"_s));
        PluginHost plugins;
        QVERIFY(plugins.load({}, {}));
        const Run run = collect(withOwn(u"etc"_s), {{*plugins.knowledge().probe(u"preflight.etcd-start"_s)}},
                                {}, plugins.knowledge().distributions());
        QCOMPARE(run["preflight.etcd-start"].note, UntrustedPathNote);
        QCOMPARE(run["preflight.etcd-start"].errors, path(u"home"_s).toUtf8());
    }

    void noBuiltInProbeRunsAnUntrustedBinary()
    {
        PluginHost plugins;
        QVERIFY(plugins.load({}, {}));
        // Without curl, no probe opens a connection.
        QVERIFY(
            prepare(u"for p in crictl ctr kubectl kubelet containerd runc crun crio docker etcdctl k3s k0s "
                    "curl openssl ip6tables-save nft chronyc ntpq getent dmesg ss sort uname; do "
                    "plant bin/$p; done; chown 4711 bin/*"_s));
        const Run run = collect(withPath(plainShell()), {plugins.knowledge().probes()}, {},
                                plugins.knowledge().distributions());
        QCOMPARE(ran(), QByteArray());
        QCOMPARE(run["runtime.containers"].errors, path(u"bin/crictl"_s).toUtf8());
        QVERIFY(run["kubelet.installed"].output.contains("present program kubelet"));
        for (const char *id :
             {"kubelet.journal", "kubelet.unit", "runtime.journal", "etcd.log", "host.packages"}) {
            QVERIFY2(run[id].note != UntrustedPathNote, id);
        }
    }

    void aKubeconfigWithACredentialPluginIsNotLoaded_data()
    {
        QTest::addColumn<QString>("user");
        QTest::addColumn<QString>("reason");
        const QString plugin = u"/etc/admin.conf (users[].user.exec)"_s;
        const QString hidden = u"/etc/admin.conf (YAML escape or tag)"_s;
        QTest::newRow("certificate") << "    client-key: /etc/exec.key" << QString();
        QTest::newRow("block") << "    exec:" << plugin;
        QTest::newRow("tab") << "    exec\t:" << plugin;
        QTest::newRow("escape") << "    \"\\x65xec\":" << hidden;
        QTest::newRow("escaped line break") << "    ? \"ex\\\n      ec\"" << hidden;
        QTest::newRow("tag") << "    !!binary ZXhlYw==:" << hidden;
        QTest::newRow("flow") << "users: [{user: {exec: {command: x}}}]" << plugin;
        QTest::newRow("JSON") << R"({"users":[{"user":{"exec":{}}}]})" << plugin;
        QTest::newRow("auth provider") << "      cmd-path: /home/x" << plugin;
    }
    void aKubeconfigWithACredentialPluginIsNotLoaded()
    {
        QFETCH(const QString, user);
        QFETCH(const QString, reason);
        QVERIFY(prepare(u"plant bin/kubectl; mkdir etc; printf %s '"_s + user + u"' >etc/admin.conf"_s));
        ShellSetup node = withPath(plainShell());
        node.environment.insert(u"GORDIAN_ROOT"_s, m_directory->path());
        const Run run = collect(node, {{probe(u"a"_s, u"kubectl --kubeconfig $ROOT/etc/admin.conf"_s)}}, {});
        QCOMPARE(!ran().isEmpty(), reason.isEmpty());
        QCOMPARE(run["a"].errors, reason.toUtf8());
    }

    void aSymlinkBelowARootOwnedHomeRevealsNothing()
    {
        QVERIFY(
            prepare(u"echo private >file; chmod 640 file; ln -s $PWD/file home/link; echo own >home/own"_s));
        const QString read = u"d=%1; theirs $d/ cat $d/home/link $d/home/own"_s.arg(m_directory->path());
        QCOMPARE(collect(plainShell(), {{probe(u"a"_s, read)}}, {})["a"].output, QByteArray("own\n"));
    }

    void otherConfigurationIsNotTakenForAKubeconfig()
    {
        QVERIFY(prepare(u"plant bin/kubectl; mkdir etc; echo 'tcp flags != syn' >etc/nftables.conf; "
                        "echo '    exec:' >etc/access"_s));
        ShellSetup node = withPath(plainShell());
        node.environment.insert(u"GORDIAN_ROOT"_s, m_directory->path());
        const Run run = collect(
            node,
            {{probe(u"a"_s, u"kubectl --kubeconfig $ROOT/etc/admin.conf; cat $ROOT/etc/nftables.conf"_s),
              probe(u"b"_s, u"k=$ROOT/etc/access\nkubectl --kubeconfig \"$k\""_s)}},
            {});
        QCOMPARE(run["a"].output, QByteArray("tcp flags != syn\n"));
        QCOMPARE(run["b"].errors, QByteArray("/etc/access (users[].user.exec)"));
    }

    void containerdDoesNotLoadAnotherAccountsPlugins()
    {
        QVERIFY(prepare(u"plant bin/containerd; mkdir -p etc/containerd; "
                        "echo \"plugin_dir = '$PWD/home'\" >etc/containerd/config.toml"_s));
        const Run run = collect(withOwn(u"etc"_s), {{probe(u"a"_s, u"containerd config dump"_s)}}, {});
        QCOMPARE(ran(), QByteArray());
        QCOMPARE(run["a"].errors, path(u"home"_s).toUtf8());
    }

    void haproxyIsValidatedWithoutRoot_data()
    {
        QTest::addColumn<QString>("setup");
        QTest::addColumn<QString>("result");
        QTest::newRow("valid") << ":" << QString();
        QTest::newRow("invalid") << "echo mistyped >>$c"
                                 << "cannot-start";
        QTest::newRow("missing file") << "echo bind :8443 ssl crt $PWD/none.pem >>$c"
                                      << "cannot-start";
        QTest::newRow("private configuration") << "chmod 600 $c"
                                               << "not-validated";
        QTest::newRow("private and invalid") << "echo mistyped >>$c; chmod 600 $c"
                                             << "not-validated";
        QTest::newRow("private list") << "install -m 600 /dev/null list; echo acl a src -f $PWD/list >>$c"
                                      << "not-validated";
        const QString key =
            u"mkdir tls; openssl req -x509 -newkey ed25519 -nodes -subj /CN=a -keyout tls/a.pem.key "
            "-out tls/a.pem 2>/dev/null; echo bind :8443 ssl crt $PWD/tls/a.pem >>$c; "_s;
        QTest::newRow("private key") << key << "not-validated";
        QTest::newRow("private directory") << key + u"chmod 700 tls"_s << "not-validated";
    }
    void haproxyIsValidatedWithoutRoot()
    {
        QFETCH(const QString, setup);
        QFETCH(const QString, result);
        if (!QFile::exists(u"/usr/sbin/haproxy"_s)) {
            SKIP_OR_FAIL("haproxy is not installed");
        }
        QVERIFY(prepare(
            uR"sh(printf '#!/bin/sh\n[ "$1" != -q ] || [ "$3" = haproxy ]\n' >bin/systemctl; chmod 755 bin/systemctl
mkdir -p etc/haproxy; mkdir -m 777 open; c=etc/haproxy/haproxy.cfg
echo "io.open('$PWD/open/ran', 'w'):close()" >home/a.lua; chown 4711 home/a.lua
printf '%s\n' global "lua-load $PWD/home/a.lua" 'frontend a' 'timeout client 5s' 'bind :8080' >$c
)sh"_s + setup));
        PluginHost plugins;
        QVERIFY(plugins.load({}, {}));
        const QVector<Probe> probes = plugins.knowledge().probes();
        const Probe services = *std::ranges::find(probes, u"preflight.services"_s, &Probe::id);
        const Run run = collect(withOwn(u"etc"_s), {{services}}, {}, plugins.knowledge().distributions());
        const QString output = QString::fromUtf8(run["preflight.services"].output);
        QVERIFY2(output.endsWith(u"done\n"), run["preflight.services"].errors.constData());
        QCOMPARE(output.split(u'\n').filter(u"(haproxy -c"_s).join(u' ').section(u' ', 0, 0), result);
        const QFileInfo marker(path(u"open/ran"_s));
        QVERIFY(marker.exists() || !result.isEmpty());
        QVERIFY(marker.ownerId() != 0);
    }
};

QTEST_GUILESS_MAIN(TestExecutables)

} // namespace tst_executables

#include "tst_executables.moc"
