// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "sshtestenv.h"

#include <QTest>

namespace tst_hostkeys {

using namespace gordian;

class TestHostKeys : public QObject {
    Q_OBJECT

private slots:
    void init();
    void asksForAnUnknownKeyAndRemembersIt();
    void endsWhenAnUnknownKeyIsRejected();
    void holdsNoConnectionWhileItAsks();
    void stopsAtAChangedKey();
    void refusesAMarkedKey_data();
    void refusesAMarkedKey();
    void acceptsAHashedEntry();
    void requestsKnownKeyType();
    void rejectsKeyItCannotSave();
    void obeysTheListOfRevokedKeys_data();
    void obeysTheListOfRevokedKeys();
    void noPromptWhenConfigForbids_data();
    void noPromptWhenConfigForbids();
    void honorsCheckHostIp();
    void usesOnlyAllowedAlgorithms();
    void trustsACertificate_data();
    void trustsACertificate();
    void trustsACertificateBehindAJumpHost();
    void refusesABadCertificate_data();
    void refusesABadCertificate();

private:
    /// An ssh config with these lines and this known_hosts file.
    void configure(const QByteArray &lines);
    QString file(const QString &name) const { return m_scene->server.path(name); }
    /// Restarts the server with a host certificate signed by `authority`, passing `arguments` to ssh-keygen.
    bool certify(const QString &type, const QString &authority, const QStringList &arguments);
    QByteArray authorityLine(const QString &name);
    bool known(const QByteArray &text)
    {
        return m_scene->server.writeFile(QStringLiteral("known_hosts"), text);
    }
    QByteArray currentKnownHosts();
    std::unique_ptr<SshTestEnv> m_scene;
};

void TestHostKeys::init()
{
    m_scene = std::make_unique<SshTestEnv>();
    QVERIFY(m_scene->server.start());
    m_scene->settings.identityFiles = QStringList{m_scene->server.makeKey(QStringLiteral("key"))};
}

QByteArray TestHostKeys::currentKnownHosts()
{
    QFile file(m_scene->settings.knownHostsFile);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void TestHostKeys::asksForAnUnknownKeyAndRemembersIt()
{
    auto probe = m_scene->probe();
    probe->acceptHostKeys = true;
    QVERIFY2(probe->openAndWait(), probe->why());
    QCOMPARE(probe->offers.size(), 1);
    QCOMPARE(probe->offers.first().key.type, QStringLiteral("ssh-ed25519"));
    QCOMPARE(probe->offers.first().hop, m_scene->node().endpoint);
    QCOMPARE(probe->offers.first().knownHostsFile, m_scene->settings.knownHostsFile);
    QCOMPARE(currentKnownHosts(), m_scene->server.knownHostsLine());
    probe = m_scene->probe();
    QVERIFY2(probe->openAndWait(), probe->why());
    QVERIFY(probe->offers.isEmpty());
}

void TestHostKeys::endsWhenAnUnknownKeyIsRejected()
{
    const auto probe = m_scene->probe();
    QVERIFY(!probe->openAndWait());
    QCOMPARE(probe->failure->layer, ConnectLayer::HostKeyUnknown);
    QCOMPARE(probe->failure->offered, probe->offers.first().key);
    QVERIFY(currentKnownHosts().isEmpty());
}

// Servers count unauthenticated connections and drop them after a timeout.
void TestHostKeys::holdsNoConnectionWhileItAsks()
{
    const auto probe = m_scene->probe();
    probe->ignorePrompts = true;
    probe->transport().open();
    QTRY_COMPARE(probe->offers.size(), 1);
    QTRY_VERIFY(m_scene->server.log().contains(QLatin1String("Connection closed"))
                || m_scene->server.log().contains(QLatin1String("disconnect")));
    probe->offers.first().answer(KeyDecision::Accept);
    QTRY_VERIFY(probe->opened.has_value());
}

void TestHostKeys::stopsAtAChangedKey()
{
    m_scene->server.makeKey(QStringLiteral("other"), QStringLiteral("ed25519"), {}, false);
    const QByteArray other = m_scene->server.publicLine(m_scene->server.path(QStringLiteral("other")));
    QVERIFY(
        known("# the lab\n[127.0.0.1]:" + QByteArray::number(m_scene->server.port()) + ' ' + other + '\n'));
    const auto probe = m_scene->probe();
    probe->acceptHostKeys = true;
    QVERIFY(!probe->openAndWait());
    QCOMPARE(probe->failure->layer, ConnectLayer::HostKeyChanged);
    QCOMPARE(probe->failure->knownHostsLine, 2);
    QCOMPARE(probe->failure->knownHostsFile, m_scene->settings.knownHostsFile);
    QCOMPARE(probe->failure->known.blob.toBase64(), other.split(' ').at(1));
    QVERIFY(probe->failure->offered.sha256 != probe->failure->known.sha256);
    QVERIFY(probe->offers.isEmpty());
}

void TestHostKeys::refusesAMarkedKey_data()
{
    QTest::addColumn<QByteArray>("marker");
    QTest::newRow("a revoked key") << QByteArray("@revoked");
    QTest::newRow("a CA, but no host certificate") << QByteArray("@cert-authority");
}

void TestHostKeys::refusesAMarkedKey()
{
    QFETCH(QByteArray, marker);
    QVERIFY(known(marker + ' ' + m_scene->server.knownHostsLine()));
    const auto probe = m_scene->probe();
    probe->acceptHostKeys = true;
    QVERIFY(!probe->openAndWait());
    QCOMPARE(probe->failure->layer, ConnectLayer::HostKeyRevoked);
    QVERIFY(probe->failure->detail.startsWith(QString::fromLatin1(marker)));
    QCOMPARE(probe->failure->knownHostsLine, 1);
    QVERIFY(probe->offers.isEmpty());
}

void TestHostKeys::acceptsAHashedEntry()
{
    QVERIFY(known(m_scene->server.knownHostsLine()));
    SshdFixture::run(QStringLiteral("ssh-keygen"),
                     {QStringLiteral("-H"), QStringLiteral("-f"), m_scene->settings.knownHostsFile});
    QVERIFY(currentKnownHosts().startsWith("|1|"));
    const auto probe = m_scene->probe();
    QVERIFY2(probe->openAndWait(), probe->why());
    QVERIFY(probe->offers.isEmpty());
}

void TestHostKeys::requestsKnownKeyType()
{
    for (const QString &type : {QStringLiteral("rsa"), QStringLiteral("ecdsa"), QStringLiteral("ed25519")}) {
        QVERIFY(m_scene->server.start(
            {}, {QStringLiteral("ed25519"), QStringLiteral("ecdsa"), QStringLiteral("rsa")}));
        QVERIFY(known(m_scene->server.knownHostsLine(type)));
        const auto probe = m_scene->probe();
        QVERIFY2(probe->openAndWait(), probe->why());
        QVERIFY(probe->offers.isEmpty());
    }
}

void TestHostKeys::rejectsKeyItCannotSave()
{
    m_scene->settings.knownHostsFile = QStringLiteral("/proc/none/known_hosts");
    const auto probe = m_scene->probe();
    probe->acceptHostKeys = true;
    QVERIFY(!probe->openAndWait());
    QCOMPARE(probe->failure->layer, ConnectLayer::HostKeyUnknown);
    QVERIFY(!probe->failure->detail.isEmpty());
}

void TestHostKeys::configure(const QByteArray &lines)
{
    m_scene->settings.sshConfigFile = file(QStringLiteral("config"));
    QVERIFY(m_scene->server.writeFile(QStringLiteral("config"), lines));
}

void TestHostKeys::obeysTheListOfRevokedKeys_data()
{
    QTest::addColumn<QString>("list");
    QTest::addColumn<QString>("expected"); // empty: accepted
    QTest::newRow("a list that names the key")
        << QStringLiteral("plain") << QStringLiteral("revoked by line 2");
    QTest::newRow("a list that names another") << QStringLiteral("plain-other") << QString();
    QTest::newRow("a KRL that holds the key") << QStringLiteral("krl") << QStringLiteral("REVOKED");
    QTest::newRow("a KRL that holds another") << QStringLiteral("krl-other") << QString();
    QTest::newRow("a missing list") << QStringLiteral("absent") << QStringLiteral("not readable");
    QTest::newRow("a malformed list") << QStringLiteral("config") << QStringLiteral("not a key");
    QTest::newRow("a truncated KRL") << QStringLiteral("krl-half") << QStringLiteral("krl");
    QTest::newRow("none") << QStringLiteral("none") << QString();
}

void TestHostKeys::obeysTheListOfRevokedKeys()
{
    QFETCH(QString, list);
    QFETCH(QString, expected);
    const QByteArray own = m_scene->server.publicLine(file(QStringLiteral("host_ed25519"))) + '\n';
    const QByteArray other = m_scene->server.publicLine(file(QStringLiteral("key"))) + '\n';
    QVERIFY(m_scene->server.writeFile(QStringLiteral("plain"), "# lost\n" + own));
    QVERIFY(m_scene->server.writeFile(QStringLiteral("plain-other"), other));
    for (const auto &[name, key] :
         {std::pair("krl", "host_ed25519.pub"), std::pair("krl-other", "key.pub")}) {
        SshdFixture::run(QStringLiteral("ssh-keygen"),
                         {QStringLiteral("-q"), QStringLiteral("-k"), QStringLiteral("-f"),
                          file(QLatin1String(name)), file(QLatin1String(key))});
    }
    QFile whole(file(QStringLiteral("krl")));
    QVERIFY(whole.open(QIODevice::ReadOnly));
    QVERIFY(m_scene->server.writeFile(QStringLiteral("krl-half"), whole.readAll().left(60)));
    QVERIFY(known(m_scene->server.knownHostsLine()));
    configure("RevokedHostKeys " + (list == QLatin1String("none") ? list : file(list)).toUtf8() + '\n');
    const auto probe = m_scene->probe();
    QCOMPARE(probe->openAndWait(), expected.isEmpty());
    if (!expected.isEmpty()) {
        QCOMPARE(probe->failure->layer, ConnectLayer::HostKeyRevoked);
        QVERIFY2(probe->failure->detail.startsWith(QLatin1String("RevokedHostKeys")), probe->why());
        QVERIFY2(probe->failure->detail.contains(expected), probe->why());
    }
}

void TestHostKeys::noPromptWhenConfigForbids_data()
{
    QTest::addColumn<QByteArray>("line");
    QTest::newRow("strictly") << QByteArray("StrictHostKeyChecking yes");
    QTest::newRow("batch mode") << QByteArray("BatchMode yes");
    QTest::newRow("no known_hosts file") << QByteArray("UserKnownHostsFile none");
}

void TestHostKeys::noPromptWhenConfigForbids()
{
    QFETCH(QByteArray, line);
    m_scene->settings.knownHostsFile = line.startsWith("User") ? QString() : m_scene->settings.knownHostsFile;
    configure(line + '\n');
    const auto probe = m_scene->probe();
    probe->acceptHostKeys = true;
    QVERIFY(!probe->openAndWait());
    QCOMPARE(probe->failure->layer, ConnectLayer::HostKeyUnknown);
    QCOMPARE(probe->failure->detail, QString::fromLatin1(line));
    QVERIFY(probe->offers.isEmpty());
}

void TestHostKeys::honorsCheckHostIp()
{
    const QByteArray port = QByteArray::number(m_scene->server.port());
    const QByteArray own = m_scene->server.publicLine(file(QStringLiteral("host_ed25519")));
    const QByteArray other = m_scene->server.publicLine(file(QStringLiteral("key")));
    QVERIFY(known("lab " + own + "\n[127.0.0.1]:" + port + ' ' + other + '\n'));
    configure("HostKeyAlias lab\n");
    QVERIFY(m_scene->probe()->openAndWait());
    configure("HostKeyAlias lab\nCheckHostIP yes\n");
    const auto probe = m_scene->probe();
    QVERIFY(!probe->openAndWait());
    QCOMPARE(probe->failure->layer, ConnectLayer::HostKeyChanged);
    QCOMPARE(probe->failure->knownHostsLine, 2);
}

void TestHostKeys::usesOnlyAllowedAlgorithms()
{
    QVERIFY(known(m_scene->server.knownHostsLine()));
    configure("Ciphers aes192-ctr\nMACs hmac-sha2-512\nKexAlgorithms ecdh-sha2-nistp384\n");
    auto probe = m_scene->probe();
    QVERIFY2(probe->openAndWait(), probe->why());
    QCOMPARE(probe->opened->cipher, QStringLiteral("aes192-ctr"));
    configure("Ciphers never-heard-of\n");
    probe = m_scene->probe();
    QVERIFY(!probe->openAndWait());
    QCOMPARE(probe->failure->layer, ConnectLayer::Config);
    QCOMPARE(probe->failure->detail, QStringLiteral("Ciphers never-heard-of"));
    configure("HostKeyAlgorithms rsa-sha2-512\n");
    probe = m_scene->probe();
    QVERIFY(!probe->openAndWait()); // it has an ed25519 key only
    QCOMPARE(probe->failure->layer, ConnectLayer::KeyExchange);
}

bool TestHostKeys::certify(const QString &type, const QString &authority, const QStringList &arguments)
{
    if (!QFile::exists(file(authority))) {
        m_scene->server.makeKey(authority, QStringLiteral("ed25519"), {}, false);
    }
    const QString key = file(QStringLiteral("host_") + type);
    return m_scene->server.start({}, {type})
        && !SshdFixture::run(QStringLiteral("ssh-keygen"),
                             QStringList{QStringLiteral("-q"), QStringLiteral("-s"), file(authority),
                                         QStringLiteral("-I"), QStringLiteral("lab")}
                                 + arguments + QStringList{key + QStringLiteral(".pub")})
                .isEmpty()
        && m_scene->server.start({QStringLiteral("HostCertificate %1-cert.pub").arg(key)}, {type});
}

QByteArray TestHostKeys::authorityLine(const QString &name)
{
    return "@cert-authority 127.0.0.1 " + m_scene->server.publicLine(file(name)) + '\n';
}

void TestHostKeys::trustsACertificate_data()
{
    QTest::addColumn<QString>("type");
    QTest::newRow("of an ed25519 key") << QStringLiteral("ed25519");
    QTest::newRow("of an ecdsa key") << QStringLiteral("ecdsa");
    QTest::newRow("of an rsa key") << QStringLiteral("rsa");
}

void TestHostKeys::trustsACertificate()
{
    QFETCH(QString, type);
    QVERIFY(certify(type, QStringLiteral("ca"),
                    {QStringLiteral("-h"), QStringLiteral("-n"), QStringLiteral("cp1,127.0.0.1")}));
    QVERIFY(known(authorityLine(QStringLiteral("ca"))));
    const auto probe = m_scene->probe();
    QVERIFY2(probe->openAndWait(), probe->why() + m_scene->server.log().toUtf8());
    QVERIFY(probe->offers.isEmpty());
    QVERIFY(probe->runScript("echo ok\n"));
    QCOMPARE(currentKnownHosts(), authorityLine(QStringLiteral("ca")));
}

void TestHostKeys::trustsACertificateBehindAJumpHost()
{
    SshdFixture jump;
    QVERIFY(jump.start());
    jump.authorize(m_scene->server.publicLine(file(QStringLiteral("key"))));
    QVERIFY(certify(QStringLiteral("ed25519"), QStringLiteral("ca"),
                    {QStringLiteral("-h"), QStringLiteral("-n"), QStringLiteral("127.0.0.1")}));
    QVERIFY(known(jump.knownHostsLine() + authorityLine(QStringLiteral("ca")).replace("127.0.0.1", "*")));
    Node node = m_scene->node();
    node.jumps = {{SshdFixture::account(), QStringLiteral("127.0.0.1"), jump.port()}};
    const auto probe = m_scene->probe(node);
    QVERIFY2(probe->openAndWait(), probe->why() + m_scene->server.log().toUtf8() + jump.log().toUtf8());
    QVERIFY(probe->runScript("echo ok\n"));
}

void TestHostKeys::refusesABadCertificate_data()
{
    QTest::addColumn<QStringList>("arguments"); // of ssh-keygen
    QTest::addColumn<QByteArray>("line"); // ssh config line, or known_hosts line with a marker
    QTest::addColumn<QString>("reason");
    const QStringList good = {QStringLiteral("-h"), QStringLiteral("-n"), QStringLiteral("127.0.0.1")};
    const auto valid = [&](const char *time) {
        return good + QStringList{QStringLiteral("-V"), QLatin1String(time)};
    };
    const auto add = [](const char *name, const QStringList &arguments, const char *line,
                        const char *reason) {
        QTest::newRow(name) << arguments << QByteArray(line) << QString::fromLatin1(reason);
    };
    add("expired", valid("-2d:-1d"), "", "expired");
    add("not yet valid", valid("+1d:+2d"), "", "not yet valid");
    add("wrong host", {QStringLiteral("-h"), QStringLiteral("-n"), QStringLiteral("cp2")}, "",
        "not a listed principal");
    add("user certificate", {QStringLiteral("-n"), QStringLiteral("127.0.0.1")}, "",
        "not a host certificate");
    add("disallowed signature algorithm", good, "CASignatureAlgorithms -ssh-ed25519", "disallowed algorithm");
    add("revoked CA", good, "@revoked *", "revoked authority");
    add("listed in RevokedHostKeys", good, "RevokedHostKeys @", "RevokedHostKeys");
    add("certificates disabled", good, "HostKeyAlgorithms -*cert*", "HostKeyAlgorithms -*cert*");
}

void TestHostKeys::refusesABadCertificate()
{
    QFETCH(QStringList, arguments);
    QFETCH(QByteArray, line);
    QFETCH(QString, reason);
    QVERIFY(certify(QStringLiteral("ed25519"), QStringLiteral("ca"), arguments));
    const QByteArray authority = m_scene->server.publicLine(file(QStringLiteral("ca")));
    const bool isMarked = line.startsWith('@');
    QVERIFY(known(authorityLine(QStringLiteral("ca")) + (isMarked ? line + ' ' + authority + '\n' : "")));
    configure(isMarked ? "" : QByteArray(line).replace("@", file(QStringLiteral("ca.pub")).toUtf8()) + '\n');
    const auto probe = m_scene->probe();
    probe->acceptHostKeys = true;
    QVERIFY(!probe->openAndWait());
    QCOMPARE(probe->failure->layer, ConnectLayer::HostKeyRevoked);
    QVERIFY2(probe->failure->detail.contains(reason), probe->why());
    QVERIFY(probe->offers.isEmpty());
}

QTEST_GUILESS_MAIN(TestHostKeys)

} // namespace tst_hostkeys

#include "tst_hostkeys.moc"
