// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests gordianctl and a real sshd over a faulty link, or with an obstructive sshd configuration: every run
// gives a result or a clear error within its timeout, and collected data is kept.

#include "casefile/casestore.h"
#include "gordianctlrun.h"
#include "support/badlink.h"
#include "support/sshdfixture.h"

#include <QTest>

#include <array>

#include <algorithm>

namespace tst_gordianctllink {

using namespace gordian;

class TestGordianctlLink : public QObject {
    Q_OBJECT

private slots:
    void init();
    void restrictiveServer_data();
    void restrictiveServer();
    void silentForcedCommand_data();
    void silentForcedCommand();
    void serverAtCapacity();
    void linkFailsMidRun_data();
    void linkFailsMidRun();
    void highLatencyLink();
    void lowBandwidthLink();
    void jumpHostWithLowLimits();

private:
    bool start(const QStringList &lines);
    void trust(quint16 port);
    RunResult diagnose(quint16 port, int seconds = 60, const QStringList &options = {}) const;

    std::unique_ptr<Gordianctl> m_home;
    std::unique_ptr<SshdFixture> m_server;
};

void TestGordianctlLink::init()
{
    m_home = std::make_unique<Gordianctl>();
    m_server = std::make_unique<SshdFixture>();
}

bool TestGordianctlLink::start(const QStringList &lines)
{
    const bool started = m_server->start(lines);
    m_server->makeKey(QStringLiteral("key"));
    trust(m_server->port());
    return started;
}

void TestGordianctlLink::trust(quint16 port)
{
    const QByteArray key = m_server->knownHostsLine().split(' ').mid(1).join(' ');
    m_home->write(QStringLiteral("known_hosts"), "[127.0.0.1]:" + QByteArray::number(port) + ' ' + key);
}

RunResult TestGordianctlLink::diagnose(quint16 port, int seconds, const QStringList &options) const
{
    const QStringList arguments = {QStringLiteral("diagnose"),
                                   QStringLiteral("%1@127.0.0.1:%2").arg(SshdFixture::account()).arg(port),
                                   QStringLiteral("--ssh-config=none"),
                                   QStringLiteral("--known-hosts=known_hosts"),
                                   QStringLiteral("--identity=") + m_server->path(QStringLiteral("key")),
                                   QStringLiteral("--no-sudo"),
                                   QStringLiteral("--verbose"),
                                   QStringLiteral("--case=c.gordian")};
    return m_home->run(arguments + options, {}, seconds);
}

void TestGordianctlLink::restrictiveServer_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QByteArray>("said"); // empty: diagnosis runs
    QTest::addColumn<int>("seconds");
    const QString force = QStringLiteral("ForceCommand ");
    const QByteArray noShell = "does not run commands";
    QTest::newRow("one session per connection") << QStringLiteral("MaxSessions 1") << QByteArray() << 30;
    QTest::newRow("no session at all") << QStringLiteral("MaxSessions 0") << noShell << 10;
    QTest::newRow("two concurrent logins") << QStringLiteral("MaxStartups 2") << QByteArray() << 30;
    QTest::newRow("a banner of many pages") << QStringLiteral("Banner BANNER:150000") << QByteArray() << 30;
    // No SSH client takes such a packet (RFC 4253, 6.1: 35000 bytes; OpenSSH's ssh: 256 KiB).
    QTest::newRow("a banner of a megabyte")
        << QStringLiteral("Banner BANNER:1000000") << QByteArray(" lost") << 10;
    QTest::newRow("a forced command that prints a notice")
        << force + QStringLiteral("echo backups only; exit 1") << QByteArray("backups only") << 10;
    QTest::newRow("a forced command with endless output") << force + QStringLiteral("yes") << noShell << 10;
    QTest::newRow("a login shell that prints noise")
        << force
            + QStringLiteral(
                "head -c 40000 /dev/urandom; echo; echo noise >&2; eval \"$SSH_ORIGINAL_COMMAND\"")
        << QByteArray() << 30;
}

void TestGordianctlLink::restrictiveServer()
{
    QFETCH(QString, line);
    QFETCH(QByteArray, said);
    QFETCH(int, seconds);
    if (line.contains(QLatin1String("BANNER:"))) {
        const int size = line.section(QLatin1Char(':'), 1).toInt();
        QVERIFY(m_server->writeFile(QStringLiteral("banner"),
                                    QByteArray(79, 'b').append('\n').repeated(size / 80)));
        line = QStringLiteral("Banner ") + m_server->path(QStringLiteral("banner"));
    }
    QVERIFY(start({line}));
    const RunResult run = diagnose(m_server->port(), seconds);
    if (said.isEmpty()) {
        QVERIFY2(run.code == 0 || run.code >= 3, run.all());
        QVERIFY2(run.out.contains("on 1 of 1 nodes"), run.all());
    } else {
        QVERIFY2(run.code == 2, run.all());
        QVERIFY2(run.out.contains(said), run.all());
        QVERIFY2(!run.out.contains("Authentication failed"), run.all());
    }
}

void TestGordianctlLink::silentForcedCommand_data()
{
    QTest::addColumn<QString>("command");
    QTest::addColumn<QByteArray>("said");
    QTest::newRow("it waits for input") << QStringLiteral("cat") << QByteArray("does not run commands");
    QTest::newRow("it never ends") << QStringLiteral("exec sleep 60") << QByteArray("stopped responding");
}

// Until the shell timeout, which is 15 times the connection timeout, these look just like a slow node.
void TestGordianctlLink::silentForcedCommand()
{
    QFETCH(QString, command);
    QFETCH(QByteArray, said);
    QVERIFY(start({QStringLiteral("ForceCommand ") + command}));
    const RunResult run = diagnose(m_server->port(), 45, {QStringLiteral("--connect-timeout=2")});
    QVERIFY2(run.code == 2, run.all());
    QVERIFY2(run.out.contains(said), run.all());
    QVERIFY2(!run.out.contains("Authentication failed"), run.all());
}

// Other unauthenticated connections use all the slots (MaxStartups).
void TestGordianctlLink::serverAtCapacity()
{
    QVERIFY(start({QStringLiteral("MaxStartups 2"), QStringLiteral("LoginGraceTime 60")}));
    std::vector<std::unique_ptr<QTcpSocket>> others;
    for (int i = 0; i < 2; ++i) {
        others.push_back(std::make_unique<QTcpSocket>());
        others.back()->connectToHost(QStringLiteral("127.0.0.1"), m_server->port());
        // The banner means accepted.
        QTRY_VERIFY_WITH_TIMEOUT(others.back()->bytesAvailable() > 0, 10000);
    }
    const RunResult full = diagnose(m_server->port());
    QVERIFY2(full.code == 2 && full.out.contains("MaxStartups"), full.all());
}

void TestGordianctlLink::linkFailsMidRun_data()
{
    QTest::addColumn<qint64>("truncatedAfter");
    QTest::addColumn<qint64>("stallAfter");
    constexpr qint64 partialOutputBytes = 7000; // compressed; well before the end of the first wave
    QTest::newRow("the connection drops") << partialOutputBytes << qint64(0);
    QTest::newRow("the connection stalls") << qint64(0) << partialOutputBytes;
}

void TestGordianctlLink::linkFailsMidRun()
{
    QFETCH(qint64, truncatedAfter);
    QFETCH(qint64, stallAfter);
    QVERIFY(start({}));
    BadLink link(m_server->port(), {0, 0, truncatedAfter, stallAfter});
    trust(link.port());
    const RunResult run = diagnose(link.port(), 45);
    QVERIFY(link.hasFailed());
    QVERIFY2(run.code >= 3 && run.out.contains(" lost"), run.all());
    QVERIFY2(run.out.contains("on 1 of 1 nodes"), run.all());
    const auto kept = CaseStore::read(m_home->path(QStringLiteral("c.gordian")));
    QVERIFY(kept.has_value());
    QVERIFY(std::any_of(kept->artifacts.cbegin(), kept->artifacts.cend(),
                        [](const Artifact &artifact) { return artifact.answered(); }));
    QVERIFY(std::any_of(kept->artifacts.cbegin(), kept->artifacts.cend(), [](const Artifact &artifact) {
        return artifact.note == QLatin1String("link-lost");
    }));
}

void TestGordianctlLink::highLatencyLink()
{
    QVERIFY(start({}));
    BadLink link(m_server->port(), {0, 250, 0, 0});
    trust(link.port());
    const RunResult run = diagnose(link.port());
    QVERIFY2(run.code == 0 || run.code >= 3, run.all());
    QVERIFY2(run.out.contains("on 1 of 1 nodes") && !run.out.contains(" lost"), run.all());
}

// Reporting beats waiting an hour for nothing: output received within the wave timeouts is evaluated.
void TestGordianctlLink::lowBandwidthLink()
{
    QVERIFY(start({}));
    BadLink link(m_server->port(), {1024, 0, 0, 0});
    trust(link.port());
    const RunResult run = diagnose(link.port(), 300);
    qInfo("%lld ms", run.milliseconds);
    QVERIFY2(run.code == 0 || run.code >= 3, run.all());
    QVERIFY2(run.out.contains("on 1 of 1 nodes"), run.all());
}

// Unauthenticated connections count toward MaxStartups: our own connections must not crowd each other out.
void TestGordianctlLink::jumpHostWithLowLimits()
{
    QVERIFY(start({QStringLiteral("MaxStartups 2")}));
    // One sshd at five addresses would be one node.
    std::array<SshdFixture, 5> nodes;
    QByteArray known = m_home->contents(QStringLiteral("known_hosts"));
    QStringList arguments = {QStringLiteral("diagnose"), QStringLiteral("--verbose")};
    for (SshdFixture &behind : nodes) {
        QVERIFY(behind.start());
        behind.authorize(m_server->publicLine(m_server->path(QStringLiteral("key"))));
        known += behind.knownHostsLine();
        arguments << QStringLiteral("%1@127.0.0.1:%2").arg(SshdFixture::account()).arg(behind.port());
    }
    m_home->write(QStringLiteral("known_hosts"), known);
    arguments << QStringLiteral("--jump=%1@127.0.0.1:%2").arg(SshdFixture::account()).arg(m_server->port())
              << QStringLiteral("--ssh-config=none") << QStringLiteral("--known-hosts=known_hosts")
              << QStringLiteral("--identity=") + m_server->path(QStringLiteral("key"))
              << QStringLiteral("--no-sudo");
    const RunResult run = m_home->run(arguments, {}, 120);
    QVERIFY2(run.out.contains("on 5 of 5 nodes"), run.all() + m_server->log().toUtf8());
}

QTEST_GUILESS_MAIN(TestGordianctlLink)

} // namespace tst_gordianctllink

#include "tst_gordianctllink.moc"
