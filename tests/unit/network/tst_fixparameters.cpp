// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/infer/fixparameters.h"

#include <QTest>

namespace tst_fixparameters {

using namespace gordian;
using namespace gordian::network;
using namespace Qt::StringLiterals;

namespace {

/// w0, w1 and w2, with one pod each.
QVector<NodeNetwork> cluster()
{
    QVector<NodeNetwork> nodes(3);
    for (int i = 0; i < nodes.size(); ++i) {
        NodeNetwork &node = nodes[i];
        node.id = u"w%1"_s.arg(i);
        node.nodeAddresses += u"192.0.2.1%1"_s.arg(i);
        node.pods.emplaceBack().address = u"10.244.%1.5"_s.arg(i);
        node.pods[0].pid = 70;
        node.links.resize(2);
        node.links[0].name = node.links[1].parent = u"eth0"_s;
        node.links[0].mtu = 1500 - i;
        node.links[1].name = u"vxlan0"_s;
        node.links[1].vni = u"1"_s;
        node.links[1].mac = u"02:00:00:00:00:0%1"_s.arg(i);
        for (const int peer : {(i + 1) % 3, (i + 2) % 3}) {
            node.state.insert(u"route 10.244.%1.5"_s.arg(peer),
                              u"10.244.%1.0/24 via 10.244.%1.0 dev vxlan0"_s.arg(peer));
        }
    }
    return nodes;
}

NetworkTest droppedBySender(int from, int to)
{
    NetworkTest test;
    test.from = u"w%1"_s.arg(from);
    test.to = u"w%1"_s.arg(to);
    test.source = u"10.244.%1.5"_s.arg(from);
    test.target = u"10.244.%1.5"_s.arg(to);
    test.outcome = NetworkTest::Outcome::Failed;
    test.drop = NetworkDrop();
    test.drop->kind = NetworkDrop::Kind::TunnelPeer;
    test.drop->node = test.from;
    return test;
}

QString parameter(const QString &name, const QVector<NodeNetwork> &nodes,
                  const QVector<NetworkTest> &tests = {droppedBySender(0, 1)})
{
    NetworkResults results;
    results.tests = tests;
    return fixParameters(nodes, results).value(u"w0"_s).filter(name).value(0).section(u' ', 2);
}

} // namespace

class TestFixParameters : public QObject {
    Q_OBJECT

private slots:
    void aMeasuredPathMtuCountsOnlyForPacketsLostBetweenNodes()
    {
        QVector<NodeNetwork> nodes = cluster();
        nodes[2].state.insert(u"path-mtu 10.244.2.5,10.244.1.5"_s, u"1370"_s);
        NetworkTest test = droppedBySender(2, 1);
        QCOMPARE(parameter(u"fitting-mtu"_s, nodes, {test}), u"1448"_s);
        test.drop->kind = NetworkDrop::Kind::Mtu;
        QCOMPARE(parameter(u"fitting-mtu"_s, nodes, {test}), u"1370"_s);
    }

    void takesValuesFromOtherNodes()
    {
        QCOMPARE(parameter(u"fitting-mtu"_s, cluster()), u"1448"_s);
        QCOMPARE(parameter(u"tunnel-entries"_s, cluster()),
                 u"vxlan0=10.244.1.0=02:00:00:00:00:01=192.0.2.11"_s);
    }

    void retestsOnlyPathsThatOneFixRestores()
    {
        QCOMPARE(parameter(u"retests"_s, cluster()), u"70=10.244.0.5=10.244.1.5"_s);
        QCOMPARE(parameter(u"retests"_s, cluster(), {droppedBySender(0, 1), droppedBySender(1, 0)}),
                 u"none"_s);
    }

    void rejectsForgedMacAddresses()
    {
        for (const char *mac : {"02:00:00:00:00:02", "00:00:00:00:00:00", "ff:ff:ff:ff:ff:ff", "$(id)",
                                "02:00:00:00:00:01=192.0.2.11+vxlan0=10.244.2.0=02:00:00:00:00:01"}) {
            QVector<NodeNetwork> nodes = cluster();
            nodes[1].links[1].mac = QLatin1String(mac);
            QCOMPARE(parameter(u"tunnel-entries"_s, nodes), QString());
        }
    }

    void rejectsThePodOfAThirdNode()
    {
        NetworkTest test = droppedBySender(0, 1);
        test.target = u"10.244.2.5"_s;
        QCOMPARE(parameter(u"tunnel-entries"_s, cluster(), {test}), QString());
    }
};

QTEST_GUILESS_MAIN(TestFixParameters)

} // namespace tst_fixparameters

#include "tst_fixparameters.moc"
