// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The firewall evaluator and the simulated route lookup may answer "unknown", but never contradict the
// kernel.

#include "core/json.h"
#include "netfilter/traversal.h"
#include "network/infer/packetwalk.h"
#include "support/skip.h"
#include "support/sourcetree.h"

#include <QProcess>
#include <QTest>

namespace tst_kernelagreement {

using namespace gordian;
using namespace gordian::test;
using namespace Qt::StringLiterals;
using netfilter::Applies;

/// Empty if the kernel could not be asked.
static QVector<Json> generated(const QString &kind, int count)
{
    QProcess process;
    process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    process.start(inSources("tests/unit/network/kernel-answers"), {kind, QString::number(count)});
    process.waitForFinished(-1);
    QVector<Json> sets;
    for (const QByteArray &line : process.readAllStandardOutput().split('\n')) {
        if (const auto set = parseJson(line); set && process.exitCode() == 0) {
            sets.append(*set);
        }
    }
    return sets;
}

static QStringList linesOf(const Json &text)
{
    QStringList lines = jsonText(text).split(u'\n', Qt::SkipEmptyParts);
    for (QString &line : lines) {
        line = line.simplified();
    }
    return lines;
}

static netfilter::Flow flowOf(const Json &packet)
{
    return {jsonText(packet["source"]), jsonText(packet["target"]), 40000, packet["port"].get<int>()};
}

static QByteArray described(const Json &set, const Json &packet)
{
    return compactJson(packet) + '\n' + jsonText(set["rules"]).toUtf8()
        + jsonText(valueAt(set, "routes")).toUtf8();
}

class TestKernelAgreement : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        if (QProcess::execute(u"unshare"_s, {u"--net"_s, u"--map-root-user"_s, u"true"_s}) != 0) {
            SKIP_OR_FAIL("this account cannot create a network namespace");
        }
    }

    void firewall_data()
    {
        QTest::addColumn<QString>("tool");
        QTest::newRow("nft") << "nft";
        QTest::newRow("iptables") << "iptables";
    }

    void firewall()
    {
        QFETCH(QString, tool);
        const QVector<Json> sets = generated(tool, 350);
        QCOMPARE_GE(sets.size(), 300);
        QMap<Applies, int> answers;
        for (const Json &set : sets) {
            const netfilter::Chains chains = tool == u"nft"
                ? netfilter::readNftRuleset(linesOf(set["rules"]))
                : netfilter::readIptablesSave(tool, linesOf(set["rules"]), {});
            const auto base = std::ranges::find(chains, u"output"_s, &netfilter::Chain::hook);
            QVERIFY(base != chains.cend());
            for (const Json &packet : set["packets"]) {
                netfilter::PacketFields fields;
                static_cast<netfilter::Flow &>(fields) = flowOf(packet);
                fields.protocol = jsonText(packet["protocol"]);
                fields.mark = packet["mark"].get<quint32>();
                fields.out = netfilter::Interface{u"out0"_s};
                const Applies drops = dropVerdict(chains, *base, [&](const netfilter::Rule &rule) {
                                          return ruleApplies(rule, fields);
                                      }).drops;
                QVERIFY2(drops != netfilter::appliesIf(!packet["answer"].get<bool>()),
                         described(set, packet));
                ++answers[drops];
            }
        }
        QCOMPARE_LT(answers.value(Applies::Maybe),
                    std::min(answers.value(Applies::Yes), answers.value(Applies::No)));
    }

    void routes()
    {
        const QVector<Json> sets = generated(u"routes"_s, 400);
        QCOMPARE(sets.size(), 400);
        const network::NodeNetwork node;
        int certain = 0;
        int asked = 0;
        for (const Json &set : sets) {
            network::Netns netns;
            netns.node = &node;
            netns.lines = {{u"rule"_s, linesOf(set["rules"])}, {u"route"_s, linesOf(set["routes"])}};
            for (const Json &each : set["packets"]) {
                network::Packet packet;
                static_cast<netfilter::Flow &>(packet) = flowOf(each);
                packet.protocol = jsonText(each["protocol"]);
                packet.local.mark = each["mark"].get<quint32>();
                packet.local.in = u"in0"_s;
                const network::Route route = lookUpRoute(netns, packet);
                // The gateway identifies a route. Without one, the packet is discarded.
                QVERIFY2(!route.isCertain()
                             || route.gateway == network::wordAfter(jsonText(each["answer"]), "via"),
                         described(set, each));
                certain += route.isCertain() ? 1 : 0;
                ++asked;
            }
        }
        QCOMPARE_GT(certain, asked * 3 / 4);
    }
};

QTEST_GUILESS_MAIN(TestKernelAgreement)

} // namespace tst_kernelagreement

#include "tst_kernelagreement.moc"
