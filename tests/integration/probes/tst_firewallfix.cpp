// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The firewall fixes, from the probe to the rollback, with real rules and packets in network namespaces.

#include "core/text/shellquote.h"
#include "diagnose/diagnose.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"
#include "support/skip.h"
#include "support/sourcetree.h"

#include <QProcess>
#include <QStandardPaths>
#include <QTest>

namespace tst_firewallfix {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

const auto kCluster = uR"(=== base control-plane
=== node w1 worker
=== probe network.connect
connect kubelet 10.77.77.21:10250 curl=0 404 0.001
connect server 10.77.77.11:6443 curl=28 curl: (28) Connection timed out after 2001 milliseconds 000 0.000000
=== node cp1 control-plane
=== probe firewall.services
=== section units
firewall-unit firewalld inactive
=== section ufw
Status: %1
=== probe firewall.rules
)"_s;

const auto kPodsAreDropped = uR"(=== probe connectivity.results
drop firewall cp1 → cp1 (10.244.0.6 icmp) | iptables filter FORWARD, ICMP | %1 | counter 6 → 54, idle +0
failed pod-to-pod cp1 → cp1 (10.244.0.6 icmp): timeout
)"_s;

/// A shell in namespaces of its own, which end with it.
class Node {
public:
    Node()
    {
        m_shell.setProcessChannelMode(QProcess::MergedChannels);
        m_shell.start(u"unshare"_s, u"--net --mount --pid --fork --kill-child sh"_s.split(u' '));
        run(u". "_s + shellQuoted(inSources("tests/integration/probes/firewall-network.sh")));
    }
    ~Node()
    {
        m_shell.closeWriteChannel();
        m_shell.waitForFinished();
    }
    Q_DISABLE_COPY_MOVE(Node)

    QString run(const QString &script)
    {
        const QByteArray end = "<end>\n";
        m_shell.write("{ " + script.toUtf8() + "\n} </dev/null; echo '<end>'\n");
        QByteArray output;
        while (!output.endsWith(end) && m_shell.waitForReadyRead(120'000)) {
            output += m_shell.readAll();
        }
        return QString::fromUtf8(output).remove(QLatin1String(end));
    }
    /// What it printed if it failed.
    QString failureOf(const QString &script)
    {
        return run(u"said=$( exec 2>&1; :\n%1\n) || echo \"failed: $said\""_s.arg(script));
    }
    QStringList openPaths() { return run(u"paths"_s).split(u'\n', Qt::SkipEmptyParts); }

private:
    QProcess m_shell;
};

QString without(QStringList paths, const QStringList &others)
{
    paths.removeIf([&](const QString &each) { return others.contains(each); });
    return paths.join(u' ');
}

} // namespace

class TestFirewallFix : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void opensOnlyWhatTheClusterNeeds_data();
    void opensOnlyWhatTheClusterNeeds();
    void isNotOfferedAboveAPolicy_data();
    void isNotOfferedAboveAPolicy();
    void stopsIfTheChainHasChanged_data();
    void stopsIfTheChainHasChanged();
    void aRollbackKeepsTheRulesOfOthers();

private:
    /// Without an ID if none is offered. `more`: further probes of the node.
    Fix fixFor(Node &node, const QString &more = {}) const;

    PluginHost m_plugins;
};

void TestFirewallFix::initTestCase()
{
    if (QProcess::execute(u"unshare"_s,
                          {u"--net"_s, u"sh"_s, u"-c"_s, u"nft add table ip t && iptables -N c"_s})
        != 0) {
        SKIP_OR_FAIL("needs root, namespaces, iptables and nftables");
    }
    QVERIFY(m_plugins.load({}, {}).has_value());
}

Fix TestFirewallFix::fixFor(Node &node, const QString &more) const
{
    const QString rules = node.run(u"(%1\n)"_s.arg(m_plugins.knowledge().probe(u"firewall.rules"_s)->run));
    const QString text =
        kCluster.arg(rules.contains(u":ufw-user-input") ? u"active"_s : u"inactive"_s) + rules + more;
    const Diagnosis diagnosis = DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers())
                                    .diagnose(test::parseCaseFixture(text.toUtf8()).value());
    for (const CauseVerdict &cause : diagnosis.causes) {
        if (cause.fixes.value(0).id.startsWith(u"allow-cluster-traffic")) {
            return cause.fixes.first();
        }
    }
    return {};
}

void TestFirewallFix::opensOnlyWhatTheClusterNeeds_data()
{
    QTest::addColumn<QString>("firewall");
    QTest::addColumn<QString>("more");
    QTest::addColumn<QString>("opened");
    const auto row = [](const char *name, const QString &firewall, const char *opened,
                        const QString &more = {}) { QTest::newRow(name) << firewall << more << opened; };
    const char *ports = "a>10250 a>6443 worker>10250 worker>6443";
    const char *forwarding = "a>b a>stranger b>a worker>a";
    const QString policy =
        u"iptables -N %1; iptables -A %1 -s 10.244.0.6 -m conntrack --ctstate NEW -j DROP; iptables -A FORWARD -j %1; "_s;
    const QString byPolicy = kPodsAreDropped.arg(u"-P FORWARD DROP"_s);
    const QString reject = u"-A FORWARD -j REJECT --reject-with icmp-host-prohibited"_s;
    const QString nft = u"nft 'table inet host { chain input { type filter hook input priority 0; %1 }; }'"_s;

    row("iptables: the policy of INPUT", u"iptables -P INPUT DROP"_s, ports);
    row("iptables: one port", u"iptables -A INPUT -p tcp --dport 6443 -j DROP"_s, "a>6443 worker>6443");
    row("iptables: the nodes are allowed already",
        u"iptables -A INPUT -s 10.77.77.0/27 -j ACCEPT; iptables -P INPUT DROP"_s, "a>10250 a>6443");
    row("iptables: pods are kept from the kubelet",
        u"iptables -A INPUT -s 10.244.0.0/16 -p tcp --dport 10250 -j DROP; iptables -P INPUT DROP"_s,
        "a>6443 worker>10250 worker>6443");
    row("iptables: two rules, one in a chain",
        u"iptables -N API; iptables -A API -p tcp --dport 6443 -j DROP; iptables -A INPUT -j API; "
        "iptables -A INPUT -p tcp --dport 10250 -m comment --comment 'no kubelet' -j DROP; iptables -A INPUT -p tcp --dport 6443 -j DROP"_s,
        ports);
    row("iptables: the policy of FORWARD", u"iptables -P FORWARD DROP"_s, forwarding);
    for (const char *chain : {"cali-FORWARD", "KUBE-ROUTER-FORWARD", "SITE-POLICIES"}) {
        row(chain, policy.arg(QLatin1String(chain)) + u"iptables -P FORWARD DROP"_s,
            "a>b a>stranger worker>a", byPolicy);
    }
    row("iptables: a final REJECT after a policy", policy.arg(u"cali-FORWARD"_s) + u"iptables "_s + reject,
        "a>b a>stranger worker>a", kPodsAreDropped.arg(reject));
    row("iptables: pods may not leave",
        u"iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -j ACCEPT; iptables -P FORWARD DROP; "
        "iptables -A INPUT -p tcp --dport 6443 -j DROP"_s,
        "a>6443 worker>6443");
    row("nftables: a policy", nft.arg(u"policy drop;"_s), ports);
    row("nftables: rules",
        nft.arg(
            u"comment \"site\"; tcp dport 22 accept; tcp dport 10250 counter drop; tcp dport { 6443, 8080 } drop;"_s),
        ports);
    row("nftables: forwarding",
        nft.arg(u"tcp dport 6443 drop; }; chain forward { type filter hook forward priority 0; policy drop; "
                "ip daddr 10.77.77.99 drop;"_s),
        "a>6443 a>b b>a worker>6443 worker>a");
    row("ufw: its defaults", u"ufw --force enable"_s,
        "a>10250 a>6443 a>b a>stranger b>a worker>10250 worker>6443 worker>a");
    row("ufw: a private API server", u"ufw allow from 10.77.77.0/27; ufw --force enable"_s,
        "a>10250 a>6443 a>b a>stranger b>a worker>a");
    row("ufw: deny rules", u"ufw deny 6443/tcp; ufw route deny to 10.77.77.99; ufw --force enable"_s,
        "a>10250 a>6443 a>b b>a worker>10250 worker>6443 worker>a");
}

void TestFirewallFix::opensOnlyWhatTheClusterNeeds()
{
    QFETCH(QString, firewall);
    QFETCH(QString, more);
    const bool isUfw = firewall.contains(u"ufw");
    if (isUfw && QStandardPaths::findExecutable(u"ufw"_s).isEmpty()) {
        SKIP_OR_FAIL("needs ufw");
    }
    Node node;
    QCOMPARE(node.failureOf(u"set -e; "_s + firewall), QString());
    const QStringList before = node.openPaths();
    const QString rules = node.run(u"rules"_s);

    const Fix fix = fixFor(node, more);
    QCOMPARE(fix.id, isUfw ? u"allow-cluster-traffic"_s : u"allow-cluster-traffic-until-reboot"_s);
    QCOMPARE(fix.workaround.isEmpty(), isUfw);
    for (const Action &action : fix.actions) {
        QCOMPARE(node.failureOf(action.check), QString());
        QCOMPARE(node.failureOf(action.command), QString());
    }
    const QStringList after = node.openPaths();
    QTEST(without(after, before), "opened");
    QCOMPARE(without(before, after), QString());

    for (const Action &action : fix.actions) {
        QCOMPARE(node.failureOf(action.undo), QString());
    }
    QCOMPARE(node.run(u"rules"_s), rules);
}

void TestFirewallFix::isNotOfferedAboveAPolicy_data()
{
    QTest::addColumn<QString>("firewall");
    QTest::addColumn<QString>("dropping");
    const QString reject = u"-A FORWARD -j REJECT --reject-with icmp-port-unreachable"_s;
    QTest::newRow("an empty policy chain follows")
        << u"iptables %1; iptables -N cali-FORWARD; iptables -A FORWARD -j cali-FORWARD"_s.arg(reject)
        << reject;
    QTest::newRow("an unknown one follows")
        << u"iptables %1; iptables -N SITE; iptables -A SITE -s 10.244.0.6 -j DROP; iptables -A FORWARD -j SITE"_s
               .arg(reject)
        << reject;
    QTest::newRow("it denies everything")
        << "iptables -N SITE; iptables -A SITE -j DROP; iptables -A FORWARD -j SITE"
        << "-A SITE -j DROP";
    QTest::newRow("a rule for one pod") << "iptables -A FORWARD -s 10.244.0.5 -j DROP"
                                        << "-A FORWARD -s 10.244.0.5/32 -j DROP";
}

void TestFirewallFix::isNotOfferedAboveAPolicy()
{
    QFETCH(QString, firewall);
    QFETCH(QString, dropping);
    Node node;
    QCOMPARE(node.failureOf(u"set -e; "_s + firewall), QString());
    QCOMPARE(fixFor(node, kPodsAreDropped.arg(dropping)).id, QString());
}

void TestFirewallFix::stopsIfTheChainHasChanged_data()
{
    QTest::addColumn<QString>("firewall");
    QTest::addColumn<QString>("change");
    QTest::newRow("iptables") << "iptables -A INPUT -p tcp --dport 6443 -j DROP"
                              << "iptables -N cali-INPUT; iptables -I INPUT -j cali-INPUT";
    QTest::newRow("nftables") << "nft 'table inet host { chain input { type filter hook input priority 0; "
                                 "tcp dport 6443 drop; }; }'"
                              << "nft insert rule inet host input ip saddr 10.244.0.5 drop";
}

void TestFirewallFix::stopsIfTheChainHasChanged()
{
    QFETCH(QString, firewall);
    QFETCH(QString, change);
    Node node;
    node.run(firewall);
    const QString check = fixFor(node).actions.value(0).check;
    node.run(change);
    QVERIFY(node.failureOf(check).contains(u"has changed"));
}

void TestFirewallFix::aRollbackKeepsTheRulesOfOthers()
{
    Node node;
    node.run(u"iptables -P FORWARD DROP"_s);
    const Action action = fixFor(node).actions.value(0);
    QCOMPARE(node.failureOf(action.command), QString());
    node.run(u"iptables -I FORWARD -s 10.244.0.0/16 -j ACCEPT"_s);
    QCOMPARE(node.failureOf(action.undo), QString());
    QCOMPARE(node.failureOf(action.undo), QString()); // as after an interrupted rollback
    QCOMPARE(node.run(u"iptables -S FORWARD"_s), u"-P FORWARD DROP\n-A FORWARD -s 10.244.0.0/16 -j ACCEPT\n");
}

QTEST_GUILESS_MAIN(TestFirewallFix)

} // namespace tst_firewallfix

#include "tst_firewallfix.moc"
