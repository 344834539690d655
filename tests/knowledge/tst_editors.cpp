// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// With two control plane nodes: which of them changes API objects, and which of its peer's values an editor
// suggests.

#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "pluginhost/pluginhost.h"
#include "remedy/remedy.h"
#include "support/casefixture.h"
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
