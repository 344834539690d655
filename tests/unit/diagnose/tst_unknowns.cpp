// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Unknowns: pasted text, missing output, unreachable nodes, and which probes run next.

#include "chaincase.h"
#include "diagnose/diagnose.h"

#include <QTest>

#include <algorithm>
#include <atomic>

namespace tst_unknowns {

using namespace gordian;
using namespace gordian::test;

namespace {

/// Hangs on the output of cp1 until the test ends.
class EndlessParser : public Parser {
public:
    explicit EndlessParser(const std::atomic<bool> &ended) : m_ended(ended) { }
    QStringList probes() const override { return {QStringLiteral("kubelet.unit")}; }
    void parse(const Artifact &artifact, FactSink &) const override
    {
        while (artifact.node == QLatin1String("cp1") && !m_ended) { }
    }

private:
    const std::atomic<bool> &m_ended;
};

class FloodingParser : public Parser {
public:
    QStringList probes() const override { return {QStringLiteral("kubelet.unit")}; }
    void parse(const Artifact &, FactSink &sink) const override
    {
        for (;;) {
            sink.add({QStringLiteral("kubelet.word"), {}, QStringLiteral("word"), {}, {}});
        }
    }
};

const Finding *unreadOf(const Diagnosis &found)
{
    const auto at = std::find_if(found.findings.cbegin(), found.findings.cend(), [](const Finding &each) {
        return each.id == QLatin1String("kubelet.unit.unread");
    });
    return at == found.findings.cend() ? nullptr : &*at;
}

} // namespace

class TestUnknowns : public QObject {
    Q_OBJECT

private slots:
    void init()
    {
        m_knowledge = std::make_unique<KnowledgeBase>(chain().load());
        m_diagnostician = std::make_unique<DiagnosisEngine>(*m_knowledge, m_noParsers);
    }
    void irrelevantTextIsNotADiagnosis();
    void unsortedTextCountsUntilTheLogIsThere();
    void onlyOwnLogOverridesIndirectEvidence();
    void pastedTextNeverConfirmsHealth();
    void unknownIsNotRed();
    void aNodeThatWasNotReached();
    void nothingDiagnosed();
    void theSecondWaveFollowsTheFirst();
    void hungParserDoesNotBlockOthers();
    void outputWithTooManyFactsIsUnparsed();

private:
    std::vector<std::unique_ptr<Parser>> m_noParsers;
    std::unique_ptr<KnowledgeBase> m_knowledge;
    std::unique_ptr<DiagnosisEngine> m_diagnostician;
};

void TestUnknowns::irrelevantTextIsNotADiagnosis()
{
    CaseBuilder builder;
    builder.built().nodes.first().node.origin = NodeOrigin::Pasted;
    builder.built().nodes.first().node.via = Via::Offline;
    builder.answer(QStringLiteral("pasted.text"), "So much depends\n");
    QCOMPARE(m_diagnostician->diagnose(builder.built()).overall, Overall::NothingDiagnosed);
}

void TestUnknowns::unsortedTextCountsUntilTheLogIsThere()
{
    CaseBuilder builder;
    builder.built().nodes.first().node.origin = NodeOrigin::Pasted;
    builder.built().nodes.first().node.via = Via::Offline;
    builder.answer(QStringLiteral("pasted.text"),
                   "4m  Warning  dial tcp 10.0.0.1:6443: connect: connection refused\n");
    QCOMPARE(m_diagnostician->diagnose(builder.built()).causes.size(), 1);
    builder.answer(QStringLiteral("kubelet.journal"), "Mar 16 01:48:45 k8s kubelet[1]: all is healthy\n");
    QCOMPARE(m_diagnostician->diagnose(builder.built()).causes.size(), 0);
}

/// A signature for any log: kubectl output still counts when the kubelet journal has no matching line.
void TestUnknowns::onlyOwnLogOverridesIndirectEvidence()
{
    PackBuilder pack = chain();
    pack.signature(QStringLiteral("api.log.untrusted"), QStringLiteral("apiserver"),
                   QStringLiteral("signed by unknown authority"));
    pack.cause(QStringLiteral("untrusted"), QStringLiteral("apiserver"),
               QStringLiteral(R"("supports": [{"if": {"seen": "api.log.untrusted"}, "weight": 2}],
                                 "decidedBy": ["kubelet.journal"], "explains": ["api.log.untrusted"])"));
    const KnowledgeBase knowledge = pack.load();
    CaseBuilder builder;
    builder.built().nodes.first().node.origin = NodeOrigin::Pasted;
    builder.built().nodes.first().node.via = Via::Offline;
    builder.answer(QStringLiteral("pasted.text"), "x509: certificate signed by unknown authority\n");
    builder.answer(QStringLiteral("kubelet.journal"), "Mar 16 01:48:45 k8s kubelet[1]: all is healthy\n");
    QCOMPARE(DiagnosisEngine(knowledge, m_noParsers).diagnose(builder.built()).causes.size(), 1);
}

void TestUnknowns::pastedTextNeverConfirmsHealth()
{
    CaseBuilder builder;
    builder.built().nodes.first().node.origin = NodeOrigin::Pasted;
    builder.built().nodes.first().node.via = Via::Offline;
    builder.answer(QStringLiteral("runtime.unit"), unit("active"));
    const Diagnosis found = m_diagnostician->diagnose(builder.built());
    QVERIFY(found.coverage.checksEvaluated > 0);
    QCOMPARE(found.overall, Overall::PartlyDiagnosedNoProblems);
}

void TestUnknowns::unknownIsNotRed()
{
    CaseBuilder builder = controlPlane("active", "active", "active");
    builder.silence(QStringLiteral("runtime.unit"), ArtifactState::NotPermitted);
    const Diagnosis found = m_diagnostician->diagnose(builder.built());
    QCOMPARE(vertex(found, "cp1/runtime")->health, Health::Unknown);
    QCOMPARE(vertex(found, "cp1/runtime")->reason, UnknownReason::NotPermitted);
    QCOMPARE(found.overall, Overall::PartlyDiagnosedNoProblems);
    QVERIFY(found.causes.isEmpty());
}

void TestUnknowns::aNodeThatWasNotReached()
{
    CaseBuilder builder = controlPlane("active", "active", "active");
    builder.node(QStringLiteral("w1"));
    builder.built().node(QStringLiteral("w1"))->state = ConnectState::Failed;
    const Diagnosis found = m_diagnostician->diagnose(builder.built());
    QCOMPARE(found.overall, Overall::PartlyDiagnosedNoProblems);
    QCOMPARE(vertex(found, "w1/runtime")->reason, UnknownReason::NodeNotReached);
    QCOMPARE(found.coverage.nodesDiagnosed, 1);
    QCOMPARE(found.coverage.gaps.first().reason, UnknownReason::NodeNotReached);
}

void TestUnknowns::nothingDiagnosed()
{
    QCOMPARE(m_diagnostician->diagnose(Case()).overall, Overall::NothingDiagnosed);
    CaseBuilder builder;
    QCOMPARE(m_diagnostician->diagnose(builder.built()).overall, Overall::NothingDiagnosed);
}

void TestUnknowns::theSecondWaveFollowsTheFirst()
{
    const auto ids = [](const QVector<Probe> &probes) {
        QStringList builder;
        for (const Probe &probe : probes) {
            builder.append(probe.id);
        }
        return builder;
    };
    CaseBuilder sick = controlPlane("active", "dead", "active");
    CaseBuilder okStatus = controlPlane("active", "active", "active");
    const NodeRecord node = sick.built().nodes.first();
    QVERIFY(!ids(m_diagnostician->plan(node, 1, {})).contains(QStringLiteral("kubelet.deep")));
    QCOMPARE(ids(m_diagnostician->plan(node, 1, {})).size(), 4);
    QCOMPARE(ids(m_diagnostician->plan(node, 2, sick.built().artifacts)),
             QStringList{QStringLiteral("kubelet.deep")});
    QVERIFY(m_diagnostician->plan(node, 2, okStatus.built().artifacts).isEmpty());
    // Unknown counts as true: an extra probe is safer.
    QCOMPARE(ids(m_diagnostician->plan(node, 2, {})), QStringList{QStringLiteral("kubelet.deep")});
}

void TestUnknowns::hungParserDoesNotBlockOthers()
{
    static std::atomic<bool> ended{false}; // its thread may outlive this function by a moment
    std::vector<std::unique_ptr<Parser>> parsers;
    parsers.push_back(std::make_unique<EndlessParser>(ended));
    CaseBuilder builder = controlPlane("active", "active", "active");
    builder.node(QStringLiteral("w1"));
    builder.answer(QStringLiteral("runtime.unit"), unit("dead"));
    builder.answer(QStringLiteral("kubelet.unit"), unit("active"));
    {
        const DiagnosisEngine diagnostician(*m_knowledge, parsers, {300});
        const auto early = diagnostician.diagnosePartial(builder.built(), QDeadlineTimer(1));
        QCOMPARE(early.isComplete, false);
        QCOMPARE(vertex(early.diagnosis, "w1/runtime")->health, Health::Failed);
        const Diagnosis found = diagnostician.diagnose(builder.built());
        QCOMPARE(vertex(found, "w1/runtime")->health, Health::Failed);
        const Finding *unread = unreadOf(found);
        QVERIFY(unread);
        QCOMPARE(unread->node, QStringLiteral("cp1"));
        QCOMPARE(unread->health, Health::Unknown);
        QCOMPARE(unread->reason, UnknownReason::ParseTimedOut);
        QVERIFY(diagnostician.diagnosePartial(builder.built(), QDeadlineTimer(0)).isComplete);
    }
    ended = true;
}

void TestUnknowns::outputWithTooManyFactsIsUnparsed()
{
    std::vector<std::unique_ptr<Parser>> parsers;
    parsers.push_back(std::make_unique<FloodingParser>());
    CaseBuilder builder = controlPlane("active", "active", "active");
    const DiagnosisEngine diagnostician(*m_knowledge, parsers, {60'000});
    const Diagnosis found = diagnostician.diagnose(builder.built());
    QVERIFY(unreadOf(found));
    QCOMPARE(unreadOf(found)->reason, UnknownReason::OutputTooLarge);
    QCOMPARE(found.overall, Overall::PartlyDiagnosedNoProblems);
}

QTEST_GUILESS_MAIN(TestUnknowns)

} // namespace tst_unknowns

#include "tst_unknowns.moc"
