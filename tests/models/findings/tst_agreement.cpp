// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The window, the terminal, the report, JSON and the exit code state the same verdict for every recorded
// fault. GORDIAN_CASES adds the saved cases of a directory, such as one from tests/accuracy/replay --extract.

#include "casefile/casestore.h"
#include "cli/exitcode.h"
#include "cli/verdicttext.h"
#include "diagnose/diagnose.h"
#include "findings/verdict.h"
#include "import/pastedtext.h"
#include "pluginhost/pluginhost.h"
#include "report/document/document.h"
#include "report/reportcontext.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QDirIterator>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

namespace tst_agreement {

using namespace gordian;
using namespace gordian::ui;
using namespace Qt::StringLiterals;

namespace {

bool beginsWith(const QString &whole, QString shortened)
{
    shortened.chop(shortened.endsWith(u'…') ? 1 : 0);
    return !shortened.isEmpty() && whole.startsWith(shortened);
}

void compareHeadlines(const DiagnosisContext &context, const QJsonObject &json)
{
    const Verdict window = Verdict::of(context);
    const auto terminal =
        verdictLines(context.input, *context.phrases, {}).mid(window.caveat.isEmpty() ? 0 : 1);
    const ReportOptions options{u"en"_s};
    const DocumentLead report =
        composeDocument(ReportContext(context.input, options), DetailLevel::Page).lead;
    const QString title = report.taggedTitle();
    QVERIFY2(beginsWith(window.isConfirmed ? report.title : title, window.headline), qPrintable(title));
    QVERIFY2(terminal.first().text.startsWith(title), qPrintable(terminal.first().text));
    QVERIFY(json[u"verdict"].toString().contains(title));
    QCOMPARE(exitCodeFor(context.diagnosis, FailOn::AsFound) == ExitCode::NoProblems,
             window.tone == PillTone::Green);
    if (context.narrative.causes.isEmpty()) {
        return;
    }
    QCOMPARE(json[u"causes"][0][u"id"].toString(), window.why.id);
    QVERIFY(terminal.first().text.endsWith(u"[%1]"_s.arg(window.why.id)));
    const QString impact = json[u"headline"][u"what"].toString();
    QVERIFY2(beginsWith(impact, window.impact), qPrintable(impact));
    QCOMPARE(terminal.at(1).text, u"Impact: %1"_s.arg(impact));
    QCOMPARE(std::get<TextBlock>(report.blocks.first()).text, impact);
}

/// On the smallest common terminal.
void compareSummary(const DiagnosisContext &context)
{
    const Screen screen{80};
    const QString command = u"gordianctl fix apply --cluster prod --fix ID"_s;
    const QVector<TextLine> summary = summaryLines(context.input, *context.phrases, command, screen);
    QVERIFY2(rowsOf(summary, screen) <= kSummaryRows, qPrintable(laidOut(summary, screen)));
    const QVector<TextLine> whole = verdictLines(context.input, *context.phrases, command);
    QCOMPARE(summary.first().text, whole.first().text);
    for (const TextLine &line : summary.first(summary.size() - 1)) {
        QVERIFY2(std::ranges::contains(whole, line.text, &TextLine::text), qPrintable(line.text));
    }
}

void compareChains(const DiagnosisContext &context, const QJsonObject &json)
{
    QStringList exported;
    for (const QJsonValue link : json[u"causes"][0][u"chain"].toArray()) {
        exported << link[u"component"].toString();
    }
    QStringList printed;
    const ReportedCause cause = context.narrative.causes.value(0);
    for (const Remark &link : cause.chain) {
        printed << link.component;
    }
    QCOMPARE(printed, exported.size() > 1 ? exported : QStringList());
    QStringList drawn;
    const Verdict window = Verdict::of(context);
    for (const ChainStep &step : window.chain) {
        drawn.prepend(step.component);
    }
    // The graph draws no chain within one component.
    QCOMPARE(exported, drawn.isEmpty() ? QStringList(exported.size(), cause.component) : drawn);
    for (qsizetype i = 0; i < context.cards.size(); ++i) {
        QCOMPARE(json[u"components"][i][u"state"].toString(),
                 stateName(context.cards.at(i).state, *context.phrases).toLower().replace(u' ', u'-'));
    }
}

} // namespace

class TestAgreement : public QObject {
    Q_OBJECT

    PluginHost m_plugins;
    std::optional<DiagnosisEngine> m_engine;
    const std::shared_ptr<const Phrases> m_english = std::make_shared<const Phrases>(u"en"_s);

private slots:
    void initTestCase()
    {
        QVERIFY(m_plugins.load({}, {}).has_value());
        m_engine.emplace(m_plugins.knowledge(), m_plugins.parsers());
    }

    void outputsAgree_data()
    {
        QTest::addColumn<QString>("path");
        const auto addRows = [](const QString &directory, const QString &name) {
            for (QDirIterator files(directory, {name}, QDir::Files, QDirIterator::Subdirectories);
                 files.hasNext();) {
                const QString path = files.next();
                QTest::newRow(qPrintable(path.section(u'/', -2))) << path;
            }
        };
        addRows(inSources("plugins"), u"sick.case"_s);
        addRows(inSources("plugins/runtime"), u"healthy.case"_s);
        addRows(inSources("plugins/runtime"), u"look-alike.case"_s);
        addRows(inSources("resources/demo"), u"demo.html"_s);
        if (const QString saved = qEnvironmentVariable("GORDIAN_CASES"); !saved.isEmpty()) {
            addRows(saved, u"*.gordian"_s);
        }
    }

    void outputsAgree()
    {
        QFETCH(QString, path);
        FindingsContent content;
        content.shown =
            path.endsWith(u".case") ? test::readCaseFixture(path).value() : CaseStore::read(path).value();
        content.diagnosis = m_engine->diagnose(content.shown);
        content.knowledge = m_plugins.knowledge();
        const DiagnosisContext context(content, m_english);
        const QJsonObject json =
            QJsonDocument::fromJson(renderJson(context.input, {.embedCase = false})).object();
        compareHeadlines(context, json);
        compareSummary(context);
        compareChains(context, json);
        for (const NextProbe &question : std::as_const(content.diagnosis.next)) {
            QVERIFY2(!question.command.contains(u"-n NAMESPACE"), qPrintable(question.command));
        }
    }

    void storyShowsEveryComponentThatItMentions()
    {
        QFile story(inSources("tests/data/story/pasted.txt"));
        QVERIFY(story.open(QIODevice::ReadOnly));
        const Diagnosis diagnosis =
            m_engine->diagnose(caseFromText({story.readAll()}, m_plugins.knowledge().probes()));
        QStringList components;
        for (const ComponentCard &card : failurePathCards(diagnosis, *m_english)) {
            QVERIFY(card.state < ComponentState::NotChecked);
            components << card.component;
        }
        QCOMPARE(components.join(u' '), u"runtime kubelet etcd apiserver cni"_s);
    }
};

QTEST_MAIN(TestAgreement)

} // namespace tst_agreement

#include "tst_agreement.moc"
