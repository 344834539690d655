// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/networkresults.h"
#include "network/networksteps.h"

#include <QTest>

namespace tst_testplan {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

void put(Case &cluster, int node, const char *probe, const QByteArray &rows)
{
    Artifact artifact;
    artifact.node = u"w%1"_s.arg(node);
    artifact.probe = QLatin1String(probe);
    artifact.state = ArtifactState::Collected;
    artifact.output = QByteArray(rows).replace("; ", "\n") + '\n';
    cluster.put(artifact);
}

/// w1 and w2 with these endpoints; w1 also has a pod.
Case twoNodes(const QByteArray &first, const QByteArray &second)
{
    Case cluster;
    for (const int number : {1, 2}) {
        NodeRecord record;
        record.node.id = u"w%1"_s.arg(number);
        record.connection.place = u" 192.0.2.%1:22"_s.arg(number);
        cluster.nodes.append(record);
    }
    put(cluster, 1, "connectivity.endpoints", "pod 10.244.1.5 70 4 1450 workload; dns-name a.b; " + first);
    put(cluster, 2, "connectivity.endpoints", second);
    return cluster;
}

QString sentByFirst(const Case &cluster)
{
    Probe probe;
    probe.id = u"connectivity.tests"_s;
    return nextNetworkStep(cluster, {probe}).value(u"w1"_s).run.section(u'\n', 0, 0);
}

const char *const kWebService = "service shop/web 10.96.0.5 80 10.244.2.5:8080";

Case withService(const QByteArray &first, const QByteArray &second)
{
    return twoNodes("dns-service 10.96.0.10; pod-range 10.244.0.0/16; " + first,
                    "pod-range 10.244.2.0/24 local; " + second);
}

} // namespace

class TestTestPlan : public QObject {
    Q_OBJECT

private slots:
    void sendsOnlyToVerifiedTargets_data()
    {
        QTest::addColumn<QString>("sender");
        QTest::addColumn<QString>("claim");
        QTest::addColumn<bool>("isSent");
        const auto row = [](const char *sender, const char *claim, bool isSent) {
            QTest::addRow("%s / %s", sender, claim) << sender << claim << isSent;
        };
        row("pod-range 10.244.0.0/17", "pod 10.244.127.5 70 4 1450", true);
        row("pod-range 10.244.0.0/17", "pod 10.244.128.5 70 4 1450 dns", false);
        row("", "pod 10.9.9.9 70 4 1450 dns; pod-range 10.9.0.0/16", false);
        row("pod-range 0.0.0.0/1", "pod 10.9.9.9 70 4 1450", false);
        row("pod-range 10.9.9.0/24 192.0.2.2", "pod 10.9.9.9 70 4 1450", true);
        row("pod-range 10.9.9.0/24 192.0.2.99", "pod 10.9.9.9 70 4 1450; node 192.0.2.99", false);
        row("pod fd00:1::5 70 4 1450; pod-range fd00::/16", "pod fd00:2::5 70 4 1450", true);
        row("pod fd00:1::5 70 4 1450; pod-range fd00::/16", "pod fd01:2::5 70 4 1450", false);
        row("", "node 192.0.2.2", true);
        row("", "node 192.0.2.99; address 192.0.2.99 eth0", false);
        row("", "api 192.0.2.2 6443", true);
        row("", "api 192.0.2.99 22; kubelet-server 192.0.2.99 22", false);
        row("kubelet-server 192.0.2.99 6443", "api 192.0.2.99 6443", true);
        row("kubelet-server 192.0.2.99 6443", "api 192.0.2.99 22", false);
        row("dns-service 10.96.0.10", "api-service 10.96.0.1", true);
        row("dns-service 10.96.0.10", "api-service 10.9.9.1", false);
        row("", "resolver 10.9.9.9; dns-service 10.9.9.9", false);
    }

    void sendsOnlyToVerifiedTargets()
    {
        QFETCH(QString, sender);
        QFETCH(QString, claim);
        const QString sent = sentByFirst(twoNodes(sender.toUtf8(), claim.toUtf8()));
        QTEST(sent.contains(u",%1,"_s.arg(claim.section(u' ', 1, 1).remove(u';'))), "isSent");
    }

    void testsPodsThatAreRoutedDifferently_data()
    {
        QTest::addColumn<QString>("route");
        QTest::addColumn<bool>("isSent");
        QTest::newRow("same route") << "" << false;
        QTest::newRow("borrowed address") << "pod-range 10.244.2.9" << false;
        QTest::newRow("other gateway") << "pod-range 10.244.2.9 192.0.2.99" << true;
        QTest::newRow("own address") << "address 10.244.2.9 cni0" << true;
        QTest::newRow("blackhole") << "pod-range 10.244.2.8/29 blackhole" << true;
    }

    void testsPodsThatAreRoutedDifferently()
    {
        QFETCH(QString, route);
        const Case cluster = twoNodes("pod-range 10.244.2.0/24; " + route.toUtf8(),
                                      "pod 10.244.2.5 70 4 1450; pod-range 10.244.2.9 local");
        QTEST(sentByFirst(cluster).contains(u",10.244.2.9,"), "isSent");
    }

    void fullSizeFollowsTheMtus_data()
    {
        QTest::addColumn<int>("ownVeth");
        QTest::addColumn<int>("targetVeth");
        QTest::addColumn<int>("payload");
        QTest::newRow("the target has a smaller MTU") << 1450 << 1400 << 1372;
        QTest::newRow("the target is below its veth") << 1450 << 1450 << 1422;
        QTest::newRow("the sender is above its veth") << 1400 << 1400 << 1422;
    }

    void fullSizeFollowsTheMtus()
    {
        QFETCH(int, ownVeth);
        QFETCH(int, targetVeth);
        QFETCH(int, payload);
        const auto veth = [](int mtu) { return "link 4: veth1@if2: <UP> mtu " + QByteArray::number(mtu); };
        const Case cluster = twoNodes("pod-range 10.244.0.0/16; " + veth(ownVeth),
                                      "pod 10.244.2.5 70 4 1400; " + veth(targetVeth));
        QVERIFY(sentByFirst(cluster).contains(u"full-size,10.244.1.5,10.244.2.5,%1,"_s.arg(payload)));
    }

    void bothPodsOpenAConnection()
    {
        const QString sent = sentByFirst(twoNodes("pod 10.244.1.6 71 5 1450; api-service 10.96.0.1", ""));
        QVERIFY(sent.contains(u"tcp,10.244.1.5,10.96.0.1,"));
        QVERIFY(sent.contains(u"tcp,10.244.1.6,10.96.0.1,"));
    }

    void emptyDnsAnswerFailsOnlyForAnIpv4Service()
    {
        const auto failures = [](const QByteArray &service) {
            Case cluster = twoNodes("dns-service 10.96.0.10; api-service " + service, "");
            put(cluster, 1, "connectivity.tests",
                "test dns-udp 10.244.1.5 10.96.0.10 53 sent" + QByteArray(" ok empty").repeated(8));
            return std::ranges::count(networkResults(cluster).tests, u"NODATA"_s, &NetworkTest::detail);
        };
        QCOMPARE(failures("10.96.0.1"), 1);
        QCOMPARE(failures("fd00::1"), 0);
    }

    void onlyConclusiveTestsFail_data()
    {
        QTest::addColumn<QString>("endpoints");
        QTest::addColumn<QString>("lost");
        QTest::addColumn<QString>("peer");
        QTest::addColumn<QString>("reason");
        const auto row = [](const char *endpoints, const char *lost, const char *peer, const char *reason) {
            QTest::addRow("%s / %s / %s", endpoints, lost, reason) << endpoints << lost << peer << reason;
        };
        const char *ping = "icmp 10.244.1.5 10.244.2.5 0";
        row("policy-engine netfilter cali1", ping, "", "timeout");
        row("policy-engine opaque cilium_host", ping, "", "possible-policy");
        row("", ping, "policy-engine unreadable yes", "possible-policy");
        row("", ping, "gone 80 yes", "no-pod");
        const char *upstream = "dns-udp node 192.0.2.53 53";
        row("resolver 192.0.2.53", upstream, "test dns-udp node 192.0.2.53 53 sent", "no-upstream");
        row("resolver 192.0.2.53", upstream, "test dns-udp node 192.0.2.53 53 sent ok", "timeout");
        const char *dns = "dns-udp 10.244.1.5 10.96.0.10 53";
        row("dns-service 10.96.0.10", dns, "", "timeout");
        row("dns-service 10.96.0.10; policy-engine netfilter cali1", dns, "", "possible-policy");
        row("api 192.0.2.1 6443", "tcp 10.244.1.5 192.0.2.1 6443", "", "timeout");
        row("api 192.0.2.1 6443 down", "tcp 10.244.1.5 192.0.2.1 6443", "", "not-running");
    }

    void onlyConclusiveTestsFail()
    {
        QFETCH(QString, endpoints);
        QFETCH(QString, lost);
        QFETCH(QString, peer);
        QFETCH(QString, reason);
        Case cluster = twoNodes(endpoints.toUtf8(), "pod 10.244.2.5 80 4 1450; resolver 192.0.2.53");
        put(cluster, 1, "connectivity.tests", "test " + lost.toUtf8() + " sent");
        put(cluster, 2, "connectivity.tests", peer.toUtf8());
        const NetworkResults results = networkResults(cluster);
        const auto test = std::ranges::find(results.tests, lost.section(u' ', 2, 2), &NetworkTest::target);
        QVERIFY(test != results.tests.cend());
        QCOMPARE(networkCode(test->reason), reason);
        QCOMPARE(results.count(NetworkTest::Outcome::Failed), reason == u"timeout" ? 1 : 0);
    }

    void connectsOnlyToOpenServicesOfPods_data()
    {
        QTest::addColumn<QByteArray>("first");
        QTest::addColumn<QByteArray>("second");
        QTest::addColumn<bool>("isSent");
        const QByteArray web = kWebService;
        const QByteArray external = web + " 192.0.2.99:80";
        const QByteArray hostile = QByteArray(web).replace("web", "'$(id)'");
        const QByteArray restricted = web + "; policy-engine active yes";
        QTest::newRow("both nodes have it") << web << web << true;
        QTest::newRow("one node claims it") << QByteArray() << web << false;
        QTest::newRow("a backend is not a pod") << external << external << false;
        QTest::newRow("invalid name") << hostile << hostile << false;
        QTest::newRow("policies at the sender") << restricted << web << false;
        QTest::newRow("policies at the backend") << web << restricted << false;
    }

    void connectsOnlyToOpenServicesOfPods()
    {
        QFETCH(QByteArray, first);
        QFETCH(QByteArray, second);
        QTEST(sentByFirst(withService(first, second)).contains(u",10.96.0.5,80,"), "isSent");
    }

    void samplesThreeServices()
    {
        QByteArray services;
        for (int i = 0; i < 50; ++i) {
            services += QByteArray(kWebService).replace("web", QByteArray::number(i)) + "; ";
        }
        QCOMPARE(sentByFirst(withService(services, services)).count(u"name/shop/"), 3);
    }

    void applicationFailures_data()
    {
        QTest::addColumn<QByteArray>("answers");
        QTest::addColumn<QString>("failed");
        const QByteArray connection = "test tcp 10.244.1.5 10.96.0.5 80 sent";
        const QByteArray query = "test name/shop/web 10.244.1.5 10.96.0.10 53 sent";
        QTest::newRow("timeout") << connection << "service";
        const QByteArray rechecked = connection + "; services listed yes; ";
        QTest::newRow("unchanged") << QByteArray(rechecked + kWebService) << "service";
        QTest::newRow("deleted meanwhile") << rechecked << "";
        QTest::newRow("rolled out meanwhile")
            << QByteArray(rechecked + kWebService + " 10.244.2.6:8080") << "";
        QTest::newRow("nothing listens") << QByteArray(connection + " refused") << "";
        QTest::newRow("right address") << QByteArray(query + " ok address=10.96.0.5") << "";
        QTest::newRow("wrong address") << QByteArray(query + " ok address=192.0.2.9") << "service-name";
        QTest::newRow("overridden with a working address")
            << QByteArray(query + " ok address=192.0.2.9 connects=192.0.2.9") << "";
        QTest::newRow("NXDOMAIN") << QByteArray(query + " rcode=3") << "service-name";
        QTest::newRow("DNS is down") << QByteArray(query + "; test dns-udp 10.244.1.5 10.96.0.10 53 sent")
                                     << "dns-service";
    }

    void applicationFailures()
    {
        QFETCH(QByteArray, answers);
        Case cluster = withService(kWebService, kWebService);
        put(cluster, 1, "connectivity.tests", answers);
        put(cluster, 1, "connectivity.resend", answers);
        QString failed;
        for (const NetworkTest &test : networkResults(cluster).tests) {
            failed += test.outcome == NetworkTest::Outcome::Failed ? networkCode(test.kind) : QString();
        }
        QTEST(failed, "failed");
    }

    void blockedPingsDoNotHideAService()
    {
        const QByteArray answers =
            "test tcp 10.244.1.5 10.96.0.5 80 sent; test icmp 10.244.1.5 10.244.2.5 0 sent; "
            "test tcp 10.244.1.5 10.244.2.5 9 sent refused";
        Case cluster =
            withService(kWebService, QByteArray("pod 10.244.2.5 70 4 1450 workload; ") + kWebService);
        put(cluster, 1, "connectivity.tests", answers);
        put(cluster, 1, "connectivity.resend", answers);
        const QVector<NetworkTest> tests = networkResults(cluster).tests;
        QCOMPARE(std::ranges::find(tests, NetworkTest::Kind::Service, &NetworkTest::kind)->outcome,
                 NetworkTest::Outcome::Failed);
    }

    void aServiceBehindAFailedPathIsNotChecked()
    {
        const QByteArray lost =
            "test tcp 10.244.1.5 10.96.0.5 80 sent; test dns-udp 10.244.1.5 10.96.0.10 53 sent";
        Case cluster = withService(kWebService, kWebService);
        put(cluster, 1, "connectivity.tests", lost);
        put(cluster, 1, "connectivity.resend", lost);
        QCOMPARE(std::ranges::count(networkResults(cluster).tests, NetworkTest::Reason::PathFailed,
                                    &NetworkTest::reason),
                 1);
    }

    void anUpstreamResolverDoesNotHideAFailedService()
    {
        const QByteArray endpoints = QByteArray(kWebService) + "; resolver 192.0.2.53";
        const QByteArray lost = "test tcp 10.244.1.5 10.96.0.5 80 sent; test dns-udp node 192.0.2.53 53 sent";
        Case cluster = withService(endpoints, endpoints);
        put(cluster, 1, "connectivity.tests", lost);
        put(cluster, 1, "connectivity.resend", lost);
        put(cluster, 2, "connectivity.tests", "test dns-udp node 192.0.2.53 53 sent ok");
        QCOMPARE(networkResults(cluster).count(NetworkTest::Outcome::Failed), 2);
    }

    void aPodCannotDirectItsOwnNode()
    {
        const Case cluster = twoNodes("pod 10.9.9.9 71 5 1450 workload; pod-range 10.244.0.0/16", "");
        QVERIFY(!sentByFirst(cluster).contains(u"10.9.9.9"));
        QCOMPARE(networkResults(cluster).between(u"w1"_s, u"w1"_s)->reason, NetworkTest::Reason::Unverified);
    }
};

QTEST_GUILESS_MAIN(TestTestPlan)

} // namespace tst_testplan

#include "tst_testplan.moc"
