// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "support/skip.h"
#include "transport/config/hopplan.h"
#include "transport/config/sshoptions.h"

#include <QFile>
#include <QProcess>
#include <QSet>
#include <QTemporaryDir>
#include <QTest>

namespace tst_hopplan {

using namespace gordian;

class TestHopPlan : public QObject {
    Q_OBJECT

private slots:
    void plansAChain_data();
    void plansAChain();
    void rejectsUnsupportedConfig_data();
    void rejectsUnsupportedConfig();
    void userOptionsOverrideConfig();
    void nodeKeyAppliesOnlyToNode();
    void onlyLastHopCompresses();
    void usesCorrectKnownHostsName_data();
    void usesCorrectKnownHostsName();
    void everyKeywordIsClassified_data();
    void everyKeywordIsClassified();
    void neverIgnoresRestrictiveOptions_data();
    void neverIgnoresRestrictiveOptions();
    void noneMeansNoFile();
    void hostOptionAppliesOnlyToItsHost();
    void rejectsOnlyEffectiveOptions_data();
    void rejectsOnlyEffectiveOptions();
    void matchExecRouteIsNotIgnored_data();
    void matchExecRouteIsNotIgnored();
    void userOptionsBypassMatchExec();
    void resolvesSameTargetAsSsh_data();
    void resolvesSameTargetAsSsh();
    void passwordIsPerHost();

private:
    std::expected<QVector<HopPlan>, ConnectFailure> plan(const QByteArray &config, const QString &target);
    QTemporaryDir m_directory;
    SshSettings m_settings;
};

std::expected<QVector<HopPlan>, ConnectFailure> TestHopPlan::plan(const QByteArray &config,
                                                                  const QString &target)
{
    QFile file(m_directory.filePath(QStringLiteral("config")));
    if (file.open(QIODevice::WriteOnly)) {
        file.write(config);
    }
    file.close();
    m_settings.sshConfigFile = file.fileName();
    Node node;
    node.endpoint = parseEndpoint(target);
    node.identityFile = QStringLiteral("/node-key");
    return planHops(node, m_settings);
}

void TestHopPlan::plansAChain_data()
{
    QTest::addColumn<QByteArray>("config");
    QTest::addColumn<QString>("expected");
    const auto add = [](const char *name, const char *config, const char *expected) {
        QTest::newRow(name) << QByteArray(config) << QString::fromLatin1(expected);
    };
    add("no jump", "User u\n", "u@cp1:22");
    add("one jump", "User u\nHost cp1\nProxyJump a\n", "u@a:22 u@cp1:22");
    add("two jumps", "User u\nHost cp1\nProxyJump x@a:1,b\n", "x@a:1 u@b:22 u@cp1:22");
    add("a jump host that has one itself", "User u\nHost cp1\nProxyJump b\nHost b\nProxyJump a\n",
        "u@a:22 u@b:22 u@cp1:22");
    add("only the first may bring its own", "User u\nHost cp1\nProxyJump a,b\nHost b\nProxyJump never\n",
        "u@a:22 u@b:22 u@cp1:22");
    add("a jump host's own entry",
        "Host cp1\nProxyJump b\nUser me\nHost b\nHostName 10.0.0.9\nPort 99\nUser jump\n",
        "jump@b:99 me@cp1:22");
    add("none ends the search", "Host cp1\nProxyJump none\nHost *\nUser u\nProxyJump a\n", "u@cp1:22");
}

void TestHopPlan::plansAChain()
{
    QFETCH(QByteArray, config);
    const auto hops = plan(config, QStringLiteral("cp1"));
    QVERIFY(hops.has_value());
    QStringList shown;
    for (const HopPlan &hop : *hops) {
        shown.append(hop.endpoint.display());
    }
    QTEST(shown.join(QLatin1Char(' ')), "expected");
}

void TestHopPlan::rejectsUnsupportedConfig_data()
{
    QTest::addColumn<QByteArray>("config");
    QTest::addColumn<QString>("detail");
    QTest::newRow("a command in between")
        << QByteArray("ProxyCommand nc %h %p\n") << QStringLiteral("ProxyCommand nc %h %p");
    QTest::newRow("a jump that is no host")
        << QByteArray("Host cp1\nProxyJump -x\n") << QStringLiteral("ProxyJump -x");
    QTest::newRow("a jump loop") << QByteArray("Host a\nProxyJump cp1\nHost cp1\nProxyJump a\n")
                                 << QStringLiteral("ProxyJump: more than 8 hops");
}

void TestHopPlan::rejectsUnsupportedConfig()
{
    QFETCH(QByteArray, config);
    const auto hops = plan(config, QStringLiteral("cp1"));
    QVERIFY(!hops.has_value());
    QCOMPARE(hops.error().layer, ConnectLayer::Config);
    QTEST(hops.error().detail, "detail");
}

void TestHopPlan::userOptionsOverrideConfig()
{
    const auto hops =
        plan("User u\nPort 99\nConnectTimeout 3\nServerAliveInterval 4\n", QStringLiteral("me@cp1:2222"));
    QCOMPARE(hops->first().endpoint.display(), QStringLiteral("me@cp1:2222"));
    QCOMPARE(hops->first().connectSeconds, 3);
    QCOMPARE(hops->first().keepAliveSeconds, 4);
}

void TestHopPlan::nodeKeyAppliesOnlyToNode()
{
    const auto hops = plan("IdentityFile /usual\nHost cp1\nProxyJump a\n", QStringLiteral("cp1"));
    QCOMPARE(hops->first().identityFiles, QStringList{QStringLiteral("/usual")});
    QCOMPARE(hops->last().identityFiles,
             (QStringList{QStringLiteral("/node-key"), QStringLiteral("/usual")}));
}

void TestHopPlan::onlyLastHopCompresses()
{
    const auto hops = plan("Host cp1\nProxyJump a,b\n", QStringLiteral("cp1"));
    QCOMPARE(hops->size(), 3);
    QVERIFY(!hops->at(0).compresses && !hops->at(1).compresses && hops->at(2).compresses);
}

void TestHopPlan::usesCorrectKnownHostsName_data()
{
    QTest::addColumn<QByteArray>("config");
    QTest::addColumn<QString>("target");
    QTest::addColumn<QString>("expected");
    QTest::newRow("the name") << QByteArray() << QStringLiteral("cp1") << QStringLiteral("cp1");
    QTest::newRow("the name with its port")
        << QByteArray() << QStringLiteral("cp1:2222") << QStringLiteral("[cp1]:2222");
    QTest::newRow("the name behind the name")
        << QByteArray("HostName 10.0.0.1\n") << QStringLiteral("cp1") << QStringLiteral("10.0.0.1");
    QTest::newRow("an alias, whatever the port")
        << QByteArray("HostKeyAlias node\n") << QStringLiteral("cp1:2222") << QStringLiteral("node");
}

void TestHopPlan::usesCorrectKnownHostsName()
{
    QFETCH(QByteArray, config);
    QFETCH(QString, target);
    const auto hops = plan(config, target);
    QTEST(hops->first().hostId, "expected");
}

// Keywords of OpenSSH 10.5's ssh_config(5), their older names, and any others the local ssh supports: a new
// one needs a row in app/transport/config/sshoptions.cpp.
void TestHopPlan::everyKeywordIsClassified_data()
{
    QTest::addColumn<QString>("keyword");
    QByteArray all =
        "addkeystoagent addressfamily batchmode bindaddress bindinterface canonicaldomains "
        "canonicalizefallbacklocal "
        "canonicalizehostname canonicalizemaxdots canonicalizepermittedcnames casignaturealgorithms "
        "certificatefile "
        "challengeresponseauthentication channeltimeout checkhostip ciphers clearallforwardings compression "
        "connectionattempts connecttimeout controlmaster controlpath controlpersist dynamicforward "
        "enableescapecommandline enablesshkeysign escapechar exitonforwardfailure fingerprinthash "
        "forkafterauthentication forwardagent forwardx11 forwardx11timeout forwardx11trusted gatewayports "
        "globalknownhostsfile gssapiauthentication gssapidelegatecredentials hashknownhosts "
        "hostbasedacceptedalgorithms hostbasedauthentication hostbasedkeytypes hostkeyalgorithms "
        "hostkeyalias hostname "
        "identitiesonly identityagent identityfile ignoreunknown ipqos kbdinteractiveauthentication "
        "kbdinteractivedevices kexalgorithms knownhostscommand localcommand localforward loglevel logverbose "
        "macs "
        "nohostauthenticationforlocalhost numberofpasswordprompts obscurekeystroketiming "
        "passwordauthentication "
        "permitlocalcommand permitremoteopen pkcs11provider port preferredauthentications proxycommand "
        "proxyjump "
        "proxyusefdpass pubkeyacceptedalgorithms pubkeyacceptedkeytypes pubkeyauthentication "
        "refuseconnection "
        "rekeylimit remotecommand remoteforward requesttty requiredrsasize revokedhostkeys "
        "securitykeyprovider sendenv "
        "serveralivecountmax serveraliveinterval sessiontype setenv skeyauthentication stdinnull "
        "streamlocalbindmask "
        "streamlocalbindunlink stricthostkeychecking syslogfacility tag tcpkeepalive tunnel tunneldevice "
        "updatehostkeys user userknownhostsfile verifyhostkeydns versionaddendum visualhostkey "
        "warnweakcrypto "
        "xauthlocation ";
    QProcess ssh;
    ssh.start(QStringLiteral("ssh"),
              {QStringLiteral("-G"), QStringLiteral("-F"), QStringLiteral("none"), QStringLiteral("cp1")});
    if (ssh.waitForFinished()) {
        for (const QByteArray &line : ssh.readAllStandardOutput().split('\n')) {
            all += line.split(' ').first().toLower() + ' ';
        }
    }
    QSet<QByteArray> seen = {"", "host"}; // "host" is the list header, not an option
    for (const QByteArray &keyword : all.split(' ')) {
        if (!seen.contains(keyword)) {
            seen.insert(keyword);
            QTest::newRow(keyword.constData()) << QString::fromLatin1(keyword);
        }
    }
}

void TestHopPlan::everyKeywordIsClassified()
{
    QFETCH(QString, keyword);
    QVERIFY(sshOption(keyword) != nullptr);
}

// One strict value per option: it must change the route to the host or block it.
void TestHopPlan::neverIgnoresRestrictiveOptions_data()
{
    QTest::addColumn<QByteArray>("line");
    for (const char *line : {"RevokedHostKeys /etc/ssh/revoked",
                             "UserKnownHostsFile none",
                             "GlobalKnownHostsFile none",
                             "StrictHostKeyChecking yes",
                             "CheckHostIP yes",
                             "HostKeyAlgorithms ssh-ed25519",
                             "CASignatureAlgorithms ssh-ed25519",
                             "RequiredRSASize 4096",
                             "RSAMinSize 4096",
                             "Ciphers aes256-gcm@openssh.com",
                             "MACs -*sha2-256*",
                             "KexAlgorithms curve25519-sha256",
                             "PubkeyAcceptedAlgorithms ssh-ed25519",
                             "PubkeyAcceptedKeyTypes ssh-ed25519",
                             "IdentitiesOnly yes",
                             "PreferredAuthentications publickey",
                             "PasswordAuthentication no",
                             "KbdInteractiveAuthentication no",
                             "ChallengeResponseAuthentication no",
                             "SkeyAuthentication no",
                             "TISAuthentication no",
                             "PubkeyAuthentication no",
                             "DSAAuthentication no",
                             "NumberOfPasswordPrompts 1",
                             "BatchMode yes",
                             "KnownHostsCommand /usr/bin/keys",
                             "RefuseConnection never",
                             "IdentityFile none",
                             "IdentityAgent none",
                             "FutureOption yes",
                             "RevokedHostKeys",
                             "StrictHostKeyChecking maybe"}) {
        QTest::newRow(line) << QByteArray(line);
    }
}

void TestHopPlan::neverIgnoresRestrictiveOptions()
{
    QFETCH(QByteArray, line);
    qputenv("SSH_AUTH_SOCK", "/agent");
    const auto lax = plan("# nothing\n", QStringLiteral("cp1"));
    const auto strict = plan(line + '\n', QStringLiteral("cp1"));
    QVERIFY(lax.has_value());
    if (line == "IdentityFile none") { // this account may have no key of its own
        QCOMPARE(strict->last().identityFiles, QStringList{QStringLiteral("/node-key")});
    } else if (strict) {
        QVERIFY(strict->last() != lax->last());
    } else {
        QCOMPARE(strict.error().layer, ConnectLayer::Config);
        // An unknown option may come from any file.
        QCOMPARE(strict.error().detail, line == "FutureOption yes" ? QString() : QString::fromLatin1(line));
        QCOMPARE(strict.error().knownHostsLine, 1);
    }
}

void TestHopPlan::noneMeansNoFile()
{
    const auto hops = plan("UserKnownHostsFile none\nGlobalKnownHostsFile none\n", QStringLiteral("cp1"));
    QVERIFY(hops->last().knownHostsFiles.isEmpty());
    QVERIFY(hops->last().acceptedKeysFile.isEmpty());
}

void TestHopPlan::hostOptionAppliesOnlyToItsHost()
{
    const QByteArray config =
        "Host w*\nKnownHostsCommand /usr/bin/keys\nHost cp1\nStrictHostKeyChecking yes\n";
    QCOMPARE(plan(config, QStringLiteral("cp1"))->last().rules.strictHostKeys, std::optional(true));
    QVERIFY(!plan(config, QStringLiteral("w1")).has_value());
    QVERIFY(!plan(config, QStringLiteral("lb"))->last().rules.strictHostKeys);
}

void TestHopPlan::rejectsOnlyEffectiveOptions_data()
{
    QTest::addColumn<QByteArray>("config");
    QTest::addColumn<bool>("refused");
    const auto add = [](const char *name, const char *config, bool refused) {
        QTest::newRow(name) << QByteArray(config) << refused;
    };
    add("a program decides whether it holds", "Match exec \"true\"\nRevokedHostKeys /x\n", true);
    add("a program decides, and it changes nothing that matters",
        "Match exec \"true\"\nServerAliveInterval 9\nForwardAgent yes\n", false);
    add("what was settled before", "HostName a\nMatch exec \"true\"\nHostName b\n", false);
    add("a program decides about another host", "Match host w1 exec \"true\"\nRevokedHostKeys /x\n", false);
    add("none of a command", "KnownHostsCommand none\nKnownHostsCommand /x\n", false);
    add("an option of another ssh, to be ignored", "IgnoreUnknown Use*\nUseKeychain yes\n", false);
    add("an option of another ssh", "UseKeychain yes\n", true);
    add("short names that are to be completed", "CanonicalizeHostname yes\nCanonicalDomains lab\n", true);
    add("short names, and no domain", "CanonicalizeHostname yes\n", false);
    add("the machine itself on the way", "Host cp1\nProxyJump a,cp1\n", true);
}

void TestHopPlan::rejectsOnlyEffectiveOptions()
{
    QFETCH(QByteArray, config);
    QTEST(!plan(config, QStringLiteral("cp1")).has_value(), "refused");
}

void TestHopPlan::matchExecRouteIsNotIgnored_data()
{
    QTest::addColumn<QByteArray>("line");
    for (const char *line : {"HostName 10.0.0.9", "Port 99", "User other", "ProxyJump bastion",
                             "ProxyCommand nc %h %p", "IdentityFile /other", "CertificateFile /other.pub",
                             "IdentityAgent /other", "HostKeyAlias other", "Tag other"}) {
        QTest::newRow(line) << QByteArray(line);
    }
}

void TestHopPlan::matchExecRouteIsNotIgnored()
{
    QFETCH(QByteArray, line);
    for (const char *match :
         {"exec \"true\"", "originalhost cp1 !exec \"true\"", "localnetwork 10.0.0.0/8"}) {
        const auto hops = plan("Match " + QByteArray(match) + "\n  " + line + "\nHost cp1\n  HostName a\n",
                               QStringLiteral("cp1"));
        QVERIFY2(!hops.has_value(), match);
        QCOMPARE(hops.error().detail, QStringLiteral("Match: ") + QString::fromLatin1(line));
        QCOMPARE(hops.error().knownHostsLine, 2);
        QVERIFY(hops.error().knownHostsFile.endsWith(QLatin1String("config")));
    }
}

void TestHopPlan::userOptionsBypassMatchExec()
{
    const QByteArray config = "Match host cp1 exec \"true\"\nUser other\nPort 99\nProxyJump bastion\n";
    QVERIFY(!plan(config, QStringLiteral("me@cp1:22")).has_value());
    m_settings.jumps = {parseEndpoint(QStringLiteral("a"))};
    const auto hops = plan(config, QStringLiteral("me@cp1:22"));
    m_settings.jumps.clear();
    QVERIFY(hops.has_value());
    QCOMPARE(hops->last().endpoint.display(), QStringLiteral("me@cp1:22"));
}

// Also checked against the local ssh: a file that it rejects may be only part of the intended config.
void TestHopPlan::resolvesSameTargetAsSsh_data()
{
    QTest::addColumn<QByteArray>("line");
    for (const char *line : {"Port abc",
                             "Port 0",
                             "Port 70000",
                             "Port ssh",
                             "Port 22 33",
                             "HostName a b",
                             "HostName \"a",
                             "HostName 'a",
                             "HostName 'a'",
                             "User",
                             "User \"\"",
                             "User=x",
                             "User = x",
                             "User a # c",
                             "User a#b",
                             "User a \"# c\"",
                             "User \"a\"b",
                             "ConnectTimeout abc",
                             "ConnectTimeout none",
                             "ConnectTimeout 1m30",
                             "IdentityFile a b",
                             "IdentityFile a\\ b",
                             "ProxyJump a,",
                             "ProxyCommand x \"y",
                             "IdentitiesOnly maybe",
                             "CanonicalizeMaxDots x",
                             "StrictHostKeyChecking yes no",
                             "Host",
                             "Match",
                             "Include",
                             "ForwardAgent",
                             "Compression maybe",
                             "AddressFamily inet7",
                             "LogLevel loud",
                             "UserKnownHostsFile a b",
                             "ServerAliveInterval -5",
                             "ServerAliveInterval 0"}) {
        QTest::newRow(line) << QByteArray(line);
    }
}

void TestHopPlan::resolvesSameTargetAsSsh()
{
    QFETCH(QByteArray, line);
    for (const QByteArray before : {"", "Host another\n"}) {
        const auto hops = plan(before + line + '\n', QStringLiteral("cp1"));
        QProcess ssh;
        ssh.start(
            QStringLiteral("ssh"),
            {QStringLiteral("-G"), QStringLiteral("-F"), m_settings.sshConfigFile, QStringLiteral("cp1")});
        if (!ssh.waitForFinished()) {
            SKIP_OR_FAIL("ssh is not installed");
        }
        QCOMPARE(hops.has_value(), ssh.exitCode() == 0);
        QVERIFY(hops || hops.error().knownHostsLine == (before.isEmpty() ? 1 : 2));
    }
}

// Behind two jump hosts the same private address is two machines.
void TestHopPlan::passwordIsPerHost()
{
    const auto one = plan("User u\nHost 10.*\nProxyJump a\n", QStringLiteral("10.0.0.1"));
    const auto other = plan("User u\nHost 10.*\nProxyJump b\n", QStringLiteral("10.0.0.1"));
    QCOMPARE(one->first().account, QStringLiteral("u@a"));
    QVERIFY(one->last().account.startsWith(QLatin1String("u@10.0.0.1")));
    QVERIFY(one->last().account != other->last().account);
}

QTEST_GUILESS_MAIN(TestHopPlan)

} // namespace tst_hopplan

#include "tst_hopplan.moc"
