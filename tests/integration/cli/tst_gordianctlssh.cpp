// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// gordianctl against real SSH servers: unresponsive nodes, host keys, passwords.

#include "demo/sshserver.h"
#include "gordianctlrun.h"
#include "support/skip.h"
#include "support/sshdfixture.h"

#include <QDirIterator>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStandardPaths>
#include <QTest>

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

namespace tst_gordianctlssh {

using namespace gordian;

namespace {

const auto kPassword = QByteArrayLiteral("s3cret-horse-battery");

/// Binds a port on 127.0.0.1 for its lifetime. It either listens and never responds, or refuses.
class DeadPort {
public:
    explicit DeadPort(bool listens) : m_socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0))
    {
        sockaddr_in address = {};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof address;
        ::bind(m_socket, reinterpret_cast<const sockaddr *>(&address), sizeof address);
        ::getsockname(m_socket, reinterpret_cast<sockaddr *>(&address), &size);
        m_port = ntohs(address.sin_port);
        if (listens) {
            ::listen(m_socket, 8);
        }
    }
    ~DeadPort() { ::close(m_socket); }
    Q_DISABLE_COPY_MOVE(DeadPort)
    QString target() const { return QStringLiteral("root@127.0.0.1:%1").arg(m_port); }

private:
    int m_socket;
    quint16 m_port = 0;
};

QByteArray fileAt(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

class TestGordianctlSsh : public QObject {
    Q_OBJECT

private slots:
    void init();
    void logsInAndDiagnoses();
    void deadNodeDoesNotAffectOthers_data();
    void deadNodeDoesNotAffectOthers();
    void noReachableNodeExitsTwo();
    void anUnknownHostKeyIsRefusedWithoutATerminal();
    void userCanTrustHostKey();
    void userCanRejectHostKey();
    void aChangedHostKeyStopsAndNamesItsLine();
    void passwordFromDescriptorIsNotStored();
    void passwordIsSentOnlyToItsNode_data();
    void passwordIsSentOnlyToItsNode();
    void passwordAnswersNoOtherPrompt_data();
    void passwordAnswersNoOtherPrompt();
    void reportsWrongPasswordOnce();
    void aRealServerRefusesAWrongPassword();
    void typedPasswordIsNotEchoed();
    void promptsForSudoPasswordOnRequest();
    void ctrlCAtPromptExits();
    void logShowsWhereLoginHangs();
    void logContainsNoNodeSecrets();

private:
    /// `as`: the binary and options that run a command as another user.
    void listen(const QByteArray &password = {}, const QStringList &as = {});
    QString target() const { return QStringLiteral("lab@127.0.0.1:%1").arg(m_server->port()); }
    QStringList diagnose(const QStringList &targets, const QStringList &more = {}) const;

    std::unique_ptr<Gordianctl> m_home;
    std::unique_ptr<SshServer> m_server;
};

void TestGordianctlSsh::init()
{
    m_home = std::make_unique<Gordianctl>();
    listen();
}

void TestGordianctlSsh::listen(const QByteArray &password, const QStringList &as)
{
    m_server = std::make_unique<SshServer>();
    SshServer::Options options;
    SshServer::Account account;
    account.password = password;
    if (password.isEmpty()) {
        QFile::remove(m_home->path(QStringLiteral("key")));
        account.authorizedKeys = {*SshServer::generateKeyPair(m_home->path(QStringLiteral("key")))};
    }
    options.accounts.insert(QStringLiteral("lab"), account);
    options.exec = [as](const QString &command) {
        QStringList words = as + QStringList{QStringLiteral("/bin/sh"), QStringLiteral("-c"), command};
        const QString program = words.takeFirst();
        return SshServer::Command{program, words, QProcessEnvironment::systemEnvironment()};
    };
    QVERIFY(m_server->listen(options).has_value());
    m_home->write(QStringLiteral("known_hosts"), m_server->knownHostsLine().trimmed() + '\n');
}

QStringList TestGordianctlSsh::diagnose(const QStringList &targets, const QStringList &more) const
{
    return QStringList{QStringLiteral("diagnose")} + targets
        + QStringList{QStringLiteral("--ssh-config=none"), QStringLiteral("--known-hosts=known_hosts"),
                      QStringLiteral("--identity=key"), QStringLiteral("--no-sudo")}
    + more;
}

void TestGordianctlSsh::logsInAndDiagnoses()
{
    const RunResult run = m_home->run(diagnose({target()}, {QStringLiteral("--verbose")}));
    QVERIFY2(run.code == 0 || run.code >= 3, run.all());
    QVERIFY2(run.out.contains("on 1 of 1 nodes"), run.all());
    QCOMPARE(run.complaints(), QByteArray());
}

void TestGordianctlSsh::deadNodeDoesNotAffectOthers_data()
{
    QTest::addColumn<bool>("listens");
    QTest::addColumn<QByteArray>("explained");
    QTest::newRow("a port that refuses") << false << QByteArray("Connection refused by");
    QTest::newRow("a port that never answers") << true << QByteArray("is not an SSH server");
}

void TestGordianctlSsh::deadNodeDoesNotAffectOthers()
{
    QFETCH(bool, listens);
    QFETCH(QByteArray, explained);
    const DeadPort dead(listens);
    const QStringList words =
        diagnose({dead.target(), target()},
                 {QStringLiteral("--connect-timeout=2"), QStringLiteral("--case=two.gordian"),
                  QStringLiteral("--json=two.json"), QStringLiteral("--verbose")});
    const RunResult run = m_home->run(words);
    QVERIFY2(run.code >= 3 && run.code <= 5, run.all());
    QVERIFY2(run.out.contains("on 1 of 2 nodes"), run.all());
    QVERIFY2(run.out.contains(explained), run.all());
    const auto report = QJsonDocument::fromJson(m_home->contents(QStringLiteral("two.json"))).object();
    QCOMPARE(report.value(QLatin1String("coverage"))[QLatin1String("nodesExamined")].toInt(), 1);
}

void TestGordianctlSsh::noReachableNodeExitsTwo()
{
    const DeadPort refusing(false);
    const DeadPort silent(true);
    const RunResult run =
        m_home->run(diagnose({refusing.target(), silent.target()}, {QStringLiteral("--connect-timeout=2")}));
    QVERIFY2(run.code == 2, run.all());
    QVERIFY2(run.out.contains("No nodes could be diagnosed"), run.all());
}

void TestGordianctlSsh::anUnknownHostKeyIsRefusedWithoutATerminal()
{
    m_home->write(QStringLiteral("known_hosts"), "");
    const RunResult run = m_home->run(diagnose({target()}));
    QVERIFY2(run.code == 2, run.all());
    QVERIFY2(run.out.contains("Unknown host key for lab@127.0.0.1"), run.all());
    QVERIFY2(run.out.contains("SHA256:"), run.all());
    QCOMPARE(m_home->contents(QStringLiteral("known_hosts")), QByteArray());
}

void TestGordianctlSsh::userCanTrustHostKey()
{
    m_home->write(QStringLiteral("known_hosts"), "");
    TerminalRun run(*m_home, diagnose({target()}));
    QVERIFY2(run.waitFor("(yes/no)"), run.shown());
    QVERIFY2(run.shown().contains("SHA256:"), run.shown());
    run.type("yes\n");
    const int code = run.finish();
    QVERIFY2(code == 0 || code >= 3, run.shown());
    QCOMPARE(m_home->contents(QStringLiteral("known_hosts")).trimmed(), m_server->knownHostsLine().trimmed());
}

void TestGordianctlSsh::userCanRejectHostKey()
{
    m_home->write(QStringLiteral("known_hosts"), "");
    TerminalRun run(*m_home, diagnose({target()}));
    QVERIFY2(run.waitFor("(yes/no)"), run.shown());
    run.type("\n");
    QCOMPARE(run.finish(), 2);
    QCOMPARE(m_home->contents(QStringLiteral("known_hosts")), QByteArray());
}

void TestGordianctlSsh::aChangedHostKeyStopsAndNamesItsLine()
{
    const SshServer other;
    const auto publicKey = SshServer::generateKeyPair(m_home->path(QStringLiteral("other")));
    QVERIFY(publicKey.has_value());
    const QByteArray before =
        "# a remark\n[127.0.0.1]:" + QByteArray::number(m_server->port()) + ' ' + publicKey->trimmed() + '\n';
    m_home->write(QStringLiteral("known_hosts"), before);
    const RunResult run = m_home->run(diagnose({target()}));
    QVERIFY2(run.code == 2, run.all());
    QVERIFY2(run.out.contains("has changed") && run.out.contains("known_hosts, line 2"), run.all());
    QCOMPARE(m_home->contents(QStringLiteral("known_hosts")), before);
}

void TestGordianctlSsh::passwordFromDescriptorIsNotStored()
{
    listen(kPassword);
    const QStringList words = diagnose({target()},
                                       {QStringLiteral("--password-fd=0"), QStringLiteral("--case=p.gordian"),
                                        QStringLiteral("--html=p.html"), QStringLiteral("--json=p.json"),
                                        QStringLiteral("--embed-case"), QStringLiteral("--appendix"),
                                        QStringLiteral("--markdown=p.md"), QStringLiteral("--log=p.log")});
    const auto process = m_home->start({}, words);
    process->write(kPassword + '\n');
    QVERIFY(QTest::qWaitFor([&] { return m_server->connectionCount() > 0; }, 10000));
    const QString about = QStringLiteral("/proc/%1/").arg(process->processId());
    QVERIFY(!fileAt(about + QStringLiteral("cmdline")).contains(kPassword));
    QVERIFY(!fileAt(about + QStringLiteral("environ")).contains(kPassword));
    QTRY_COMPARE_WITH_TIMEOUT(process->state(), QProcess::NotRunning, 60000);
    const QByteArray said = process->readAllStandardOutput() + process->readAllStandardError();
    QVERIFY2(process->exitCode() == 0 || process->exitCode() >= 3, said);
    QVERIFY(!said.contains(kPassword));
    int files = 0;
    for (QDirIterator it(m_home->directory(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
         it.hasNext();) {
        const QString file = it.next();
        QVERIFY2(!fileAt(file).contains(kPassword), qPrintable(file));
        ++files;
    }
    QVERIFY(files >= 4);
}

void TestGordianctlSsh::passwordIsSentOnlyToItsNode_data()
{
    QTest::addColumn<QString>("option");
    QTest::addColumn<QByteArray>("explained");
    QTest::newRow("node password at the jump host prompt")
        << QStringLiteral("--password-fd=0") << QByteArray("Authentication failed for");
    QTest::newRow("jump host password")
        << QStringLiteral("--jump-password-fd=0") << QByteArray("Jump host refused forwarding");
}

// The built-in server accepts the password but forwards nothing, so the failure point shows which host got
// it.
void TestGordianctlSsh::passwordIsSentOnlyToItsNode()
{
    QFETCH(QString, option);
    QFETCH(QByteArray, explained);
    listen(kPassword);
    const QStringList words =
        diagnose({QStringLiteral("lab@10.0.0.1")}, {option, QStringLiteral("--jump=") + target()});
    const RunResult run = m_home->run(words, kPassword + '\n');
    QVERIFY2(run.code == 2, run.all());
    QVERIFY2(run.out.contains(explained), run.all());
}

void TestGordianctlSsh::passwordAnswersNoOtherPrompt_data()
{
    QTest::addColumn<QByteArray>("prompt");
    QTest::addColumn<bool>("echo");
    QTest::addColumn<bool>("answered");
    QTest::newRow("the password") << QByteArray("Password: ") << false << true;
    QTest::newRow("the password, shown") << QByteArray("Password: ") << true << false;
    QTest::newRow("a code") << QByteArray("Verification code: ") << true << false;
    QTest::newRow("a hidden code") << QByteArray("Verification code: ") << false << false;
    QTest::newRow("a new password") << QByteArray("New password: ") << false << false;
}

void TestGordianctlSsh::passwordAnswersNoOtherPrompt()
{
    QFETCH(QByteArray, prompt);
    QFETCH(bool, echo);
    QFETCH(bool, answered);
    m_server = std::make_unique<SshServer>();
    SshServer::Options options;
    SshServer::Account account;
    account.keyboardRounds = {{{prompt, echo, kPassword}}};
    options.accounts.insert(QStringLiteral("lab"), account);
    options.exec = [](const QString &command) {
        return SshServer::Command{QStringLiteral("/bin/sh"),
                                  {QStringLiteral("-c"), command},
                                  QProcessEnvironment::systemEnvironment()};
    };
    QVERIFY(m_server->listen(options).has_value());
    m_home->write(QStringLiteral("known_hosts"), m_server->knownHostsLine().trimmed() + '\n');
    const RunResult run =
        m_home->run(diagnose({target()}, {QStringLiteral("--password-fd=0")}), kPassword + '\n');
    QVERIFY2((run.code != 2) == answered, run.all());
}

void TestGordianctlSsh::reportsWrongPasswordOnce()
{
    listen(kPassword);
    const RunResult run = m_home->run(diagnose({target()}, {QStringLiteral("--password-fd=0")}), "wrong\n");
    QVERIFY2(run.code == 2, run.all());
    QVERIFY2(run.out.contains("Authentication failed for"), run.all());
    QVERIFY2(!run.all().contains("wrong"), run.all());
}

void TestGordianctlSsh::aRealServerRefusesAWrongPassword()
{
    SshdFixture sshd;
    QVERIFY(sshd.start({QStringLiteral("PasswordAuthentication yes")}));
    m_home->write(QStringLiteral("known_hosts"), sshd.knownHostsLine());
    const QString target = QStringLiteral("%1@127.0.0.1:%2").arg(SshdFixture::account()).arg(sshd.port());
    const RunResult run = m_home->run(diagnose({target}, {QStringLiteral("--password-fd=0")}), "wrong-one\n");
    QVERIFY2(run.code == 2, run.all());
    QVERIFY2(run.out.contains("Authentication failed for"), run.all());
    QVERIFY2(run.out.contains("password"), run.all());
}

void TestGordianctlSsh::typedPasswordIsNotEchoed()
{
    listen(kPassword);
    TerminalRun run(*m_home, diagnose({target()}));
    QVERIFY2(run.waitFor("Password for lab@"), run.shown());
    run.type("not-this\n");
    QVERIFY2(run.waitFor("Authentication failed. Try again."), run.shown());
    QVERIFY2(run.waitFor("Password for lab@"), run.shown());
    run.type(kPassword + '\n');
    const int code = run.finish();
    QVERIFY2(code == 0 || code >= 3, run.shown());
    QVERIFY(!run.shown().contains(kPassword) && !run.shown().contains("not-this"));
}

/// No prompt by default: if sudo needs a password, the node is diagnosed with the account's own privileges.
void TestGordianctlSsh::promptsForSudoPasswordOnRequest()
{
    if (::geteuid() != 0 || QStandardPaths::findExecutable(QStringLiteral("sudo")).isEmpty()) {
        SKIP_OR_FAIL("requires sudo, and root to switch users");
    }
    listen({},
           {QStringLiteral("/usr/bin/setpriv"), QStringLiteral("--reuid=65534"),
            QStringLiteral("--regid=65534"), QStringLiteral("--clear-groups")});
    TerminalRun run(*m_home, diagnose({target()}, {QStringLiteral("--ask-sudo")}));
    QVERIFY2(run.waitFor("sudo password for lab@"), run.shown());
    run.type("\x04"); // EOF: go on without root
    const int code = run.finish();
    QVERIFY2(code == 0 || code >= 3, run.shown());
    QVERIFY2(run.shown().contains("require root were skipped"), run.shown());
    QVERIFY2(run.shown().contains("--ask-sudo"), run.shown());
}

void TestGordianctlSsh::ctrlCAtPromptExits()
{
    m_home->write(QStringLiteral("known_hosts"), "");
    TerminalRun run(*m_home, diagnose({target()}, {QStringLiteral("--json=after.json")}));
    QVERIFY2(run.waitFor("(yes/no)"), run.shown());
    run.type("ye\x03");
    QCOMPARE(run.finish(), 2);
    QCOMPARE(m_home->contents(QStringLiteral("known_hosts")), QByteArray());
    QVERIFY(!m_home->contents(QStringLiteral("after.json")).isEmpty());
}

/// A real sshd whose directory service lookup of the account's keys hangs.
void TestGordianctlSsh::logShowsWhereLoginHangs()
{
    SshdFixture sshd;
    QVERIFY(sshd.start({QStringLiteral("AuthorizedKeysCommand /usr/bin/sleep 60"),
                        QStringLiteral("AuthorizedKeysCommandUser ") + SshdFixture::account()}));
    m_home->write(QStringLiteral("known_hosts"), sshd.knownHostsLine());
    const QString target = QStringLiteral("%1@127.0.0.1:%2").arg(SshdFixture::account()).arg(sshd.port());
    const RunResult run =
        m_home->run(diagnose({target},
                             {QStringLiteral("--connect-timeout=1"), QStringLiteral("--log=it.log"),
                              QStringLiteral("--password-fd=0")}),
                    kPassword + '\n');
    QVERIFY2(run.code == 2, run.all());
    QVERIFY2(run.complaints().isEmpty(), run.all());
    const QByteArray log = m_home->contents(QStringLiteral("it.log"));
    qsizetype at = 0;
    for (const char *step : {"libssh ", "resolving 127.0.0.1", "connecting to 127.0.0.1", "exchanging keys",
                             "SSH-2.0-OpenSSH", "Negotiated ", "host key of [127.0.0.1]", "trusted by",
                             "logging in: key ", "timed out waiting for the server", "layer no-answer"}) {
        at = log.indexOf(step, at);
        QVERIFY2(at >= 0, QByteArray(step) + " is missing in\n" + log);
    }
    QVERIFY2(!log.contains(kPassword), log);
    QVERIFY2(!log.contains("payload="), log);
}

void TestGordianctlSsh::logContainsNoNodeSecrets()
{
    SshServer server;
    SshServer::Options options;
    SshServer::Account account;
    account.authorizedKeys = {*SshServer::generateKeyPair(m_home->path(QStringLiteral("other")))};
    options.accounts.insert(QStringLiteral("lab"), account);
    options.exec = [](const QString &) {
        const auto words =
            QStringLiteral("echo 'no shell; token: Zq7pl4nted, try --password=Zq7pl4nted' >&2");
        return SshServer::Command{QStringLiteral("/bin/sh"), {QStringLiteral("-c"), words}, {}};
    };
    QVERIFY(server.listen(options).has_value());
    m_home->write(QStringLiteral("known_hosts"), server.knownHostsLine().trimmed() + '\n');
    const RunResult run =
        m_home->run({QStringLiteral("diagnose"), QStringLiteral("lab@127.0.0.1:%1").arg(server.port()),
                     QStringLiteral("--ssh-config=none"), QStringLiteral("--known-hosts=known_hosts"),
                     QStringLiteral("--identity=other"), QStringLiteral("--log=it.log")});
    QVERIFY2(run.code == 2, run.all());
    const QByteArray log = m_home->contents(QStringLiteral("it.log"));
    QVERIFY2(log.contains("layer shell") && log.contains("no shell"), log);
    QVERIFY2(!log.contains("Zq7pl4nted"), log);
}

QTEST_GUILESS_MAIN(TestGordianctlSsh)

} // namespace tst_gordianctlssh

#include "tst_gordianctlssh.moc"
