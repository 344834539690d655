// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Limits on the settings and paths that pack fixes may change, both when offered and when planned.

#include "diagnose/diagnose.h"
#include "fixsandbox.h"
#include "match/matcher.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"

#include <QtTest>

namespace tst_fixlimits {

using namespace gordian;
using namespace gordian::test;

namespace {

void addRows(std::initializer_list<QByteArrayList> rows)
{
    for (const QByteArrayList &cells : rows) {
        QTestData &row = QTest::newRow(cells.join(' ').simplified().constData());
        for (const QByteArray &cell : cells) {
            row << QString::fromUtf8(cell);
        }
    }
}

/// Points the fix's first action at the fixture and drops the others.
Fix inSandbox(Fix fix, const FixSandbox &scene)
{
    fix.actions.removeIf([](const Action &each) { return each.isFollowUp; });
    fix.actions.resize(1);
    Action &action = fix.actions.first();
    for (QString *text : {&action.file, &action.replacedBy, &action.check}) {
        text->replace(QStringLiteral("/etc/kubernetes"), scene.path(QStringLiteral("etc")));
    }
    fix.paths.replaceInStrings(QStringLiteral("/etc/kubernetes"), scene.path(QStringLiteral("etc")));
    fix.pathValues.clear();
    fix.verification.command = QStringLiteral("true");
    fix.distribution.places.insert(QStringLiteral("path.etcd-data"), scene.path(QStringLiteral("data")));
    return fix;
}

/// Edits for the fixture of static-pod-bad-flag. Go's flag package prints one dash for two.
QMap<QString, QString> rejecting(const QString &log, const QString &flag)
{
    const QString last = QStringLiteral("=== probe apiserver.health");
    const QString manifest =
        QStringLiteral(
            "=== probe static-pods.manifests exit 0\n=== section /etc/kubernetes/manifests/%1.yaml\n"
            "kind: Pod\nmetadata: {name: %1}\nspec:\n  containers:\n  - command:\n    - %1\n    - %2=a\n")
            .arg(log == u"etcd.log" ? u"etcd" : u"kube-apiserver",
                 flag.startsWith(u"--") ? flag : QString(u'-' + flag));
    return {{QStringLiteral("apiserver.log"), log},
            {QStringLiteral("--etcd-server"), flag},
            {last, manifest + last},
            {QStringLiteral("runs etcd\n"), {}}};
}

bool isRefused(const Plan &plan, RefusalReason refusalReason)
{
    return std::ranges::contains(plan.refusals, refusalReason, &Refusal::refusalReason);
}

} // namespace

class TestFixLimits : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void correctsOrRemovesOnlyKnownFlags_data();
    void correctsOrRemovesOnlyKnownFlags();
    void keepsTheValueOfACorrectedFlag();
    void neverRemovesAnUnreadableValue();
    void isNotOfferedOutsideItsLimits_data();
    void isNotOfferedOutsideItsLimits();
    void isNotPlannedOutsideItsPaths();
    void guardsProtectedSettings_data();
    void guardsProtectedSettings();
    void disclosesWhatOnlyTheCopySets();
    void aRunningServiceVerifiesNothing_data();
    void aRunningServiceVerifiesNothing();

private:
    /// For the cause's fixture, with some of its text replaced.
    QVector<Fix> offers(const QString &cause, const QMap<QString, QString> &edits = {},
                        const QString &name = QStringLiteral("sick.case")) const;

    PluginHost m_plugins;
    std::unique_ptr<DiagnosisEngine> m_diagnostician;
};

void TestFixLimits::initTestCase()
{
    QVERIFY(m_plugins.load({}, {}).has_value());
    m_diagnostician = std::make_unique<DiagnosisEngine>(m_plugins.knowledge(), m_plugins.parsers());
}

QVector<Fix> TestFixLimits::offers(const QString &cause, const QMap<QString, QString> &edits,
                                   const QString &name) const
{
    const FixSandbox scene;
    QFile file(causeDirectory(cause) + u'/' + name);
    QString text = QString::fromUtf8(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray());
    for (auto edit = edits.begin(); edit != edits.end(); ++edit) {
        text.replace(edit.key(), edit.value());
    }
    text.replace(QStringLiteral("=== base sick"), QStringLiteral("=== base %1/sick").arg(cause));
    scene.put(name, text.toUtf8());
    const Diagnosis diagnosis = m_diagnostician->diagnose(readCaseFixture(scene.path(name)).value());
    for (const CauseVerdict &verdict : diagnosis.causes) {
        if (verdict.id == cause) {
            return verdict.fixes;
        }
    }
    QTest::qFail("the cause is not found", __FILE__, __LINE__);
    return {};
}

void TestFixLimits::correctsOrRemovesOnlyKnownFlags_data()
{
    QTest::addColumn<QString>("log");
    QTest::addColumn<QString>("flag");
    QTest::addColumn<QString>("title");
    addRows({
        {"etcd.log", "-data_dir", "to --data-dir"},
        {"etcd.log", "-force-new-clustr", ""},
        {"apiserver.log", "--authorization-modes", "to --authorization-mode"},
        {"apiserver.log", "--encryption-provider-confg", "to --encryption-provider-config"},
        {"apiserver.log", "--experimental-encryption-provider-config", "to --encryption-provider-config"},
        {"apiserver.log", "--insecure-port", "from /etc/kubernetes/manifests/kube-apiserver.yaml"},
        {"apiserver.log", "--authorization-config", ""},
        {"apiserver.log", "--authz", ""},
        {"apiserver.log", "--data_dir", ""},
    });
}

void TestFixLimits::correctsOrRemovesOnlyKnownFlags()
{
    QFETCH(QString, log);
    QFETCH(QString, flag);
    QFETCH(QString, title);
    const auto fixes = offers(QStringLiteral("static-pod-bad-flag"), rejecting(log, flag));
    QCOMPARE(fixes.size(), title.isEmpty() ? 0 : 1);
    QVERIFY(title.isEmpty() || fixes.first().title.in({}).endsWith(title));
}

void TestFixLimits::keepsTheValueOfACorrectedFlag()
{
    FixSandbox scene;
    const Fix fix =
        inSandbox(offers(QStringLiteral("static-pod-bad-flag"),
                         rejecting(QStringLiteral("apiserver.log"), QStringLiteral("--etcd-server")))
                      .value(0),
                  scene);
    const auto manifest = QStringLiteral("etc/manifests/kube-apiserver.yaml");
    scene.put(manifest, "- --etcd-server=a\n- --etcd-servers-overrides=b\n");
    const Plan plan = scene.plan(fix);
    QVERIFY2(plan.isAllowed(), qPrintable(plan.refusals.value(0).detail));
    QCOMPARE(plan.actions.last().after, "- --etcd-servers=a\n- --etcd-servers-overrides=b\n");

    scene.put(manifest, "- --etcd-servers=b\n- --etcd-server=a\n");
    QVERIFY(isRefused(scene.plan(fix), RefusalReason::CannotEdit));
}

void TestFixLimits::neverRemovesAnUnreadableValue()
{
    for (const QString &key : {QStringLiteral("clusterDNS"), QStringLiteral("staticPodPath")}) {
        QVERIFY(offers(QStringLiteral("kubelet-config-invalid"), {{QStringLiteral("maxPods"), key}},
                       QStringLiteral("sick-value.case"))
                    .isEmpty());
    }
}

void TestFixLimits::isNotOfferedOutsideItsLimits_data()
{
    QTest::addColumn<QString>("cause");
    QTest::addColumn<QString>("from");
    QTest::addColumn<QString>("to");
    addRows({
        {"static-pod-manifest-duplicate", "manifests/kube-apiserver.yaml.bak", "pki/ca.key"},
        {"static-pod-manifest-duplicate", "manifests/kube-apiserver.yaml.bak", "manifests/../pki/ca.key"},
        {"kubelet-client-ca-missing", "/etc/kubernetes/pki/ca.crt", "/etc/nologin"},
        {"k3s-files-newer-than-datastore", "/var/lib/rancher/k3s/server/cred", "/srv/server/cred"},
        {"kubelet-removed-flag", "--network-plugn", "--no-anonymous"},
        {"removed-feature-gate", "DynamicKubeletConfig", "RotateKubeletServerCert"},
        {"containerd-cri-plugin-rejects-config", "/etc/containerd/certs.d", "/root"},
        {"containerd-cri-plugin-rejects-config", "/etc/containerd/certs.d", "root/.ssh"},
        {"containerd-cri-plugin-rejects-config", "/etc/containerd/certs.d", "-delete"},
    });
}

void TestFixLimits::isNotOfferedOutsideItsLimits()
{
    QFETCH(QString, cause);
    QFETCH(QString, from);
    QFETCH(QString, to);
    const auto name =
        cause.startsWith(u"containerd") ? QStringLiteral("sick-file.case") : QStringLiteral("sick.case");
    QCOMPARE(offers(cause, {}, name).size(), 1);
    QCOMPARE(offers(cause, {{from, to}}, name).size(), 0);
}

void TestFixLimits::isNotPlannedOutsideItsPaths()
{
    FixSandbox scene;
    Fix fix = inSandbox(offers(QStringLiteral("static-pod-manifest-duplicate")).value(0), scene);
    const QString outside = scene.path(QStringLiteral("etc/pki/ca.crt"));
    QVERIFY(scene.plan(fix).refusals.value(0).refusalReason != RefusalReason::UndeclaredPath);
    QVERIFY(QFile::link(outside, fix.actions.first().file));
    QVERIFY(isRefused(scene.plan(fix), RefusalReason::UndeclaredPath));

    fix.actions.first().file = outside;
    QVERIFY(isRefused(scene.plan(fix), RefusalReason::UndeclaredPath));
    QVERIFY(scene.planRequests().isEmpty());
}

void TestFixLimits::guardsProtectedSettings_data()
{
    QTest::addColumn<QString>("file");
    QTest::addColumn<QString>("from");
    QTest::addColumn<QString>("to");
    QTest::addColumn<QString>("disclosure");
    addRows({
        {"- --data-dir=/d\n", ".+", "", "Removes the storage setting --data-dir (was /d)."},
        {"- --audit-log-path\n- /log\n", "/log", "/dev/null",
         "audit setting --audit-log-path from /log to /dev/null"},
        {"A=\"--authorization-mode Webhook\"\n", "^A", "#A", "Removes the authorization setting"},
        {"A=\"--v=2\"\n", "--v=2", "--anonymous-auth", "--anonymous-auth to true"},
        {"authentication:\n  anonymous:\n    enabled: false\n", "false", "true",
         "authentication.anonymous.enabled from false to true"},
        {"- --enable-admission-plugins=A,B\n", ",B", "", "from A,B to A"},
        {"clusterDNS: [10.0.0.1]\n", ".+", "", "clusterDNS (was 10.0.0.1)"},
        {"ETCD_DATA_DIR=/d\n", "/d", "/e", "ETCD_DATA_DIR from /d to /e"},
        {"root = \"/d\"\n", ".+", "", "storage setting root"},
        {"- --v=2\n- --data-dir=/d\n", "2", "3", ""},
        // Indentation changes a setting, unless it only makes the file valid.
        {"authentication:\n  anonymous:\n    enabled: false\n", "^    ", "  ",
         "authentication.anonymous.enabled"},
        {"authentication:\n  anonymous:\n    enabled: false\nlist:\n  - a\n - b\n", "^ - ", "  - ", ""},
    });
}

void TestFixLimits::guardsProtectedSettings()
{
    QFETCH(QString, file);
    QFETCH(QString, from);
    QFETCH(QString, to);
    QFETCH(QString, disclosure);
    FixSandbox scene;
    scene.put(QStringLiteral("etc/flags"), file.toUtf8());
    Fix fix = scene.fix();
    fix.settings = m_plugins.knowledge().settings();
    fix.actions = {fix.actions.at(1)};
    fix.actions.first().changes = {{TextChange::Kind::Replace, {}, to.toUtf8(), {}, from}};
    QCOMPARE(isRefused(scene.plan(fix), RefusalReason::ProtectedSetting), !disclosure.isEmpty());

    fix.affects = {QStringLiteral("*")};
    const Plan plan = scene.plan(fix);
    QVERIFY(plan.isAllowed());
    const QString risk = plan.actions.last().action.risk.in({});
    QVERIFY2(risk.contains(disclosure), qPrintable(risk));
    QCOMPARE(plan.fix.risk == FixRisk::High, !disclosure.isEmpty());
}

void TestFixLimits::disclosesWhatOnlyTheCopySets()
{
    FixSandbox scene;
    scene.put(QStringLiteral("etc/manifests/kube-apiserver.yaml"), "- --etcd-prefix=/a\n");
    scene.put(QStringLiteral("etc/manifests/kube-apiserver.yaml.bak"),
              "- --etcd-prefix=/a\n- --audit-policy-file=/p\n");
    const Plan plan =
        scene.plan(inSandbox(offers(QStringLiteral("static-pod-manifest-duplicate")).value(0), scene));
    QVERIFY(plan.isAllowed());
    QCOMPARE(plan.actions.last().action.risk.in({}),
             QStringLiteral("Removes the audit setting --audit-policy-file (was /p)."));
}

void TestFixLimits::aRunningServiceVerifiesNothing_data()
{
    QTest::addColumn<QString>("id");
    QTest::addColumn<QString>("message");
    addRows({
        {"cni-files", "Ready"},
        {"enable-time-sync", "not synchronized"},
        {"use-upstream-resolv-conf", "does not resolve"},
    });
}

void TestFixLimits::aRunningServiceVerifiesNothing()
{
    QFETCH(QString, id);
    QFETCH(QString, message);
    const KnowledgeBase &knowledge = m_plugins.knowledge();
    const auto rule =
        std::ranges::find(knowledge.fixes(), id, [](const FixRule &each) { return each.fix.id; });
    // Every service is active, and no command prints output.
    const auto node = QStringLiteral(
        "for each in systemctl journalctl timedatectl kubectl curl; do alias $each=true; done\n");
    QProcess shell;
    shell.start(
        QStringLiteral("dash"),
        {QStringLiteral("-c"), node + knowledge.distribution().filled(rule->fix.verification.command)});
    QVERIFY(shell.waitForFinished(-1));
    QCOMPARE(shell.exitCode(), 1);
    QVERIFY(shell.readAllStandardOutput().contains(message.toUtf8()));
}

QTEST_GUILESS_MAIN(TestFixLimits)

} // namespace tst_fixlimits

#include "tst_fixlimits.moc"
