// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests the packs on their fixtures: each cause is reported for failing nodes, never for healthy ones, and is
// distinguished from lookalikes.

#include "diagnose/diagnose.h"
#include "diagnose/facts/ruleevaluator.h"
#include "knowledge/packdirectory.h"
#include "knowledge/packedknowledge.h"
#include "knowledge/quotations.h"
#include "match/matcher.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"
#include "support/diagnosistext.h"

#include <QDir>
#include <QFile>
#include <QTest>

#include <algorithm>

namespace tst_knowledge {

using namespace gordian;
using namespace gordian::test;

namespace {

QStringList fixturesOf(const QString &cause, const QString &kind)
{
    return QDir(causeDirectory(cause)).entryList({kind + QStringLiteral("*.case")}, QDir::Files, QDir::Name);
}

/// Whether the proof holds if the logs contain every line that it asks for. Adds the state that it would then
/// count as an observation of the fault.
bool holdsWithAnyLog(Evaluator &evaluator, const ExpressionPtr &proof, const QString &node,
                     QStringList &state)
{
    using enum Expression::Kind;
    QStringList used;
    bool holds = true;
    if (proof->kind == All || proof->kind == Any || proof->kind == Given) {
        const auto count = std::ranges::count_if(proof->children, [&](const ExpressionPtr &child) {
            return holdsWithAnyLog(evaluator, child, node, used);
        });
        holds = proof->kind == Any ? count > 0 : count == proof->children.size();
    } else if (proof->kind != Seen) {
        const EvalResult result = evaluator.evaluate(proof, node);
        holds = result.truth == Truth::True;
        std::ranges::transform(result.evidenceSet.facts, std::back_inserter(used), &Fact::key);
        std::ranges::transform(result.evidenceSet.findings, std::back_inserter(used), &Finding::id);
    }
    state += holds && proof->kind != Given ? used : QStringList();
    return holds;
}

} // namespace

class TestKnowledge : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void builtInKnowledgeMatchesPacks();
    void everyCauseHasFixtures();
    void everyFixtureBelongsToACause();
    void findsCause_data() { addRows(QStringLiteral("sick")); }
    void findsCause();
    void findsNothingWhenHealthy_data() { addRows(QStringLiteral("healthy")); }
    void findsNothingWhenHealthy();
    void ignoresLookalikes_data() { addRows(QStringLiteral("look-alike")); }
    void ignoresLookalikes();
    void healthyStateConfirmsNothing();
    void parsersGiveDeclaredFacts();
    void everyLineIsCollectedOrMarked();

private:
    void diagnoseTheRest();
    void addRows(const QString &kind) const;
    Diagnosis diagnosis(const QString &cause, const QString &file, bool *read);
    Diagnosis diagnose(const QString &file, const Case &fixture);

    QHash<QString, QStringList> m_undeclared; ///< facts and probes by fixture, so that each is diagnosed once
    QStringList m_mislabeled;
    PluginHost m_plugins;
    std::unique_ptr<DiagnosisEngine> m_diagnostician;
};

void TestKnowledge::initTestCase()
{
    const auto loaded = m_plugins.load({}, {});
    QVERIFY2(loaded.has_value(), loaded ? "" : qPrintable(loaded.error().detail));
    m_diagnostician = std::make_unique<DiagnosisEngine>(m_plugins.knowledge(), m_plugins.parsers());
}

/// Otherwise a log line alone would confirm the cause. Such state belongs after `given`.
void TestKnowledge::healthyStateConfirmsNothing()
{
    const KnowledgeBase &knowledge = m_plugins.knowledge();
    Reader reader(knowledge, m_plugins.parsers(), {});
    QMap<QString, QStringList> wrong; // fixtures by cause
    for (const QString &file : caseFiles(QStringLiteral("healthy*.case"))) {
        const auto fixture = readCaseFixture(file);
        QVERIFY2(fixture.has_value(), qPrintable(file));
        const FactStore facts(*fixture, knowledge, reader, QDeadlineTimer(QDeadlineTimer::Forever));
        RuleEvaluator eval(facts);
        for (const CauseRule &rule : knowledge.causes()) {
            Evaluator &evaluator = eval.evaluator(rule.component);
            for (const QString &node : facts.nodes()) {
                if (eval.isPresent(node, *knowledge.component(rule.component)) == Truth::False) {
                    continue;
                }
                if (QStringList state; rule.proof && holdsWithAnyLog(evaluator, rule.proof, node, state)
                    && !state.isEmpty() && evaluator.evaluate(rule.excludedBy, node).truth != Truth::True) {
                    state.removeDuplicates();
                    wrong[rule.id + QLatin1String(": ") + state.join(u' ')].append(file.section(u'/', -2));
                }
            }
        }
    }
    for (const auto &[cause, files] : wrong.asKeyValueRange()) {
        qWarning().noquote() << cause << files.mid(0, 5);
    }
    QVERIFY(wrong.isEmpty());
}

/// Precompiled packs used at startup must match the source.
void TestKnowledge::builtInKnowledgeMatchesPacks()
{
    QFile texts(QStringLiteral(":/gordian/packs.json"));
    QVERIFY(texts.open(QIODevice::ReadOnly));
    const auto read = KnowledgeBase::load(unpackedSources(texts.readAll()));
    QVERIFY2(read.has_value(), read ? "" : qPrintable(read.error().detail));
    const auto ready = embeddedKnowledge();
    QVERIFY(ready.has_value());
    QStringList plugins = m_plugins.plugins();
    plugins.sort();
    QCOMPARE(ready->packs, plugins);
    QCOMPARE(packedKnowledge(ready->knowledge, {}), packedKnowledge(*read, {}));
    QCOMPARE(m_plugins.knowledge().signatures().size(), read->signatures().size());
    for (const Signature &signature : m_plugins.knowledge().signatures()) {
        QVERIFY2(signature.literals.has_value(), qPrintable(signature.id)); // not read from the packs
    }
}

void TestKnowledge::addRows(const QString &kind) const
{
    QTest::addColumn<QString>("cause");
    QTest::addColumn<QString>("file");
    QStringList causes;
    for (const CauseRule &cause : m_plugins.knowledge().causes()) {
        causes.append(cause.id);
    }
    causes.sort();
    int rows = 0;
    for (const QString &cause : std::as_const(causes)) {
        for (const QString &file : fixturesOf(cause, kind)) {
            QTest::newRow(qPrintable(cause + QLatin1String(": ") + file)) << cause << file;
            ++rows;
        }
    }
    QVERIFY2(rows > 0, "no fixture was found");
}

Diagnosis TestKnowledge::diagnosis(const QString &cause, const QString &file, bool *read)
{
    const auto fixture = readCaseFixture(causeDirectory(cause) + QLatin1Char('/') + file);
    *read = fixture.has_value();
    if (!fixture) {
        qWarning("%s", qPrintable(fixture.error().detail));
        return {};
    }
    return diagnose(causeDirectory(cause) + QLatin1Char('/') + file, *fixture);
}

Diagnosis TestKnowledge::diagnose(const QString &file, const Case &fixture)
{
    Diagnosis found = m_diagnostician->diagnose(fixture);
    for (const QString &line : mislabeledLines(fixture, found, m_plugins.knowledge())) {
        m_mislabeled.append(file + QLatin1String(": ") + line);
    }
    QStringList &undeclared = m_undeclared[file];
    for (const Artifact &artifact : fixture.artifacts) {
        if (artifact.probe != unsortedText() && !m_plugins.knowledge().probe(artifact.probe)) {
            undeclared.append(file + QLatin1String(": ") + artifact.probe);
        }
    }
    for (const Fact &fact : std::as_const(found.facts)) {
        if (!m_plugins.knowledge().fact(fact.key)) {
            undeclared.append(fact.key + QLatin1String(" from ") + fact.source.probe);
        }
    }
    return found;
}

void TestKnowledge::everyCauseHasFixtures()
{
    QStringList missing;
    for (const CauseRule &cause : m_plugins.knowledge().causes()) {
        for (const char *kind : {"sick", "healthy", "look-alike"}) {
            if (fixturesOf(cause.id, QString::fromLatin1(kind)).isEmpty()) {
                missing.append(cause.id + QLatin1Char('/') + QString::fromLatin1(kind)
                               + QLatin1String(".case"));
            }
        }
    }
    missing.sort();
    QVERIFY2(missing.isEmpty(), qPrintable(QStringLiteral("missing:\n") + missing.join(QLatin1Char('\n'))));
}

void TestKnowledge::everyFixtureBelongsToACause()
{
    QStringList causes;
    for (const CauseRule &cause : m_plugins.knowledge().causes()) {
        causes.append(cause.id);
    }
    for (const QString &file : caseFiles(QStringLiteral("sick*.case"))) {
        QVERIFY2(causes.contains(QFileInfo(file).dir().dirName()), qPrintable(file));
    }
}

void TestKnowledge::diagnoseTheRest()
{
    for (const QString &file : caseFiles(QStringLiteral("*.case"))) {
        if (!QFileInfo(file).dir().path().contains(QLatin1String("/causes/"))
            || m_plugins.knowledge().check(QFileInfo(file).completeBaseName())) {
            continue; // see tst_checks
        }
        if (!m_undeclared.contains(file)) {
            const auto fixture = readCaseFixture(file);
            QVERIFY2(fixture.has_value(), fixture ? "" : qPrintable(fixture.error().detail));
            diagnose(file, *fixture);
        }
    }
}

void TestKnowledge::everyLineIsCollectedOrMarked()
{
    diagnoseTheRest();
    QCOMPARE(m_mislabeled.join(u'\n'), QString());
}

/// Conditions cannot use an undeclared fact, so it must be a typo.
void TestKnowledge::parsersGiveDeclaredFacts()
{
    diagnoseTheRest();
    QStringList undeclared;
    for (const QStringList &each : std::as_const(m_undeclared)) {
        undeclared += each;
    }
    undeclared.sort();
    undeclared.removeDuplicates();
    QVERIFY2(undeclared.isEmpty(), qPrintable(undeclared.join(QLatin1Char('\n'))));
}

void TestKnowledge::findsCause()
{
    QFETCH(QString, cause);
    QFETCH(QString, file);
    bool read = false;
    const Diagnosis found = diagnosis(cause, file, &read);
    QVERIFY(read);
    QVERIFY2(!found.causes.isEmpty() && found.causes.first().id == cause, qPrintable(verdictText(found)));
    QVERIFY2(found.causes.first().confidence != Confidence::Possible, qPrintable(verdictText(found)));
    // An unfilled placeholder is shown as "?".
    for (const CauseVerdict &each : found.causes) {
        for (const QString &language : {QStringLiteral("en"), QStringLiteral("ru")}) {
            // Quoted process output may contain "?".
            const QString said =
                each.title.in(language) + each.sentence.with(QStringLiteral("words"), {}).in(language);
            QVERIFY2(!said.contains(u'?'), qPrintable(each.id + QLatin1String(": ") + said));
        }
    }
}

void TestKnowledge::findsNothingWhenHealthy()
{
    QFETCH(QString, cause);
    QFETCH(QString, file);
    bool read = false;
    const Diagnosis found = diagnosis(cause, file, &read);
    QVERIFY(read);
    QVERIFY2(std::all_of(found.causes.cbegin(), found.causes.cend(),
                         [](const CauseVerdict &each) { return each.confidence == Confidence::Possible; }),
             qPrintable(verdictText(found)));
    QVERIFY2(std::none_of(found.findings.cbegin(), found.findings.cend(),
                          [](const Finding &each) { return each.health == Health::Failed; }),
             qPrintable(verdictText(found)));
}

void TestKnowledge::ignoresLookalikes()
{
    QFETCH(QString, cause);
    QFETCH(QString, file);
    bool read = false;
    const Diagnosis found = diagnosis(cause, file, &read);
    QVERIFY(read);
    QVERIFY2(found.causes.isEmpty() || found.causes.first().id != cause, qPrintable(verdictText(found)));
    QVERIFY2(std::none_of(found.causes.cbegin(), found.causes.cend(),
                          [&](const CauseVerdict &each) {
                              return each.id == cause && each.confidence == Confidence::Confirmed;
                          }),
             qPrintable(verdictText(found)));
}

QTEST_GUILESS_MAIN(TestKnowledge)

} // namespace tst_knowledge

#include "tst_knowledge.moc"
