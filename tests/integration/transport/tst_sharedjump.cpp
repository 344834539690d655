// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Many nodes behind a real bastion whose PAM accepts each code only once, as with TOTP.

#include "sshtestenv.h"
#include "support/skip.h"

#include <QDir>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>
#include <QUdpSocket>

#include <algorithm>

#include <sys/socket.h>
#include <unistd.h>

namespace tst_sharedjump {

using namespace gordian;

class TestSharedJump : public QObject {
    Q_OBJECT

private slots:
    void init();
    void cleanup();
    void oneCodeConnectsAllNodes();
    void laterNodeDoesNotPrompt();
    void pausedNodeDoesNotBlockOthers();
    void refusingNodeDoesNotAffectOthers();
    void declinedCodeIsNotRequestedPerNode();
    void canceledNodePassesPromptToNext();
    void reconnectsAfterDisconnect();
    void noSharingWithoutCode();
    void noSharingWithDifferentKnownHosts();
    void stalledLookupDoesNotFailOthers();
    void aNodeThatDropsPacketsIsNotAStall();
    void aCodeAskedAsAPasswordIsAskedOnce();
    void waitingNodesDisconnectWhileTheUserTypes();
    void aNodeClosedWithUnreadOutputReleasesItsForward();

private:
    using Probes = std::vector<std::unique_ptr<TransportProbe>>;
    /// Opens each one; it replies with `code` if prompted.
    Probes opening(int count, const QByteArray &code, quint16 port = 0);
    static bool haveSettled(const Probes &probes);
    static qsizetype promptCountOf(const Probes &probes);
    qsizetype bastionLoginCount() const
    {
        return m_bastion->log().count(QRegularExpression(QStringLiteral("Accepted \\S+ for ")));
    }

    std::unique_ptr<SshTestEnv> m_scene;
    std::unique_ptr<SshdFixture> m_bastion;
    std::unique_ptr<DefaultTransportFactory> m_factory;
};

void TestSharedJump::init()
{
    if (::geteuid() != 0) {
        SKIP_OR_FAIL("needs root to give sshd its own PAM configuration");
    }
    m_scene = std::make_unique<SshTestEnv>();
    m_bastion = std::make_unique<SshdFixture>();
    QVERIFY(m_scene->start() && QDir(m_bastion->directory()).mkdir(QStringLiteral("pam")));
    m_bastion->writeFile(QStringLiteral("once"),
                         "code=$(tr -d '\\0'); [ ${#code} = 6 ] && mkdir \"$0.$code\"\n");
    m_bastion->writeFile(QStringLiteral("pam/sshd"),
                         "auth required pam_exec.so expose_authtok quiet /bin/sh "
                             + m_bastion->path(QStringLiteral("once")).toUtf8()
                             + "\nauth optional pam_permit.so\naccount required pam_permit.so\nsession "
                               "required pam_permit.so\n");
    m_bastion->writeFile(QStringLiteral("resolv.conf"), {});
    m_bastion->setWrapper({QStringLiteral("unshare"), QStringLiteral("-m"), QStringLiteral("sh"),
                           QStringLiteral("-c"),
                           QStringLiteral("mount --bind \"$0\" /etc/pam.d && mount --bind "
                                          "\"$0/../resolv.conf\" /etc/resolv.conf && exec \"$@\""),
                           m_bastion->path(QStringLiteral("pam"))});
    QVERIFY(
        m_bastion->start({QStringLiteral("UsePAM yes"), QStringLiteral("KbdInteractiveAuthentication yes"),
                          QStringLiteral("AuthenticationMethods publickey,keyboard-interactive")}));
    const QString key = m_scene->server.makeKey(QStringLiteral("key"));
    m_bastion->authorize(m_scene->server.publicLine(key));
    m_scene->settings.identityFiles = QStringList{key};
    m_scene->settings.connectSeconds = 30; // the machine may be busy
    m_scene->settings.jumps = {{SshdFixture::account(), QStringLiteral("127.0.0.1"), m_bastion->port()}};
    m_scene->server.writeFile(QStringLiteral("known_hosts"),
                              m_scene->server.knownHostsLine() + '\n' + m_bastion->knownHostsLine() + '\n');
    m_factory = std::make_unique<DefaultTransportFactory>(m_scene->settings);
}

void TestSharedJump::cleanup()
{
    m_factory.reset();
}

TestSharedJump::Probes TestSharedJump::opening(int count, const QByteArray &code, quint16 port)
{
    Node node = m_scene->node();
    node.endpoint.port = port != 0 ? port : node.endpoint.port;
    Probes probes;
    for (int i = 0; i < count; ++i) {
        probes.push_back(std::make_unique<TransportProbe>(m_factory->create(node)));
        if (!code.isEmpty()) {
            probes.back()->answers = {{code}};
        }
        probes.back()->transport().open();
    }
    return probes;
}

bool TestSharedJump::haveSettled(const Probes &probes)
{
    return QTest::qWaitFor(
        [&] {
            return std::ranges::all_of(probes,
                                       [](const auto &each) { return each->opened || each->failure; });
        },
        60000);
}

qsizetype TestSharedJump::promptCountOf(const Probes &probes)
{
    qsizetype count = 0;
    for (const auto &probe : probes) {
        count += probe->questions.size();
    }
    return count;
}

void TestSharedJump::oneCodeConnectsAllNodes()
{
    const Probes probes = opening(6, "424242");
    QVERIFY(haveSettled(probes));
    QCOMPARE(promptCountOf(probes), 1);
    // More than a channel window in both directions, concurrently, with distinct data each.
    QByteArrayList sent;
    for (const auto &probe : probes) {
        QVERIFY2(probe->opened, probe->why());
        QByteArray noise(2 * 1024 * 1024, Qt::Uninitialized);
        std::ranges::generate(noise,
                              [random = QRandomGenerator(sent.size())]() mutable { return char(random()); });
        sent.append(noise.toBase64() + '\n');
        probe->transport().startShell(ShellPrivileges::Account);
        probe->transport().write("cat <<'.'\n" + sent.last() + ".\n");
        probe->transport().closeInput();
    }
    for (const auto &probe : probes) {
        QTRY_VERIFY2_WITH_TIMEOUT(probe->ended, probe->why(), 60000);
        QVERIFY(probe->output == sent.takeFirst());
    }
    QCOMPARE(bastionLoginCount(), 1);
}

void TestSharedJump::laterNodeDoesNotPrompt()
{
    QVERIFY(haveSettled(opening(1, "424242")));
    const Probes later = opening(1, {});
    QVERIFY2(haveSettled(later) && later[0]->runScript("echo here\n"), later[0]->why());
    QCOMPARE(later[0]->output, QByteArray("here\n"));
    QCOMPARE(promptCountOf(later), 0);
}

void TestSharedJump::pausedNodeDoesNotBlockOthers()
{
    const Probes probes = opening(2, "424242");
    QVERIFY(haveSettled(probes));
    const QByteArray much = "head -c 20000000 /dev/urandom\n";
    probes[0]->transport().setReadingPaused(true);
    QVERIFY(!probes[0]->runScript(much, ShellPrivileges::Account, 1000));
    QVERIFY2(probes[1]->runScript(much, ShellPrivileges::Account, 60000), probes[1]->why());
    probes[0]->transport().setReadingPaused(false);
    QTRY_VERIFY_WITH_TIMEOUT(probes[0]->ended, 60000);
    QCOMPARE(probes[0]->output.size(), 20000000);
}

void TestSharedJump::refusingNodeDoesNotAffectOthers()
{
    constexpr quint16 kClosedPort = 1;
    const Probes refused = opening(2, "424242", kClosedPort);
    QVERIFY(haveSettled(refused) && refused[1]->failure);
    QCOMPARE(refused[1]->failure->layer, ConnectLayer::Jump);
    QCOMPARE(refused[1]->failure->hop.port, kClosedPort);
    const Probes other = opening(1, {});
    QVERIFY2(haveSettled(other) && other[0]->opened, other[0]->why());
}

void TestSharedJump::declinedCodeIsNotRequestedPerNode()
{
    const Probes probes = opening(4, {});
    for (const auto &probe : probes) {
        probe->ignorePrompts = true;
    }
    const auto hasReachedStage = [](const auto &probe) {
        return probe->states.contains(ConnectState::Authenticating);
    };
    QTRY_VERIFY_WITH_TIMEOUT(std::ranges::all_of(probes, hasReachedStage) && promptCountOf(probes) == 1,
                             60000);
    for (const auto &probe : probes) {
        probe->declinePendingPrompts();
    }
    QVERIFY(haveSettled(probes));
    QCOMPARE(promptCountOf(probes), 1);
    for (const auto &probe : probes) {
        QVERIFY(probe->failure && probe->failure->layer == ConnectLayer::Authentication);
        QCOMPARE(probe->failure->hop.port, m_bastion->port());
    }
    QTest::qWait(1500); // the time a user takes to retry
    const Probes again = opening(1, "424242");
    QVERIFY2(haveSettled(again) && again[0]->opened, again[0]->why());
}

void TestSharedJump::canceledNodePassesPromptToNext()
{
    const Probes first = opening(1, {});
    first[0]->ignorePrompts = true;
    QTRY_COMPARE_WITH_TIMEOUT(promptCountOf(first), 1, 60000);
    const Probes others = opening(3, "424242");
    QTRY_VERIFY_WITH_TIMEOUT(others[2]->states.contains(ConnectState::Authenticating), 60000);
    first[0]->destroy();
    QVERIFY(haveSettled(others));
    QVERIFY(std::ranges::all_of(others, [](const auto &probe) { return probe->opened.has_value(); }));
    QCOMPARE(promptCountOf(others), 1);
}

void TestSharedJump::reconnectsAfterDisconnect()
{
    const Probes probes = opening(2, "424242");
    QVERIFY(haveSettled(probes));
    m_bastion->killSessions();
    QTRY_VERIFY_WITH_TIMEOUT(probes[0]->failure && probes[1]->failure, 60000);
    QCOMPARE(probes[0]->failure->layer, ConnectLayer::LinkLost);
    const Probes again = opening(2, "434343");
    QVERIFY2(haveSettled(again) && again[0]->opened && again[1]->opened, again[0]->why());
    QCOMPARE(promptCountOf(again), 1);
}

// So nodes do not block each other's traffic.
void TestSharedJump::noSharingWithoutCode()
{
    QVERIFY(m_bastion->start());
    const Probes probes = opening(3, {});
    QVERIFY(haveSettled(probes));
    QCOMPARE(bastionLoginCount(), 3);
}

void TestSharedJump::noSharingWithDifferentKnownHosts()
{
    QVERIFY(haveSettled(opening(1, "424242")));
    m_scene->server.writeFile(QStringLiteral("config"),
                              "Host gate\nHostName localhost\nPort " + QByteArray::number(m_bastion->port()));
    Node node = m_scene->node();
    node.sshConfigFile = m_scene->server.path(QStringLiteral("config"));
    node.jumps = {{SshdFixture::account(), QStringLiteral("gate"), 0}};
    TransportProbe probe(m_factory->create(node));
    QVERIFY(!probe.openAndWait());
    QCOMPARE(probe.offers.size(), 1);
}

void TestSharedJump::stalledLookupDoesNotFailOthers()
{
    const QHostAddress address(0x7f350000U + m_bastion->port());
    QUdpSocket silentResolver;
    QVERIFY(silentResolver.bind(address, 53));
    m_bastion->writeFile(QStringLiteral("resolv.conf"),
                         "search .\noptions timeout:14 attempts:1\nnameserver " + address.toString().toUtf8()
                             + '\n');
    m_scene->settings.connectSeconds = 8;
    m_scene->settings.keepAliveSeconds = 1;
    m_factory = std::make_unique<DefaultTransportFactory>(m_scene->settings);
    const Probes before = opening(1, "424242");
    QVERIFY2(haveSettled(before) && before[0]->opened, before[0]->why());
    const QSignalSpy postponed(&before[0]->transport(), &Transport::inputTransferred);
    Node node = m_scene->node();
    node.endpoint.host = QStringLiteral("gone.invalid");
    TransportProbe gone(m_factory->create(node));
    gone.transport().open();
    QTRY_VERIFY_WITH_TIMEOUT(silentResolver.hasPendingDatagrams(), 60000);
    const Probes during = opening(1, {});
    QVERIFY2(haveSettled(during) && during[0]->runScript("true\n"), during[0]->why());
    QVERIFY(!postponed.isEmpty());
    QVERIFY2(before[0]->runScript("true\n"), before[0]->why());
    QTRY_VERIFY(gone.failure);
    QCOMPARE(gone.failure->layer, ConnectLayer::Jump);
    QVERIFY(gone.failure->detail.startsWith(m_scene->settings.jumps.first().display()));
    QCOMPARE(bastionLoginCount(), 1);
}

void TestSharedJump::aNodeThatDropsPacketsIsNotAStall()
{
    // With its accept queue full, the kernel drops further connection attempts.
    QTcpServer full;
    QVERIFY(full.listen(QHostAddress::LocalHost) && ::listen(int(full.socketDescriptor()), 0) == 0);
    full.pauseAccepting();
    QTcpSocket queued;
    queued.connectToHost(full.serverAddress(), full.serverPort());
    QVERIFY(queued.waitForConnected());
    m_scene->settings.connectSeconds = 8;
    m_factory = std::make_unique<DefaultTransportFactory>(m_scene->settings);
    const Probes down = opening(1, "424242", full.serverPort());
    QVERIFY(haveSettled(down) && down[0]->failure);
    QCOMPARE(down[0]->failure->layer, ConnectLayer::TcpTimedOut);
    const Probes other = opening(1, {});
    QVERIFY2(haveSettled(other) && other[0]->runScript("true\n"), other[0]->why());
}

void TestSharedJump::aCodeAskedAsAPasswordIsAskedOnce()
{
    QVERIFY(m_bastion->start({QStringLiteral("UsePAM yes"), QStringLiteral("PasswordAuthentication yes"),
                              QStringLiteral("PermitRootLogin yes"),
                              QStringLiteral("AuthenticationMethods password")}));
    const Probes probes = opening(2, "424242");
    QVERIFY2(haveSettled(probes) && probes[0]->opened && probes[1]->opened, probes[0]->why());
    QCOMPARE(promptCountOf(probes), 1);
}

void TestSharedJump::waitingNodesDisconnectWhileTheUserTypes()
{
    m_scene->settings.connectSeconds = 5;
    m_factory = std::make_unique<DefaultTransportFactory>(m_scene->settings);
    const Probes first = opening(1, {});
    first[0]->ignorePrompts = true;
    QTRY_COMPARE_WITH_TIMEOUT(promptCountOf(first), 1, 60000);
    const QRegularExpression closed(QStringLiteral(R"(Connection (closed|reset) by .*\[preauth\])"));
    const qsizetype before = m_bastion->log().count(closed);
    const Probes second = opening(1, "424242");
    QTRY_VERIFY_WITH_TIMEOUT(m_bastion->log().count(closed) > before, 60000);
    first[0]->destroy();
    QVERIFY2(haveSettled(second) && second[0]->opened, second[0]->why());
}

void TestSharedJump::aNodeClosedWithUnreadOutputReleasesItsForward()
{
    const auto descriptors = [] {
        return QDir(QStringLiteral("/proc/self/fd")).entryList(QDir::AllEntries | QDir::System).size();
    };
    const Probes staying = opening(1, "424242");
    QVERIFY(haveSettled(staying));
    const qsizetype before = descriptors();
    const Probes leaving = opening(1, {});
    QVERIFY(haveSettled(leaving) && leaving[0]->opened);
    leaving[0]->transport().setReadingPaused(true);
    QVERIFY(!leaving[0]->runScript("head -c 20000000 /dev/urandom\n", ShellPrivileges::Account, 1000));
    leaving[0]->destroy();
    QTRY_VERIFY_WITH_TIMEOUT(descriptors() <= before, 60000);
    QVERIFY2(staying[0]->runScript("true\n"), staying[0]->why());
}

QTEST_GUILESS_MAIN(TestSharedJump)

} // namespace tst_sharedjump

#include "tst_sharedjump.moc"
