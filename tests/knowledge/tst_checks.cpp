// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests each pack check in isolation: its result on a healthy node and an unhealthy one, and that it reports
// nothing without data.

#include "diagnose/diagnose.h"
#include "knowledge/quotations.h"
#include "match/matcher.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"
#include "support/diagnosistext.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <QSet>
#include <QTest>

#include <algorithm>

namespace tst_checks {

using namespace gordian;
using namespace gordian::test;

namespace {

QString wordOf(Health health)
{
    constexpr const char *words[] = {"healthy", "degraded", "failed", "blocked", "unknown"};
    return QLatin1String(words[int(health)]);
}

/// All check fixtures, by id; cause fixtures have no dot in their names.
QMap<QString, QString> checkFiles()
{
    QMap<QString, QString> found;
    for (const QString &file : caseFiles(QStringLiteral("*.*.case"))) {
        if (!file.section(QLatin1Char('/'), -1)
                 .contains(QRegularExpression(QStringLiteral("^(sick|healthy|look-alike)")))) {
            found.insert(QFileInfo(file).completeBaseName(), file);
        }
    }
    return found;
}

/// The worst finding of the check on any node; null if it applies to none.
const Finding *findingOf(const Diagnosis &diagnosis, const QString &check)
{
    static const QVector<Health> order{Health::Failed, Health::Degraded, Health::Unknown, Health::Healthy};
    const Finding *worst = nullptr;
    for (const Finding &each : diagnosis.findings) {
        if (each.id == check && (!worst || order.indexOf(each.health) < order.indexOf(worst->health))) {
            worst = &each;
        }
    }
    return worst;
}

/// Legacy checks that have no fixtures yet. The list only shrinks.
QStringList withoutFixtures()
{
    QFile file(inSources("tests/knowledge/without-fixtures.txt"));
    if (!file.open(QIODevice::ReadOnly)) {
        return {};
    }
    return QString::fromUtf8(file.readAll()).split(QLatin1Char('\n'), Qt::SkipEmptyParts);
}

bool allFilled(const Finding &finding)
{
    return !finding.says.in(QStringLiteral("en")).contains(u'?')
        && !finding.says.in(QStringLiteral("ru")).contains(u'?');
}

} // namespace

class TestChecks : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void everyCheckHasFixtures();
    void everyFixtureBelongsToACheck();
    void evaluates_data();
    void evaluates();
    void passesNothingWithoutData();
    void healthyOutcomesAreComplete();
    void inventoryListsExistingChecks();

private:
    PluginHost m_plugins;
    std::unique_ptr<DiagnosisEngine> m_diagnostician;
};

void TestChecks::initTestCase()
{
    const auto loaded = m_plugins.load({}, {});
    QVERIFY2(loaded.has_value(), loaded ? "" : qPrintable(loaded.error().detail));
    m_diagnostician = std::make_unique<DiagnosisEngine>(m_plugins.knowledge(), m_plugins.parsers());
}

void TestChecks::everyCheckHasFixtures()
{
    const QStringList excused = withoutFixtures();
    const QMap<QString, QString> files = checkFiles();
    QStringList wrong;
    for (const Check &check : m_plugins.knowledge().checks()) {
        if (!files.contains(check.id)) {
            if (!excused.contains(check.id)) {
                wrong.append(check.id + QLatin1String(": has no fixtures"));
            }
            continue;
        }
        if (excused.contains(check.id)) {
            wrong.append(check.id + QLatin1String(": has fixtures, take it off without-fixtures.txt"));
        }
        const auto fixtures = readCheckFixtures(files.value(check.id));
        QVERIFY2(fixtures.has_value(), fixtures ? "" : qPrintable(fixtures.error().detail));
        const auto has = [&](const QStringList &words) {
            return std::any_of(fixtures->cbegin(), fixtures->cend(),
                               [&](const CheckFixture &each) { return words.contains(each.health); });
        };
        if (!has({QStringLiteral("healthy")})) {
            wrong.append(check.id + QLatin1String(": no case where it is healthy"));
        }
        if (!has({QStringLiteral("degraded"), QStringLiteral("failed")})) {
            wrong.append(check.id + QLatin1String(": no case where it is degraded or failed"));
        }
    }
    wrong.sort();
    QVERIFY2(wrong.isEmpty(), qPrintable(QLatin1Char('\n') + wrong.join(QLatin1Char('\n'))));
}

// The text appears in the ruled-out list without the check's title.
void TestChecks::healthyOutcomesAreComplete()
{
    static const QRegularExpression bare(QStringLiteral("^(They|It) (is|are|do|does|has|have|can|may)$"));
    for (const Check &check : m_plugins.knowledge().checks()) {
        QVector<Outcome> outcomes = check.outcomes;
        outcomes.append(check.otherwise);
        for (const Outcome &outcome : std::as_const(outcomes)) {
            const QString said = outcome.says.in(QStringLiteral("en"));
            QVERIFY2(!check.healthyCheck || !bare.match(said).hasMatch(), qPrintable(check.id));
        }
    }
}

void TestChecks::everyFixtureBelongsToACheck()
{
    const QMap<QString, QString> files = checkFiles();
    for (auto file = files.cbegin(); file != files.cend(); ++file) {
        QVERIFY2(m_plugins.knowledge().check(file.key()), qPrintable(*file));
    }
    for (const QString &id : withoutFixtures()) {
        QVERIFY2(m_plugins.knowledge().check(id), qPrintable(id));
    }
}

void TestChecks::evaluates_data()
{
    QTest::addColumn<QString>("check");
    QTest::addColumn<QString>("health");
    QTest::addColumn<Case>("inspected");
    const QMap<QString, QString> files = checkFiles();
    QVERIFY2(!files.isEmpty(), "no fixture was found");
    for (auto file = files.cbegin(); file != files.cend(); ++file) {
        const auto fixtures = readCheckFixtures(*file);
        QVERIFY2(fixtures.has_value(), fixtures ? "" : qPrintable(fixtures.error().detail));
        for (const CheckFixture &each : *fixtures) {
            const QString row = file.key() + QLatin1String(": ") + each.name;
            QTest::newRow(qPrintable(row)) << file.key() << each.health << each.inspected;
        }
    }
}

void TestChecks::evaluates()
{
    QFETCH(QString, check);
    QFETCH(QString, health);
    QFETCH(Case, inspected);
    for (const Artifact &artifact : std::as_const(inspected.artifacts)) {
        QVERIFY2(artifact.probe == unsortedText() || m_plugins.knowledge().probe(artifact.probe),
                 qPrintable(artifact.probe));
    }
    Diagnosis found = m_diagnostician->diagnose(inspected);
    QCOMPARE(mislabeledLines(inspected, found, m_plugins.knowledge()).join(u'\n'), QString());
    for (const PreflightItem &item : found.preflight.value_or(Preflight()).items) {
        found.findings.append(item.finding);
    }
    const Finding *finding = findingOf(found, check);
    const QString said = finding
        ? wordOf(finding->health) + QLatin1String(": ") + finding->says.in(QStringLiteral("en"))
        : QStringLiteral("none");
    QVERIFY2(said.section(QLatin1Char(':'), 0, 0) == health, qPrintable(said));
    // An unfilled placeholder is shown as "?".
    QVERIFY2(!finding || allFilled(*finding), qPrintable(said));
}

/// If a node returned only its name, no check may report healthy.
void TestChecks::passesNothingWithoutData()
{
    Case silent;
    NodeRecord record;
    record.node.id = record.node.name = QStringLiteral("cp1");
    record.node.role = NodeRole::ControlPlane;
    record.state = ConnectState::Closed;
    silent.nodes.append(record);
    for (const Probe &probe : m_plugins.knowledge().probes()) {
        Artifact unanswered;
        unanswered.node = record.node.id;
        unanswered.probe = probe.id;
        unanswered.state = ArtifactState::TimedOut;
        silent.put(unanswered);
    }
    QStringList cleared;
    for (const Finding &each : m_diagnostician->diagnose(silent).findings) {
        if (each.health != Health::Unknown) {
            cleared.append(each.id + QLatin1Char(' ') + wordOf(each.health));
        }
    }
    QVERIFY2(cleared.isEmpty(), qPrintable(cleared.join(QLatin1Char('\n'))));
}

/// resources/docs/development/inventory.md maps each item of other tools to our ids, written in backticks.
void TestChecks::inventoryListsExistingChecks()
{
    QFile file(inSources("resources/docs/development/inventory.md"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const KnowledgeBase &knowledge = m_plugins.knowledge();
    static const QRegularExpression quoted(QStringLiteral("`([^`]+)`"));
    QStringList strange;
    auto at = quoted.globalMatch(QString::fromUtf8(file.readAll()));
    QVERIFY(at.hasNext());
    while (at.hasNext()) {
        const QString id = at.next().captured(1);
        if (!knowledge.check(id) && !knowledge.signature(id) && !knowledge.probe(id) && !knowledge.fact(id)
            && !knowledge.cause(id)) {
            strange.append(id);
        }
    }
    strange.removeDuplicates();
    QVERIFY2(strange.isEmpty(), qPrintable(strange.join(QLatin1Char('\n'))));
}

QTEST_GUILESS_MAIN(TestChecks)

} // namespace tst_checks

#include "tst_checks.moc"
