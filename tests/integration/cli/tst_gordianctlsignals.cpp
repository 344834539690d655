// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Interrupts gordianctl mid-run: Ctrl+C, a service manager's TERM, kill -9. Collected data must be kept.

#include "casefile/casestore.h"
#include "demo/sshserver.h"
#include "gordianctlrun.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>

namespace tst_gordianctlsignals {

using namespace gordian;

namespace {

/// The ID of a process that has exited is 0, which would signal the whole group of the test.
void send(const QProcess &process, int number)
{
    if (process.processId() > 0) {
        ::kill(static_cast<pid_t>(process.processId()), number);
    }
}

} // namespace

class TestGordianctlSignals : public QObject {
    Q_OBJECT

private slots:
    void init();
    void signalKeepsPartialResults_data();
    void signalKeepsPartialResults();
    void killKeepsPartialCase();
    void rapidSignalsCountAsOne();
    void laterSignalExitsImmediately();

private:
    std::unique_ptr<QProcess> startAndCollectSome();
    bool someArrived() const;

    std::unique_ptr<Gordianctl> m_home;
    std::unique_ptr<SshServer> m_server;
};

// Only journalctl hangs on this node, so the run can always be interrupted midway.
void TestGordianctlSignals::init()
{
    m_home = std::make_unique<Gordianctl>();
    m_server = std::make_unique<SshServer>();
    const QString shim = m_home->path(QStringLiteral("journalctl"));
    m_home->write(QStringLiteral("journalctl"), "#!/bin/sh\nexec sleep 100\n");
    QFile::setPermissions(shim,
                          QFile::permissions(shim) | QFile::ExeOwner | QFile::ExeUser | QFile::ExeOther);
    SshServer::Options options;
    SshServer::Account account;
    account.authorizedKeys = {*SshServer::generateKeyPair(m_home->path(QStringLiteral("key")))};
    options.accounts.insert(QStringLiteral("lab"), account);
    auto environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("PATH"), m_home->directory() + QStringLiteral(":/usr/bin:/bin"));
    options.exec = [environment](const QString &command) {
        return SshServer::Command{QStringLiteral("/bin/sh"), {QStringLiteral("-c"), command}, environment};
    };
    QVERIFY(m_server->listen(options).has_value());
    m_home->write(QStringLiteral("known_hosts"), m_server->knownHostsLine().trimmed() + '\n');
}

// Probes of missing programs end first, and give no check anything to evaluate.
bool TestGordianctlSignals::someArrived() const
{
    const auto kept = CaseStore::read(m_home->path(QStringLiteral("c.gordian")));
    return kept && std::ranges::count(kept->artifacts, ArtifactState::Collected, &Artifact::state) >= 10;
}

std::unique_ptr<QProcess> TestGordianctlSignals::startAndCollectSome()
{
    auto process = m_home->start(
        {},
        {QStringLiteral("diagnose"), QStringLiteral("lab@127.0.0.1:%1").arg(m_server->port()),
         QStringLiteral("--ssh-config=none"), QStringLiteral("--known-hosts=known_hosts"),
         QStringLiteral("--identity=key"), QStringLiteral("--no-sudo"), QStringLiteral("--case=c.gordian"),
         QStringLiteral("--json=c.json"), QStringLiteral("--html=c.html")});
    return QTest::qWaitFor([this] { return someArrived(); }, 20000) ? std::move(process) : nullptr;
}

void TestGordianctlSignals::signalKeepsPartialResults_data()
{
    QTest::addColumn<int>("number");
    QTest::newRow("Ctrl+C") << SIGINT;
    QTest::newRow("a service manager's TERM") << SIGTERM;
    QTest::newRow("a terminal that was closed") << SIGHUP;
}

void TestGordianctlSignals::signalKeepsPartialResults()
{
    QFETCH(int, number);
    const auto process = startAndCollectSome();
    QVERIFY(process != nullptr);
    send(*process, number);
    QTRY_COMPARE_WITH_TIMEOUT(process->state(), QProcess::NotRunning, 10000);
    const QByteArray out = process->readAllStandardOutput();
    const QByteArray err = process->readAllStandardError();
    QCOMPARE(process->exitStatus(), QProcess::NormalExit);
    QVERIFY2(process->exitCode() >= 3 && process->exitCode() <= 5, out + err);
    QVERIFY2(err.startsWith("Interrupted") && err.count('\n') == 1, err);
    const auto report = QJsonDocument::fromJson(m_home->contents(QStringLiteral("c.json"))).object();
    const auto gaps = report.value(QLatin1String("coverage"))[QLatin1String("gaps")].toArray();
    QVERIFY(!gaps.isEmpty());
    QVERIFY(m_home->contents(QStringLiteral("c.html")).contains("</html>"));
    const RunResult again = m_home->run({QStringLiteral("report"), QStringLiteral("c.gordian")});
    QCOMPARE(again.out, out);
    QCOMPARE(again.code, process->exitCode());
}

void TestGordianctlSignals::killKeepsPartialCase()
{
    const auto process = startAndCollectSome();
    QVERIFY(process != nullptr);
    // Even mid-wave, a copy of the case file alone contains the data collected so far.
    const QString alone = m_home->path(QStringLiteral("alone.gordian"));
    QTRY_VERIFY_WITH_TIMEOUT((QFile::remove(alone),
                              QFile::copy(m_home->path(QStringLiteral("c.gordian")), alone)
                                  && CaseStore::read(alone).value_or(Case()).artifacts.size() >= 8),
                             20000);
    process->kill();
    QTRY_COMPARE_WITH_TIMEOUT(process->state(), QProcess::NotRunning, 10000);
    const auto kept = CaseStore::read(m_home->path(QStringLiteral("c.gordian")));
    QVERIFY(kept.has_value());
    // The output depends on the software installed here, but there is always some.
    QVERIFY2(kept->artifacts.size() >= 8, qPrintable(QString::number(kept->artifacts.size())));
    QVERIFY(std::any_of(kept->artifacts.cbegin(), kept->artifacts.cend(),
                        [](const Artifact &artifact) { return artifact.answered(); }));
    const RunResult again = m_home->run({QStringLiteral("report"), QStringLiteral("c.gordian")});
    QVERIFY2(again.code >= 3 && again.code <= 5, again.all());
}

// timeout(1) signals the process, then its group.
void TestGordianctlSignals::rapidSignalsCountAsOne()
{
    const auto process = startAndCollectSome();
    QVERIFY(process != nullptr);
    send(*process, SIGTERM);
    send(*process, SIGTERM);
    send(*process, SIGHUP);
    QTRY_COMPARE_WITH_TIMEOUT(process->state(), QProcess::NotRunning, 10000);
    QCOMPARE(process->exitStatus(), QProcess::NormalExit);
    QVERIFY(process->exitCode() >= 3 && process->exitCode() <= 5);
    QVERIFY(m_home->contents(QStringLiteral("c.html")).contains("</html>"));
}

void TestGordianctlSignals::laterSignalExitsImmediately()
{
    // It blocks on a stalled reader and handles no signals.
    const QByteArray path = QFile::encodeName(m_home->path(QStringLiteral("pipe")));
    QCOMPARE(::mkfifo(path.constData(), 0600), 0);
    const int reader = ::open(path.constData(), O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    const auto process =
        m_home->start({},
                      {QStringLiteral("diagnose"), QStringLiteral("--demo"), QStringLiteral("--embed-case"),
                       QStringLiteral("--appendix"), QStringLiteral("--html=pipe")});
    pollfd written{reader, POLLIN, 0};
    QTRY_VERIFY_WITH_TIMEOUT(::poll(&written, 1, 0) == 1 && (written.revents & POLLIN) != 0, 30000);
    send(*process, SIGINT);
    send(*process, SIGINT);
    QTest::qWait(1200);
    QCOMPARE(process->state(), QProcess::Running);
    send(*process, SIGINT);
    QTRY_COMPARE_WITH_TIMEOUT(process->state(), QProcess::NotRunning, 10000);
    QCOMPARE(process->exitStatus(), QProcess::CrashExit);
    ::close(reader);
}

QTEST_GUILESS_MAIN(TestGordianctlSignals)

} // namespace tst_gordianctlsignals

#include "tst_gordianctlsignals.moc"
