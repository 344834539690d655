// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The built-in probes declare the lists that they cut and the commands that fail within them.

#include "diagnose/diagnose.h"
#include "pluginhost/pluginhost.h"
#include "scriptrun.h"
#include "support/casefixture.h"
#include "support/fakenode.h"
#include "support/sourcetree.h"

#include <QTest>

namespace tst_omissions {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

const QByteArray kKubeconfig = "\n=== file /etc/kubernetes/admin.conf\nkind: Config\n";

/// A kubectl whose list of `longList` has a second page.
QByteArray kubectlWith(const QByteArray &longList)
{
    const QByteArray items =
        "\"items\":[{\"uid\":1,\"name\":\"kube-system\",\"labels\":{\"continue\":\"x\"}}]}' ;;\n";
    return "case $* in\n*--raw*/" + longList
        + "\\?limit=500) echo '{\"metadata\":{\"continue\":\"eyJ2Ijoi\"}," + items
        + "*' get '*) echo '{\"metadata\":{}," + items + "*) cat >/dev/null ;;\nesac";
}

QString omissionsOf(const Artifact &artifact)
{
    QStringList all;
    for (const Omission &each : artifact.omissions) {
        all.append((each.kind == Omission::Kind::Limit ? u"limit "_s : u"failed "_s) + each.what);
    }
    return all.join(u", "_s);
}

} // namespace

class TestOmissions : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {}).has_value()); }
    void areDeclaredFromAnywhere_data() { addShells(); }
    void areDeclaredFromAnywhere();
    void aListWithASecondPageIsCut_data();
    void aListWithASecondPageIsCut();
    void onlyTheClustersOwnEventsAreMissed();
    void aForbiddenListIsDeclared_data();
    void aForbiddenListIsDeclared();
    void anUnansweredWebhookHasUnknownEndpoints();
    void anAlarmIsFoundWhenEtcdctlTimesOut_data();
    void anAlarmIsFoundWhenEtcdctlTimesOut();
    void onlyAnOldEtcdctlGetsTheApiVariable();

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
    Artifact answerWith(const QByteArray &kubectl, const QString &id) const
    {
        test::FakeNode node;
        return node.make(kKubeconfig) && node.putProgram(u"kubectl"_s, kubectl) ? answer(node, id)
                                                                                : Artifact();
    }

    PluginHost m_plugins;
};

void TestOmissions::areDeclaredFromAnywhere()
{
    const Run run =
        collect(shellOfRow(),
                {{probe(u"nested"_s, u"echo a; x=$(incomplete limit pods 2>&1 | cat); echo \"b$x\""_s),
                  probe(u"silenced"_s, u"{ false || incomplete failed 'alarm list'; } >/dev/null 2>&1"_s),
                  probe(u"forged"_s, u"echo '?limit pods'"_s)}});
    QCOMPARE(omissionsOf(run["nested"]), u"limit pods"_s);
    QCOMPARE(run["nested"].output, "a\nb\n");
    QCOMPARE(omissionsOf(run["silenced"]), u"failed alarm list"_s);
    QCOMPARE(omissionsOf(run["forged"]), QString());
}

void TestOmissions::aListWithASecondPageIsCut_data()
{
    QTest::addColumn<QString>("probe");
    QTest::addColumn<QString>("omissions");
    for (const char *list : {"pods", "nodes", "deployments", "daemonsets", "certificatesigningrequests"}) {
        QTest::newRow(list) << "workloads.objects" << u"limit "_s + QLatin1String(list);
    }
    QTest::newRow("namespaces") << "workloads.duties"
                                << "limit namespaces";
    QTest::newRow("none") << "workloads.objects"
                          << "";
}

void TestOmissions::aListWithASecondPageIsCut()
{
    QFETCH(QString, probe);
    const Artifact artifact = answerWith(kubectlWith(QTest::currentDataTag()), probe);
    QCOMPARE(artifact.state, ArtifactState::Collected);
    QTEST(omissionsOf(artifact), "omissions");
    QVERIFY2(!artifact.output.contains("@cut"), artifact.output.constData());
}

/// Those of applications are in the store.
void TestOmissions::onlyTheClustersOwnEventsAreMissed()
{
    const auto answerTo = [&](const QByteArray &own) {
        return answerWith("seq -f '%g kube-system/a' " + own + "; seq -f '%g shop/a' 900",
                          u"workloads.events"_s);
    };
    const Artifact whole = answerTo("400");
    QCOMPARE(omissionsOf(whole), QString());
    QCOMPARE(whole.output.count("kube-system"), 400);
    QCOMPARE(omissionsOf(answerTo("401")), u"limit events"_s);
}

void TestOmissions::aForbiddenListIsDeclared_data()
{
    QTest::addColumn<QByteArray>("resource");
    const auto row = [](const char *probe, const char *resource) {
        QTest::addRow("%s %s", probe, resource) << QByteArray(resource);
    };
    row("workloads.objects", "daemonsets");
    row("workloads.objects", "namespaces");
    row("workloads.duties", "leases");
    row("workloads.pods", "pods");
    row("workloads.events", "events");
    row("workloads.policies", "limitranges");
    row("cni.flannel-leases", "nodes");
    for (const char *resource :
         {"nodes", "apiservices", "cluster-info", "secrets", "webhookconfigurations"}) {
        row("apiserver.objects", resource);
    }
}

void TestOmissions::aForbiddenListIsDeclared()
{
    QFETCH(QByteArray, resource);
    const QString probe = QString::fromLatin1(QTest::currentDataTag()).section(u' ', 0, 0);
    QCOMPARE(omissionsOf(answerWith("true", probe)), QString());
    const Artifact artifact = answerWith("case $* in *" + resource
                                             + "*) echo 'Error from server (Forbidden)' >&2; exit 1 "
                                               ";;\n*v1/namespaces) echo '\"name\":\"kube-system\"' ;; esac",
                                         probe);
    QVERIFY(omissionsOf(artifact).startsWith(u"failed "));
}

void TestOmissions::anUnansweredWebhookHasUnknownEndpoints()
{
    const QByteArray webhook = "case $* in *webhookconfigurations*) echo 'ValidatingWebhookConfiguration/a 0 "
                               "a.example Fail policy hook' ;; "
                               "*endpoints*) exit ";
    QVERIFY(answerWith(webhook + "0 ;; esac", u"apiserver.objects"_s).output.contains("a.example Fail none"));
    const Artifact artifact = answerWith(webhook + "1 ;; esac", u"apiserver.objects"_s);
    QVERIFY2(!artifact.output.contains("a.example"), artifact.output.constData());
    QCOMPARE(omissionsOf(artifact), u"failed endpoints"_s);
}

void TestOmissions::anAlarmIsFoundWhenEtcdctlTimesOut_data()
{
    QTest::addColumn<QByteArray>("slow");
    QTest::addColumn<bool>("hasAlarm");
    for (const char *command : {"endpoint status", "alarm list"}) {
        QTest::addRow("%s, /health reports the alarm", command) << QByteArray(command) << true;
        QTest::addRow("%s, /health does not respond", command) << QByteArray(command) << false;
    }
}

void TestOmissions::anAlarmIsFoundWhenEtcdctlTimesOut()
{
    QFETCH(QByteArray, slow);
    QFETCH(bool, hasAlarm);
    test::FakeNode node;
    QVERIFY(node.make("\n=== file /etc/kubernetes/manifests/etcd.yaml\nkind: Pod\n"));
    QVERIFY(
        node.putProgram(u"etcdctl"_s,
                        "case $* in *'" + slow
                            + "'*) echo 'Error: context deadline exceeded' >&2; exit 1 ;;\n"
                              "*status*) echo "
                              "'[{\"Endpoint\":\"https://"
                              "127.0.0.1:2379\",\"Status\":{\"version\":\"3.6.4\",\"leader\":1}}]' ;; esac"));
    QVERIFY(node.putProgram(
        u"curl"_s, hasAlarm ? "echo '{\"health\":\"false\",\"reason\":\"ALARM NOSPACE\"}'" : "exit 28"));
    Case investigated = test::readCaseFixture(inSources("tests/data/base/control-plane.case")).value();
    for (const QString &id : {u"etcd.status"_s, u"etcd.health"_s}) {
        Artifact artifact = answer(node, id);
        artifact.node = investigated.nodes.first().node.id;
        artifact.collectedAt = investigated.createdAt;
        investigated.put(artifact);
    }
    const Diagnosis diagnosis =
        DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(investigated);
    const auto alarms = std::ranges::find(diagnosis.findings, u"etcd.alarms"_s, &Finding::id);
    QVERIFY(alarms != diagnosis.findings.cend());
    QCOMPARE(alarms->health, hasAlarm ? Health::Failed : Health::Unknown);
    if (hasAlarm) {
        QCOMPARE(diagnosis.causes.value(0).id, u"etcd-nospace-alarm"_s);
        QCOMPARE(diagnosis.causes.value(0).confidence, Confidence::Confirmed);
        QCOMPARE(diagnosis.causes.value(0).fixes.value(0).id, u"etcd-nospace"_s);
    }
}

void TestOmissions::onlyAnOldEtcdctlGetsTheApiVariable()
{
    test::FakeNode node;
    QVERIFY(node.make("\n=== file /etc/kubernetes/manifests/etcd.yaml\nkind: Pod\n"));
    QVERIFY(node.putProgram(u"etcdctl"_s, "echo \"api=$ETCDCTL_API.\""));
    QVERIFY(answer(node, u"etcd.status"_s).output.startsWith("api=.\n"));
    QVERIFY(node.putProgram(u"etcdctl"_s, "[ -n \"$ETCDCTL_API\" ] || exit 3; echo \"api=$ETCDCTL_API.\""));
    QVERIFY(answer(node, u"etcd.status"_s).output.startsWith("api=3.\n"));
}

QTEST_GUILESS_MAIN(TestOmissions)

} // namespace tst_omissions

#include "tst_omissions.moc"
