// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Prints how long closing a transport blocks its caller, which is the window's thread, and how soon a failed
// login is reported. Each time is relative to a login in the same run, or to the connect timeout. Targets:
// resources/docs/reference/performance.md.

#include "integration/transport/silentpeer.h"
#include "integration/transport/sshtestenv.h"

#include <QElapsedTimer>
#include <QTest>

#include <chrono>
#include <functional>
#include <memory>

namespace tst_transportbench {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

using Milliseconds = std::chrono::duration<double, std::milli>;

constexpr Milliseconds kCloseTarget{200};

Milliseconds timeOf(const std::function<void()> &work)
{
    QElapsedTimer clock;
    clock.start();
    work();
    return std::chrono::nanoseconds(clock.nsecsElapsed());
}

Node nodeAt(const SilentPeer &peer)
{
    Node node;
    node.endpoint = {u"lab"_s, u"127.0.0.1"_s, peer.port()};
    return node;
}

} // namespace

class TransportBench : public QObject {
    Q_OBJECT

private slots:
    void init()
    {
        m_scene = std::make_unique<SshTestEnv>();
        QVERIFY(m_scene->start({u"MaxStartups 2"_s}));
        m_scene->settings.identityFiles = QStringList{m_scene->server.makeKey(u"key"_s)};
        m_scene->settings.connectSeconds = 60;
        const auto probe = m_scene->probe();
        m_login = timeOf([&] { probe->openAndWait(); });
        QVERIFY2(probe->opened.has_value(), probe->why());
    }

    void cleanup() { m_scene.reset(); }

    void closingWhileConnecting_data()
    {
        QTest::addColumn<QByteArray>("greeting");
        QTest::addColumn<ConnectState>("state");
        QTest::newRow("the peer is silent") << QByteArray() << ConnectState::KeyExchange;
        QTest::newRow("keys are exchanged") << "SSH-2.0-Ghost\r\n"_ba << ConnectState::KeyExchange;
        QTest::newRow("the name is looked up") << QByteArray() << ConnectState::Resolving;
    }

    void closingWhileConnecting()
    {
        QFETCH(const QByteArray, greeting);
        QFETCH(const ConnectState, state);
        SilentPeer peer(greeting);
        const auto probe = m_scene->probe(nodeAt(peer));
        probe->transport().open();
        QTRY_VERIFY(probe->states.contains(state));
        printClosing(timeOf([&] { probe->transport().close(); }));
    }

    void destroyingWhileConnecting()
    {
        SilentPeer peer;
        const auto probe = m_scene->probe(nodeAt(peer));
        probe->transport().open();
        QTRY_VERIFY(probe->states.contains(ConnectState::KeyExchange));
        printClosing(timeOf([&] { probe->destroy(); }));
    }

    void closingDuringAScript_data()
    {
        QTest::addColumn<bool>("isLocal");
        QTest::newRow("SSH") << false;
        QTest::newRow("local") << true;
    }

    void closingDuringAScript()
    {
        QFETCH(const bool, isLocal);
        Node node = m_scene->node();
        if (isLocal) {
            node.via = Via::Local;
        }
        const auto probe = m_scene->probe(node);
        QVERIFY2(probe->openAndWait(), probe->why());
        probe->transport().startShell(ShellPrivileges::Account);
        probe->transport().write("echo started; sleep 60\n");
        QTRY_COMPARE(probe->output, "started\n"_ba);
        printClosing(timeOf([&] { probe->transport().close(); }));
    }

    void givingUpOnASilentPeer()
    {
        constexpr int kSeconds = 2;
        SilentPeer peer;
        m_scene->settings.connectSeconds = kSeconds;
        const auto probe = m_scene->probe(nodeAt(peer));
        const Milliseconds took = timeOf([&] { probe->openAndWait(); });
        QVERIFY(probe->failure.has_value());
        qInfo("%.0f ms: %.2f x the timeout (target: 3)", took.count(), took / std::chrono::seconds(kSeconds));
    }

    void aRefusedKey()
    {
        m_scene->settings.identityFiles =
            QStringList{m_scene->server.makeKey(u"other"_s, u"ed25519"_s, {}, /*authorize=*/false)};
        printFailingLogin();
    }

    void aServerAtCapacity()
    {
        QTcpSocket first;
        QTcpSocket second;
        for (QTcpSocket *socket : {&first, &second}) {
            socket->connectToHost(u"127.0.0.1"_s, m_scene->server.port());
            QTRY_VERIFY(socket->bytesAvailable() > 0);
        }
        printFailingLogin();
    }

private:
    void printClosing(Milliseconds took) const
    {
        qInfo("%.1f ms: %.2f x a login, %.2f of the target", took.count(), took / m_login,
              took / kCloseTarget);
    }

    void printFailingLogin() const
    {
        const auto probe = m_scene->probe();
        const Milliseconds took = timeOf([&] { probe->openAndWait(); });
        QVERIFY(probe->failure.has_value());
        qInfo("%.0f ms: %.2f x a login", took.count(), took / m_login);
    }

    std::unique_ptr<SshTestEnv> m_scene;
    Milliseconds m_login{};
};

QTEST_GUILESS_MAIN(TransportBench)

} // namespace tst_transportbench

#include "tst_transportbench.moc"
