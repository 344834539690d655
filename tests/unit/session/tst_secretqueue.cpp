// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/privatememory.h"
#include "session/secretqueue.h"

#include <QSignalSpy>
#include <QtTest>

#include <sys/prctl.h>

namespace tst_secretqueue {

using namespace gordian;

namespace {

/// An in-memory keyring, so tests can inspect its requests.
class MemoryStore : public SecretStore {
public:
    explicit MemoryStore(QHash<QString, QByteArray> &entries) : m_entries(entries) { }

    void read(const QString &identity, QObject *context,
              std::function<void(std::optional<Secret>)> done) override
    {
        std::optional<Secret> found;
        if (m_entries.contains(identity)) {
            found = Secret(m_entries.value(identity));
        }
        QMetaObject::invokeMethod(
            context, [done = std::move(done), found] { done(found); }, Qt::QueuedConnection);
    }
    void write(const QString &identity, const Secret &secret) override
    {
        m_entries.insert(identity, secret.reveal());
    }
    void forget(const QString &identity) override { m_entries.remove(identity); }

private:
    QHash<QString, QByteArray> &m_entries;
};

QStringList answered; ///< nodes

SecretQuestion request(const QString &node, quint64 number, const QString &identity, int attempt = 1,
                       SecretKind kind = SecretKind::Password)
{
    SecretQuestion result;
    result.answer = [node](const SecretAnswer &secrets) {
        answered += secrets ? QStringList{node} : QStringList();
    };
    result.node = node;
    result.number = number;
    result.identity = identity;
    result.kind = kind;
    result.attempt = attempt;
    result.prompts = {{QStringLiteral("Password:"), false}};
    return result;
}

QVector<Secret> words(const char *word)
{
    return {Secret(word)};
}

} // namespace

class TestSecretQueue : public QObject {
    Q_OBJECT

private slots:
    void init() { answered.clear(); }
    void promptsOncePerIdentity();
    void repromptsAfterRejectedSecret();
    void alwaysPromptsForOneTimeCodes();
    void writesKeyringOnlyAfterAuth();
    void usesKeyringWithoutPrompt();
    void removesRejectedKeyringEntry();
    void noPromptForRemovedNode();
    void secretsStayOutOfCoreDumps();
};

void TestSecretQueue::promptsOncePerIdentity()
{
    SecretQueue queue;
    queue.ask(request(QStringLiteral("a"), 1, QStringLiteral("me@all")));
    queue.ask(request(QStringLiteral("b"), 1, QStringLiteral("me@all")));
    queue.ask(request(QStringLiteral("c"), 1, QStringLiteral("other@c")));
    queue.answer(words("x"), SecretQueue::Keep::InMemory);
    QCOMPARE(answered.size(), 2);
    QVERIFY(queue.front() != nullptr);
    QCOMPARE(queue.front()->node, QStringLiteral("c"));
    queue.ask(request(QStringLiteral("d"), 1, QStringLiteral("me@all")));
    QCOMPARE(answered.size(), 3);
}

void TestSecretQueue::repromptsAfterRejectedSecret()
{
    SecretQueue queue;
    queue.ask(request(QStringLiteral("a"), 1, QStringLiteral("me@a")));
    queue.answer(words("wrong"), SecretQueue::Keep::InMemory);
    QVERIFY(queue.front() == nullptr);
    queue.ask(request(QStringLiteral("a"), 2, QStringLiteral("me@a"), 2));
    QVERIFY(queue.front() != nullptr);
    QCOMPARE(queue.front()->attempt, 2);
}

void TestSecretQueue::alwaysPromptsForOneTimeCodes()
{
    SecretQueue queue;
    queue.ask(request(QStringLiteral("a"), 1, QStringLiteral("me@all"), 1, SecretKind::KeyboardInteractive));
    queue.ask(request(QStringLiteral("b"), 1, QStringLiteral("me@all"), 1, SecretKind::KeyboardInteractive));
    queue.answer(words("123456"), SecretQueue::Keep::InMemory);
    QCOMPARE(answered.size(), 1);
    QVERIFY(queue.front() != nullptr);
    QCOMPARE(queue.front()->node, QStringLiteral("b"));
}

void TestSecretQueue::writesKeyringOnlyAfterAuth()
{
    QHash<QString, QByteArray> entries;
    SecretQueue queue;
    queue.setStore(std::make_unique<MemoryStore>(entries));
    queue.ask(request(QStringLiteral("a"), 1, QStringLiteral("me@a")));
    QTRY_VERIFY(queue.front() != nullptr);
    queue.answer(words("right"), SecretQueue::Keep::InKeyring);
    QVERIFY(entries.isEmpty());
    queue.nodeOpened(QStringLiteral("a"));
    QCOMPARE(entries.values(), QList<QByteArray>{"right"});
}

void TestSecretQueue::usesKeyringWithoutPrompt()
{
    QHash<QString, QByteArray> entries{{QStringLiteral("0:me@a"), "kept"}};
    SecretQueue queue;
    queue.setStore(std::make_unique<MemoryStore>(entries));
    queue.ask(request(QStringLiteral("a"), 1, QStringLiteral("me@a")));
    QTRY_COMPARE(answered.size(), 1);
    QVERIFY(queue.front() == nullptr);
}

void TestSecretQueue::removesRejectedKeyringEntry()
{
    QHash<QString, QByteArray> entries{{QStringLiteral("0:me@a"), "stale"}};
    SecretQueue queue;
    queue.setStore(std::make_unique<MemoryStore>(entries));
    queue.ask(request(QStringLiteral("a"), 2, QStringLiteral("me@a"), 2));
    QVERIFY(queue.front() != nullptr);
    QVERIFY(entries.isEmpty());
}

void TestSecretQueue::noPromptForRemovedNode()
{
    SecretQueue queue;
    QSignalSpy changed(&queue, &SecretQueue::frontChanged);
    queue.ask(request(QStringLiteral("a"), 1, QStringLiteral("me@a")));
    queue.forgetNode(QStringLiteral("a"));
    QVERIFY(queue.front() == nullptr);
    QCOMPARE(changed.size(), 2);
}

void TestSecretQueue::secretsStayOutOfCoreDumps()
{
    keepMemoryPrivate();
    QCOMPARE(::prctl(PR_GET_DUMPABLE), 0);
}

QTEST_GUILESS_MAIN(TestSecretQueue)

} // namespace tst_secretqueue

#include "tst_secretqueue.moc"
