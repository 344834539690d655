// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What recoveries and preconditions find out on a node: against a real etcd, in private network and mount
// namespaces.

#include "fix/sshportcheck.h"
#include "pluginhost/pluginhost.h"
#include "support/skip.h"
#include "support/sourcetree.h"

#include <QTcpServer>
#include <QTcpSocket>
#include <QtTest>

#include <sched.h>

namespace tst_recoveryscripts {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestRecoveryScripts : public QObject {
    Q_OBJECT

private:
    /// Its output, one space between words.
    QByteArray shell(const QString &script) const
    {
        Distribution here = m_plugins.knowledge().distribution({});
        here.places.insert(u"path.kubernetes"_s, m_directory.path());
        here.places.insert(u"path.manifests"_s, m_directory.filePath(u"manifests"_s));
        here.places.insert(u"path.ca-cert"_s, m_directory.filePath(u"pki/ca.crt"_s));
        QProcess process;
        process.setWorkingDirectory(m_directory.path());
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(u"sh"_s, {u"-c"_s, here.filled(script)});
        process.waitForFinished(-1);
        return process.readAll().simplified();
    }

    QByteArray inRecovery(const char *command, const QString &id = u"etcd-restore"_s) const
    {
        const auto &all = m_plugins.knowledge().recoveries();
        return shell(u". %1\n. %2\nKEEP=$PWD/keep ROOT=$PWD\n"_s.arg(inSources("app/guard/script/number.sh"),
                                                                     inSources("app/guard/script/trust.sh"))
                     + std::ranges::find(all, id, &RecoveryRule::id)->script + QLatin1String(command));
    }

    PluginHost m_plugins;
    QTemporaryDir m_directory;

private slots:
    void initTestCase()
    {
        if (QStandardPaths::findExecutable(u"etcd"_s).isEmpty() || unshare(CLONE_NEWNET | CLONE_NEWNS) != 0) {
            SKIP_OR_FAIL("needs etcd and namespaces");
        }
        QVERIFY(m_plugins.load({}, {}).has_value());
        QCOMPARE(shell(u"ip link set lo up; mount --make-rprivate /; mkdir manifests; : >fstab; "
                       "[ ! -e /etc/fstab ] || mount --bind fstab /etc/fstab"_s),
                 "");
    }

    void restoresOnlyWithAToolOfTheMembersVersion()
    {
        // Debian 12 has etcd 3.4 without etcdutl, and Debian 13 has 3.5.
        QVERIFY(inRecovery("snapshot_tool restore --help").contains("--data-dir"));
        const QByteArray current = "etcdctl() { case $1 in version) echo 'etcdctl version: 3.6.5' ;; "
                                   "*) echo 'etcdctl snapshot <subcommand> [flags]' ;; esac; }; ";
        QCOMPARE(inRecovery(current + "etcdutl() { echo 'etcdutl version: 3.6.5'; }; restorer"), "etcdutl");
        const QByteArray refusal = inRecovery(current
                                              + "etcdutl() { echo 'etcdutl version: 3.5.16'; }; "
                                                "need_tools() { :; }; require_rebuild_possible ''");
        QVERIFY2(refusal.contains("install etcdutl 3.6"), refusal.constData());
    }

    void readsMembersOnlyFromTheirBucket_data()
    {
        QTest::addColumn<int>("padding");
        QTest::newRow("a bucket within its parent") << 0;
        QTest::newRow("a bucket with its own page") << 60;
    }

    void readsMembersOnlyFromTheirBucket()
    {
        QFETCH(const int, padding);
        // Further peer URLs make the record large.
        QString setup = u"export ETCDCTL_API=3\n"
                        "rm -rf data; etcd --name cp1 --data-dir data 2>/dev/null &\n"
                        "until etcdctl put /registry/configmaps/a "
                        "'{\"id\":2,\"peerURLs\":[\"https://127.0.0.1:8123\"],\"name\":\"x\"}'; do\n"
                        "kill -0 $! || exit; sleep 0.2\n"
                        "done\n"
                        "etcdctl member add new --learner --peer-urls \"https://10.0.0.2:2380$(seq -f "
                        ",https://node%g:2380 %1 | tr -d '\\n')\"\n"
                        "etcdctl snapshot save snapshot.db; kill $!; wait\n"_s;
        const QByteArray log = shell(setup.replace(u"%1"_s, QString::number(padding)));
        QVERIFY2(shell(u"grep -ac 8123 snapshot.db"_s).toInt() > 0, log);
        const QByteArray members = "10.0.0.2=https://10.0.0.2:2380,cp1=http://localhost:2380";
        QCOMPARE(inRecovery("recorded_members data/member/snap/db"), members);
        QCOMPARE(inRecovery("recorded_members snapshot.db"), members);
        QCOMPARE(
            inRecovery("head -c 5000 snapshot.db >cut.db; recorded_members cut.db; recorded_members none"),
            "");
    }

    void aMemberIsAloneOnlyByItsRecords_data()
    {
        shell(u". "_s + inSources("tests/data/fix/etcd-histories.sh"));
        QTest::addColumn<QByteArray>("damage");
        QTest::addColumn<QByteArray>("found");
        const QByteArray one = "alone http://127.0.0.1:2380";
        const QByteArray two = "several http://127.0.0.1:2380,http://127.0.0.2:2380";
        const QByteArray header = "dd if=/dev/urandom of=snap/db bs=4096 count=4 conv=notrunc";
        const QList<std::pair<const char *, QByteArray>> damages{
            {"a damaged header", header},
            {"no database", "rm snap/db"},
            {"no WAL", "rm -r wal"},
            {"a damaged WAL record", "echo damaged | dd of=$(ls wal/*.wal) bs=1 seek=40 conv=notrunc"}};
        const auto row = [](const QByteArray &data, const char *name, const QByteArray &damage,
                            const QByteArray &found) {
            QTest::addRow("%s, %s", data.constData(), name)
                << QByteArray("cp -a " + data + "/member .; cd member; " + damage) << found;
        };
        for (const QByteArray &count : {"-100000"_ba, "-5"_ba}) {
            for (const auto &[name, damage] : damages) {
                row("alone" + count, name, damage, one);
                row("grown" + count, name, damage, two);
                row("shrunk" + count, name, damage, one);
            }
            row("grown" + count, "an older database", "cp ../alone" + count + "/member/snap/db snap", two);
            row("grown" + count, "no records", "rm -r wal snap/db", "unknown");
        }
        row("grown-100000", "a hole in the WAL",
            header + "; dd if=/dev/zero of=$(ls wal/*.wal) bs=512 seek=1 count=4 conv=notrunc", "unknown");
        row("grown-100000", "a short WAL", header + "; truncate -s 512 wal/*.wal", "unknown");
        row("alone-100000", "a new cluster that the old members call",
            "log=../var/log/pods/kube-system_etcd-cp1_1/etcd; mkdir -p $log; "
            "echo '{\"msg\":\"failed to find remote peer in cluster\"}' >$log/3.log",
            "unknown");
    }

    void aMemberIsAloneOnlyByItsRecords()
    {
        QFETCH(const QByteArray, damage);
        shell(u"rm -rf member var; "_s + QLatin1String(damage));
        QTEST(inRecovery("find_members member; echo $membership; "
                         "[ $membership = unknown ] || urls_of $members"),
              "found");
    }

    void aTenantCannotForgeWhatASnapshotContains()
    {
        shell(u". "_s + inSources("tests/data/fix/etcd-snapshots.sh"));
        const auto findings = [this](const QByteArray &file) {
            return inRecovery("inspect_snapshot $PWD/" + file
                              + " '' | grep same-ca || :; "
                                "label other-cipher needs_other_cipher "
                              + file + " ours");
        };
        QCOMPARE(findings("plain.db"), "");
        QCOMPARE(findings("forged.db"), "");
        QCOMPARE(findings("genuine.db"), "same-ca=yes other-cipher=yes");
        QCOMPARE(inRecovery("kube() { false; }; data=data; inspect_restarts", u"certificates"_s),
                 "restarts=daemonset/cni");
    }

    void aRollbackKeepsLaterEdits()
    {
        const QByteArray said =
            inRecovery("mkdir -p keep; echo old | tee edited >unedited; echo new >source; "
                       "replace $PWD/edited source; replace $PWD/unedited source; "
                       "echo mine >>edited; restore_files");
        const QByteArray copy = (m_directory.path() + u"/keep/later-edits"_s + m_directory.path()).toUtf8();
        QVERIFY2(said.contains("kept as " + copy + "/edited"), said);
        QCOMPARE(shell(u"cat edited unedited %1/*"_s.arg(QLatin1String(copy))), "old old new mine");
    }

    void anAddressChangesOnlyInThePlannedFiles()
    {
        const QByteArray files =
            inRecovery("mkdir -p keep; echo 192.0.2.1 >a.conf; inspect_files 192.0.2.1=192.0.2.2 ''",
                       u"address-change"_s);
        QCOMPARE(files, "files=" + m_directory.filePath(u"a.conf"_s).toUtf8());
        inRecovery("echo 192.0.2.1 >b.conf; change_addresses 192.0.2.1=192.0.2.2 " + files.mid(6),
                   u"address-change"_s);
        QCOMPARE(shell(u"cat a.conf b.conf"_s), "192.0.2.2 192.0.2.1");
    }

    void theQuorumIsSeenWithoutCurl()
    {
        if (QStandardPaths::findExecutable(u"kubectl"_s).isEmpty()) {
            SKIP_OR_FAIL("needs kubectl");
        }
        const QString probe = m_plugins.knowledge().probe(u"preflight.running"_s)->run;
        const QByteArray output = shell(
            u"rm -rf data; etcd --data-dir data --listen-metrics-urls http://127.0.0.1:2381 2>/dev/null &\n"
            "until etcdctl endpoint health 2>/dev/null; do sleep 0.2; done; mkdir -p tools\n"
            "for each in awk cut grep kubectl pgrep sed tail tr; do ln -sf $(command -v $each) tools; done\n"
            "(PATH=$PWD/tools\n%1\n); kill $!; wait"_s.arg(probe));
        QVERIFY2(output.contains("up etcd quorum"), output);
    }

    void neverUsesAMalformedUrl()
    {
        QCOMPARE(inRecovery(
                     "echo '{\"peerURLs\":[\"https://127.0.0.1:1/[1-3]\"],\"name\":\"a\"}' | member_entries"),
                 "a=malformed");
        QVERIFY(inRecovery("inspect_absent a=malformed '' ''").contains("running= unknown=a"));
    }

    /// Nothing listens on loopback, which therefore answers with resets. No other address has a route.
    void aMemberIsUpDownOrUnknown()
    {
        QCOMPARE(
            inRecovery(
                "inspect_absent a=https://127.0.0.9:2380,b=https://10.0.0.2:2380,c=https://10.0.0.3:2380,"
                "d=https://10.0.0.4:2380 https://10.0.0.4:2380 a,b | tail -n 2"),
            "running=a unknown=c");
        QVERIFY(inRecovery("inspect_absent 10.0.0.2=https://10.0.0.2:2380,b=https://10.0.0.2:2380 '' b")
                    .contains("absent-names=b running= unknown="));
        QCOMPARE(inRecovery("inspect_vacated a=https://127.0.0.1:2380,b=https://10.0.0.2:2380"),
                 "vacated=https://127.0.0.1:2380");
    }

    void aMemberRestoredByHandIsNotItsOwnRival()
    {
        QCOMPARE(inRecovery("name=cp1; inspect_vacated default=http://localhost:2380"),
                 "vacated=http://localhost:2380");
    }

    void theWorkstationAsksOnlyWithinTheNetworkOfTheNodes()
    {
        QTcpServer sshd;
        QVERIFY(sshd.listen(QHostAddress(u"127.0.0.2"_s)));
        connect(&sshd, &QTcpServer::newConnection, this,
                [&] { sshd.nextPendingConnection()->write("SSH-2.0-x\r\n"); });
        for (const auto &[reference, expected] :
             {std::pair(u"127.0.0.2"_s, u"127.0.0.3"_s), {u"127.0.0.4"_s, {}}}) {
            std::optional<QStringList> answered;
            new SshPortCheck(
                reference, {u"127.0.0.3"_s, u"10.0.0.2"_s}, sshd.serverPort(),
                [&](const QStringList &hosts) { answered = hosts; }, this);
            QTRY_VERIFY(answered);
            QCOMPARE(answered->join(u' '), expected);
        }
    }

    void findsWhatTheNextStartOfEtcdWouldDo_data()
    {
        QTest::addColumn<QString>("manifest");
        QTest::addColumn<QString>("fstab");
        QTest::addColumn<QString>("found");
        const auto row = [](const char *name, const char *manifest, const char *fstab, const char *found) {
            QTest::newRow(name) << QString::fromLatin1(manifest) << QString::fromLatin1(fstab)
                                << QString::fromLatin1(found);
        };
        row("the flag", "    - --force-new-cluster", "", "forced");
        row("the flag with a value", "    - \"--force-new-cluster=true\"", "", "forced");
        row("the variable", "    - name: ETCD_FORCE_NEW_CLUSTER\n      value: \"true\"", "", "forced");
        row("the flag turned off", "    - --force-new-cluster=false", "", "done");
        row("the flag in a comment", "    # - --force-new-cluster", "", "done");
        row("an unmounted disk", "    - --data-dir=/srv/x/etcd", "/dev/sdz /srv/x/etcd ext4 nofail",
            "pending-mount");
        row("an unmounted parent", "      path: /srv/x/etcd", "/dev/sdz /srv/x/ ext4 noauto",
            "pending-mount");
        row("a bind mount from an unmounted disk", "    - --data-dir=/proc/etcd",
            "/dev/sdz /srv/x ext4 nofail\n/srv/x/etcd /proc none bind", "pending-mount");
        row("another disk", "    - --data-dir=/srv/x/etcd", "/dev/sdz /srv/y ext4 nofail", "done");
    }

    void findsWhatTheNextStartOfEtcdWouldDo()
    {
        QFETCH(const QString, manifest);
        QFETCH(const QString, fstab);
        if (!fstab.isEmpty() && !QFile::exists(u"/etc/fstab"_s)) {
            SKIP_OR_FAIL("needs /etc/fstab as a mount point");
        }
        shell(
            u"echo '    component: etcd\n%1' >manifests/etcd.yaml; echo '%2' >fstab"_s.arg(manifest, fstab));
        const QByteArray output =
            shell(u"reads() { :; }\n"_s + m_plugins.knowledge().probe(u"preflight.etcd-start"_s)->run);
        QVERIFY2(output.endsWith("done"), output);
        QTEST(QString::fromLatin1(output.split(' ').first()), "found");
    }
};

QTEST_GUILESS_MAIN(TestRecoveryScripts)

} // namespace tst_recoveryscripts

#include "tst_recoveryscripts.moc"
