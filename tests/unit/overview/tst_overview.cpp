// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The overview of the healthy demo, and of that case with edited output, through the real packs and engine.

#include "casefile/casestore.h"
#include "casefile/recordjson.h"
#include "demo/healthydemo.h"
#include "diagnose/diagnose.h"
#include "overview/overview.h"
#include "overview/snapshot.h"
#include "pluginhost/pluginhost.h"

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
    void missingOutputIsNotAChange();
    void snapshotHasNoSecrets();
    void packErrorsAreReported();

private:
    ClusterOverview overview()
    {
        return overviewOf(m_case, m_engine->diagnose(m_case), m_plugins.knowledge());
    }
    QString idOf(NodeIndex node) const { return m_case.nodes.at(node).node.id; }
    void append(NodeIndex node, const QString &probe, const QByteArray &lines);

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

void TestOverview::append(NodeIndex node, const QString &probe, const QByteArray &lines)
{
    Artifact artifact = *m_case.artifact(idOf(node), probe);
    artifact.output += lines;
    if (!artifact.sections.isEmpty()) {
        artifact.sections.last().length += lines.size();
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
             u"kubelet containerLogMaxSize=50Mi on cp3; kubelet imageGCHighThresholdPercent=85 on w2; "
             "kubelet maxPods=150 on w2; kubelet serializeImagePulls=false on w1"_s);
}

void TestOverview::differenceBetweenRolesIsNotDrift()
{
    append(W1, u"kubelet.config"_s, "maxPods: 150\n");
    QVERIFY(!differences(overview()).contains(u"maxPods"));
}

void TestOverview::findsChangesSinceBaseline()
{
    const ClusterSnapshot now = overview().snapshot;
    const QVector<SettingChange> expected{
        {u"kubelet containerLogMaxSize"_s, {}, u"50Mi"_s, {u"cp3"_s}},
        {u"kubelet imageGCHighThresholdPercent"_s, u"90"_s, u"85"_s, {u"w2"_s}},
        {u"kubelet maxPods"_s, {}, u"150"_s, {u"w2"_s}}};
    QCOMPARE(changesBetween(healthyDemoBaseline(), now), expected);
    QCOMPARE(JsonOf<ClusterSnapshot>::read(JsonOf<ClusterSnapshot>::write(now)), now);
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
    append(W1, u"kubelet.config"_s,
           "password: swordfish\nstaticPodURL: https://user:swordfish@example.com\npodsPerCore: 7\n");
    const QByteArray json = indentedJson(JsonOf<ClusterSnapshot>::write(overview().snapshot));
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
    QCOMPARE(firstError("{\"shows\": \"os\", \"fact\": \"missing\"}"), u"/overview/a/fact"_s);
}

QTEST_GUILESS_MAIN(TestOverview)

} // namespace tst_overview

#include "tst_overview.moc"
