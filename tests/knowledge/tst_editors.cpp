// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Which object the editor of a cause has, which values it suggests, and which node changes API objects.

#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "pluginhost/pluginhost.h"
#include "remedy/remedy.h"
#include "support/casefixture.h"
#include "support/diagnosistext.h"
#include "support/sourcetree.h"

#include <QTest>

namespace tst_editors {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

const QString kHealthy = u"tests/data/base/node.case"_s;
const QString kApiServerDown = u"plugins/staticpods/causes/static-pod-bad-flag/sick.case"_s;

Case fixture(const QString &path)
{
    return test::readCaseFixture(inSources(qPrintable(path))).value();
}

Case controlPlaneWith(const QByteArray &probes)
{
    return test::parseCaseFixture("=== base control-plane\n=== collected 2026-11-23T14:13:30Z\n" + probes)
        .value();
}

QString textOf(const Change &change)
{
    return QStringList{nameOf(change.operation), change.object.name, change.object.in}.join(u' ').trimmed();
}

QByteArray droppedBy(const QByteArray &kind, const QByteArray &evidence)
{
    return "=== probe connectivity.results\ndrop " + kind + " w1 → cp1 (10.244.0.5 icmp) | " + evidence
        + "\nfailed pod-to-pod w1 → cp1 (10.244.0.5 icmp): timeout\n";
}

QByteArray runningPod(const QByteArray &name, const QByteArray &owner)
{
    return "- {apiVersion: v1, kind: Pod, metadata: {name: " + name + ", namespace: shop, ownerReferences: ["
        + (owner.isEmpty() ? owner : QByteArray("{kind: " + owner + ", name: web, controller: true}"))
        + "]}, spec: {nodeName: cp1}, status: {phase: Running, podIP: 10.244.0.5, conditions: [{type: Ready, "
          "status: 'True'}]}}\n";
}

QByteArray unplaced(const QByteArray &why)
{
    return "=== probe workloads.objects exit 0\n2026-11-23T14:12:00Z Pod shop/web-1 unplaced \"" + why
        + "\"\n";
}

QByteArray refusedByProfile()
{
    const QByteArray manifest =
        "=== section /etc/kubernetes/manifests/kube-scheduler.yaml\napiVersion: v1\nkind: Pod\n"
        "metadata:\n  name: kube-scheduler\nspec:\n  containers:\n  - command:\n    - kube-scheduler\n"
        "    - --config=/etc/kubernetes/profile.yaml\n    name: kube-scheduler\n  hostNetwork: true\n";
    return "=== probe scheduler.manifest exit 0\n" + manifest + "=== probe static-pods.manifests exit 0\n"
        + manifest
        + unplaced("0/1 nodes are available: 1 node(s) didn't match scheduler-enforced node affinity.");
}

/// The node of `second` becomes cp2, with its own address and another port in the API server's manifest. Each
/// replacement keeps the length, and so the sections.
Case pairOf(const QString &first, const QString &second)
{
    Case both = fixture(first);
    const Case other = fixture(second);
    Node &node = both.nodes.emplace_back(other.nodes.first()).node;
    node.id = node.name = u"cp2"_s;
    for (Artifact artifact : other.artifacts) {
        artifact.node = node.id;
        artifact.output.replace("cp1", "cp2").replace("10.77.77.11", "10.77.77.12");
        artifact.output.replace("--secure-port=6443", "--secure-port=6444");
        both.put(artifact);
    }
    return both;
}

} // namespace

class TestEditors : public QObject {
    Q_OBJECT

    Diagnosis diagnosisOf(const Case &cluster) const
    {
        return DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(cluster);
    }

    PluginHost m_plugins;

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {})); }

    void aNodeWhoseApiServerWorksChangesObjects_data()
    {
        QTest::addColumn<QString>("first");
        QTest::addColumn<QString>("second");
        QTest::addColumn<QString>("node");
        QTest::newRow("the first is down") << kApiServerDown << kHealthy << "cp2";
        QTest::newRow("the second is down") << kHealthy << kApiServerDown << "cp1";
    }

    void aNodeWhoseApiServerWorksChangesObjects()
    {
        QFETCH(const QString, first);
        QFETCH(const QString, second);
        const Case cluster = pairOf(first, second);
        const Diagnosis diagnosis = diagnosisOf(cluster);
        const ObjectRef replicas{ObjectKind::ApiField, u"spec.replicas"_s,
                                 u"Deployment kube-system/coredns"_s};
        const auto remedy = Remedies(cluster, diagnosis, m_plugins.knowledge())
                                .remedyFor({{{}, replicas, Operation::Set, u"3"_s}});
        QTEST(remedy.value().fix().node, "node");
        QTEST(diagnosis.apiNode, "node");
    }

    void aCauseEndsInTheEditorOfItsObject_data()
    {
        QTest::addColumn<QByteArray>("probes");
        QTest::addColumn<QString>("cause");
        QTest::addColumn<QString>("draft");
        QTest::addColumn<QStringList>("candidates");
        const auto row = [](const char *name, const QByteArray &probes, const char *cause,
                            const QString &draft, const QStringList &candidates = {}) {
            QTest::newRow(name) << probes << cause << draft << candidates;
        };
        const QString removal = u"remove 100: from all iif cni0 lookup 200 ip rule"_s;
        row("a routing rule",
            droppedBy("routing-rule",
                      "10.244.1.5 | rule 100: from all iif cni0 lookup 200; default via 192.0.2.1 dev eth0 "
                      "table 200")
                + "=== probe network.paths exit 0\n=== section rules\nrule 100:\tfrom all iif cni0 lookup "
                  "200\n",
            "routing-rule-diverts-pod-traffic", removal, {removal});

        const QByteArray routes =
            "=== probe network.addresses exit 0\n=== section routes\nprohibit 10.96.0.0/24\n"
            "10.244.1.0/24 via 10.244.1.0 dev vxlan0 onlink\n";
        const QString prohibited = u"remove prohibit 10.96.0.0/24"_s;
        row("a route among other words",
            droppedBy("no-route", "eth0 | 10.96.0.1 → prohibit 10.96.0.0/24") + routes, "pod-route-unusable",
            prohibited, {prohibited});
        row("only the right route is collected",
            droppedBy(
                "no-route",
                "lo | 10.244.1.5 → local 10.244.1.0/24 dev lo (≠ 10.244.1.0/24 via 10.244.1.0 dev vxlan0)")
                + routes,
            "pod-route-unusable", {});

        const QByteArray inPod =
            droppedBy("pod-route", "pod 10.244.0.5 eth0 | 10.244.1.5 → default via 10.244.0.254 dev eth0")
            + "=== objects\n";
        const QString restart = u"restart Pod shop/web-1"_s;
        row("inside a pod", inPod + runningPod("web-1", "ReplicaSet"), "route-inside-pod-wrong", restart,
            {restart});
        row("inside a pod without a controller", inPod + runningPod("web-1", {}), "route-inside-pod-wrong",
            {});
        row("inside one of two pods",
            inPod + runningPod("web-1", "ReplicaSet") + runningPod("web-2", "ReplicaSet"),
            "route-inside-pod-wrong", {});

        row("named only by a tenant", unplaced("Scheduling is blocked due to non-empty scheduling gates"),
            "derived.workloads.pod-gated", {});

        const QString flag = u" --config /etc/kubernetes/manifests/kube-scheduler.yaml"_s;
        row("shown by the node, and blamed by a tenant", refusedByProfile(),
            "derived.workloads.scheduler-profile", u"set"_s + flag, {u"regenerate"_s + flag});
    }

    void aCauseEndsInTheEditorOfItsObject()
    {
        QFETCH(const QByteArray, probes);
        QFETCH(const QString, cause);
        const Diagnosis diagnosis = diagnosisOf(controlPlaneWith(probes));
        const CauseVerdict *found = findBy(diagnosis.causes, cause, &CauseVerdict::id);
        QVERIFY2(found && found->confidence != Confidence::Possible,
                 qPrintable(test::verdictText(diagnosis)));
        QVERIFY(found->fixes.isEmpty());
        QTEST(found->editor ? textOf(found->editor->draft) : QString(), "draft");
        QTEST(mapped(found->editor.value_or(ChangeEditor()).candidates, textOf), "candidates");
    }

    void aChangeOfTheFileThatAFlagNamesIsAboutItsCause()
    {
        const Case cluster = controlPlaneWith(refusedByProfile());
        const Diagnosis diagnosis = diagnosisOf(cluster);
        const auto causeOfChangeIn = [&](const QString &file) {
            const Change change{u"cp1"_s, {ObjectKind::Setting, u"profiles"_s, file}, Operation::Remove};
            return Remedies(cluster, diagnosis, m_plugins.knowledge()).remedyFor({change}).value().cause.id;
        };
        QCOMPARE(causeOfChangeIn(u"/etc/kubernetes/profile.yaml"_s),
                 u"derived.workloads.scheduler-profile"_s);
        QCOMPARE(causeOfChangeIn(u"/etc/kubernetes/other.yaml"_s), u"change"_s);
    }

    void aFileThatTwoProbesPrintHasOneEditor()
    {
        const QByteArray path = "/etc/systemd/system/containerd.service.d/site.conf";
        const QByteArray text = path + "\n[Service]\nTasksMax=6\n";
        const Case cluster = controlPlaneWith("=== probe runtime.config-file exit 0\n=== section " + text
                                              + "=== probe runtime.unit-files exit 0\n# " + text);
        const Diagnosis diagnosis = diagnosisOf(cluster);
        const auto editor =
            Remedies(cluster, diagnosis, m_plugins.knowledge())
                .editorOf({ObjectKind::Setting, u"Service.TasksMax"_s, QString::fromUtf8(path)}, u"cp1"_s);
        QCOMPARE(editor.value_or(ChangeEditor()).draft.current, u"6"_s);
    }

    void aPeerSuggestsOnlyWhatIsNotItsOwn()
    {
        const Case cluster = pairOf(kHealthy, kHealthy);
        const Diagnosis diagnosis = diagnosisOf(cluster);
        const auto ofPeer = [&](const QString &flag) {
            QVector<Change> candidates =
                Remedies(cluster, diagnosis, m_plugins.knowledge())
                    .editorOf({ObjectKind::Flag, flag, u"kube-apiserver"_s}, u"cp1"_s)
                    .value()
                    .candidates;
            candidates.removeIf([](const Change &each) { return each.source != ValueSource::Peer; });
            return mapped(candidates, &Change::value);
        };
        QCOMPARE(ofPeer(u"--secure-port"_s), QStringList{u"6444"_s});
        QCOMPARE(ofPeer(u"--advertise-address"_s), QStringList());
    }
};

QTEST_GUILESS_MAIN(TestEditors)

} // namespace tst_editors

#include "tst_editors.moc"
