// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What is shown as the output of a command occurs in a collected artifact. Anything else is marked as
// computed. tst_knowledge and tst_checks check that on the fixtures of causes and of checks.

#include "assistant/casequeries.h"
#include "cli/linewriter.h"
#include "core/computedoutput.h"
#include "diagnose/diagnose.h"
#include "knowledge/quotations.h"
#include "network/networksteps.h"
#include "pluginhost/pluginhost.h"
#include "report/summary/caseformatter.h"
#include "report/summary/networksummary.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

namespace tst_quotations {

using namespace gordian;
using namespace gordian::test;
using namespace Qt::StringLiterals;

namespace {

QStringList casesIn(const char *directory)
{
    QStringList files;
    for (const QFileInfo &file : QDir(inSources(directory)).entryInfoList({u"*.case"_s}, QDir::Files)) {
        files << file.filePath();
    }
    return files;
}

} // namespace

class TestQuotations : public QObject {
    Q_OBJECT

    PluginHost m_plugins;
    std::optional<DiagnosisEngine> m_engine;

private slots:
    void initTestCase()
    {
        QVERIFY(m_plugins.load({}, {}));
        m_engine.emplace(m_plugins.knowledge(), m_plugins.parsers());
    }

    void everyProbeThatDoesNotRunIsComputed()
    {
        for (const Probe &probe : m_plugins.knowledge().probes()) {
            QVERIFY2(isComputed(probe.id) != runsOnNode(probe.id, m_plugins.knowledge()),
                     qPrintable(probe.id));
        }
    }

    void everyLineIsCollectedOrMarked_data()
    {
        QTest::addColumn<QString>("file");
        QStringList others = caseFiles(u"*.case"_s);
        others.removeIf([this](const QString &file) {
            return file.contains(u"/causes/")
                || m_plugins.knowledge().check(QFileInfo(file).completeBaseName());
        });
        for (const QString &file : others + casesIn("tests/data/network") + casesIn("tests/data/derived")) {
            QTest::newRow(qPrintable(file.section(u'/', -3))) << file;
        }
    }

    void everyLineIsCollectedOrMarked()
    {
        QFETCH(QString, file);
        QVector<CheckFixture> fixtures = readCheckFixtures(file).value_or(QVector<CheckFixture>());
        if (fixtures.isEmpty()) {
            fixtures.append({{}, {}, readCaseFixture(file).value()});
        }
        for (const CheckFixture &fixture : std::as_const(fixtures)) {
            const Diagnosis diagnosis = m_engine->diagnose(fixture.inspected);
            QCOMPARE(mislabeledLines(fixture.inspected, diagnosis, m_plugins.knowledge()).join(u'\n'),
                     QString());
        }
    }

    void everyFormatHasTheMark_data()
    {
        QTest::addColumn<QString>("mark");
        QTest::newRow("en") << u"[computed] "_s;
        QTest::newRow("ru") << u"[вычислено] "_s;
    }

    void everyFormatHasTheMark()
    {
        QFETCH(QString, mark);
        const ReportOptions options{QLatin1String(QTest::currentDataTag()), false, true};
        Case cluster = readCaseFixture(inSources("tests/data/network/routed-no-route.case")).value();
        for (const Artifact &summary : networkSummaries(cluster)) {
            cluster.put(summary);
        }
        const Diagnosis diagnosis = m_engine->diagnose(cluster);
        const ReportInput input{cluster, diagnosis, m_plugins.knowledge()};
        const Phrases phrases(options.language);
        const CaseFormatter words(input, phrases);
        LineWriter terminal(input, phrases);
        terminal.addEvidence({diagnosis.causes.first().proof.last()}, 0);
        const QStringList outputs{
            QString::fromUtf8(renderHtml(input, options)), QString::fromUtf8(renderMarkdown(input, options)),
            QString::fromUtf8(renderJson(input, options)), terminal.lines().first().text};
        for (const QString &output : outputs) {
            QVERIFY(output.contains(mark + u"drop no-route"_s));
            QCOMPARE(output.count(u"drop no-route"), output.count(mark + u"drop no-route"_s));
            QVERIFY(!output.contains(u"ip route get 10.") && !output.contains(u"gordianctl network"));
        }
        QVERIFY(describeNetworkTests(words).contains(mark + u"10.244.2.5 → default via"_s));
        QVERIFY(searchEvidence(cluster, u"^drop"_s, {}, {}, std::identity()).value().contains(u"computed"));
        const QJsonObject cause = QJsonDocument::fromJson(outputs.at(2).toUtf8())[u"causes"][0].toObject();
        QVERIFY(!cause[u"proof"][0][u"computed"].toBool());
        QVERIFY(cause[u"proof"].toArray().last()[u"computed"].toBool());
    }
};

QTEST_GUILESS_MAIN(TestQuotations)

} // namespace tst_quotations

#include "tst_quotations.moc"
