// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/hostkeyqueue.h"

#include <QSignalSpy>
#include <QtTest>

namespace tst_hostkeyqueue {

using namespace gordian;

namespace {

QStringList accepted; ///< nodes
QStringList rejected;

HostKeyQuestion offer(const QString &node, const QString &host,
                      const QString &key = QStringLiteral("SHA256:a"))
{
    HostKeyQuestion result;
    result.answer = [node](KeyDecision decision) {
        (decision == KeyDecision::Accept ? accepted : rejected).append(node);
    };
    result.node = node;
    result.hop.host = host;
    result.key = {QStringLiteral("ssh-ed25519"), key, key.toLatin1()};
    result.knownHostsFile = QStringLiteral("/known_hosts");
    return result;
}

} // namespace

class TestHostKeyQueue : public QObject {
    Q_OBJECT

private slots:
    void init() { accepted = rejected = {}; }
    void promptsOncePerJumpHost();
    void promptsForDifferentKeyOnSameHop();
    void noRepromptForAcceptedKey();
    void repromptsForRejectedKey();
    void repromptsForOtherKnownHostsFile();
    void noPromptForRemovedNode();
};

void TestHostKeyQueue::promptsOncePerJumpHost()
{
    HostKeyQueue queue;
    queue.ask(offer(QStringLiteral("a"), QStringLiteral("jump")));
    queue.ask(offer(QStringLiteral("b"), QStringLiteral("jump")));
    queue.ask(offer(QStringLiteral("c"), QStringLiteral("other")));
    queue.accept({QStringLiteral("a")});
    QCOMPARE(accepted, QStringList({QStringLiteral("a"), QStringLiteral("b")}));
    QCOMPARE(queue.pending().size(), 1);
    QCOMPARE(queue.pending().first().node, QStringLiteral("c"));
}

void TestHostKeyQueue::promptsForDifferentKeyOnSameHop()
{
    HostKeyQueue queue;
    queue.ask(offer(QStringLiteral("a"), QStringLiteral("jump")));
    queue.ask(offer(QStringLiteral("b"), QStringLiteral("jump"), QStringLiteral("SHA256:b")));
    queue.accept({QStringLiteral("a")});
    QCOMPARE(queue.pending().size(), 1);
    QCOMPARE(queue.pending().first().node, QStringLiteral("b"));
}

void TestHostKeyQueue::noRepromptForAcceptedKey()
{
    HostKeyQueue queue;
    queue.ask(offer(QStringLiteral("a"), QStringLiteral("jump")));
    queue.accept({QStringLiteral("a")});
    queue.ask(offer(QStringLiteral("b"), QStringLiteral("jump")));
    QCOMPARE(accepted, QStringList({QStringLiteral("a"), QStringLiteral("b")}));
    QVERIFY(queue.pending().isEmpty());
}

void TestHostKeyQueue::repromptsForRejectedKey()
{
    HostKeyQueue queue;
    queue.ask(offer(QStringLiteral("a"), QStringLiteral("jump")));
    queue.reject({QStringLiteral("a")});
    QCOMPARE(rejected, QStringList{QStringLiteral("a")});
    queue.ask(offer(QStringLiteral("a"), QStringLiteral("jump")));
    QCOMPARE(queue.pending().size(), 1);
}

void TestHostKeyQueue::repromptsForOtherKnownHostsFile()
{
    HostKeyQueue queue;
    queue.ask(offer(QStringLiteral("a"), QStringLiteral("jump")));
    queue.accept({QStringLiteral("a")});
    HostKeyQuestion elsewhere = offer(QStringLiteral("b"), QStringLiteral("jump"));
    elsewhere.knownHostsFile = QStringLiteral("/other");
    queue.ask(elsewhere);
    QCOMPARE(queue.pending().size(), 1);
}

void TestHostKeyQueue::noPromptForRemovedNode()
{
    HostKeyQueue queue;
    queue.ask(offer(QStringLiteral("a"), QStringLiteral("jump")));
    QSignalSpy changed(&queue, &HostKeyQueue::pendingChanged);
    queue.forgetNode(QStringLiteral("b"));
    QCOMPARE(changed.size(), 0);
    queue.forgetNode(QStringLiteral("a"));
    QCOMPARE(changed.size(), 1);
    QVERIFY(queue.pending().isEmpty());
}

QTEST_GUILESS_MAIN(TestHostKeyQueue)

} // namespace tst_hostkeyqueue

#include "tst_hostkeyqueue.moc"
