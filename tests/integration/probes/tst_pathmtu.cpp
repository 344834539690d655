// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The path MTU measurement and the verification of its fix, with real packets in a network namespace.

#include "core/lists.h"
#include "pluginhost/pluginhost.h"
#include "support/skip.h"

#include <QProcess>
#include <QRegularExpression>
#include <QTest>

namespace tst_pathmtu {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

/// The output and exit code of `script` on a loopback link that drops what `match` selects. It has no pods.
QString withLoss(const QString &match, const QString &script)
{
    const QString setup =
        u"ip link set lo up; nft 'add table ip t; "
        "add chain ip t c { type filter hook input priority 0; }; add rule ip t c %1 drop'\n"
        "number() { :; }; have() { :; }; pgrep() { :; }\n"_s.arg(match);
    QProcess shell;
    shell.setProcessChannelMode(QProcess::MergedChannels);
    shell.start(u"unshare"_s, {u"--net"_s, u"sh"_s, u"-c"_s, setup + script});
    shell.waitForFinished();
    return QString::fromUtf8(shell.readAll()) + u"exit %1"_s.arg(shell.exitCode());
}

} // namespace

class TestPathMtu : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        if (QProcess::execute(u"unshare"_s, {u"--net"_s, u"nft"_s, u"add table ip t"_s}) != 0) {
            SKIP_OR_FAIL("needs root, namespaces and nftables");
        }
        QVERIFY(m_plugins.load({}, {}).has_value());
    }

    void isMeasuredOnlyAtABoundary_data()
    {
        QTest::addColumn<QString>("lost");
        QTest::addColumn<QString>("measured");
        QTest::newRow("a narrow link") << "ip length > 1370"
                                       << "1370";
        QTest::newRow("one byte too narrow") << "ip length > 1499"
                                             << "1499";
        QTest::newRow("narrower than IPv6 allows") << "ip length > 1000"
                                                   << "";
        QTest::newRow("only the first packet") << "ip length 1500 numgen inc mod 100 == 0"
                                               << "";
    }
    void isMeasuredOnlyAtABoundary()
    {
        QFETCH(QString, lost);
        const QString output = withLoss(lost,
                                        u"WAIT=1 PACE=1 TESTS=full-size,node,127.0.0.1,1472,0,1\n"_s
                                            + m_plugins.knowledge().probe(u"connectivity.tests"_s)->run);
        QVERIFY2(output.contains(u"test full-size node 127.0.0.1 1472 sent\n"), qPrintable(output));
        QTEST(QRegularExpression(u"path-mtu \\S+ (\\d+)"_s).match(output).captured(1), "measured");
    }

    void isVerifiedOnANodeWithoutPods()
    {
        const FixRule *rule = findIf(m_plugins.knowledge().fixes(),
                                     [](const FixRule &each) { return each.fix.id == u"lower-bridge-mtu"; });
        QString command = rule->fix.verification.command;
        command.replace(u"{connectivity.fitting-mtu}"_s, u"1400"_s)
            .replace(u"{all.connectivity.measuring-pod}"_s, u"127.0.0.2"_s)
            .replace(u"{all.connectivity.measured-pod}"_s, u"127.0.0.3"_s);
        QCOMPARE(withLoss(u"ip length > 1400"_s, command), u"exit 0");
        QCOMPARE(withLoss(u"ip daddr 127.0.0.2 ip length > 1399"_s, command),
                 u"127.0.0.2: no reply at MTU 1400\nexit 1");
    }

private:
    PluginHost m_plugins;
};

QTEST_GUILESS_MAIN(TestPathMtu)

} // namespace tst_pathmtu

#include "tst_pathmtu.moc"
