// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "sshtestenv.h"
#include "transport/auth/authrequest.h"

#include <QTest>

namespace tst_userauth {

using namespace gordian;

class TestUserAuth : public QObject {
    Q_OBJECT

private slots:
    void logsInWithKeyFile_data();
    void logsInWithKeyFile();
    void asksAPassphraseOnce();
    void asksAgainAfterAWrongPassphrase();
    void neverAsksForAKeyThatTheServerDoesNotWant();
    void logsInWithUserCertificate_data();
    void logsInWithUserCertificate();
    void logsInWithAgent();
    void honorsIdentitiesOnly();
    void findsTheRightOneOfManyAgentKeys();
    void logsInWithTwoRequiredKeys();
    void reportsTriedMethods();
    void distinguishesPasswordPrompts_data();
    void distinguishesPasswordPrompts();
    void triesOnlyWhatIsAllowed_data();
    void triesOnlyWhatIsAllowed();
    void honorsNumberOfPasswordPrompts();
};

void TestUserAuth::logsInWithKeyFile_data()
{
    QTest::addColumn<QString>("type");
    QTest::newRow("an ed25519 key") << QStringLiteral("ed25519");
    QTest::newRow("an ecdsa key") << QStringLiteral("ecdsa");
    QTest::newRow("an rsa key") << QStringLiteral("rsa");
}

void TestUserAuth::logsInWithKeyFile()
{
    QFETCH(QString, type);
    SshTestEnv scene;
    QVERIFY(scene.start());
    scene.settings.identityFiles = {scene.server.makeKey(QStringLiteral("key"), type)};
    const auto probe = scene.probe();
    QVERIFY2(probe->openAndWait(), probe->why() + scene.server.log().toUtf8());
    QCOMPARE(probe->opened->authMethod, QStringLiteral("publickey"));
    QVERIFY(probe->opened->serverBanner.startsWith(QLatin1String("SSH-2.0-")));
    QVERIFY(probe->opened->hostKeySha256.startsWith(QLatin1String("SHA256:")));
    QVERIFY(!probe->opened->cipher.isEmpty());
    QVERIFY(probe->questions.isEmpty());
    QVERIFY(probe->runScript("echo hello; exit 7\n"));
    QCOMPARE(probe->output, QByteArray("hello\n"));
    QCOMPARE(probe->ended->exitCode, 7);
}

void TestUserAuth::asksAPassphraseOnce()
{
    SshTestEnv scene;
    QVERIFY(scene.start());
    const QString key =
        scene.server.makeKey(QStringLiteral("locked"), QStringLiteral("ed25519"), QStringLiteral("open me"));
    scene.settings.identityFiles = {key};
    const auto probe = scene.probe();
    probe->answers = {{"open me"}};
    QVERIFY(probe->openAndWait());
    QCOMPARE(probe->questions.size(), 1);
    QCOMPARE(probe->questions.first().kind, SecretKind::KeyPassphrase);
    QCOMPARE(probe->questions.first().identity, key);
    QCOMPARE(probe->questions.first().attempt, 1);
}

void TestUserAuth::asksAgainAfterAWrongPassphrase()
{
    SshTestEnv scene;
    QVERIFY(scene.start());
    scene.settings.identityFiles = {
        scene.server.makeKey(QStringLiteral("locked"), QStringLiteral("rsa"), QStringLiteral("right"))};
    const auto probe = scene.probe();
    probe->answers = {{"wrong"}, {"right"}};
    QVERIFY(probe->openAndWait());
    QCOMPARE(probe->questions.size(), 2);
    QCOMPARE(probe->questions.last().attempt, 2);
}

void TestUserAuth::neverAsksForAKeyThatTheServerDoesNotWant()
{
    SshTestEnv scene;
    QVERIFY(scene.start());
    scene.settings.identityFiles = {scene.server.makeKey(QStringLiteral("foreign"), QStringLiteral("ed25519"),
                                                         QStringLiteral("secret"), false)};
    const auto probe = scene.probe();
    QVERIFY(!probe->openAndWait());
    QCOMPARE(probe->failure->layer, ConnectLayer::Authentication);
    QVERIFY(probe->questions.isEmpty());
}

void TestUserAuth::logsInWithUserCertificate_data()
{
    QTest::addColumn<QString>("type");
    QTest::addColumn<QString>("passphrase");
    QTest::newRow("an ed25519 certificate") << QStringLiteral("ed25519") << QString();
    QTest::newRow("an ecdsa certificate") << QStringLiteral("ecdsa") << QString();
    QTest::newRow("an rsa certificate") << QStringLiteral("rsa") << QString();
    QTest::newRow("a certificate for an encrypted key")
        << QStringLiteral("ed25519") << QStringLiteral("open");
}

void TestUserAuth::logsInWithUserCertificate()
{
    QFETCH(QString, type);
    QFETCH(QString, passphrase);
    SshTestEnv scene;
    const QString authority =
        scene.server.makeKey(QStringLiteral("ca"), QStringLiteral("ed25519"), {}, false);
    QVERIFY(scene.start({QStringLiteral("TrustedUserCAKeys ") + authority + QStringLiteral(".pub")}));
    const QString key = scene.server.makeKey(QStringLiteral("key"), type, passphrase, false);
    QVERIFY(!SshdFixture::run(QStringLiteral("ssh-keygen"),
                              {QStringLiteral("-q"), QStringLiteral("-s"), authority, QStringLiteral("-I"),
                               QStringLiteral("test"), QStringLiteral("-n"), SshdFixture::account(),
                               key + QStringLiteral(".pub")})
                 .isEmpty());
    scene.settings.identityFiles = {key};
    const auto probe = scene.probe();
    probe->answers = {{passphrase.toUtf8()}};
    QVERIFY2(probe->openAndWait(), probe->why() + scene.server.log().toUtf8());
    QCOMPARE(probe->opened->authMethod, QStringLiteral("certificate"));
    QCOMPARE(probe->questions.size(), passphrase.isEmpty() ? 0 : 1);
}

void TestUserAuth::logsInWithAgent()
{
    SshTestEnv scene;
    QVERIFY(scene.start());
    AgentFixture agent(scene.server.directory());
    QVERIFY(agent.add(scene.server.makeKey(QStringLiteral("one"))));
    qputenv("SSH_AUTH_SOCK", agent.socket().toLocal8Bit());
    scene.settings.useAgent = true;
    const auto probe = scene.probe();
    QVERIFY2(probe->openAndWait(), probe->why() + scene.server.log().toUtf8());
    QCOMPARE(probe->opened->authMethod, QStringLiteral("agent"));
    QVERIFY(probe->runScript("echo by agent\n"));
    QCOMPARE(probe->output, QByteArray("by agent\n"));
}

void TestUserAuth::honorsIdentitiesOnly()
{
    SshTestEnv scene;
    QVERIFY(scene.start());
    AgentFixture agent(scene.server.directory());
    const QString unwanted = scene.server.makeKey(QStringLiteral("unwanted"));
    const QString wanted = scene.server.makeKey(QStringLiteral("wanted"));
    QVERIFY(agent.add(unwanted) && agent.add(wanted));
    QVERIFY(QFile::remove(wanted)); // only the public half stays: the agent must sign
    qputenv("SSH_AUTH_SOCK", agent.socket().toLocal8Bit());
    scene.settings.useAgent = true;
    scene.settings.identityFiles.clear();
    scene.settings.sshConfigFile = scene.server.path(QStringLiteral("config"));
    QVERIFY(scene.server.writeFile(QStringLiteral("config"),
                                   "IdentitiesOnly yes\nIdentityFile " + wanted.toUtf8() + ".pub\n"));
    const auto probe = scene.probe();
    QVERIFY2(probe->openAndWait(), probe->why() + scene.server.log().toUtf8());
    const QByteArray fingerprint = SshdFixture::run(
        QStringLiteral("ssh-keygen"), {QStringLiteral("-lf"), unwanted + QStringLiteral(".pub")});
    QVERIFY(!scene.server.log().contains(QString::fromLatin1(fingerprint.split(' ').value(1))));
}

void TestUserAuth::findsTheRightOneOfManyAgentKeys()
{
    SshTestEnv scene;
    QVERIFY(scene.start({QStringLiteral("MaxAuthTries 3")}));
    AgentFixture agent(scene.server.directory());
    for (int i = 0; i < 7; ++i) {
        QVERIFY(agent.add(
            scene.server.makeKey(QStringLiteral("foreign%1").arg(i), QStringLiteral("ed25519"), {}, false)));
    }
    QVERIFY(agent.add(scene.server.makeKey(QStringLiteral("right"))));
    qputenv("SSH_AUTH_SOCK", agent.socket().toLocal8Bit());
    scene.settings.useAgent = true;
    const auto probe = scene.probe();
    QVERIFY2(probe->openAndWait(), probe->why() + scene.server.log().toUtf8());
    QCOMPARE(probe->opened->authMethod, QStringLiteral("agent"));
}

void TestUserAuth::logsInWithTwoRequiredKeys()
{
    SshTestEnv scene;
    QVERIFY(scene.start({QStringLiteral("AuthenticationMethods publickey,publickey")}));
    scene.settings.identityFiles = {scene.server.makeKey(QStringLiteral("first")),
                                    scene.server.makeKey(QStringLiteral("second"))};
    const auto probe = scene.probe();
    QVERIFY2(probe->openAndWait(), probe->why() + scene.server.log().toUtf8());
}

void TestUserAuth::reportsTriedMethods()
{
    SshTestEnv scene;
    QVERIFY(scene.start());
    const QString key = scene.server.makeKey(QStringLiteral("foreign"), QStringLiteral("ed25519"), {}, false);
    scene.settings.identityFiles = {key};
    const auto probe = scene.probe();
    QVERIFY(!probe->openAndWait());
    QCOMPARE(probe->failure->layer, ConnectLayer::Authentication);
    QCOMPARE(probe->failure->methods, QStringList{QStringLiteral("publickey")});
    QCOMPARE(probe->failure->tried, QStringList{QStringLiteral("key ") + key});
    QCOMPARE(probe->failure->hop, scene.node().endpoint);
    QCOMPARE(probe->states.last(), ConnectState::Failed);
}

void TestUserAuth::distinguishesPasswordPrompts_data()
{
    QTest::addColumn<bool>("expected");
    for (const char *prompt :
         {"Password: ", "password:", "Password", "lab@node's password: ", "(lab@node) Password: ",
          "Password for lab@node:", "(current) UNIX password: ", "LDAP Password: ", "Enter your password:"}) {
        QTest::newRow(prompt) << true;
    }
    for (const char *prompt :
         {"Verification code: ", "New password: ", "Retype new password: ", "One-time password: ", "OTP: ",
          "PIN: ", "Passcode or option (1-3): ", "Password and token: ",
          "Passphrase for key /root/.ssh/id_rsa: ", "Your password at the bank: ",
          "Password for the database of customers: ", ""}) {
        QTest::newRow(*prompt == 0 ? "nothing" : prompt) << false;
    }
}

void TestUserAuth::distinguishesPasswordPrompts()
{
    QTEST(isAccountPasswordPrompt(QString::fromLatin1(QTest::currentDataTag())), "expected");
}

void TestUserAuth::triesOnlyWhatIsAllowed_data()
{
    QTest::addColumn<QByteArray>("line");
    QTest::addColumn<QString>("expected");
    const auto add = [](const char *line, const char *expected) {
        QTest::newRow(line) << QByteArray(line) << QString::fromLatin1(expected);
    };
    add("# all", "publickey password");
    add("PasswordAuthentication no", "publickey");
    add("PubkeyAuthentication no", "password");
    add("PreferredAuthentications password", "password");
    add("PreferredAuthentications gssapi-with-mic", "");
    add("PubkeyAcceptedAlgorithms rsa-sha2-512", "password");
    add("BatchMode yes", "publickey");
    add("NumberOfPasswordPrompts 0", "publickey");
}

// Other methods the server offers are not tried or prompted for.
void TestUserAuth::triesOnlyWhatIsAllowed()
{
    QFETCH(QByteArray, line);
    QFETCH(QString, expected);
    SshTestEnv scene;
    QVERIFY(scene.start({QStringLiteral("PasswordAuthentication yes"), QStringLiteral("LogLevel DEBUG1")}));
    scene.settings.identityFiles = {
        scene.server.makeKey(QStringLiteral("foreign"), QStringLiteral("ed25519"), {}, false)};
    scene.settings.sshConfigFile = scene.server.path(QStringLiteral("config"));
    QVERIFY(scene.server.writeFile(QStringLiteral("config"), line + '\n'));
    const auto probe = scene.probe();
    probe->answers = {{"wrong"}};
    QVERIFY(!probe->openAndWait());
    QCOMPARE(probe->failure->layer, ConnectLayer::Authentication);
    const QString log = scene.server.log();
    QCOMPARE(log.contains(QLatin1String("method publickey")), expected.contains(QLatin1String("publickey")));
    QCOMPARE(log.contains(QLatin1String("method password")), expected.contains(QLatin1String("password")));
    QCOMPARE(!probe->questions.isEmpty(), expected.contains(QLatin1String("password")));
}

void TestUserAuth::honorsNumberOfPasswordPrompts()
{
    SshTestEnv scene;
    QVERIFY(scene.start({QStringLiteral("PasswordAuthentication yes")}));
    scene.settings.sshConfigFile = scene.server.path(QStringLiteral("config"));
    QVERIFY(scene.server.writeFile(QStringLiteral("config"), "NumberOfPasswordPrompts 1\n"));
    const auto probe = scene.probe();
    probe->answers = {{"wrong"}, {"wrong"}};
    QVERIFY(!probe->openAndWait());
    QCOMPARE(probe->questions.size(), 1);
}

QTEST_GUILESS_MAIN(TestUserAuth)

} // namespace tst_userauth

#include "tst_userauth.moc"
