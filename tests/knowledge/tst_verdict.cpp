// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The rules of "The verdict" in architecture.md, with the built-in packs.

#include "casefile/casestore.h"
#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "diagnose/vertices.h"
#include "pluginhost/pluginhost.h"
#include "remedy/combinedfix.h"
#include "support/casefixture.h"
#include "support/diagnosistext.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QDirIterator>
#include <QRegularExpression>
#include <QTest>

namespace tst_verdict {

using namespace gordian;
using namespace gordian::test;

class TestVerdict : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void statesExactlyTheseCauses_data();
    void statesExactlyTheseCauses();
    void anApiObjectBelongsToNoNode();
    void aChainConcernsOneFault();
    void faultsThatBlockEachOtherGetOneFix();
    void aProvenCauseNamesOnlyItsOwnSetting();
    void aCauseRecommendsItsRecovery();
    void workloadsAreNotHealthyWithoutTheApi();
    void loggingTheFailureOfAnotherIsNotBeingDown();
    void theEngineNamesNoComponentOrProbe();
    void effectsFollowFromTheGraph();

private:
    PluginHost m_plugins;
    std::optional<DiagnosisEngine> m_diagnostician;
    QVector<CheckFixture> m_cases;
};

void TestVerdict::initTestCase()
{
    QVERIFY(m_plugins.load({}, {}).has_value());
    m_diagnostician.emplace(m_plugins.knowledge(), m_plugins.parsers());
    const auto cases = readCheckFixtures(inSources("tests/data/verdicts.case"));
    QVERIFY2(cases.has_value(), cases ? "" : qPrintable(cases.error().detail));
    m_cases = *cases;
}

void TestVerdict::statesExactlyTheseCauses_data()
{
    QTest::addColumn<int>("index");
    for (int index = 0; index < m_cases.size(); ++index) {
        QTest::newRow(qPrintable(m_cases.at(index).name)) << index;
    }
}

void TestVerdict::statesExactlyTheseCauses()
{
    QFETCH(const int, index);
    const Diagnosis diagnosis = m_diagnostician->diagnose(m_cases.at(index).inspected);
    QStringList stated;
    for (const CauseVerdict &cause : diagnosis.causes) {
        const char *confidence = cause.confidence == Confidence::Confirmed ? "confirmed " : "likely ";
        if (cause.confidence != Confidence::Possible) {
            stated.append(QLatin1String(cause.isOtherIssue ? "other " : confidence)
                          + cause.id.section(u'.', -1));
            QCOMPARE(cause.chain.isEmpty(), cause.isOtherIssue);
        }
    }
    QCOMPARE(stated.join(u", "), m_cases.at(index).name.section(u':', 1).trimmed());
    QCOMPARE(diagnosis.overall == Overall::Failures, m_cases.at(index).health == u"failed");
}

void TestVerdict::anApiObjectBelongsToNoNode()
{
    const auto binding = std::ranges::find_if(
        m_cases, [](const CheckFixture &each) { return each.name.endsWith(u": confirmed binding-missing"); });
    QVERIFY(binding != m_cases.end());
    const CauseVerdict cause = m_diagnostician->diagnose(binding->inspected).causes.value(0);
    QVERIFY(cause.chain.size() > 1);
    QCOMPARE(cause.node, QString());
    QCOMPARE(cause.chain.first().node, QString());
}

void TestVerdict::aChainConcernsOneFault()
{
    const auto pair = std::ranges::find_if(
        m_cases, [](const CheckFixture &each) { return each.name.contains(u"a second fault downstream"); });
    QVERIFY(pair != m_cases.end());
    const QVector<CauseVerdict> causes = m_diagnostician->diagnose(pair->inspected).causes;
    QVERIFY(causes.value(1).explains.contains(u"cp1/etcd.alarms"));
    QVERIFY(!causes.first().explains.contains(u"cp1/etcd.alarms"));
    QCOMPARE(std::ranges::count(causes.first().chain, causes.at(1).component, &ChainLink::component), 0);
}

void TestVerdict::faultsThatBlockEachOtherGetOneFix()
{
    const auto pair = std::ranges::find_if(m_cases, [](const CheckFixture &each) {
        return each.name.endsWith(u"confirmed runtime-stopped, confirmed kubelet-removed-flag");
    });
    QVERIFY(pair != m_cases.end());
    const QVector<CauseVerdict> causes = m_diagnostician->diagnose(pair->inspected).causes;
    const Fix both = causes.value(0).fixes.value(0);
    QVERIFY(both.id.contains(u"-and-"));
    for (const Fix &single : {causes.at(0).fixes.at(1), causes.at(1).fixes.at(0)}) {
        QVERIFY(both.verification.command.contains(single.verification.command));
        QVERIFY(std::ranges::all_of(single.actions,
                                    [&](const Action &each) { return both.actions.count(each) == 1; }));
    }
    const QStringList cleared = findingsClearedBy(both, causes.at(0), causes);
    QVERIFY(!causes.at(1).explains.isEmpty() && causes.at(1).explains != causes.at(0).explains);
    for (const QString &finding : causes.at(0).explains + causes.at(1).explains) {
        QVERIFY2(cleared.contains(finding), qPrintable(finding));
    }
    QCOMPARE(findingsClearedBy(causes.at(0).fixes.at(1), causes.at(0), causes), causes.at(0).explains);
    QVERIFY(std::ranges::is_partitioned(both.actions,
                                        [](const Action &each) { return each.kind != Action::Kind::Unit; }));
}

void TestVerdict::aProvenCauseNamesOnlyItsOwnSetting()
{
    const auto cluster = readCaseFixture(causeDirectory(QStringLiteral("containerd-cri-disabled"))
                                         + QLatin1String("/sick-edited.case"));
    QVERIFY(cluster.has_value());
    const CauseVerdict cause = m_diagnostician->diagnose(*cluster).causes.value(0);
    QCOMPARE(cause.confidence, Confidence::Confirmed);
    QStringList said{statementOf(cause)};
    QVERIFY(cause.fault.object
            == (ObjectRef{ObjectKind::Setting, QStringLiteral("disabled_plugins"),
                          QStringLiteral("/etc/containerd/config.toml")}));
    QCOMPARE(cause.fault.actual, u"cri");
    for (const Evidence &each : cause.proof + cause.supports) {
        said += each.lines;
    }
    QCOMPARE(said.filter(QRegularExpression(QStringLiteral("bin_dirs|max_concurrent"))), QStringList());
}

void TestVerdict::aCauseRecommendsItsRecovery()
{
    const auto cluster =
        readCaseFixture(inSources("plugins/staticpods/causes/kubeadm-upgrade-unfinished/sick.case"));
    QVERIFY(cluster.has_value());
    QCOMPARE(m_diagnostician->diagnose(*cluster).causes.value(0).recovery, u"upgrade-finish");
}

void TestVerdict::workloadsAreNotHealthyWithoutTheApi()
{
    auto cluster = CaseStore::read(inSources("resources/demo/bad-edit/cluster.gordian"));
    QVERIFY(cluster.has_value());
    // As if it was stopped early. With all output, the workloads are blocked.
    cluster->artifacts.removeIf([](const Artifact &each) {
        return !each.probe.startsWith(u"kubelet.") && each.probe != u"apiserver.health";
    });
    const Diagnosis diagnosis = m_diagnostician->diagnose(*cluster);
    QCOMPARE(findBy(diagnosis.findings, u"workloads.images", &Finding::id)->health, Health::Healthy);
    QCOMPARE(findBy(diagnosis.vertices, u"workloads", &GraphVertex::component)->health, Health::Unknown);
}

void TestVerdict::loggingTheFailureOfAnotherIsNotBeingDown()
{
    const auto cluster =
        readCaseFixture(inSources("plugins/cni/causes/leftover-cni-config/sick-logged.case"));
    QVERIFY(cluster.has_value());
    const Diagnosis diagnosis = m_diagnostician->diagnose(*cluster);
    const GraphVertex *runtime = findBy(diagnosis.vertices, u"runtime", &GraphVertex::component);
    QVERIFY(runtime);
    QCOMPARE(runtime->health, Health::Blocked);
    QCOMPARE(runtime->blockedBy, vertexId(runtime->node, QStringLiteral("cni")));
}

void TestVerdict::theEngineNamesNoComponentOrProbe()
{
    static const QRegularExpression literal(QStringLiteral(R"re("([\w.-]+)")re"));
    static const QRegularExpression comment(QStringLiteral("// .*|///<.*"));
    QDirIterator files(inSources("app/diagnose"), QDir::Files, QDirIterator::Subdirectories);
    QVERIFY(files.hasNext());
    while (files.hasNext()) {
        const QFileInfo info = files.nextFileInfo();
        QFile file(info.filePath());
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QString code = QString::fromUtf8(file.readAll()).remove(comment);
        for (const QRegularExpressionMatch &match : literal.globalMatch(code)) {
            const QString name = match.captured(1);
            QVERIFY2(!m_plugins.knowledge().component(name) && !m_plugins.knowledge().probe(name),
                     qPrintable(info.fileName() + u' ' + name));
        }
    }
}

void TestVerdict::effectsFollowFromTheGraph()
{
    qsizetype entries = 0;
    for (const CauseRule &cause : m_plugins.knowledge().causes()) {
        entries += cause.explains.size();
    }
    QVERIFY(entries < 500);
}

QTEST_GUILESS_MAIN(TestVerdict)

} // namespace tst_verdict

#include "tst_verdict.moc"
