// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// A repair is offered before a workaround, a workaround says that it is one, and neither changes more than
// the error names.

#include "cli/plantext.h"
#include "core/fixing/workaround.h"
#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QTest>

namespace tst_repairs {

using namespace gordian;
using namespace gordian::test;
using namespace Qt::StringLiterals;

class TestRepairs : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {}).has_value()); }
    void theRepairComesFirst_data();
    void theRepairComesFirst();
    void onlyTheWebhookInTheErrorIsChanged();
    void bothCausesOfAStoppedBackendShareItsFix();
    void theClassThatWasMeantIsProposed();
    void aRevertMayWeakenSecurity_data();
    void aRevertMayWeakenSecurity();
    void whatWasNotCheckedAgainHasNotCleared();

private:
    QVector<Fix> offers(const QString &fixture, const QString &cause) const
    {
        const Diagnosis diagnosis = DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers())
                                        .diagnose(readCaseFixture(fixture).value());
        const CauseVerdict *found = findBy(diagnosis.causes, cause, &CauseVerdict::id);
        return found ? found->fixes : QVector<Fix>();
    }
    static QString webhookCase(const QString &name)
    {
        return causeDirectory(u"webhook-backend-unreachable"_s) + u'/' + name;
    }
    static QString objectCase(const QString &name)
    {
        return inSources("tests/data/derived/objects/workloads.") + name + u".case"_s;
    }

    PluginHost m_plugins;
};

void TestRepairs::theRepairComesFirst_data()
{
    QTest::addColumn<QString>("fixture");
    QTest::addColumn<QString>("cause");
    QTest::addColumn<QString>("repair");
    QTest::addColumn<QString>("workaround");
    QTest::newRow("a webhook's backend is scaled to 0")
        << webhookCase(u"sick-stopped.case"_s) << "webhook-backend-unreachable"
        << "resume-webhook-backend"
        << "bypass-unavailable-webhooks";
    QTest::newRow("a webhook's add-on was removed")
        << webhookCase(u"sick-objects.case"_s) << "webhook-backend-unreachable"
        << "delete-orphaned-webhook"
        << "bypass-unavailable-webhooks";
    QTest::newRow("a class is misspelled")
        << objectCase(u"absent-class-misspelled"_s) << "derived.workloads.absent-class"
        << "recreate-claim"
        << "create-local-volume";
    QTest::newRow("there is no class") << objectCase(u"absent-class"_s) << "derived.workloads.absent-class"
                                       << ""
                                       << "create-local-volume";
    QTest::newRow("there is no load balancer")
        << objectCase(u"load-balancer-absent"_s) << "derived.workloads.load-balancer-absent"
        << ""
        << "set-external-ip";
}

void TestRepairs::theRepairComesFirst()
{
    QFETCH(const QString, fixture);
    QFETCH(const QString, cause);
    QFETCH(const QString, repair);
    QFETCH(const QString, workaround);
    const QVector<Fix> fixes = offers(fixture, cause);
    QCOMPARE(mapped(fixes, &Fix::id).join(u' '), QString(repair + u' ' + workaround).trimmed());
    for (const Fix &fix : fixes) {
        const bool isExpected = fix.id == workaround;
        QCOMPARE(isWorkaround(fix), isExpected);
        QCOMPARE(fix.title.in(u"en"_s).startsWith(u"Workaround: "), isExpected);
        QCOMPARE(fix.title.in(u"ru"_s).startsWith(u"Обходное решение: "), isExpected);
        QCOMPARE(fix.effect.in(u"en"_s).contains(u"The repair is"), isExpected);
    }
}

void TestRepairs::onlyTheWebhookInTheErrorIsChanged()
{
    const QVector<Fix> fixes = offers(webhookCase(u"sick-stopped.case"_s), u"webhook-backend-unreachable"_s);
    QCOMPARE(fixes.size(), 2);
    QCOMPARE(mapped(fixes.first().actions, &Action::apiObject).join(u' ').trimmed(),
             u"policy-system/deployment/policy"_s);
    const QVector<Action> bypass = fixes.last().actions;
    QCOMPARE(bypass.size(), 1);
    QCOMPARE(bypass.first().apiObject, u"ValidatingWebhookConfiguration/policy"_s);
    QCOMPARE(bypass.first().changes.first().path.join(u'.'), u"webhooks.1.failurePolicy"_s);
}

void TestRepairs::bothCausesOfAStoppedBackendShareItsFix()
{
    const QString fixture = causeDirectory(u"webhook-deadlock"_s) + u"/sick-stopped.case"_s;
    QCOMPARE(offers(fixture, u"derived.workloads.backend-scaled-to-zero"_s).value(0).id,
             u"resume-webhook-backend"_s);
}

void TestRepairs::theClassThatWasMeantIsProposed()
{
    const Fix fix =
        offers(objectCase(u"absent-class-misspelled"_s), u"derived.workloads.absent-class"_s).value(0);
    QCOMPARE(fix.options.value(0).candidates, QStringList{u"longhorn"_s});
}

void TestRepairs::aRevertMayWeakenSecurity_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("from");
    QTest::addColumn<QString>("to");
    QTest::addColumn<bool>("isWeaker");
    const auto row = [](const char *name, const char *from, const char *to, bool isWeaker) {
        QTest::addRow("%s: %s to %s", name, from, to) << name << from << to << isWeaker;
    };
    row("--anonymous-auth", "false", "", true);
    row("authentication.anonymous.enabled", "false", "true", true);
    row("--authorization-mode", "Node,RBAC", "AlwaysAllow", true);
    row("--enable-admission-plugins", "NodeRestriction,AlwaysPullImages", "NodeRestriction", true);
    row("--audit-policy-file", "/etc/kubernetes/audit.yaml", "", true);
    row("--encryption-provider-config", "/etc/kubernetes/enc.yaml", "", true);
    row("--tls-min-version", "VersionTLS13", "VersionTLS12", true);
    row("--bind-address", "127.0.0.1", "0.0.0.0", true);
    row("protectKernelDefaults", "true", "", true);
    row("readOnlyPort", "", "10255", true);
    row("spec.template.spec.securityContext.runAsNonRoot", "true", "", true);

    row("--anonymous-auth", "true", "", false);
    row("--authorization-mode", "Nodes,RBAC", "Node,RBAC", false);
    row("--authorization-mode", "RBAC", "Node,RBAC", false);
    row("--client-ca-file", "/etc/kubernetes/ca.crt", "/etc/kubernetes/pki/ca.crt", false);
    row("--client-ca-file", "", "/etc/kubernetes/pki/ca.crt", false);
    row("--disable-admission-plugins", "ServiceAccount", "", false);
    row("--etcd-servers", "https://127.0.0.1:2378", "https://127.0.0.1:2379", false);
    row("maxPods", "1", "", false);
}

void TestRepairs::aRevertMayWeakenSecurity()
{
    QFETCH(const QString, name);
    QFETCH(const QString, from);
    QFETCH(const QString, to);
    QTEST(weakensSecurity(name, from, to, m_plugins.knowledge().settings()), "isWeaker");
}

void TestRepairs::whatWasNotCheckedAgainHasNotCleared()
{
    Plan plan;
    plan.clears = {u"cp1/etcd.quorum"_s, u"cp1/kubelet.running"_s, u"w1/kubelet.log.exited"_s};
    Diagnosis after;
    after.findings = {{u"etcd.quorum"_s, u"cp1"_s, {}, Health::Unknown, UnknownReason::TimedOut, {}, {}, {}},
                      {u"kubelet.running"_s, u"cp1"_s, {}, Health::Healthy, {}, {}, {}, {}}};
    after.coverage.gaps = {{u"w1"_s, {}, UnknownReason::NodeNotReached, true, {}}};
    const FixEffect effect = effectOf(goalOfFix(plan.fix, {}, plan.clears, {}), after);
    const QStringList lines = mapped(effectLines(plan, effect, after, Phrases(u"en"_s)), &TextLine::text);
    QCOMPARE(lines.mid(0, 3),
             (QStringList{u"1 of 3 targeted symptoms cleared"_s, u"not checked again: cp1/etcd.quorum"_s,
                          u"not checked again: w1/kubelet.log.exited"_s}));
}

QTEST_GUILESS_MAIN(TestRepairs)

} // namespace tst_repairs

#include "tst_repairs.moc"
