// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The test of a Service name, against a DNS server and a listener in a network namespace.

#include "pluginhost/pluginhost.h"
#include "support/skip.h"

#include <QProcess>
#include <QTest>

namespace tst_overriddennames {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

/// Answers every query with the address in its first argument, listens on port 80, and runs the second.
const auto kServers = uR"py(
import socket, subprocess, sys, threading
subprocess.run("ip link set lo up; ip address add 192.0.2.9 dev lo", shell=True)
web = socket.create_server(("", 80))
dns = socket.socket(type=socket.SOCK_DGRAM)
dns.bind(("127.0.0.1", 53))
def answer():
    query, client = dns.recvfrom(512)
    header = query[:2] + bytes.fromhex("81800001000100000000")
    dns.sendto(header + query[12:] + bytes.fromhex("c00c000100010000001e0004") + socket.inet_aton(sys.argv[1]), client)
threading.Thread(target=answer, daemon=True).start()
subprocess.run(["sh", "-c", sys.argv[2]])
)py"_s;

} // namespace

class TestOverriddenNames : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        if (QProcess::execute(u"unshare"_s, {u"--net"_s, u"python3"_s, u"-c"_s, u"pass"_s}) != 0) {
            SKIP_OR_FAIL("needs root, namespaces and Python");
        }
        QVERIFY(m_plugins.load({}, {}).has_value());
    }

    void anotherAddressIsTried_data()
    {
        QTest::addColumn<QString>("answer");
        QTest::addColumn<QString>("service");
        QTest::addColumn<bool>("connects");
        QTest::newRow("it accepts connections") << "192.0.2.9"
                                                << "10.96.0.5,80" << true;
        QTest::newRow("its port is closed") << "192.0.2.9"
                                            << "10.96.0.5,8080" << false;
        QTest::newRow("nobody has it") << "192.0.2.10"
                                       << "10.96.0.5,80" << false;
        QTest::newRow("it is the cluster IP") << "192.0.2.9"
                                              << "192.0.2.9,80" << false;
        QTest::newRow("loopback is never tried") << "127.0.0.2"
                                                 << "10.96.0.5,80" << false;
    }
    void anotherAddressIsTried()
    {
        QFETCH(QString, answer);
        QFETCH(QString, service);
        const QString script =
            u"number() { :; }; have() { :; }; NL='\n' WAIT=2 PACE=4\n"
            "TESTS=name/shop/web,node,127.0.0.1,53,0,1,kubernetes.default.svc.cluster.local,%1\n"_s.arg(
                service)
            + m_plugins.knowledge().probe(u"connectivity.tests"_s)->run;
        QProcess node;
        node.start(u"unshare"_s, {u"--net"_s, u"python3"_s, u"-c"_s, kServers, answer, script});
        QVERIFY(node.waitForFinished(60'000));
        const QString output = QString::fromUtf8(node.readAll());
        QVERIFY2(output.contains(u" address="_s + answer), qPrintable(output));
        QTEST(output.contains(u" connects="_s + answer), "connects");
    }

private:
    PluginHost m_plugins;
};

QTEST_GUILESS_MAIN(TestOverriddenNames)

} // namespace tst_overriddennames

#include "tst_overriddennames.moc"
