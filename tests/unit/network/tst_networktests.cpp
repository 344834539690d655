// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The cases in tests/data/network are written by ./record.

#include "diagnose/diagnose.h"
#include "network/networkresults.h"
#include "network/networksteps.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QTest>

namespace tst_networktests {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

Case recorded(const QString &name)
{
    return test::readCaseFixture(inSources("tests/data/network/") + name + u".case"_s).value();
}

void putOutput(Case &cluster, const QString &node, const QString &step, const QString &text)
{
    Artifact artifact;
    artifact.node = node;
    artifact.probe = u"connectivity."_s + step;
    artifact.state = ArtifactState::Collected;
    artifact.output = text.toUtf8();
    cluster.put(artifact);
}

/// Inserts `lines` into the listed state of w1, before its main routing rule. The kernel's answers stay.
Case withListedState(Case cluster, const QByteArray &lines)
{
    Artifact state = *cluster.artifact(u"w1"_s, u"connectivity.state"_s);
    state.output.insert(state.output.indexOf("0 rule 32766:"), lines + '\n');
    cluster.put(state);
    return cluster;
}

QStringList statedCauses(const Diagnosis &diagnosis)
{
    QStringList stated;
    for (const CauseVerdict &cause : diagnosis.causes) {
        if (cause.confidence != Confidence::Possible) {
            stated << (cause.confidence == Confidence::Confirmed ? u"confirmed "_s : u"likely "_s) + cause.id;
        }
    }
    return stated;
}

Case clusterOf(int size)
{
    Case cluster;
    for (int i = 1; i <= size; ++i) {
        NodeRecord record;
        record.node.id = u"w%1"_s.arg(i);
        cluster.nodes.append(record);
        putOutput(cluster, record.node.id, u"endpoints"_s,
                  u"pod 10.244.%1.5 70 4 1450 dns\napi 192.0.2.%1 6443\npod-range 10.244.0.0/16\n"_s.arg(i));
    }
    return cluster;
}

} // namespace

class TestNetworkTests : public QObject {
    Q_OBJECT

    QHash<QString, Probe> nextStep(const Case &cluster) const
    {
        return nextNetworkStep(cluster, m_plugins.knowledge().probes());
    }
    Diagnosis diagnose(const Case &cluster) const
    {
        return DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(cluster);
    }

    PluginHost m_plugins;

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {})); }

    void locatesRecordedDrops_data()
    {
        QTest::addColumn<QString>("expected");
        QTest::addColumn<QString>("confirmed");
        const char *firewall = "firewall-rule-drops-test-traffic";
        QTest::newRow("bridge-healthy") << "passed"
                                        << "";
        QTest::newRow("routed-ipv6-healthy") << "passed"
                                             << "";
        QTest::newRow("routed-policy") << "denied policy w2"
                                       << "";
        QTest::newRow("bridge-iptables") << "failed firewall w2" << firewall;
        QTest::newRow("bridge-reject") << "failed firewall w2" << firewall;
        QTest::newRow("bridge-pings-dropped") << "passed"
                                              << "";
        QTest::newRow("bridge-pings-ignored") << "passed"
                                              << "";
        QTest::newRow("bridge-pings-dropped-rest-rejected") << "failed firewall w2" << firewall;
        QTest::newRow("bridge-only-tcp") << "failed firewall w2" << firewall;
        QTest::newRow("routed-nftables") << "failed firewall w2" << firewall;
        QTest::newRow("routed-ipv6-chain-policy") << "failed firewall w2" << firewall;
        QTest::newRow("routed-no-route") << "failed no-route w2"
                                         << "pod-route-unusable";
        QTest::newRow("bridge-blackhole") << "failed no-route w2"
                                          << "pod-route-unusable";
        QTest::newRow("bridge-forwarding") << "failed forwarding w2"
                                           << "pod-path-forwarding-off";
        QTest::newRow("bridge-stale-mac") << "failed tunnel-peer w2"
                                          << "vxlan-peer-entry-stale";
        QTest::newRow("routed-zones") << "failed firewall w2"
                                      << ""; // its rule has no counter
        QTest::newRow("routed-marked") << "failed setting w2"
                                       << "";
        QTest::newRow("bridge-unknown-selector") << "failed tunnel-peer w2"
                                                 << "vxlan-peer-entry-stale";
        QTest::newRow("bridge-unknown-selector-negated") << "failed no-route w2"
                                                         << "pod-route-unusable";
        QTest::newRow("bridge-routing-rule") << "failed setting w2"
                                             << "routing-rule-diverts-pod-traffic";
        QTest::newRow("bridge-pod-without-route") << "failed setting w2"
                                                  << "pod-default-route-missing";
        QTest::newRow("routed-stale-rules") << "failed mtu w2"
                                            << "";
        QTest::newRow("routed-switch-mtu") << "failed mtu w2"
                                           << "";
        QTest::newRow("bridge-switch-drops") << "failed in-transit w1"
                                             << "";
    }

    void locatesRecordedDrops()
    {
        QFETCH(QString, expected);
        const Case cluster = recorded(QLatin1String(QTest::currentDataTag()));
        const NetworkResults results = networkResults(cluster);
        const NetworkTest *cell = results.between(u"w1"_s, u"w2"_s);
        QVERIFY(cell);
        QCOMPARE(
            networkCode(cell->outcome)
                + (cell->drop ? u" %1 %2"_s.arg(networkCode(cell->drop->kind), cell->drop->node) : QString()),
            expected);
        QVERIFY(nextStep(cluster).isEmpty());
        const Diagnosis diagnosis = diagnose(cluster);
        QCOMPARE(diagnosis.overall == Overall::Failures, expected.startsWith(u"failed"));
        QString causes;
        for (const CauseVerdict &cause : diagnosis.causes) {
            causes += cause.confidence == Confidence::Confirmed ? cause.id : QString();
        }
        QTEST(causes, "confirmed");
    }

    /// "0" is the node, and "13" its pod, for which this recording has no answer from the kernel.
    void whatTheKernelSkipsHidesNoCause_data()
    {
        QTest::addColumn<QByteArray>("lines");
        const auto row = [](const QByteArray &lines) { QTest::newRow(lines.constData()) << lines; };
        for (const QByteArray &pid : {"0 "_ba, "13 "_ba}) {
            row(pid + "rule 10: from all to 10.244.2.0/24 tun_id 5 blackhole");
            row(pid + "rule 10: from all dscp 10 prohibit");
            row(pid + "rule 10: not from all dport 0x0/0x0 unreachable");
            row(pid + "rule 10: from all goto 40000 [unresolved]");
            row(pid + "route 10.244.2.5 nhid 7");
            row(pid + "route 10.244.2.5 from 198.51.100.0/24 dev lo");
            row(pid
                + "xfrm src 0.0.0.0/0 dst 0.0.0.0/0 \\ dir out action block priority 0 ptype main \\ if_id "
                  "0x3\\");
        }
        row("0 rule 10: from all to 10.244.2.0/24 blackhole");
        row("0 route blackhole 10.244.2.5");
        row("0 route 10.244.2.5 via 192.0.2.1 dev eth0");
    }

    void whatTheKernelSkipsHidesNoCause()
    {
        QFETCH(QByteArray, lines);
        const Case cluster = withListedState(recorded(u"bridge-stale-mac"_s), lines);
        QCOMPARE(statedCauses(diagnose(cluster)), QStringList{u"confirmed vxlan-peer-entry-stale"_s});
        QCOMPARE(networkResults(cluster).between(u"w1"_s, u"w2"_s)->drop.value().code, u"tunnel-peer"_s);
    }

    void aFirewallRuleWithUnknownSyntaxProvesNothing_data()
    {
        QTest::addColumn<QByteArray>("lines");
        QTest::addColumn<bool>("isCertain");
        const auto nft = [](const char *rule, bool isCertain) {
            QTest::newRow(rule) << "0 nftables table ip t {\n0 nftables chain c {\n"
                                   "0 nftables type filter hook forward priority 0;\n0 nftables "_ba
                    + rule + "\n0 nftables }\n0 nftables }"
                                << isCertain;
        };
        nft("ip daddr 10.244.2.5 drop", true);
        nft("ip daddr != peer.example.org drop", false);
        nft("ct status != confirmed drop", false);
        nft("meta length != 0x54/0xff drop", false);
        // An iptables rule that drops has a counter, so these use NAT instead.
        const auto iptables = [](const char *match, bool isCertain) {
            QTest::newRow(match)
                << "0 iptables *nat\n0 iptables :PREROUTING ACCEPT [0:0]\n0 iptables -A PREROUTING "_ba
                    + match + " -j DNAT --to-destination 198.51.100.1"
                << isCertain;
        };
        iptables("-i cni0", true);
        iptables("-i cni0 -m unclean", false);
        iptables("-i cni0 -d 0.0.0.77/0.0.0.255", false);
    }

    void aFirewallRuleWithUnknownSyntaxProvesNothing()
    {
        QFETCH(QByteArray, lines);
        const auto drop = networkResults(withListedState(recorded(u"bridge-stale-mac"_s), lines))
                              .between(u"w1"_s, u"w2"_s)
                              ->drop;
        QTEST(drop && !drop->isSuspect() && drop->node == u"w1", "isCertain");
    }

    void onlyTheKernelConfirmsARoute_data()
    {
        QTest::addColumn<QString>("cause");
        QTest::newRow("bridge-blackhole") << "pod-route-unusable";
        QTest::newRow("bridge-routing-rule") << "routing-rule-diverts-pod-traffic";
        QTest::newRow("bridge-rule-for-source") << "routing-rule-diverts-pod-traffic";
        QTest::newRow("bridge-pod-without-route") << "pod-default-route-missing";
    }

    void onlyTheKernelConfirmsARoute()
    {
        QFETCH(QString, cause);
        Case cluster = recorded(QLatin1String(QTest::currentDataTag()));
        const Diagnosis diagnosis = diagnose(cluster);
        QCOMPARE(statedCauses(diagnosis), QStringList{u"confirmed "_s + cause});
        QVERIFY(std::ranges::any_of(diagnosis.causes.first().proof, [](const Evidence &each) {
            return each.source.probe != u"connectivity.results" && each.lines.value(0).contains(u"RTNETLINK");
        }));
        for (Artifact &artifact : cluster.artifacts) {
            artifact.output.replace("RTNETLINK answers: ", "Error: ");
        }
        QCOMPARE(statedCauses(diagnose(cluster)), QStringList{u"likely "_s + cause});
    }

    void aRuleConfirmsOnlyWithItsCounter()
    {
        const auto leading = [&](const Case &cluster) { return diagnose(cluster).causes.value(0); };
        const CauseVerdict counted = leading(recorded(u"bridge-reject"_s));
        QCOMPARE(counted.confidence, Confidence::Confirmed);
        QCOMPARE(counted.proof.first().source.probe, u"connectivity.state"_s);
        QVERIFY(counted.proof.first().lines.first().contains(counted.fault.object.name));

        const CauseVerdict simulated = leading(recorded(u"routed-zones"_s));
        QCOMPARE(simulated.id, counted.id);
        QCOMPARE(simulated.confidence, Confidence::Likely);
        QCOMPARE(simulated.proof.first().lines,
                 QStringList{u"0 nftables reject with icmpx admin-prohibited"_s});
        QCOMPARE(simulated.proof.last().basis, Basis::Inferred);
    }

    /// The kernel was asked about a packet without a mark.
    void aRuleForMarkedPacketsIsLikely()
    {
        QCOMPARE(statedCauses(diagnose(recorded(u"routed-marked"_s))),
                 QStringList{u"likely routing-rule-diverts-pod-traffic"_s});
    }

    void theKernelIsAskedAboutFailedTests()
    {
        Case cluster = recorded(u"bridge-stale-mac"_s);
        cluster.artifacts.removeIf([](const Artifact &each) {
            return !each.probe.endsWith(u"endpoints") && !each.probe.endsWith(u"tests")
                && !each.probe.endsWith(u"before");
        });
        const Probe resend = nextStep(cluster).value(u"w1"_s);
        QCOMPARE(resend.id, u"connectivity.resend"_s);
        QVERIFY(resend.run.contains(u"ROUTES='10.244.1.5,10.244.2.5 10.244.1.5,10.244.2.5,13'"));
    }

    void aRuleThatAlsoCountsWhileIdleIsNotBlamed()
    {
        Case cluster = recorded(u"bridge-iptables"_s);
        const auto rule = u"%1 rule any iptables filter INPUT | -P INPUT DROP\n"_s;
        putOutput(cluster, u"w2"_s, u"counters-before"_s, rule.arg(u"idle 100") + rule.arg(u"before 140"));
        putOutput(cluster, u"w2"_s, u"counters-after"_s, rule.arg(u"after 200"));
        QVERIFY(!networkResults(cluster).between(u"w1"_s, u"w2"_s)->drop);
        QCOMPARE(diagnose(cluster).overall, Overall::Failures);
    }

    void aCounterAloneConfirmsOnlyARuleForThePort()
    {
        for (const auto &[name, isObserved] :
             {std::pair(u"bridge-iptables"_s, true), {u"bridge-reject"_s, false}}) {
            Case cluster = recorded(name);
            putOutput(cluster, u"w2"_s, u"state"_s, {});
            QCOMPARE(networkResults(cluster).between(u"w1"_s, u"w2"_s)->drop.value().basis == Basis::Observed,
                     isObserved);
        }
    }

    void aConnectionMarkCountsUntilItMayBeCleared_data()
    {
        QTest::addColumn<bool>("isCertain");
        QTest::newRow("-j LOG") << true;
        QTest::newRow("-j CONNMARK --set-xmark 0x0/0x80") << true;
        QTest::newRow("-j CONNMARK --set-xmark 0x0/0x7") << false;
        QTest::newRow("-j CONNMARK --set-xmark 0x7/0x0") << false;
        QTest::newRow("-m socket -j CONNMARK --set-xmark 0x0/0x7") << false;
        QTest::newRow("-j CONNMARK --save-mark --nfmask 0x7 --ctmask 0x7") << false;
    }

    void aConnectionMarkCountsUntilItMayBeCleared()
    {
        Case cluster = recorded(u"routed-marked"_s);
        const QByteArrayList rules{"-j CONNMARK --set-xmark 0x7/0x7", QTest::currentDataTag(),
                                   "-j CONNMARK --restore-mark --nfmask 0x7 --ctmask 0x7"};
        for (Artifact &artifact : cluster.artifacts) {
            artifact.output.replace("-j MARK --set-xmark 0x7/0xffffffff",
                                    rules.join("\n0 iptables -A PREROUTING -i cali+ "));
        }
        const auto drop = networkResults(cluster).between(u"w1"_s, u"w2"_s)->drop;
        QTEST(drop && !drop->isSuspect() && drop->evidence.contains(u"fwmark"), "isCertain");
    }

    void sendsOnlyToValidAddresses()
    {
        for (const QString &bad :
             u"10.1.1.1';id' example.org 169.254.169.254 127.0.0.9 224.0.0.1 10.1.1.999 ff02::1"_s.split(
                 u' ')) {
            Case cluster = clusterOf(2);
            putOutput(cluster, u"w2"_s, u"endpoints"_s,
                      u"pod %1 70 4 1450 dns\nnode %1\napi %1 80\napi-service %1\nresolver %1\n"_s.arg(bad));
            const QString script = nextStep(cluster).value(u"w1"_s).run;
            QVERIFY2(!script.isEmpty() && !script.contains(bad), qPrintable(bad));
        }
    }

    void largeClustersTestARingAndThenSuspects()
    {
        Case cluster = clusterOf(20);
        QCOMPARE(networkResults(clusterOf(40)).tests.size(), 2 * networkResults(cluster).tests.size());
        QVERIFY(!networkResults(cluster).between(u"w1"_s, u"w11"_s));
        putOutput(cluster, u"w1"_s, u"tests"_s, u"test icmp 10.244.1.5 10.244.2.5 0 sent\n"_s);
        QCOMPARE(nextStep(cluster).size(), 4);
        QCOMPARE(nextStep(cluster).value(u"w11"_s).id, u"connectivity.suspects"_s);
    }

    void aMissingToolIsNotAFailure()
    {
        Case cluster = clusterOf(2);
        putOutput(cluster, u"w1"_s, u"tests"_s, u"test icmp 10.244.1.5 10.244.2.5 0 missing=ping\n"_s);
        QCOMPARE(networkResults(cluster).between(u"w1"_s, u"w2"_s)->reason, NetworkTest::Reason::MissingTool);
        QCOMPARE(networkSummaries(cluster).size(), 2);
        QVERIFY(nextStep(cluster).isEmpty());
    }
};

QTEST_GUILESS_MAIN(TestNetworkTests)

} // namespace tst_networktests

#include "tst_networktests.moc"
