// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The overview of the healthy demo, and of that case with edited output, through the real packs and engine.

#include "casefile/casestore.h"
#include "casefile/snapshotrecords.h"
#include "core/json.h"
#include "core/lists.h"
#include "demo/recordeddemos.h"
#include "diagnose/diagnose.h"
#include "overview/overview.h"
#include "pluginhost/pluginhost.h"
#include "state/configfile.h"

#include <QTest>

namespace tst_overview {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

enum NodeIndex { Cp1, Cp2, Cp3, W1, W2 };

QString differences(const ClusterOverview &overview)
{
    QStringList lines;
    for (const ComparedSetting &setting : overview.drift.different) {
        const SettingValue &rarest = setting.values.last();
        lines << u"%1=%2 on %3"_s.arg(setting.name, rarest.value, rarest.nodes.join(u','));
    }
    return lines.join(u"; ");
}

} // namespace

class TestOverview : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void init();
    void describesNodes();
    void describesEtcd();
    void uncheckedMemberIsUnknown();
    void certificatesAgeOnlyUntilCollection();
    void findsDrift();
    void differenceBetweenRolesIsNotDrift();
    void findsChangesSinceBaseline();
    void findsAnEdit_data();
    void findsAnEdit();
    void aDeletedFileIsOneChange();
    void driftPointsToItsLine();
    void aLongValueHidesNoChange();
    void aSmallFileStaysSmall();
    void missingOutputIsNotAChange();
    void snapshotHasNoSecrets();
    void packErrorsAreReported();

private:
    ClusterOverview overview()
    {
        return overviewOf(m_case, m_engine->diagnose(m_case), m_plugins.knowledge());
    }
    QString changesSince(const ClusterSnapshot &before)
    {
        QStringList lines;
        for (const ObjectChange &each : changesBetween(before, overview().snapshot)) {
            lines << u"%1: %2 → %3 on %4"_s.arg(each.label, each.before, each.after, each.nodes.join(u','));
        }
        return lines.join(u"; ");
    }
    QString idOf(NodeIndex node) const { return m_case.nodes.at(node).node.id; }
    /// Replaces the first `from` in the output.
    void edit(NodeIndex node, const QString &probe, const QByteArray &from, const QByteArray &to);

    PluginHost m_plugins;
    std::unique_ptr<DiagnosisEngine> m_engine;
    Case m_case;
};

void TestOverview::initTestCase()
{
    QVERIFY(m_plugins.load({}, {}));
    m_engine = std::make_unique<DiagnosisEngine>(m_plugins.knowledge(), m_plugins.parsers());
}

void TestOverview::init()
{
    const auto opened = CaseStore::read(healthyDemoCase());
    QVERIFY(opened);
    m_case = *opened;
}

void TestOverview::edit(NodeIndex node, const QString &probe, const QByteArray &from, const QByteArray &to)
{
    Artifact artifact = *m_case.artifact(idOf(node), probe);
    const qsizetype at = artifact.output.indexOf(from);
    QVERIFY(at >= 0);
    artifact.output.replace(at, from.size(), to);
    for (Section &each : artifact.sections) {
        if (each.offset + each.length > at) {
            (each.offset > at ? each.offset : each.length) += to.size() - from.size();
        }
    }
    m_case.put(artifact);
}

void TestOverview::describesNodes()
{
    QVERIFY(isHealthyDemo(m_case));
    QCOMPARE(m_engine->diagnose(m_case).overall, Overall::NoProblems);
    const ClusterOverview found = overview();
    QCOMPARE(found.nodes.size(), 5);
    for (const NodeOverview &node : found.nodes) {
        QCOMPARE(m_case.node(node.id)->node.via, Via::Offline);
        QCOMPARE(node.health, Health::Healthy);
        QVERIFY(node.isReady == true);
        QCOMPARE(node.role, node.name.startsWith(u"cp") ? NodeRole::ControlPlane : NodeRole::Worker);
        QVERIFY(node.load && node.memory && node.disk && node.uptimeSeconds);
        QVERIFY(node.runtime.startsWith(u"containerd 1.6"));
    }
    QCOMPARE(found.nodes.at(W2).address, u"10.77.60.22"_s);
    QCOMPARE(found.nodes.at(W2).pods.value_or(0), 7);
    QVERIFY(found.snapshot.kubernetesVersion.startsWith(u"1.34."));
    QCOMPARE(found.snapshot.distribution, u"kubeadm"_s);
}

void TestOverview::describesEtcd()
{
    const DatastoreOverview etcd = overview().datastore;
    QCOMPARE(etcd.members.size(), 3);
    QCOMPARE(std::ranges::count(etcd.members, MemberRole::Leader, &DatastoreMember::role), 1);
    QVERIFY(etcd.toleratedFailures == 1);
    QVERIFY(etcd.alarms == QStringList());
    QVERIFY(etcd.fullest && etcd.fullest->raftIndex && etcd.fullest->quota == qint64(2) << 30);
}

void TestOverview::uncheckedMemberIsUnknown()
{
    m_case.artifacts.removeIf([&](const Artifact &artifact) { return artifact.node == idOf(Cp3); });
    const ClusterOverview found = overview();
    QCOMPARE(found.datastore.members.size(), 3);
    QCOMPARE(found.datastore.members.last().health, Health::Unknown);
    QVERIFY(!found.datastore.toleratedFailures);
    const NodeOverview &node = found.nodes.at(Cp3);
    QCOMPARE(node.health, Health::Unknown);
    QVERIFY(!node.load && !node.memory && !node.disk && !node.pods && !node.uptimeSeconds);
}

void TestOverview::certificatesAgeOnlyUntilCollection()
{
    const ClusterOverview found = overview();
    QCOMPARE(found.certificates.size(), 6);
    QCOMPARE(found.certificates.first().daysLeft, 364);
    QCOMPARE(found.certificates.last().daysLeft, 3649);
    // The kubelet's self-signed certificate expires first, which breaks nothing.
    QVERIFY(found.certificates.first().isOptional);
    QCOMPARE(found.snapshot.certificateExpiry, found.certificates.at(1).time);

    const QDateTime expiry = found.snapshot.certificateExpiry;
    m_case.artifacts.first().collectedAt = expiry.addDays(-5);
    QCOMPARE(overview().certificates.at(1).health, Health::Degraded);
    m_case.artifacts.first().collectedAt = expiry.addSecs(60);
    QCOMPARE(overview().certificates.at(1).health, Health::Failed);
}

void TestOverview::findsDrift()
{
    QCOMPARE(differences(overview()),
             u"/etc/default/kubelet= on cp1; kubelet containerLogMaxSize=50Mi on cp3; kubelet "
             u"imageGCHighThresholdPercent=85 on w2; "
             "kubelet maxPods=150 on w2; kubelet serializeImagePulls=false on w1"_s);
}

void TestOverview::differenceBetweenRolesIsNotDrift()
{
    edit(W1, u"kubelet.config"_s, "cgroupDriver", "maxPods: 150\ncgroupDriver");
    QVERIFY(!differences(overview()).contains(u"maxPods"));
}

void TestOverview::findsChangesSinceBaseline()
{
    const ClusterSnapshot now = overview().snapshot;
    QCOMPARE(
        changesSince(healthyDemoBaseline()),
        u"kubelet containerLogMaxSize:  → 50Mi on cp3; kubelet imageGCHighThresholdPercent: 90 → 85 on w2; "
        "kubelet maxPods:  → 150 on w2"_s);
    QVERIFY(changesBetween(healthyDemoBaseline(), now).last().object
            == (ObjectRef{ObjectKind::Setting, u"maxPods"_s, u"/var/lib/kubelet/config.yaml"_s}));
    QCOMPARE(snapshotFromJson(snapshotToJson(now)), now);
}

void TestOverview::findsAnEdit_data()
{
    QTest::addColumn<QString>("probe");
    QTest::addColumn<QByteArray>("from");
    QTest::addColumn<QByteArray>("to");
    QTest::addColumn<QString>("expected");
    const auto row = [](const char *name, const char *probe, const char *from, const char *to,
                        const char *expected) {
        QTest::newRow(name) << QString::fromUtf8(probe) << QByteArray(from) << QByteArray(to)
                            << QString::fromUtf8(expected);
    };
    row("a flag", "static-pods.manifests", "--secure-port=6443", "--secure-port=7443",
        "kube-apiserver --secure-port: 6443 → 7443 on cp1");
    row("a nested key", "kubelet.config", "    enabled: false", "    enabled: true",
        "kubelet authentication.anonymous.enabled: false → true on cp1");
    row("quotes and a comment", "kubelet.config", "cgroupDriver: systemd",
        "cgroupDriver: 'systemd' # as containerd", "");
    row("TOML", "runtime.config-file", "disabled_plugins = []", "disabled_plugins = [\"cri\"]",
        "config.toml disabled_plugins: [] → [ 'cri' ] on cp1");
    row("a syntax error", "runtime.config-file", "disabled_plugins = []", "disabled_plugins = [",
        "/etc/containerd/config.toml: present → invalid on cp1");
    row("an environment file", "kubelet.flags", "ARGS=\"", "ARGS=\"--max-pods=5 ",
        "kubelet --max-pods:  → 5 on cp1");
    row("a unit", "kubelet.unit-files", "Restart=always", "Restart=no",
        "kubelet.service Service.Restart: always → no on cp1");
    row("a firewall rule", "firewall.rules", "COMMIT", "[7:9] -A INPUT -j DROP\nCOMMIT",
        "iptables -t mangle -A INPUT -j DROP:  → present on cp1");
    row("a rule of kube-proxy", "firewall.rules", "COMMIT", "[7:9] -A KUBE-SERVICES -j DROP\nCOMMIT", "");
    row("a repeated flag", "static-pods.manifests", "- --secure-port=6443",
        "- --secure-port=1\n    - --secure-port=6443", "kube-apiserver --secure-port: 6443 → 1, 6443 on cp1");
    row("an empty map", "kubelet.config", "cgroupDriver", "evictionSoft: {}\ncgroupDriver",
        "kubelet evictionSoft:  → {} on cp1");
    row("a path in a comment", "kubelet.unit-files",
        "Restart=", "# /etc/kubernetes/kubelet.conf\nRestart=", "");
    row("an MTU", "network.addresses", "mtu 1500", "mtu 9000", "mtu eth0: 1500 → 9000 on cp1");
}

void TestOverview::findsAnEdit()
{
    QFETCH(const QString, probe);
    QFETCH(const QByteArray, from);
    QFETCH(const QByteArray, to);
    const ClusterSnapshot before = overview().snapshot;
    edit(Cp1, probe, from, to);
    QTEST(changesSince(before), "expected");
}

void TestOverview::aDeletedFileIsOneChange()
{
    const ClusterSnapshot before = overview().snapshot;
    Artifact manifests = *m_case.artifact(idOf(Cp2), u"static-pods.manifests"_s);
    const QString path = manifests.sections.takeLast().name;
    m_case.put(manifests);
    QCOMPARE(changesSince(before), path + u": present →  on cp2"_s);
    QVERIFY(differences(overview()).contains(path + u"=present on cp1,cp3"_s));
    const ClusterSnapshot now = overview().snapshot;
    QVERIFY(withLastKnownValues(now, before) == now);
}

void TestOverview::aLongValueHidesNoChange()
{
    edit(Cp1, u"kubelet.config"_s, "cgroupDriver",
         "list: " + QByteArray("a, ").repeated(300) + "end\ncgroupDriver");
    const ClusterSnapshot before = overview().snapshot;
    edit(Cp1, u"kubelet.config"_s, "a, end", "a, END\nmaxPods: 5");
    QCOMPARE(mapped(changesBetween(before, overview().snapshot), &ObjectChange::label),
             QStringList({u"kubelet list"_s, u"kubelet maxPods"_s}));
}

void TestOverview::aSmallFileStaysSmall()
{
    const QByteArray word(20'000, 'x');
    QByteArray keys;
    for (int i = 0; i < 10'000; ++i) {
        keys += 'k' + QByteArray::number(i) + " = 1\n";
    }
    QVERIFY(!settingsOfText(TextFormat::Yaml,
                            "a: &a " + word + "\nb: [" + QByteArray("*a, ").repeated(10'000) + "c]")
                 .value()
                 .isComplete);
    QVERIFY(!settingsOfText(TextFormat::Lines, '[' + word + "]\n" + keys).value().isComplete);
    QVERIFY(!settingsOfText(TextFormat::Toml, '[' + word + "]\n" + keys).value().isComplete);
    QVERIFY(!settingsOfText(TextFormat::Toml, QByteArray("a.").repeated(60'000) + "a = 1"));
}

void TestOverview::driftPointsToItsLine()
{
    const SourceRef source = overview().drift.different.value(1).values.value(1).source;
    QVERIFY(!source.isNull());
    QCOMPARE(m_case.artifact(source.node, source.probe)->lines(source.firstLine, source.lastLine),
             QVector<QByteArray>{"containerLogMaxSize: 50Mi"});
}

void TestOverview::missingOutputIsNotAChange()
{
    const ClusterSnapshot before = overview().snapshot;
    Artifact config = *m_case.artifact(idOf(W2), u"kubelet.config"_s);
    config.output.truncate(config.output.indexOf("maxPods"));
    config.sections.clear();
    config.truncated = true;
    m_case.put(config);
    m_case.artifacts.removeIf([&](const Artifact &artifact) { return artifact.node == idOf(Cp3); });
    const ClusterOverview after = overview();
    QVERIFY(changesBetween(before, after.snapshot).isEmpty());
    QVERIFY(changesBetween(after.snapshot, before).isEmpty());
    QVERIFY(!differences(after).contains(u"w2"));
}

void TestOverview::snapshotHasNoSecrets()
{
    edit(W1, u"kubelet.config"_s, "cgroupDriver",
         "password: swordfish\nstaticPodURL: https://user:swordfish@example.com\npodsPerCore: "
         "7\ncgroupDriver");
    const QByteArray json = indentedJson(snapshotToJson(overview().snapshot));
    QVERIFY(json.contains("podsPerCore"));
    QVERIFY(!json.contains("swordfish"));
}

void TestOverview::packErrorsAreReported()
{
    const auto firstError = [](const QByteArray &item) {
        const QByteArray json = "{\"schema\": 1, \"pack\": \"p\", \"overview\": {\"a\": " + item + "}}";
        return KnowledgeBase::lint({PackSource{u"p"_s, u"pack.yaml"_s, json}}).value(0).path;
    };
    QCOMPARE(firstError("{\"shows\": \"weather\"}"), u"/overview/a/shows"_s);
    const QByteArray state = "{\"schema\": 1, \"pack\": \"p\", \"state\": {\"a\": {\"kind\": \"route\", "
                             "\"probe\": \"b\", \"pattern\": \"c\"}}}";
    QVERIFY(findBy(KnowledgeBase::lint({PackSource{u"p"_s, u"pack.yaml"_s, state}}), u"/state/a/pattern"_s,
                   &PackProblem::path));
    QCOMPARE(firstError("{\"shows\": \"os\", \"fact\": \"missing\"}"), u"/overview/a/fact"_s);
}

QTEST_GUILESS_MAIN(TestOverview)

} // namespace tst_overview

#include "tst_overview.moc"
