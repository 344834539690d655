// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// From a small case to a diagnosis: causes, the graph, blocked and failed, order, determinism.

#include "chaincase.h"
#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "support/diagnosistext.h"

#include <QTest>

#include <algorithm>
#include <random>

namespace tst_diagnose {

using namespace gordian;
using namespace gordian::test;

class TestDiagnose : public QObject {
    Q_OBJECT

private slots:
    void init()
    {
        m_knowledge = std::make_unique<KnowledgeBase>(chain().load());
        m_diagnostician = std::make_unique<DiagnosisEngine>(*m_knowledge, m_noParsers);
    }
    void aHealthyNodeHasNoCause();
    void failedDependencyMeansBlocked();
    void aConfirmedCauseIsNotMerelyBlocked();
    void aWorkersKubeletIsBlockedByTheApiServer();
    void oneHealthyApiServerIsEnough();
    void independentFaultsAreBothNamed();
    void aSettledNodeHasNoOtherCause();
    void theProofBeginsWithTheFault();
    void unconfirmedCauseListsNextChecks();
    void ruledOutCausesHaveReason_data();
    void ruledOutCausesHaveReason();
    void runnerUpHasReason();
    void diagnosisIsDeterministic();
    void growingCasesAreReadOnce();
    void hostileOutputIsBounded();
    void placeholdersAreNotExpandedTwice();
    void preflightPrintsNoHalfOfAProcedure();
    void nodeIsEvaluatedWithItsOwnPaths_data();
    void nodeIsEvaluatedWithItsOwnPaths();

private:
    std::vector<std::unique_ptr<Parser>> m_noParsers;
    std::unique_ptr<KnowledgeBase> m_knowledge;
    std::unique_ptr<DiagnosisEngine> m_diagnostician;
};

void TestDiagnose::aHealthyNodeHasNoCause()
{
    CaseBuilder builder = controlPlane("active", "active", "active");
    const Diagnosis found = m_diagnostician->diagnose(builder.built());
    QVERIFY2(found.causes.isEmpty(), qPrintable(verdictText(found)));
    QCOMPARE(found.overall, Overall::NoProblems);
    QCOMPARE(found.healthyChecks.size(), 3);
    QCOMPARE(found.healthyChecks.first().text.in(QStringLiteral("en")), QStringLiteral("runtime is active"));
    QCOMPARE(found.healthyChecks.first().evidence.first().lines, QStringList{QStringLiteral("state=active")});
    QCOMPARE(found.coverage.checks, found.coverage.checksEvaluated);
}

void TestDiagnose::failedDependencyMeansBlocked()
{
    CaseBuilder builder = controlPlane("dead", "dead", "dead");
    const Diagnosis found = m_diagnostician->diagnose(builder.built());
    QCOMPARE(found.overall, Overall::Failures);
    QCOMPARE(found.causes.first().id, QStringLiteral("runtime-stopped"));
    QCOMPARE(found.causes.first().confidence, Confidence::Confirmed);
    QCOMPARE(found.causes.first().explains.size(), 3);
    QCOMPARE(vertex(found, "cp1/runtime")->health, Health::Failed);
    QCOMPARE(vertex(found, "cp1/runtime")->causes, QStringList{QStringLiteral("runtime-stopped")});
    QCOMPARE(vertex(found, "cp1/kubelet")->health, Health::Blocked);
    QCOMPARE(vertex(found, "cp1/kubelet")->blockedBy, QStringLiteral("cp1/runtime"));
    QCOMPARE(vertex(found, "cp1/apiserver")->blockedBy, QStringLiteral("cp1/kubelet"));
    // The confirmed cause covers all that the possible one explains.
    QCOMPARE(found.causes.size(), 1);
    QCOMPARE(found.dismissed.size(), 1);
    QCOMPARE(found.dismissed.first().why, DismissalReason::Covered);
    QCOMPARE(found.dismissed.first().by, QStringLiteral("runtime-stopped"));
    QVERIFY(!found.dismissed.first().supports.isEmpty());
}

void TestDiagnose::aConfirmedCauseIsNotMerelyBlocked()
{
    CaseBuilder builder = controlPlane("dead", "dead", "active");
    builder.answer(QStringLiteral("kubelet.unit"), unit("dead", "cgroupfs"));
    const Diagnosis found = m_diagnostician->diagnose(builder.built());
    QCOMPARE(vertex(found, "cp1/kubelet")->health, Health::Failed);
}

void TestDiagnose::aWorkersKubeletIsBlockedByTheApiServer()
{
    CaseBuilder builder = controlPlane("active", "active", "dead");
    builder.node(QStringLiteral("w1"))
        .answer(QStringLiteral("runtime.unit"), unit("active"))
        .answer(QStringLiteral("kubelet.unit"), unit("dead"))
        .silence(QStringLiteral("apiserver.unit"), ArtifactState::NotApplicable);
    const Diagnosis found = m_diagnostician->diagnose(builder.built());
    QVERIFY(!vertex(found, "w1/apiserver"));
    QCOMPARE(vertex(found, "w1/kubelet")->blockedBy, QStringLiteral("cp1/apiserver"));
    QCOMPARE(vertex(found, "cp1/apiserver")->health, Health::Failed);
    QCOMPARE(vertex(found, "cp1/kubelet")->health, Health::Healthy);
    // The kubelet on the API server's own node starts without it, so no cycle is drawn.
    QVERIFY(std::none_of(found.edges.cbegin(), found.edges.cend(), [](const GraphEdge &edge) {
        return edge.from == QLatin1String("cp1/kubelet") && edge.to == QLatin1String("cp1/apiserver");
    }));
}

void TestDiagnose::oneHealthyApiServerIsEnough()
{
    CaseBuilder builder = controlPlane("active", "active", "dead");
    builder.node(QStringLiteral("cp2"))
        .answer(QStringLiteral("runtime.unit"), unit("active"))
        .answer(QStringLiteral("kubelet.unit"), unit("active"))
        .answer(QStringLiteral("apiserver.unit"), unit("active"));
    builder.node(QStringLiteral("w1"))
        .answer(QStringLiteral("runtime.unit"), unit("active"))
        .answer(QStringLiteral("kubelet.unit"), unit("dead"))
        .silence(QStringLiteral("apiserver.unit"), ArtifactState::NotApplicable);
    const Diagnosis found = m_diagnostician->diagnose(builder.built());
    QCOMPARE(vertex(found, "w1/kubelet")->health, Health::Failed);
}

void TestDiagnose::independentFaultsAreBothNamed()
{
    CaseBuilder builder = controlPlane("dead", "dead", "dead");
    builder.node(QStringLiteral("w1"))
        .answer(QStringLiteral("runtime.unit"), unit("active", "cgroupfs"))
        .answer(QStringLiteral("kubelet.unit"), unit("dead"));
    const Diagnosis found = m_diagnostician->diagnose(builder.built());
    QStringList confirmed;
    for (const CauseVerdict &cause : found.causes) {
        if (cause.confidence == Confidence::Confirmed) {
            confirmed.append(cause.id + QLatin1Char('@') + cause.node);
        }
    }
    QCOMPARE(confirmed,
             (QStringList{QStringLiteral("runtime-stopped@cp1"), QStringLiteral("driver-mismatch@w1")}));
}

void TestDiagnose::aSettledNodeHasNoOtherCause()
{
    const KnowledgeBase knowledge =
        chain()
            .cause(QStringLiteral("nothing-here"), QStringLiteral("kubelet"),
                   QStringLiteral(R"("proof": %1, "settles": ["*"], "explains": ["kubelet"])")
                       .arg(state(QStringLiteral("kubelet.state"), QStringLiteral("none"))))
            .load();
    CaseBuilder builder;
    builder.answer(QStringLiteral("runtime.unit"), unit("dead"))
        .answer(QStringLiteral("kubelet.unit"), unit("none", "cgroupfs"))
        .silence(QStringLiteral("apiserver.unit"), ArtifactState::TimedOut);
    builder.node(QStringLiteral("w1")).answer(QStringLiteral("runtime.unit"), unit("dead"));
    const Diagnosis found = DiagnosisEngine(knowledge, m_noParsers).diagnose(builder.built());
    QStringList named;
    for (const CauseVerdict &cause : found.causes) {
        named.append(cause.id + QLatin1Char('@') + cause.node);
    }
    QVERIFY2(named.contains(QStringLiteral("nothing-here@cp1")), qPrintable(verdictText(found)));
    QVERIFY2(named.contains(QStringLiteral("runtime-stopped@w1")), qPrintable(verdictText(found)));
    QCOMPARE(named.filter(QStringLiteral("@cp1")).size(), 1);
    for (const CoverageGap &gap : found.coverage.gaps) {
        QVERIFY2(gap.node != QLatin1String("cp1") || !gap.couldChangeVerdict, qPrintable(gap.probe));
    }
}

void TestDiagnose::theProofBeginsWithTheFault()
{
    const KnowledgeBase knowledge =
        chain()
            .cause(QStringLiteral("apiserver-stopped"), QStringLiteral("apiserver"),
                   QStringLiteral(R"("proof": "given runtime.state is active and apiserver.state is dead")"))
            .load();
    CaseBuilder builder = controlPlane("active", "active", "dead");
    const Diagnosis found = DiagnosisEngine(knowledge, m_noParsers).diagnose(builder.built());
    const auto firstLine = [](const Evidence &each) { return each.lines.value(0); };
    QCOMPARE(mapped(found.causes.value(0).proof, firstLine).join(u' '), u"state=dead state=active");
}

void TestDiagnose::unconfirmedCauseListsNextChecks()
{
    CaseBuilder builder;
    builder.built().nodes.first().node.origin = NodeOrigin::Pasted;
    builder.built().nodes.first().node.via = Via::Offline;
    builder.answer(
        QStringLiteral("kubelet.journal"),
        "Mar 16 01:48:45 k8s kubelet[1]: dial tcp 192.168.124.8:6443: connect: connection refused\n");
    const Diagnosis found = m_diagnostician->diagnose(builder.built());
    QCOMPARE(found.causes.size(), 1);
    QCOMPARE(found.causes.first().id, QStringLiteral("driver-mismatch"));
    QCOMPARE(found.causes.first().confidence, Confidence::Likely);
    QCOMPARE(found.causes.first().decidedBy,
             (QStringList{QStringLiteral("runtime.unit"), QStringLiteral("kubelet.unit")}));
    QVERIFY(found.causes.first().supports.first().lines.first().contains(QLatin1String("192.168.124.8")));
    QVERIFY(std::any_of(found.coverage.gaps.cbegin(), found.coverage.gaps.cend(), [](const CoverageGap &gap) {
        return gap.probe == QLatin1String("runtime.unit") && gap.couldChangeVerdict;
    }));
}

void TestDiagnose::ruledOutCausesHaveReason_data()
{
    QTest::addColumn<QByteArray>("kubelet");
    QTest::addColumn<QString>("rule");
    QTest::addColumn<DismissalReason>("why");
    QTest::addColumn<bool>("hasLines");
    const auto seen = QStringLiteral(R"("supports": [{"if": {"seen": "kubelet.log.refused"}, "weight": 2}], )"
                                     R"("decidedBy": ["kubelet.unit"], "explains": ["kubelet"])");
    const auto with = [&](const char *more) { return seen + QLatin1String(", ") + QLatin1String(more); };
    QTest::newRow("what is known excludes it")
        << unit("dead") << with(R"("excludedBy": {"fact": "kubelet.state", "is": "dead"})")
        << DismissalReason::Excluded << true;
    QTest::newRow("its proof is false")
        << unit("dead") << with(R"("proof": {"fact": "kubelet.state", "is": "slow"})")
        << DismissalReason::Disproved << true;
    QTest::newRow("its proof is false, and there is evidence against it")
        << unit("dead")
        << with(R"("proof": {"fact": "kubelet.state", "is": "slow"}, )"
                R"("contradicts": [{"if": {"fact": "kubelet.state", "is": "dead"}, "weight": 3}])")
        << DismissalReason::Disproved << true;
    QTest::newRow("more evidence against it")
        << unit("dead")
        << with(R"("contradicts": [{"if": {"fact": "kubelet.state", "is": "dead"}, "weight": 3}])")
        << DismissalReason::Outweighed << true;
    QTest::newRow("none of its symptoms is present")
        << unit("active")
        << QStringLiteral(R"("supports": [{"if": {"fact": "kubelet.state", "is": "active"}, "weight": 1}], )"
                          R"("decidedBy": ["kubelet.unit"], "explains": ["kubelet.up"])")
        << DismissalReason::ExplainsNothing << false;
}

void TestDiagnose::ruledOutCausesHaveReason()
{
    QFETCH(QByteArray, kubelet);
    QFETCH(QString, rule);
    QFETCH(DismissalReason, why);
    QFETCH(bool, hasLines);
    const KnowledgeBase knowledge =
        chain().cause(QStringLiteral("under-test"), QStringLiteral("kubelet"), rule).load();
    CaseBuilder builder = controlPlane("active", "active", "active");
    builder.answer(QStringLiteral("kubelet.unit"), kubelet)
        .answer(QStringLiteral("kubelet.journal"),
                "Mar 16 11:59:45 cp1 kubelet[1]: dial tcp 192.168.124.8:6443: connect: connection refused\n");
    const Diagnosis found = DiagnosisEngine(knowledge, m_noParsers).diagnose(builder.built());
    const auto cause =
        std::find_if(found.dismissed.cbegin(), found.dismissed.cend(),
                     [](const DismissedCause &each) { return each.id == QLatin1String("under-test"); });
    QVERIFY2(cause != found.dismissed.cend(), qPrintable(verdictText(found)));
    QCOMPARE(cause->why, why);
    QVERIFY(cause->supports.first().lines.first().contains(
        QLatin1String(hasLines ? "192.168.124.8" : "state=active")));
    QCOMPARE(!cause->against.isEmpty(), hasLines);
}

void TestDiagnose::runnerUpHasReason()
{
    CaseBuilder builder = controlPlane("active", "active", "dead");
    builder.node(QStringLiteral("w1"))
        .answer(QStringLiteral("runtime.unit"), unit("dead"))
        .answer(QStringLiteral("kubelet.unit"), unit("dead"));
    const Diagnosis found = m_diagnostician->diagnose(builder.built());
    QVERIFY2(found.causes.size() > 1, qPrintable(verdictText(found)));
    QCOMPARE(found.causes.first().outrankedBy, Precedence::None);
    QCOMPARE(found.causes.at(1).id, QStringLiteral("port-taken"));
    QCOMPARE(found.causes.at(1).outrankedBy, Precedence::HigherConfidence);
}

void TestDiagnose::diagnosisIsDeterministic()
{
    CaseBuilder builder = controlPlane("dead", "dead", "dead");
    builder.node(QStringLiteral("w1"))
        .answer(QStringLiteral("runtime.unit"), unit("active", "cgroupfs"))
        .answer(QStringLiteral("kubelet.unit"), unit("dead"))
        .answer(QStringLiteral("kubelet.journal"),
                "E0316 11:00:00.000000 1 x.go:1] dial tcp 10.0.0.1:6443: connect\n");
    const QString expected = diagnosisText(m_diagnostician->diagnose(builder.built()));
    std::mt19937 random(7);
    for (int round = 0; round < 20; ++round) {
        std::shuffle(builder.built().artifacts.begin(), builder.built().artifacts.end(), random);
        const DiagnosisEngine fresh(*m_knowledge, m_noParsers);
        QCOMPARE(diagnosisText(fresh.diagnose(builder.built())), expected);
    }
}

void TestDiagnose::growingCasesAreReadOnce()
{
    CaseBuilder builder = controlPlane("active", "active", "active");
    const QString before = diagnosisText(m_diagnostician->diagnose(builder.built()));
    builder.answer(QStringLiteral("kubelet.unit"), unit("dead"));
    const Diagnosis changed = m_diagnostician->diagnose(builder.built());
    QCOMPARE(vertex(changed, "cp1/kubelet")->health, Health::Failed);
    builder.answer(QStringLiteral("kubelet.unit"), unit("active"));
    QCOMPARE(diagnosisText(m_diagnostician->diagnose(builder.built())), before);
}

void TestDiagnose::hostileOutputIsBounded()
{
    CaseBuilder builder = controlPlane("active", "dead", "active");
    QByteArray nasty("\0\xff\xfe\x1b[31m\n", 9);
    nasty += QByteArray(30 * 1024 * 1024, 'x') + " dial tcp 10.0.0.1:6443: connect\n";
    nasty +=
        "Mar 16 11:59:30 cp1 kubelet[1]: dial tcp \xff\xfe:6443: connect" + QByteArray(100'000, 'y') + "\n";
    for (int i = 0; i < 50'000; ++i) {
        nasty += "dial tcp 10.0.0.1:6443: connect\n";
    }
    builder.answer(QStringLiteral("kubelet.journal"), nasty).answer(QStringLiteral("runtime.unit"), nasty);
    const Diagnosis found = m_diagnostician->diagnose(builder.built());
    for (const CauseVerdict &cause : found.causes) {
        for (const Evidence &piece : cause.supports + cause.proof) {
            QVERIFY(piece.lines.size() <= 12);
            for (const QString &line : piece.lines) {
                QVERIFY(line.size() <= 2'000);
            }
        }
    }
    QVERIFY(diagnosisText(found).size() < 100'000);
}

void TestDiagnose::preflightPrintsNoHalfOfAProcedure()
{
    const QString steps = QStringLiteral(R"("before": ["reboot"], "steps": [
        {"text": %1, "command": "true"}, {"text": %1, "risk": %1, "command": "systemctl stop kubelet"},
        {"text": %1, "risk": %1, "command": "use {runtime.driver}"}])");
    const KnowledgeBase knowledge =
        chain()
            .check(QStringLiteral("kubelet.survives"), QStringLiteral("kubelet"),
                   outcome(state(QStringLiteral("kubelet.state"), QStringLiteral("active")),
                           QStringLiteral("failed"), QStringLiteral("no")),
                   otherwise(QStringLiteral("healthy"), QStringLiteral("yes")),
                   steps.arg(both(QStringLiteral("Do it"))))
            .load();
    const auto commands = [&](const QByteArray &runtime) {
        CaseBuilder builder = controlPlane("active", "active", "active");
        builder.answer(QStringLiteral("runtime.unit"), runtime);
        builder.built().nodes.first().change = {kReboot, {}};
        builder.built().nodes.first().isChangeTarget = true;
        const Diagnosis found = DiagnosisEngine(knowledge, m_noParsers).diagnose(builder.built());
        return mapped(found.preflight.value().items.value(0).steps, &FixStep::command).join(u';');
    };
    QCOMPARE(commands(unit("active")), u"true;systemctl stop kubelet;use systemd");
    QCOMPARE(commands("state=active\n"), u"true;;");
}

void TestDiagnose::placeholdersAreNotExpandedTwice()
{
    CaseBuilder builder = controlPlane("active", "active", "active");
    builder.answer(QStringLiteral("runtime.unit"), "state={kubelet.state}\n");
    const Diagnosis found = m_diagnostician->diagnose(builder.built());
    QCOMPARE(found.findings.first().says.in(QStringLiteral("en")),
             QStringLiteral("runtime is {kubelet.state}"));
}

void TestDiagnose::nodeIsEvaluatedWithItsOwnPaths_data()
{
    QTest::addColumn<QString>("distribution");
    QTest::addColumn<QByteArray>("pki");
    QTest::addColumn<QStringList>("commands");
    QTest::addColumn<QString>("text");
    QTest::newRow("of an old case") << QString() << QByteArray("/a/pki")
                                    << QStringList{QStringLiteral("ls /a/pki"),
                                                   QStringLiteral("renew /a/pki/a")}
                                    << QStringLiteral("Renew it.");
    QTest::newRow("another") << QStringLiteral("other") << QByteArray("/o/ssl")
                             << QStringList{QStringLiteral("ls /o/ssl"), QString()}
                             << QStringLiteral("Renew it. (Other has no renew: the procedure is different.)");
}

void TestDiagnose::nodeIsEvaluatedWithItsOwnPaths()
{
    QFETCH(QString, distribution);
    QFETCH(QByteArray, pki);
    QFETCH(QStringList, commands);
    QFETCH(QString, text);
    const KnowledgeBase knowledge =
        chain()
            .raw(QStringLiteral("distributions"),
                 QStringLiteral(R"({"id": "usual", "name": "Usual", "places": {"path.pki": "/a/pki"}})"))
            .raw(QStringLiteral("distributions"),
                 QStringLiteral(R"({"id": "other", "name": "Other", "marks": ["/o"], "without": ["renew"], )"
                                R"("places": {"path.pki": "/o/ssl"}})"))
            .raw(
                QStringLiteral("causes"),
                QStringLiteral(
                    R"({"id": "pki-bad", "component": "runtime", "title": "x", "sentence": "x", "why": "x", )"
                    R"("proof": {"fact": "runtime.state", "subject": "{path.pki}/a", "is": "bad"}, )"
                    R"("explains": ["runtime"], "sources": ["https://kubernetes.io/"], "steps": )"
                    R"([{"text": "Look.", "command": "ls {path.pki}"}, )"
                    R"({"text": "Renew it.", "command": "renew {path.pki}/a"}]})"))
            .load();
    CaseBuilder builder = controlPlane("active", "active", "active");
    builder.answer(QStringLiteral("runtime.unit"), pki + "/a state=bad\n");
    builder.built().nodes.first().distribution = distribution;
    const Diagnosis found = DiagnosisEngine(knowledge, m_noParsers).diagnose(builder.built());
    QVERIFY2(!found.causes.isEmpty(), qPrintable(verdictText(found)));
    const auto &steps = found.causes.first().steps;
    QCOMPARE((QStringList{steps.first().command, steps.last().command}), commands);
    QCOMPARE(steps.last().text.in(QStringLiteral("en")), text);
}

QTEST_GUILESS_MAIN(TestDiagnose)

} // namespace tst_diagnose

#include "tst_diagnose.moc"
