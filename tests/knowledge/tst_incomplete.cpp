// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Incomplete output must not hide a failure. tst_partialoutput tests the opposite: it must not add one.

#include "casefile/caserecords.h"
#include "cli/exitcode.h"
#include "core/json.h"
#include "core/overallhealth.h"
#include "core/planoutput.h"
#include "diagnose/diagnose.h"
#include "diagnose/facts/ruleevaluator.h"
#include "pluginhost/pluginhost.h"
#include "report/summary/narrative.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QFileInfo>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>

namespace tst_incomplete {

using namespace gordian;
using namespace gordian::test;
using namespace Qt::StringLiterals;

namespace {

struct Damage {
    QString name;
    Artifact artifact;
};

/// The lines before line `number` (1-based).
Artifact before(Artifact artifact, int number)
{
    qsizetype end = 0;
    for (const QByteArray &line : artifact.lines(1, number - 1)) {
        end += line.size() + 1;
    }
    artifact.output.truncate(end);
    artifact.sections.removeIf([&](const Section &section) { return section.offset >= end; });
    for (Section &section : artifact.sections) {
        section.length = std::min(section.length, artifact.output.size() - section.offset);
    }
    return artifact;
}

/// Each way in which the output can end before line `number`.
QVector<Damage> damagesOf(const Artifact &whole, const Probe &probe, int number)
{
    const Artifact part = before(whole, number);
    QVector<Damage> all{{u"timed out"_s, part}, {u"a command failed"_s, part}};
    all[0].artifact.state = ArtifactState::TimedOut;
    all[1].artifact.addOmission(Omission::Kind::Failure, {});
    if (probe.keep == Keep::Head) {
        all.append({u"capped"_s, part});
        all.last().artifact.truncated = true;
    }
    return all;
}

/// Where to cut: at the start, in the middle, and right before each cited line.
QSet<int> cutsOf(const Artifact &artifact, const QVector<Finding> &faults)
{
    QSet<int> cuts{1, artifact.lineAt(artifact.output.size() / 2)};
    for (const Finding &fault : faults) {
        for (const Evidence &each : fault.evidence) {
            if (each.source.node == artifact.node && each.source.probe == artifact.probe) {
                cuts.insert(std::max(1, each.source.firstLine));
            }
        }
    }
    return cuts;
}

Case fixture(const char *path)
{
    return readCaseFixture(inSources(path)).value();
}

} // namespace

class TestIncomplete : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void noFailingCheckBecomesHealthy();
    void noVerdictIsAnAllClear();
    void warningsDoNotClaimThatNothingFails();
    void anOmissionIsNotAFileWithWrongPermissions();
    void whatWasReadStillCounts();
    void aSilentPortSaysNothingAboutFiles();
    void everyPortThatIsTriedIsASubject();
    void aBoundedLogIsComplete();
    void omissionsAreSaved();

private:
    QStringList hiddenFaults(const Case &sick);
    QSet<QString> factSourcesOf(const ExpressionPtr &condition) const;
    QSet<QString> factSourcesOf(const QString &check) const;
    QVector<Finding> faultsOf(const Case &investigated);
    Headline headlineOf(const Case &investigated, const Diagnosis &diagnosis) const
    {
        return narrate({investigated, diagnosis, m_plugins.knowledge()}, Phrases(u"en"_s)).headline;
    }

    PluginHost m_plugins;
    std::unique_ptr<DiagnosisEngine> m_engine;
    std::unique_ptr<Reader> m_reader;
    QSet<QString> m_tried; ///< fixtures share their bases, and so many of their faults
    int m_damaged = 0;
};

void TestIncomplete::initTestCase()
{
    QVERIFY(m_plugins.load({}, {}).has_value());
    m_engine = std::make_unique<DiagnosisEngine>(m_plugins.knowledge(), m_plugins.parsers());
    m_reader = std::make_unique<Reader>(m_plugins.knowledge(), m_plugins.parsers());
}

/// Of all checks, including those of preflight.
QVector<Finding> TestIncomplete::faultsOf(const Case &investigated)
{
    const FactStore facts(investigated, m_plugins.knowledge(), *m_reader);
    RuleEvaluator eval(facts);
    QVector<Finding> faults;
    for (const QString &node : facts.nodes() + QStringList{QString()}) {
        for (const Check &check : m_plugins.knowledge().checks()) {
            if (const Finding *finding = eval.finding(node, check.id); finding && isFaulty(finding->health)) {
                faults.append(*finding);
            }
        }
    }
    return faults;
}

QSet<QString> TestIncomplete::factSourcesOf(const ExpressionPtr &condition) const
{
    if (condition->kind == Expression::Kind::Finding) {
        return factSourcesOf(condition->id);
    }
    const QStringList own =
        m_reader->probesOfFact(condition->id) + m_reader->probesOfFact(condition->otherKey);
    QSet<QString> probes(own.cbegin(), own.cend());
    for (const ExpressionPtr &child : condition->children) {
        probes += factSourcesOf(child);
    }
    return probes;
}

QSet<QString> TestIncomplete::factSourcesOf(const QString &check) const
{
    QSet<QString> probes;
    for (const Outcome &outcome : m_plugins.knowledge().check(check)->outcomes) {
        probes += factSourcesOf(outcome.condition);
    }
    return probes;
}

/// Damages each artifact that a fault cites or takes facts from, and describes the faults that then pass.
QStringList TestIncomplete::hiddenFaults(const Case &sick)
{
    const QVector<Finding> all = faultsOf(sick);
    QHash<QString, QSet<QString>> sources;
    for (const Finding &fault : all) {
        sources[fault.id] += factSourcesOf(fault.id);
        for (const Evidence &each : fault.evidence) {
            sources[fault.id].insert(each.source.probe);
        }
    }
    QStringList hidden;
    for (const Artifact &whole : sick.artifacts) {
        const Probe *probe = m_plugins.knowledge().probe(whole.probe);
        QVector<Finding> faults = all;
        faults.removeIf([&](const Finding &fault) {
            if (!sources.value(fault.id).contains(whole.probe)) {
                return true;
            }
            const QString key = fault.id + u' ' + whole.probe + u' ' + QString::number(qHash(whole.output));
            const bool isKnown = m_tried.contains(key);
            m_tried.insert(key);
            return isKnown;
        });
        if (!probe || whole.state != ArtifactState::Collected || faults.isEmpty()) {
            continue;
        }
        for (const int cut : cutsOf(whole, faults)) {
            for (const Damage &damage : damagesOf(whole, *probe, cut)) {
                Case damaged = sick;
                damaged.put(damage.artifact);
                ++m_damaged;
                const FactStore facts(damaged, m_plugins.knowledge(), *m_reader);
                RuleEvaluator eval(facts);
                for (const Finding &fault : std::as_const(faults)) {
                    const Finding *now = eval.finding(fault.node, fault.id);
                    if (now && now->health == Health::Healthy) {
                        hidden.append(
                            u"%1 passes: %2, %3 before line %4"_s.arg(fault.id, whole.probe, damage.name)
                                .arg(cut));
                    }
                }
            }
        }
    }
    return hidden;
}

void TestIncomplete::noFailingCheckBecomesHealthy()
{
    QStringList wrong;
    const auto tryCase = [&](const QString &file, Case sick) {
        addPlannedChanges(sick);
        for (const QString &each : hiddenFaults(sick)) {
            wrong.append(file.section(u"/plugins/"_s, -1) + u": "_s + each);
        }
    };
    for (const QString &file : caseFiles(u"*.case"_s)) {
        const QString name = QFileInfo(file).fileName();
        if (name.startsWith(u"sick")) {
            tryCase(file, readCaseFixture(file).value());
        } else if (m_plugins.knowledge().check(QFileInfo(file).completeBaseName())) {
            const QVector<CheckFixture> fixtures = readCheckFixtures(file).value();
            for (const CheckFixture &each : fixtures) {
                if (each.health == u"failed" || each.health == u"degraded") {
                    tryCase(file, each.inspected);
                }
            }
        }
    }
    qInfo("%d damaged cases", m_damaged);
    QVERIFY(m_damaged > 1000);
    for (const QString &each : std::as_const(wrong)) {
        qWarning().noquote() << each;
    }
    QVERIFY(wrong.isEmpty());
}

/// The missing part may hold any fault, so even a healthy node is not cleared.
void TestIncomplete::noVerdictIsAnAllClear()
{
    const Case healthy = fixture("tests/data/base/whole.case");
    QCOMPARE(m_engine->diagnose(healthy).overall, Overall::NoProblems);
    QStringList wrong;
    for (const Artifact &whole : healthy.artifacts) {
        const Probe *probe = m_plugins.knowledge().probe(whole.probe);
        if (!probe || whole.state != ArtifactState::Collected) {
            continue;
        }
        for (const Damage &damage : damagesOf(whole, *probe, whole.lineAt(whole.output.size() / 2))) {
            Case damaged = healthy;
            damaged.put(damage.artifact);
            const Diagnosis diagnosis = m_engine->diagnose(damaged);
            if (const ExitCode code = exitCodeFor(diagnosis, FailOn::AsFound);
                code != ExitCode::PartlyDiagnosed) {
                wrong.append(u"%1, %2: exit code %3 %4"_s.arg(
                    whole.probe, damage.name, QString::number(int(code)), diagnosis.causes.value(0).id));
            }
        }
    }
    QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
}

void TestIncomplete::warningsDoNotClaimThatNothingFails()
{
    Case investigated = fixture("tests/data/incomplete/warning.case");
    Diagnosis diagnosis = m_engine->diagnose(investigated);
    QCOMPARE(headlineOf(investigated, diagnosis).confidenceText, u"No failures"_s);
    QCOMPARE(exitCodeFor(diagnosis, FailOn::AsFound), ExitCode::Warnings);

    investigated = fixture("tests/data/incomplete/warning-and-500-pods.case");
    diagnosis = m_engine->diagnose(investigated);
    const Headline headline = headlineOf(investigated, diagnosis);
    QCOMPARE(headline.confidenceText, u"Some checks were not completed"_s);
    QVERIFY2(headline.why.contains(u"size limit: pods"), qPrintable(headline.why));
    QCOMPARE(exitCodeFor(diagnosis, FailOn::AsFound), ExitCode::PartlyDiagnosed);
    QCOMPARE(exitCodeFor(diagnosis, FailOn::Fail), ExitCode::PartlyDiagnosed);
}

void TestIncomplete::anOmissionIsNotAFileWithWrongPermissions()
{
    const Case investigated = fixture("tests/data/incomplete/warning-and-500-pods.case");
    const Diagnosis diagnosis = m_engine->diagnose(investigated);
    const QByteArray report = renderMarkdown({investigated, diagnosis, m_plugins.knowledge()}, {u"en"_s});
    QVERIFY(report.contains("size limit: pods"));
    QVERIFY(!report.contains("chown root"));
}

/// An omission removes no line, so it takes no confirmed cause away unless its proof needs an absence.
void TestIncomplete::whatWasReadStillCounts()
{
    for (const QString &cause :
         {u"etcd-nospace-alarm"_s, u"etcd-quorum-lost"_s, u"etcd-liveness-probe-kills"_s}) {
        Case sick = readCaseFixture(causeDirectory(cause) + u"/sick.case"_s).value();
        const CauseVerdict expected = m_engine->diagnose(sick).causes.value(0);
        const Artifact *recorded = sick.artifact(u"cp1"_s, u"etcd.status"_s);
        Artifact status = recorded ? *recorded : Artifact();
        status.node = u"cp1"_s;
        status.probe = u"etcd.status"_s;
        status.state = ArtifactState::Collected;
        status.addOmission(Omission::Kind::Failure, u"etcdctl member list"_s);
        sick.put(status);
        const Diagnosis diagnosis = m_engine->diagnose(sick);
        QCOMPARE(diagnosis.causes.value(0).id, cause);
        QCOMPARE(diagnosis.causes.value(0).confidence, expected.confidence);
        QCOMPARE(headlineOf(sick, diagnosis).caveat, u"Some checks were not completed"_s);
    }
}

/// A kubelet with a wrong clock may not finish a handshake. The fix asks only about a file.
void TestIncomplete::aSilentPortSaysNothingAboutFiles()
{
    const Case sick = fixture("tests/data/incomplete/slow-clock-and-silent-kubelet.case");
    const CauseVerdict cause = m_engine->diagnose(sick).causes.value(0);
    QCOMPARE(cause.id, u"clock-skew"_s);
    QCOMPARE(cause.firstOffer(), u"enable-time-sync"_s);
}

/// The certificate of an unlisted port would count as absent after its handshake timed out.
void TestIncomplete::everyPortThatIsTriedIsASubject()
{
    const Probe *probe = m_plugins.knowledge().probe(u"certificates.served"_s);
    QVERIFY(probe);
    QStringList tried;
    const QRegularExpression call(uR"((?:^|&&)\s*served (\S+))"_s, QRegularExpression::MultilineOption);
    for (const QRegularExpressionMatch &each : call.globalMatch(probe->run)) {
        tried.append(u"served:"_s + each.captured(1));
    }
    QVERIFY(!tried.isEmpty());
    QCOMPARE(probe->subjects, tried);
}

void TestIncomplete::aBoundedLogIsComplete()
{
    Case healthy = fixture("tests/data/base/whole.case");
    for (Artifact &artifact : healthy.artifacts) {
        const Probe *probe = m_plugins.knowledge().probe(artifact.probe);
        artifact.truncated = probe && probe->keep == Keep::Tail;
    }
    QCOMPARE(m_engine->diagnose(healthy).overall, Overall::NoProblems);
}

void TestIncomplete::omissionsAreSaved()
{
    Artifact artifact;
    artifact.node = u"cp1"_s;
    artifact.probe = u"workloads.objects"_s;
    artifact.addOmission(Omission::Kind::Limit, u"pods"_s);
    artifact.addOmission(Omission::Kind::Failure, u"jobs"_s);
    QCOMPARE(artifactFromJson(artifactToJson(artifact), {}, {}).value().omissions, artifact.omissions);
}

QTEST_GUILESS_MAIN(TestIncomplete)

} // namespace tst_incomplete

#include "tst_incomplete.moc"
