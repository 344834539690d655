// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// A fault at the end of a long list is found, or else the check does not pass.

#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "pluginhost/pluginhost.h"
#include "scriptrun.h"
#include "support/casefixture.h"
#include "support/fakenode.h"
#include "support/sourcetree.h"

#include <QTest>

namespace tst_largelists {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

const QByteArray kHostTable = R"(
printf 'table inet filter {\n\tchain input {\n\t\ttype filter hook input priority filter; policy accept;\n'
printf '\t\ttcp dport 6443 drop\n\t}\n}\n')";

/// An nft that lists `count` chains in `table`, and after it a table that drops the port of the API server.
QByteArray nftWith(const QByteArray &table, int count)
{
    return "echo 'table ip " + table + " {'\nseq " + QByteArray::number(count)
        + R"( | awk '{ printf "\tchain service-%s-shop/web/tcp/http {\n\t\tmeta l4proto tcp dnat to 10.244.1.9:80\n\t}\n\n", $1 }')"
        + "\necho '}'" + kHostTable;
}

} // namespace

class TestLargeLists : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {}).has_value()); }

    void nftablesRules_data()
    {
        QTest::addColumn<QByteArray>("nft");
        QTest::addColumn<bool>("isFound");
        QTest::newRow("800 Services") << nftWith("kube-proxy", 800) << true;
        QTest::newRow("30,000 Services") << nftWith("kube-proxy", 30'000) << true;
        QTest::newRow("another long table") << nftWith("site", 2'000) << true;
        QTest::newRow("more than the output holds") << nftWith("site", 30'000) << false;
        QTest::newRow("nft crashes") << QByteArray("echo 'table ip site {'; exit 139") << false;
    }
    void nftablesRules()
    {
        QFETCH(QByteArray, nft);
        QFETCH(bool, isFound);
        test::FakeNode node;
        QVERIFY(node.make({}) && node.putProgram(u"nft"_s, nft));
        QCOMPARE(healthOf(u"firewall.ports"_s, answer(node, u"firewall.rules"_s)),
                 isFound ? Health::Degraded : Health::Unknown);
    }

    void oneManagedInterfaceAmongMany_data()
    {
        QTest::addColumn<QByteArray>("listing");
        QTest::newRow("networkctl") << QByteArray("seq 40 | sed 's/.*/& cali& ether degraded unmanaged/'; "
                                                  "echo '41 caliz ether routable configured'");
        QTest::newRow("nmcli") << QByteArray("seq 40 | sed 's/.*/cali&:unmanaged/'; echo caliz:connected");
    }
    void oneManagedInterfaceAmongMany()
    {
        QFETCH(QByteArray, listing);
        test::FakeNode node;
        QVERIFY(node.make({}) && node.putProgram(u"systemctl"_s, "echo active")
                && node.putProgram(QLatin1String(QTest::currentDataTag()), listing));
        QCOMPARE(healthOf(u"network.pod-links"_s, answer(node, u"network.managers"_s)), Health::Degraded);
    }

    void oneStrictInterfaceAmongMany()
    {
        test::FakeNode node;
        QVERIFY(node.make({}));
        for (const char last : QByteArray("abcdefz")) {
            QVERIFY(node.putFile(u"/proc/sys/net/ipv4/conf/lxc%1/rp_filter"_s.arg(QLatin1Char(last)),
                                 last == 'z' ? "1\n" : "0\n"));
        }
        QCOMPARE(healthOf(u"network.reverse-path"_s, answer(node, u"network.managers"_s)), Health::Degraded);
    }

    void moreExitedContainersThanAreRead()
    {
        test::FakeNode node;
        QVERIFY(node.make({}) && node.putProgram(u"crictl"_s, "case $* in *' ps '* | ps*) seq 151 ;; esac"));
        QCOMPARE(mapped(answer(node, u"runtime.exited"_s).omissions, &Omission::what),
                 QStringList{u"containers"_s});
    }

private:
    Artifact answer(const test::FakeNode &node, const QString &id) const
    {
        ShellSetup setup = plainShell();
        setup.environment = node.environment();
        Probe asked = *m_plugins.knowledge().probe(id);
        asked.privilege = RequiredPrivilege::Any;
        asked.seconds = 60;
        return collect(setup, {{asked}}, ScriptLimits(), m_plugins.knowledge().distributions())
            .artifacts.value(id);
    }

    /// On an otherwise healthy node.
    Health healthOf(const QString &check, Artifact artifact) const
    {
        Case cluster = test::readCaseFixture(inSources("tests/data/base/control-plane.case")).value();
        artifact.node = cluster.nodes.first().node.id;
        cluster.put(artifact);
        const Diagnosis diagnosis =
            DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(cluster);
        const Finding *finding = findBy(diagnosis.findings, check, &Finding::id);
        return finding ? finding->health : Health::Healthy;
    }

    PluginHost m_plugins;
};

QTEST_GUILESS_MAIN(TestLargeLists)

} // namespace tst_largelists

#include "tst_largelists.moc"
