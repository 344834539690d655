// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What one tenant writes or looks up is not held against the node, or against another tenant.

#include "core/overallhealth.h"
#include "diagnose/diagnose.h"
#include "kube/extractor.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"

#include <QTest>

namespace tst_tenants {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

const char kNode[] = "=== base control-plane\n=== collected 2026-11-23T15:20:00Z\n";

QByteArray describedPod(const QByteArray &space, const QByteArray &container, const QByteArray &event = {})
{
    return "Name:         web\nNamespace:    " + space
        + "\nNode:         w1/10.0.0.2\nStatus:       Running\nContainers:\n  app:\n    Image:  web:1\n"
        + container + "    Ready:          False\nConditions:\n  Type   Status\n  Ready  False\nEvents:\n"
        + "  Type     Reason     Age  From     Message\n  ----     ------     ---  ----     -------\n" + event
        + "\n\n";
}

QByteArray terminated(const QByteArray &reason, const QByteArray &message)
{
    return "    State:          Terminated\n      Reason:       " + reason
        + "\n      Message:      " + message + "\n      Exit Code:    1\n";
}

QStringList claimsAboutTheCluster(const Diagnosis &diagnosis)
{
    QStringList claims;
    for (const CauseVerdict &cause : diagnosis.causes) {
        if (cause.component != u"workloads" && cause.confidence != Confidence::Possible) {
            claims << cause.id;
        }
    }
    for (const Finding &finding : diagnosis.findings) {
        if (finding.component != u"workloads" && isFaulty(finding.health)) {
            claims << finding.id;
        }
    }
    return claims;
}

} // namespace

class TestTenants : public QObject {
    Q_OBJECT

    PluginHost m_plugins;

    Diagnosis diagnose(const QByteArray &probes) const
    {
        return DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers())
            .diagnose(test::parseCaseFixture(kNode + probes).value());
    }

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {})); }

    void aMessagePosesAsNoOtherObject_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<bool>("isRead");
        const QByteArray other = describedPod("bank", {});
        const QByteArray exec = "    Readiness:  exec [check] delay=0s\n";
        const QByteArray failed = "  Warning  Unhealthy  5s   kubelet  Readiness probe failed: no\n\n\n";
        const auto ending = [](const QByteArray &forged) {
            return describedPod("shop", terminated("Error", "bye\n      Exit Code:    1\n\n\n" + forged));
        };
        QTest::newRow("termination message") << ending(other) << false;
        QTest::newRow("probe output") << describedPod("shop", exec, failed + other) << false;
        QTest::newRow("a table") << ending("NAMESPACE   NAME   READY   STATUS    RESTARTS   AGE\n"
                                           "bank        web    0/1     Pending   0          5m\n")
                                 << false;
        QTest::newRow("JSON") << ending(R"({"apiVersion":"v1","kind":"Pod","metadata":{"name":"web",)"
                                        R"("namespace":"bank","uid":"1"},"status":{"phase":"Pending"}})"
                                        "\n")
                              << false;
        QTest::newRow("after an HTTP probe") << QByteArray(
            describedPod("shop", "    Readiness:  http-get http://:80/ delay=0s\n", failed) + other)
                                             << true;
        QTest::newRow("after the runtime's message")
            << QByteArray(describedPod("shop", terminated("StartError", "failed to create task")) + other)
            << true;
        QTest::newRow("beyond the longest message")
            << QByteArray(ending({}) + describedPod("shop", {}).repeated(30) + other) << true;
    }
    void aMessagePosesAsNoOtherObject()
    {
        QFETCH(const QByteArray, text);
        QFETCH(const bool, isRead);
        kube::Extractor extractor;
        extractor.add(text);
        extractor.finish();
        QCOMPARE(extractor.objects().contains(R"("namespace":"bank")"), isRead);
        QCOMPARE(extractor.objects().contains(kube::uncheckedLine(u"Pod"_s, 1)), !isRead);
    }

    void aCauseQuotesOneTenant()
    {
        const Diagnosis found =
            diagnose("=== probe workloads.pods exit 0\n"
                     "shop   web-1   0/1   CreateContainerConfigError   0   12m   10.244.0.9   cp1   <none>\n"
                     "bank   api-1   0/1   ContainerCreating            0   12m   <none>       cp1   <none>\n"
                     "=== probe workloads.events exit 0\n"
                     "2026-11-23T15:19:40Z shop/web-1 Failed Error: configmap \"prices\" not found\n"
                     "2026-11-23T15:19:50Z bank/api-1 Failed Error: secret \"ledger\" not found\n");
        int quoting = 0;
        for (const CauseVerdict &cause : found.causes) {
            QString text = cause.fault.object.name;
            for (const Evidence &each : cause.proof + cause.supports) {
                text += each.lines.join(u'\n');
            }
            quoting += text.contains(u"shop") ? 1 : 0;
            QVERIFY2(!text.contains(u"shop") || !text.contains(u"ledger"),
                     qPrintable(cause.id + u' ' + text));
        }
        QVERIFY(quoting > 0);
    }

    void aPluginThatQuotesAPodIsNotTrusted_data()
    {
        QTest::addColumn<QByteArray>("pod");
        QTest::addColumn<QByteArray>("error");
        QTest::addColumn<bool>("isAboutNode");
        const QByteArray calico = R"(plugin type=\"calico\" failed (add): )";
        const QByteArray fault = "error getting ClusterInformation: connection is unauthorized: Unauthorized";
        const auto row = [](const char *name, const QByteArray &pod, const QByteArray &error,
                            bool isAboutNode) { QTest::newRow(name) << pod << error << isAboutNode; };
        row("the plugin's own error", "shop/web", calico + fault, true);
        row("a quoted value", "shop/web", calico + "failed to parse '" + fault + "' as JSON", false);
        row("an unquoted value", "shop/web", calico + "invalid IP: " + fault, false);
        row("a whole error as the value", "shop/web",
            calico + R"(invalid IP: failed to setup network for sandbox \"ab\": )" + calico + fault, false);
        row("a runtime that names no plugin", "shop/web", "invalid IP: " + fault, false);
        row("a system pod", "kube-system/dns", calico + "retrying: " + fault, true);
    }
    void aPluginThatQuotesAPodIsNotTrusted()
    {
        QFETCH(const QByteArray, pod);
        QFETCH(const QByteArray, error);
        const Diagnosis found = diagnose(
            "=== probe kubelet.journal exit 0\n2026-11-23T15:19:55.000001+0000 cp1 kubelet[7]: "
            R"(E1123 15:19:55.000000       7 kuberuntime_sandbox.go:72] "Failed to create sandbox for pod" )"
            R"(err="rpc error: code = Unknown desc = failed to setup network for sandbox \"ab\": )"
            + error + "\" pod=\"" + pod + "\"\n");
        QTEST(claimsAboutTheCluster(found) != claimsAboutTheCluster(diagnose({})), "isAboutNode");
    }

    void aDeadDomainIsNoFaultOfTheResolver()
    {
        const QByteArray log = "=== probe coredns.log exit 0\n=== section current\n";
        const QByteArray timeout =
            "2026-11-23T15:19:55.1Z stdout F [ERROR] plugin/errors: 2 dead.example. A: "
            "read udp 10.244.0.3:40000->192.168.0.1:53: i/o timeout\n";
        QCOMPARE(claimsAboutTheCluster(diagnose(log + timeout.repeated(20))),
                 claimsAboutTheCluster(diagnose({})));
        QVERIFY(claimsAboutTheCluster(diagnose(log + QByteArray(timeout).replace("dead.example. A", ". NS")))
                    .contains(u"coredns.upstream"));
    }
};

QTEST_GUILESS_MAIN(TestTenants)

} // namespace tst_tenants

#include "tst_tenants.moc"
