// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What is shown as the output of a command occurs in a collected artifact. Anything else is marked as
// computed.

#include "assistant/casequeries.h"
#include "cli/linewriter.h"
#include "core/computedoutput.h"
#include "diagnose/diagnose.h"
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
#include <QRegularExpression>
#include <QTest>

namespace tst_quotations {

using namespace gordian;
using namespace gordian::test;
using namespace Qt::StringLiterals;

namespace {

QVector<Evidence> evidenceIn(const Diagnosis &diagnosis)
{
    QVector<Evidence> all;
    for (const CauseVerdict &cause : diagnosis.causes) {
        all += cause.proof + cause.supports + cause.contradicts;
    }
    for (const DismissedCause &cause : diagnosis.dismissed) {
        all += cause.supports + cause.against;
    }
    for (const Finding &finding : diagnosis.findings) {
        all += finding.evidence;
    }
    for (const CycleExplanation &cycle : diagnosis.cycles) {
        all += cycle.evidence;
    }
    for (const TimelineEvent &event : diagnosis.timeline) {
        all += Evidence{event.source, {}, {event.line}, {}, 1};
    }
    return all;
}

/// Reports show a quotation mark in a log message without its escapes. An ellipsis stands for a part of the
/// same line.
bool occursIn(const Artifact &artifact, const QString &line)
{
    const QString output = QString::fromUtf8(artifact.output).remove(u'\\');
    const QString shown = QString(line).remove(u'\\');
    QStringList parts = shown.split(u" … "_s);
    for (QString &part : parts) {
        part = QRegularExpression::escape(part);
    }
    return output.contains(shown)
        || (parts.size() > 1 && output.contains(QRegularExpression(parts.join(u".*"))));
}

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

    /// By the pack's own account, so that this does not depend on the list that the reports use.
    bool runsOnNode(const QString &id) const
    {
        const Probe *probe = m_plugins.knowledge().probe(id);
        return !probe || !probe->run.contains(u"computed-on-the-workstation");
    }

    /// The shown lines that are neither collected output nor marked, or that look like a command.
    QStringList mislabeled(const Case &investigated)
    {
        const Diagnosis diagnosis = m_engine->diagnose(investigated);
        const ReportInput input{investigated, diagnosis, m_plugins.knowledge()};
        const Phrases phrases(u"en"_s);
        const CaseFormatter words(input, phrases);
        QStringList wrong;
        const auto check = [&](const QString &node, const QString &line) {
            const auto printedIt = [&](const Artifact &each) {
                return each.node == node && runsOnNode(each.probe) && occursIn(each, line);
            };
            static const QRegularExpression command(
                uR"((?:^\S+ |\| )(?:ip|nft|tc|bridge|iptables) (?:route|rule|neigh|xfrm|table|qdisc))"_s);
            if (line.startsWith(u"[computed] ") ? line.contains(command)
                                                : std::ranges::none_of(investigated.artifacts, printedIt)) {
                wrong << line;
            }
        };
        for (const Evidence &evidence : evidenceIn(diagnosis)) {
            const Artifact *source = investigated.artifact(evidence.source.node, evidence.source.probe);
            // Most fixtures share most of their output.
            const QString key = evidence.source.probe + QString::number(source ? qHash(source->output) : 0)
                + evidence.lines.join(u'\n');
            if (std::exchange(m_isChecked[key], true)) {
                continue;
            }
            for (const QString &line : words.quote(evidence).lines) {
                if (!line.isEmpty() && !(source && runsOnNode(source->probe) && occursIn(*source, line))) {
                    check({}, line);
                }
            }
        }
        const NetworkResults results = networkResults(investigated);
        const NetworkSummary summary = summarizeNetwork(results, words);
        for (qsizetype i = 0; i < results.tests.size(); ++i) {
            if (const auto &drop = results.tests.at(i).drop) {
                check(drop->node, summary.tests.at(i).drop.evidence);
            }
        }
        return wrong;
    }

    QHash<QString, bool> m_isChecked;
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
            QVERIFY2(isComputed(probe.id) != runsOnNode(probe.id), qPrintable(probe.id));
        }
    }

    void everyLineIsCollectedOrMarked_data()
    {
        QTest::addColumn<QString>("file");
        for (const QString &file :
             caseFiles(u"*.case"_s) + casesIn("tests/data/network") + casesIn("tests/data/derived")) {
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
            QCOMPARE(mislabeled(fixture.inspected).join(u'\n'), QString());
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
