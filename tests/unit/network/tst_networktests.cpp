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
        QTest::newRow("routed-zones") << "failed firewall w2" << firewall;
        QTest::newRow("routed-marked") << "failed setting w2"
                                       << "routing-rule-diverts-pod-traffic";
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
        for (const auto &[name, isProven] :
             {std::pair(u"bridge-iptables"_s, true), {u"bridge-reject"_s, false}}) {
            Case cluster = recorded(name);
            putOutput(cluster, u"w2"_s, u"state"_s, {});
            QCOMPARE(networkResults(cluster).between(u"w1"_s, u"w2"_s)->drop.value().isProven, isProven);
        }
    }

    void aConnectionMarkCountsUntilItMayBeCleared_data()
    {
        QTest::addColumn<bool>("isProven");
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
        QTEST(drop && drop->isProven && drop->evidence.contains(u"fwmark"), "isProven");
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
#include "tst_networktests.moc"
