// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests gordianctl with each ssh connection method on real sshds: a node, and a bastion with another key.

#include "gordianctlrun.h"
#include "support/skip.h"
#include "support/sourcetree.h"
#include "support/sshdfixture.h"

#include <QDir>
#include <QTest>

#include <unistd.h>

namespace tst_gordianctlroutes {

class TestGordianctlRoutes : public QObject {
    Q_OBJECT

private slots:
    void init();
    void connectsViaRoute_data();
    void connectsViaRoute();
    void nodesConnectsToNothing();
    void proxyCommandNeedsApproval();
    void aCommandThatFailsIsQuoted();
    void aCommandsPasswordStaysOutOfFiles();
    void nodeWithTwoNamesIsDiagnosedOnce();
    void nodeWithTwoAddressesIsDiagnosedOnce();
    void securityKeySignsViaAgent();
    void aBastionAsksForAOneTimeCode();
    void aDirectoryOfTranscriptsIsOneCase();
    void anInventoryDoesNotChooseWhatIsWritten();
    void anInventoryDoesNotReadTheEnvironment();
    void theRoleRefusesAnUnsafeDirectory();
    void theRoleLimitsTranscriptsAndFollowsNoLink();
    void diagnosesBothPortsOfOneHost();
    void keepsDuplicateThatHasRole();

private:
    /// With @NODE, @GATE (ports), @KEY, @GATEKEY and @FILE filled in.
    QString filled(QString text) const;
    QStringList command(const char *verb, const QString &words) const;
    void trustBoth();
    /// Runs the role against a node that prints a megabyte, after the shell command `prepare`.
    RunResult playFlood(const char *prepare) const;
    static qsizetype loginCounts(const SshdFixture &server)
    {
        return server.log().count(QLatin1String("Accepted publickey"));
    }

    std::unique_ptr<Gordianctl> m_home;
    std::unique_ptr<SshdFixture> m_node;
    std::unique_ptr<SshdFixture> m_jumpServer;
};

void TestGordianctlRoutes::init()
{
    m_home = std::make_unique<Gordianctl>();
    m_node = std::make_unique<SshdFixture>();
    m_jumpServer = std::make_unique<SshdFixture>();
    QVERIFY(m_node->start() && m_jumpServer->start());
    m_node->makeKey(QStringLiteral("key"));
    m_jumpServer->makeKey(QStringLiteral("key"));
    trustBoth();
}

void TestGordianctlRoutes::trustBoth()
{
    QDir(m_home->directory()).mkdir(QStringLiteral(".ssh"));
    m_home->write(QStringLiteral(".ssh/known_hosts"),
                  m_node->knownHostsLine() + '\n' + m_jumpServer->knownHostsLine() + '\n'
                      + m_node->knownHostsLine().replace("127.0.0.1", "localhost"));
}

QString TestGordianctlRoutes::filled(QString text) const
{
    return text.replace(QLatin1String("@GATEKEY"), m_jumpServer->path(QStringLiteral("key")))
        .replace(QLatin1String("@KEY"), m_node->path(QStringLiteral("key")))
        .replace(QLatin1String("@GATE"), QString::number(m_jumpServer->port()))
        .replace(QLatin1String("@NODE"), QString::number(m_node->port()))
        .replace(QLatin1String("@FILE"), m_home->path(QStringLiteral("file")));
}

QStringList TestGordianctlRoutes::command(const char *verb, const QString &words) const
{
    return QStringList{QLatin1String(verb)} + QProcess::splitCommand(filled(words));
}

void TestGordianctlRoutes::connectsViaRoute_data()
{
    QTest::addColumn<QString>("words");
    QTest::addColumn<QString>("file");
    const auto add = [](const char *name, const char *words, const char *file) {
        QTest::newRow(name) << QString::fromLatin1(words) << QString::fromLatin1(file);
    };
    add("an unquoted ssh command", "ssh -p @NODE -i @KEY -J 127.0.0.1:@GATE 127.0.0.1 --identity @GATEKEY",
        "");
    add("one with its own configuration", "\"ssh -F @FILE n\"",
        "Host n\n Port @NODE\n IdentityFile @KEY\n ProxyJump g\nHost g\n Port @GATE\n IdentityFile "
        "@GATEKEY\nHost *\n HostName 127.0.0.1\n");
    add("a configuration as the inventory, through netcat", "--inventory @FILE",
        "Host n\n HostName 127.0.0.1\n Port @NODE\n IdentityFile @KEY\n ProxyCommand ssh -i @GATEKEY -p "
        "@GATE 127.0.0.1 nc %h %p\n");
    add("Ansible's arguments", "--inventory @FILE",
        "n ansible_host=127.0.0.1 ansible_port=@NODE ansible_ssh_private_key_file=@KEY\n[all:vars]\n"
        "ansible_ssh_common_args='-o ProxyCommand=\"ssh -W %h:%p -q -i @GATEKEY -p @GATE 127.0.0.1\"'\n");
}

void TestGordianctlRoutes::connectsViaRoute()
{
    QFETCH(QString, words);
    QFETCH(QString, file);
    m_home->write(QStringLiteral("file"), filled(file).toUtf8());
    const RunResult ran = m_home->run(command("discover", words));
    QVERIFY2(ran.code == 0 && loginCounts(*m_jumpServer) == 1 && loginCounts(*m_node) == 1, ran.all());
}

void TestGordianctlRoutes::nodesConnectsToNothing()
{
    m_home->write(
        QStringLiteral("file"),
        filled(QStringLiteral("Host n\n HostName 127.0.0.1\n Port @NODE\nHost github.com\n")).toUtf8());
    m_home->write(QStringLiteral("file2"), "ops@10.0.0.9\n");
    const RunResult ran = m_home->run(command("nodes", QStringLiteral("--inventory @FILE @FILE2")));
    QVERIFY2(ran.code == 0 && ran.out.contains(filled(QStringLiteral("127.0.0.1:@NODE")).toUtf8())
                 && ran.out.contains("ops@10.0.0.9:22") && ran.out.contains("Skipped: github.com"),
             ran.all());
    QCOMPARE(m_node->log().count(QLatin1String("Connection from")), 1); // fixture's startup check
}

void TestGordianctlRoutes::proxyCommandNeedsApproval()
{
    const QString proxy = filled(QStringLiteral("sh -c 'touch @FILE.ran; exec nc %h %p'"));
    m_home->write(
        QStringLiteral("file"),
        filled(QStringLiteral("Host 127.0.0.1\n Port @NODE\n IdentityFile @KEY\n ProxyCommand ") + proxy)
            .toUtf8());
    const QStringList words = command("discover", QStringLiteral("--inventory @FILE"));
    const RunResult unasked = m_home->run(words);
    QVERIFY2(unasked.code == 2 && unasked.out.contains("is not approved"), unasked.all());
    QCOMPARE(
        m_home->run(words + QStringList{QStringLiteral("--allow-command"), QStringLiteral("nc %h %p")}).code,
        2);
    for (const QByteArray answer : {"no", "yes"}) {
        QVERIFY(!QFile::exists(m_home->path(QStringLiteral("file.ran"))));
        TerminalRun terminal(*m_home, words);
        QVERIFY2(terminal.waitFor(proxy.toUtf8()) && terminal.waitFor("(yes/no)"), terminal.shown());
        terminal.type(answer + '\n');
        QVERIFY2(terminal.finish() == (answer == "yes" ? 0 : 2), terminal.shown());
    }
    QCOMPARE(m_home->run(words + QStringList{QStringLiteral("--allow-command"), proxy}).code, 0);
    QCOMPARE(loginCounts(*m_node), 2);
}

void TestGordianctlRoutes::aCommandThatFailsIsQuoted()
{
    const RunResult ran = m_home->run(command(
        "diagnose",
        QStringLiteral("ssh -o \"ProxyCommand no-such-tunnel %h\" n --allow-command \"no-such-tunnel %h\"")));
    QVERIFY2(ran.code == 2 && ran.out.contains("did not reach an SSH server")
                 && ran.out.contains("not found"),
             ran.all());
}

void TestGordianctlRoutes::aCommandsPasswordStaysOutOfFiles()
{
    const RunResult ran = m_home->run(command(
        "diagnose",
        QStringLiteral(
            "ssh -o \"ProxyCommand sshpass -p hunter2secret ssh -W %h:%p gw\" n --case "
            "@FILE.case --json @FILE.json --html @FILE.html --log @FILE.log --embed-case --appendix")));
    QVERIFY2(ran.code == 2 && !ran.all().contains("hunter2"), ran.all());
    for (const char *kind : {"case", "json", "html", "log"}) {
        const QByteArray kept = m_home->contents(QStringLiteral("file.") + QLatin1String(kind));
        QVERIFY2(!kept.isEmpty() && !kept.contains("hunter2"), kind);
    }
}

void TestGordianctlRoutes::nodeWithTwoNamesIsDiagnosedOnce()
{
    const RunResult ran =
        m_home->run(command("diagnose", QStringLiteral("127.0.0.1:@NODE localhost:@NODE --identity @KEY")));
    QVERIFY2(ran.err.contains("is the same node as"), ran.all());
    QVERIFY2(!ran.out.contains("2 nodes") && !ran.out.contains("could not be diagnosed"), ran.all());
}

void TestGordianctlRoutes::nodeWithTwoAddressesIsDiagnosedOnce()
{
    QVERIFY(m_node->start({QStringLiteral("ListenAddress 127.0.0.2")}));
    m_home->write(QStringLiteral(".ssh/known_hosts"),
                  m_node->knownHostsLine() + '\n'
                      + m_node->knownHostsLine().replace("127.0.0.1", "127.0.0.2"));
    const RunResult ran =
        m_home->run(command("diagnose", QStringLiteral("127.0.0.1:@NODE 127.0.0.2:@NODE --identity @KEY")));
    QVERIFY2(ran.err.contains("127.0.0.2 is the same node as 127.0.0.1"), ran.all());
    QVERIFY2(!ran.out.contains("2 nodes") && !ran.out.contains("could not be diagnosed"), ran.all());
}

void TestGordianctlRoutes::securityKeySignsViaAgent()
{
    QProcess agent;
    const QString socket = m_home->path(QStringLiteral("agent"));
    agent.start(sourceDirectory() + QStringLiteral("/tests/integration/cli/token-agent"), {socket});
    QTRY_VERIFY_WITH_TIMEOUT(agent.canReadLine(), 30000);
    m_node->authorize(agent.readAll().trimmed());
    const RunResult ran = m_home->runUnder({QStringLiteral("env"), QStringLiteral("SSH_AUTH_SOCK=") + socket},
                                           command("discover", QStringLiteral("127.0.0.1:@NODE")));
    agent.kill();
    agent.waitForFinished();
    QVERIFY2(ran.code == 0 && m_node->log().contains(QLatin1String("ED25519-SK")),
             ran.all() + m_node->log().toUtf8());
}

void TestGordianctlRoutes::aBastionAsksForAOneTimeCode()
{
    if (::geteuid() != 0) {
        SKIP_OR_FAIL("only root can give an sshd a PAM of its own");
    }
    QVERIFY(QDir(m_jumpServer->directory()).mkdir(QStringLiteral("pam")));
    m_jumpServer->writeFile(
        QStringLiteral("pam/sshd"),
        "auth required pam_exec.so expose_authtok quiet /bin/grep -qz ^424242$\n"
        "auth optional pam_permit.so\naccount required pam_permit.so\nsession required pam_permit.so\n");
    m_jumpServer->setWrapper({QStringLiteral("unshare"), QStringLiteral("-m"), QStringLiteral("sh"),
                              QStringLiteral("-c"),
                              QStringLiteral("mount --bind \"$0\" /etc/pam.d && exec \"$@\""),
                              m_jumpServer->path(QStringLiteral("pam"))});
    QVERIFY(
        m_jumpServer->start({QStringLiteral("UsePAM yes"), QStringLiteral("KbdInteractiveAuthentication yes"),
                             QStringLiteral("AuthenticationMethods publickey,keyboard-interactive")}));
    TerminalRun terminal(
        *m_home,
        command("discover",
                QStringLiteral("ssh -p @NODE -i @KEY -J 127.0.0.1:@GATE 127.0.0.1 --identity @GATEKEY")));
    for (const QByteArray code : {"111111", "424242"}) {
        QVERIFY2(terminal.waitFor("Password"), terminal.shown() + m_jumpServer->log().toUtf8());
        terminal.type(code + '\n');
    }
    QVERIFY2(terminal.finish() == 0
                 && m_jumpServer->log().contains(QLatin1String("Accepted keyboard-interactive")),
             terminal.shown());
}

// Runs the role with real Ansible against a node and a closed port.
void TestGordianctlRoutes::aDirectoryOfTranscriptsIsOneCase()
{
    m_jumpServer->stop();
    m_home->write(
        QStringLiteral("file"),
        filled(QStringLiteral(
                   "here ansible_port=@NODE\ngone ansible_port=@GATE\n[all:vars]\nansible_host=127.0.0.1\n"
                   "ansible_become=false\nansible_ssh_private_key_file=@KEY\ngordian_directory=@FILE."
                   "fleet\nansible_remote_tmp=@FILE.tmp\n"
                   "ansible_ssh_args=-F none -o UserKnownHostsFile=%1\n")
                   .arg(m_home->path(QStringLiteral(".ssh/known_hosts"))))
            .toUtf8());
    const RunResult played = m_home->runUnder(
        {QStringLiteral("sh"), QStringLiteral("-c"),
         filled(QStringLiteral("ansible-playbook -i @FILE -e gordian_directory=@FILE.fleet -e "
                               "gordian_program=\"$0\" %1/installer/ansible/collect.yml"))
             .arg(sourceDirectory())},
        {}, {}, 240);
    QVERIFY2(played.code == 0, played.all());
    const RunResult ran = m_home->run(command("triage", QStringLiteral("@FILE.fleet")));
    QVERIFY2(ran.out.contains("gone is unreachable")
                 && ran.out.contains(QSysInfo::machineHostName().toUtf8()),
             ran.all());
}

void TestGordianctlRoutes::anInventoryDoesNotChooseWhatIsWritten()
{
    m_home->write(QStringLiteral(".ssh/known_hosts"), {});
    m_home->write(
        QStringLiteral("file"),
        filled(QStringLiteral("Host cp-2\nHostName 127.0.0.1\nPort @NODE\nIdentityFile @KEY\nHashKnownHosts "
                              "no\nUserKnownHostsFile ~/.bashrc.d/known\nHostKeyAlias cp-2;id>ran;:\n"))
            .toUtf8());
    TerminalRun terminal(*m_home, command("discover", QStringLiteral("--inventory @FILE --ssh-config none")));
    QVERIFY2(terminal.waitFor("HashKnownHosts, UserKnownHostsFile, HostKeyAlias")
                 && terminal.waitFor("@127.0.0.1:") && terminal.waitFor("(yes/no)"),
             terminal.shown());
    terminal.type("yes\n");
    QVERIFY2(terminal.finish() == 0, terminal.shown());
    QVERIFY(!QFile::exists(m_home->path(QStringLiteral(".bashrc.d"))));
    QVERIFY(m_home->contents(QStringLiteral(".ssh/known_hosts")).startsWith("[127.0.0.1]:"));
}

void TestGordianctlRoutes::anInventoryDoesNotReadTheEnvironment()
{
    for (const char *inventory :
         {"Host 127.0.0.1\nPort @NODE\nIdentityFile ~/.ssh/${PRIVATE}\nIdentityAgent $PRIVATE\n",
          "127.0.0.1:@NODE ansible_ssh_private_key_file=\"~/.ssh/{{ lookup('env','PRIVATE') }}\"\n"}) {
        m_home->write(QStringLiteral("file"), filled(QLatin1String(inventory)).toUtf8());
        const RunResult ran = m_home->runUnder(
            {QStringLiteral("env"), QStringLiteral("PRIVATE=marmalade")},
            command("diagnose",
                    QStringLiteral("--inventory @FILE --case @FILE.case --html @FILE.html --log @FILE.log")));
        QVERIFY2(ran.code == 2 && ran.err.contains("were ignored") && !ran.all().contains("marmalade"),
                 ran.all());
        for (const char *name : {"file.case", "file.html", "file.log"}) {
            const QByteArray kept = m_home->contents(QLatin1String(name));
            QVERIFY2(!kept.isEmpty() && !kept.contains("marmalade"), name);
        }
    }
}

RunResult TestGordianctlRoutes::playFlood(const char *prepare) const
{
    m_home->write(QStringLiteral("flood"), "#!/bin/sh\necho 'yes gordian-transcript 1 | head -c 1000000'\n");
    const QString script =
        QStringLiteral("chmod +x flood && %1 && ansible-playbook -i node, -c local -e \"ansible_become=false "
                       "ansible_remote_tmp=$PWD/tmp gordian_directory=$PWD/out gordian_program=$PWD/flood "
                       "gordian_max_bytes=1000\" %2/installer/ansible/collect.yml");
    return m_home->runUnder(
        {QStringLiteral("sh"), QStringLiteral("-c"), script.arg(QLatin1String(prepare), sourceDirectory())},
        {}, {}, 240);
}

void TestGordianctlRoutes::theRoleRefusesAnUnsafeDirectory()
{
    for (const char *prepare : {"mkdir -m 777 out", "rmdir out && ln -s .ssh out"}) {
        const RunResult played = playFlood(prepare);
        QVERIFY2(played.code > 0 && played.out.contains("/out must be your own directory"), played.all());
        QVERIFY(!QFile::exists(m_home->path(QStringLiteral("out/node.txt"))));
    }
}

void TestGordianctlRoutes::theRoleLimitsTranscriptsAndFollowsNoLink()
{
    const RunResult played =
        playFlood("mkdir -m 700 out && ln -s ../victim out/node.txt && ln -s ../victim out/.collect.sh");
    QVERIFY2(played.code == 0, played.all());
    QVERIFY(!QFile::exists(m_home->path(QStringLiteral("victim"))));
    QCOMPARE(m_home->contents(QStringLiteral("out/node.txt")).size(), 1000);
}

void TestGordianctlRoutes::diagnosesBothPortsOfOneHost()
{
    m_jumpServer->stop();
    QVERIFY(m_node->start({filled(QStringLiteral("ListenAddress 127.0.0.1:@GATE"))}));
    const QByteArray line = m_node->knownHostsLine();
    m_home->write(QStringLiteral(".ssh/known_hosts"), '*' + line.mid(line.indexOf(' ')));
    const RunResult ran =
        m_home->run(command("diagnose", QStringLiteral("127.0.0.1:@NODE 127.0.0.1:@GATE --identity @KEY")));
    QVERIFY2(loginCounts(*m_node) == 2 && !ran.err.contains("is the same node"), ran.all());
}

void TestGordianctlRoutes::keepsDuplicateThatHasRole()
{
    m_home->write(QStringLiteral("file"),
                  filled(QStringLiteral("vip ansible_host=127.0.0.1\n[masters]\ncp "
                                        "ansible_host=localhost\n[all:vars]\nansible_port=@NODE\n"))
                      .toUtf8());
    const RunResult ran =
        m_home->run(command("diagnose", QStringLiteral("--inventory @FILE --identity @KEY")));
    QVERIFY2(ran.err.contains("vip is the same node as cp"), ran.all());
}

QTEST_GUILESS_MAIN(TestGordianctlRoutes)

} // namespace tst_gordianctlroutes

#include "tst_gordianctlroutes.moc"
