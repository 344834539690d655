// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "match/networkrule.h"

#include <QTest>

namespace tst_networkrule {

using namespace gordian;

class TestNetworkRule : public QObject {
    Q_OBJECT

private slots:
    void selectsTraffic_data();
    void selectsTraffic();
    void anAllowlistBlocksWhatItOmits();
};

void TestNetworkRule::selectsTraffic_data()
{
    QTest::addColumn<QString>("peer");
    QTest::addColumn<bool>("selected");
    QTest::newRow("-A OUTPUT -p tcp --dport 6000:7000 -j DROP") << "10.0.0.1" << true;
    QTest::newRow("-A OUTPUT -d 10.0.0.1/32 -p tcp --dport 22 -j DROP") << "10.0.0.1" << false;
    QTest::newRow("-A INPUT ! -i lo -p tcp --dport 30000:65535 -j DROP") << "10.0.0.1" << true;
    QTest::newRow("-A INPUT -p tcp --dport 30000:65535 --ctstate NEW -j DROP") << "10.0.0.1" << false;
    QTest::newRow("-A INPUT ! -i lo -p tcp --dport 6443 -j DROP") << "127.0.0.1" << false;
    QTest::newRow("-A OUTPUT ! -d 10.0.0.0/24 -p tcp --dport 6443 -j DROP") << "10.0.0.1" << false;
    QTest::newRow("ip daddr != 10.9.0.0/24 tcp dport 6443 drop") << "10.0.0.1" << true;
    QTest::newRow("blackhole 10.0.0.0/25") << "10.0.0.1" << true;
    QTest::newRow("blackhole 10.0.0.128/25") << "10.0.0.1" << false;
}

void TestNetworkRule::selectsTraffic()
{
    QFETCH(QString, peer);
    QTEST(ruleSelects(QString::fromUtf8(QTest::currentDataTag()), {{peer}, 6443, true}), "selected");
}

void TestNetworkRule::anAllowlistBlocksWhatItOmits()
{
    const auto last = QStringLiteral("-A INPUT ! -i lo -j REJECT");
    const auto ruleset = QStringLiteral("-A INPUT -p tcp --dports 22,6443 -j ACCEPT");
    QVERIFY(allowlistOmits(last, ruleset, {{QStringLiteral("10.0.0.2")}, 10250}));
    QVERIFY(!allowlistOmits(last, ruleset, {{QStringLiteral("10.0.0.2")}, 6443}));
    QVERIFY(!allowlistOmits(last, ruleset, {{QStringLiteral("127.0.0.1")}, 10250}));
}

QTEST_GUILESS_MAIN(TestNetworkRule)

} // namespace tst_networkrule

#include "tst_networkrule.moc"
