// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Scheduled checks report every outage of the demo node, over real SSH, whatever else is wrong.

#include "demo/demonode.h"
#include "gordianctlrun.h"
#include "support/skip.h"
#include "support/sshdfixture.h"
#include "support/webhookserver.h"

#include <QDir>
#include <QTest>

namespace tst_gordianctloutages {

using namespace Qt::StringLiterals;

namespace {

// The setting with which its containerd was last started.
const auto kRunning = "SystemdCgroup = true"_ba;
const auto kFailed = "SystemdCgroup = false"_ba;

// The saved clusters and the textfile are on a disk without a free block. Prints the textfile last.
const auto kOnFullDisk =
    uR"sh(mkdir -p disk && mount -t tmpfs -o size=2m full disk && cp -a .local m.prom disk/ || exit 99
cat /dev/zero >disk/filler 2>/dev/null
cd disk && XDG_DATA_HOME=$PWD/.local/share "$@"
cat m.prom)sh"_s;

} // namespace

class TestGordianctlOutages : public QObject {
    Q_OBJECT

    std::unique_ptr<Gordianctl> m_cli;
    std::unique_ptr<gordian::DemoNode> m_node;
    QString m_recording; ///< its directory in that of m_cli
    std::unique_ptr<gordian::test::WebhookServer> m_webhook;

    void save(const QStringList &otherNodes = {})
    {
        const QStringList add{u"clusters"_s, u"add"_s, u"prod"_s,
                              u"--identity="_s + m_node->node().identityFile,
                              u"root@127.0.0.1:%1"_s.arg(m_node->node().endpoint.port)};
        QCOMPARE(m_cli->run(add + otherNodes).code, 0);
    }

    RunResult check(const QByteArray &state, const QStringList &wrapper = {})
    {
        const QString file = m_recording + u"/files/etc/containerd/config.toml"_s;
        const QByteArray config = m_cli->contents(file).replace(kRunning, state).replace(kFailed, state);
        m_cli->write(file, config);
        m_cli->write(m_recording + u"/started"_s, config);
        return m_cli->runUnder(wrapper,
                               {u"clusters"_s, u"check"_s, u"prod"_s, u"--no-network-tests"_s,
                                u"--textfile=m.prom"_s, u"--webhook-file="_s + m_cli->path(u"hook"_s),
                                u"--known-hosts="_s + m_cli->path(u"known"_s)},
                               {}, 240);
    }

    static bool reportsOutage(const RunResult &result)
    {
        return result.out.contains("[containerd-systemdcgroup-false@");
    }

private slots:
    void init()
    {
        m_cli = std::make_unique<Gordianctl>();
        m_webhook = std::make_unique<gordian::test::WebhookServer>();
        const QByteArray temporary = QFile::encodeName(QDir::tempPath());
        qputenv("TMPDIR", QFile::encodeName(m_cli->directory()));
        m_node = std::make_unique<gordian::DemoNode>();
        const bool isStarted = m_node->start().has_value();
        qputenv("TMPDIR", temporary);
        QVERIFY(isStarted);
        for (const QString &directory :
             QDir(m_cli->directory()).entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            m_recording = QFile::exists(m_cli->path(directory + u"/play"_s)) ? directory : m_recording;
        }
        QVERIFY(m_webhook->start(QVector<int>(10, 200)));
        m_cli->write(u"known"_s, m_node->knownHostsLine() + '\n');
        m_cli->write(u"hook"_s, m_webhook->url().toUtf8());
    }

    void cleanup() { m_node.reset(); }

    void aSecondOutageIsReportedWhileAnotherNodeIsOff()
    {
        SshdFixture off;
        QVERIFY(off.start());
        off.stop();
        save({u"root@127.0.0.1:%1"_s.arg(off.port())});
        const RunResult first = check(kFailed);
        QVERIFY2(reportsOutage(first), first.all());
        QVERIFY(!check(kFailed).out.contains("New: "));
        const RunResult repaired = check(kRunning);
        QVERIFY2(repaired.out.startsWith("prod: ") && !repaired.out.contains("cgroup driver"),
                 repaired.all());
        const qsizetype posts = m_webhook->messageCount();
        const RunResult second = check(kFailed);
        QVERIFY2(reportsOutage(second), second.all());
        QCOMPARE(m_webhook->messageCount(), posts + 1);
    }

    void anOutageIsReportedFromAFullDisk()
    {
        if (QProcess::execute(u"unshare"_s, {u"-rm"_s, u"true"_s}) != 0) {
            SKIP_OR_FAIL("needs a mount namespace");
        }
        save();
        check(kRunning);
        QVERIFY(m_cli->contents(u"m.prom"_s).contains("gordian_cluster_healthy{cluster=\"prod\"} 1\n"));
        const qsizetype posts = m_webhook->messageCount();
        const QStringList onFullDisk{u"unshare"_s, u"-rm"_s, u"sh"_s, u"-c"_s, kOnFullDisk, u"sh"_s};
        const RunResult full = check(kFailed, onFullDisk);
        QVERIFY2(full.err.contains("No space left") && reportsOutage(full), full.all());
        QVERIFY2(full.out.contains("gordian_cluster_failing{cluster=\"prod\"} 1\n")
                     && full.out.contains("gordian_cluster_healthy{cluster=\"prod\"} 0\n"),
                 full.all());
        QCOMPARE(m_webhook->messageCount(), posts + 1);

        // The file says that it was reported, but could not have been told of a repair.
        QVERIFY(reportsOutage(check(kFailed)));
        QVERIFY(reportsOutage(check(kFailed, onFullDisk)));
    }

    void anUnreadableWebhookFileDoesNotStopTheCheck()
    {
        save();
        QVERIFY(QFile::remove(m_cli->path(u"hook"_s)));
        const RunResult result = check(kFailed);
        QVERIFY2(result.code == 1 && reportsOutage(result), result.all());
        QVERIFY(m_cli->contents(u"m.prom"_s).contains("gordian_cluster_healthy{cluster=\"prod\"} 0\n"));
    }
};

QTEST_GUILESS_MAIN(TestGordianctlOutages)

} // namespace tst_gordianctloutages

#include "tst_gordianctloutages.moc"
