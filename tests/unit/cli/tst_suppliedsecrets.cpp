// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/suppliedsecrets.h"

#include <QTest>

#include <unistd.h>

#include <array>

namespace tst_suppliedsecrets {

using namespace gordian;

namespace {

/// The reading end of a pipe that holds `text`.
class SecretsFixture {
public:
    explicit SecretsFixture(const QByteArray &text)
    {
        if (::pipe(m_ends.data()) == 0) {
            [[maybe_unused]] const auto written =
                ::write(m_ends[1], text.constData(), static_cast<size_t>(text.size()));
            ::close(m_ends[1]);
        }
    }
    ~SecretsFixture() { ::close(m_ends[0]); }
    Q_DISABLE_COPY_MOVE(SecretsFixture)
    int descriptor() const { return m_ends[0]; }

private:
    std::array<int, 2> m_ends = {-1, -1};
};

const Endpoint &node()
{
    static const Endpoint endpoint{QStringLiteral("root"), QStringLiteral("cp1"), 22};
    return endpoint;
}

QByteArray answer(SuppliedSecrets &secrets, const Endpoint &hop, SecretKind kind = SecretKind::Password,
                  int attempt = 1)
{
    SecretRequest request;
    request.hop = hop;
    request.kind = kind;
    request.attempt = attempt;
    const auto given = secrets.answerTo(request, node());
    return given ? given->reveal() : QByteArray("nothing");
}

} // namespace

class TestSuppliedSecrets : public QObject {
    Q_OBJECT

private slots:
    void eachSecretMatchesItsPrompt();
    void jumpHostsGetTheirLines();
    void singleLineGoesToFirstPrompt();
    void sudoMayShareTheNodesPassword();
    void unknownNodeGetsNoSecret();
};

void TestSuppliedSecrets::eachSecretMatchesItsPrompt()
{
    const SecretsFixture password("node\n");
    const SecretsFixture sudo("sudo\n");
    Arguments arguments;
    arguments.passwordFd = password.descriptor();
    arguments.sudoPasswordFd = sudo.descriptor();
    SuppliedSecrets secrets;
    QVERIFY(secrets.read(arguments).has_value());
    QCOMPARE(answer(secrets, node()), QByteArray("node"));
    QCOMPARE(answer(secrets, node(), SecretKind::SudoPassword), QByteArray("sudo"));
    QCOMPARE(answer(secrets, node(), SecretKind::KeyPassphrase), QByteArray("nothing"));
    QCOMPARE(answer(secrets, node(), SecretKind::KeyboardInteractive), QByteArray("nothing"));
    QCOMPARE(answer(secrets, node(), SecretKind::Password, 2), QByteArray("nothing"));
    const Endpoint jump{QStringLiteral("root"), QStringLiteral("cp1"), 2222};
    QCOMPARE(answer(secrets, jump), QByteArray("nothing"));
    QCOMPARE(answer(secrets, jump, SecretKind::SudoPassword), QByteArray("nothing"));
}

void TestSuppliedSecrets::jumpHostsGetTheirLines()
{
    const SecretsFixture lines("one\ntwo\nthree\n");
    Arguments arguments;
    arguments.jumpPasswordFd = lines.descriptor();
    arguments.jumps = {{{}, QStringLiteral("a"), 0}, {QStringLiteral("me"), QStringLiteral("b"), 0}};
    SuppliedSecrets secrets;
    QVERIFY(secrets.read(arguments).has_value());
    QCOMPARE(answer(secrets, {QStringLiteral("me"), QStringLiteral("b"), 22}), QByteArray("two"));
    QCOMPARE(answer(secrets, {QStringLiteral("any"), QStringLiteral("a"), 22}), QByteArray("one"));
    QCOMPARE(answer(secrets, {QStringLiteral("other"), QStringLiteral("b"), 22}), QByteArray("nothing"));
    QCOMPARE(answer(secrets, {QStringLiteral("me"), QStringLiteral("c"), 22}), QByteArray("nothing"));
    QCOMPARE(answer(secrets, node()), QByteArray("nothing"));
}

void TestSuppliedSecrets::singleLineGoesToFirstPrompt()
{
    const SecretsFixture line("one\n");
    Arguments arguments;
    arguments.jumpPasswordFd = line.descriptor();
    SuppliedSecrets secrets;
    QVERIFY(secrets.read(arguments).has_value());
    const Endpoint first{QStringLiteral("me"), QStringLiteral("a"), 22};
    QCOMPARE(answer(secrets, first), QByteArray("one"));
    QCOMPARE(answer(secrets, {QStringLiteral("me"), QStringLiteral("b"), 22}), QByteArray("nothing"));
    QCOMPARE(answer(secrets, first), QByteArray("one")); // another node behind it
}

void TestSuppliedSecrets::sudoMayShareTheNodesPassword()
{
    const SecretsFixture line("same\n");
    Arguments arguments;
    arguments.passwordFd = line.descriptor();
    arguments.sudoPasswordFd = line.descriptor();
    SuppliedSecrets secrets;
    QVERIFY(secrets.read(arguments).has_value());
    QCOMPARE(answer(secrets, node(), SecretKind::SudoPassword), QByteArray("same"));
}

void TestSuppliedSecrets::unknownNodeGetsNoSecret()
{
    const SecretsFixture line("node\n");
    Arguments arguments;
    arguments.passwordFd = line.descriptor();
    SuppliedSecrets secrets;
    QVERIFY(secrets.read(arguments).has_value());
    SecretRequest request;
    request.hop = node();
    QVERIFY(!secrets.answerTo(request, std::nullopt).has_value());
}

QTEST_GUILESS_MAIN(TestSuppliedSecrets)

} // namespace tst_suppliedsecrets

#include "tst_suppliedsecrets.moc"
