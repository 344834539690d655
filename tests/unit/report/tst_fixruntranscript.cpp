// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Change ticket details appear in every report format and survive reopening the case.

#include "casefile/casestore.h"
#include "casefile/database/casedatabase.h"
#include "report/report.h"
#include "report/summary/fixruntranscript.h"
#include "support/samplecase.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTextDocument>
#include <QtTest>

namespace tst_fixruntranscript {

using namespace gordian;

namespace {

LocalizedText words(const char *english, const char *russian)
{
    return {{{QStringLiteral("en"), QString::fromUtf8(english)},
             {QStringLiteral("ru"), QString::fromUtf8(russian)}},
            {}};
}

QDateTime second(int number)
{
    return QDateTime::fromString(QStringLiteral("2026-03-16T01:50:00.000Z"), Qt::ISODateWithMs)
        .addSecs(number);
}

FixRunRecord sampleFixRun(const Diagnosis &diagnosis)
{
    FixRunRecord result;
    result.id = QStringLiteral("20260316-015000-0badcafe");
    result.node = QStringLiteral("cp1");
    result.nodeName = QStringLiteral("cp-1");
    result.address = QStringLiteral("ops@10.0.0.11");
    result.by = QStringLiteral("anna@desk-7");
    result.account = QStringLiteral("ops");
    result.cause = QStringLiteral("a-cause");
    result.fix = QStringLiteral("a-fix");
    result.title = words("Enable the setting", "Включить");
    result.planHash = QString(64, u'a');
    result.state = FixRunState::Applied;
    result.plannedAt = second(0);
    FixRunStep edit;
    edit.text = words("Change the file.", "Изменить файл.");
    edit.change = QStringLiteral("--- /etc/c\n+++ /etc/c\n-on = <script>\n+on = true\n");
    edit.isDiff = true;
    edit.places = {{QStringLiteral("/etc/c"), QString(64, u'b') + QStringLiteral(":644:0:0"),
                    QString(64, u'c') + QStringLiteral(":644:0:0")}};
    edit.state = ActionState::Done;
    edit.began = second(1);
    edit.ended = second(2);
    FixRunStep restart;
    restart.text = words("Restart it.", "Перезапустить.");
    restart.change = QStringLiteral("systemctl restart containerd");
    restart.state = ActionState::Done;
    result.steps = {edit, restart};
    result.verification = words("The runtime responds.", "Runtime отвечает.");
    result.verificationCommand = QStringLiteral("crictl info");
    for (const Finding &finding : diagnosis.findings) {
        const Prediction predicted{finding.node + u'/' + finding.id, finding.says};
        const bool isFaulty = finding.health == Health::Failed || finding.health == Health::Degraded;
        // One finding that persists and one that cleared.
        if ((isFaulty && result.clears.isEmpty()) || (!isFaulty && result.clears.size() == 1)) {
            result.clears.append(predicted);
        }
    }
    result.events = {{second(0), JournalEvent::Opening, -1, {}},
                     {second(1), JournalEvent::Begin, 0, {}},
                     {second(2), JournalEvent::Done, 0, {}},
                     {second(3), JournalEvent::State, -1, QStringLiteral("applied")}};
    return result;
}

} // namespace

class TestFixRunTranscript : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void appearsInEveryFormat_data();
    void appearsInEveryFormat();
    void pageShowsSummary();
    void jsonIncludesTranscript();
    void reportsClearedFindings();
    void survivesCaseReopen_data();
    void survivesCaseReopen();
    void continuesEarlierCase();
    void omittedWithoutFixRuns();

private:
    ReportInput input() const { return {m_case, m_diagnosis, m_knowledge}; }
    static ReportOptions in(const QString &language)
    {
        ReportOptions options;
        options.language = language;
        options.embedCase = false;
        options.appendix = true;
        return options;
    }

    QTemporaryDir m_directory;
    Case m_case = test::sampleCase();
    const Diagnosis m_diagnosis = test::sampleDiagnosis();
    const KnowledgeBase m_knowledge;
};

void TestFixRunTranscript::initTestCase()
{
    m_case.put(sampleFixRun(m_diagnosis));
    QCOMPARE(m_case.fixRuns.first().clears.size(), 2);
}

void TestFixRunTranscript::appearsInEveryFormat_data()
{
    QTest::addColumn<QString>("language");
    QTest::addColumn<QString>("text");
    for (const QString &language : {QStringLiteral("en"), QStringLiteral("ru")}) {
        const ReportOptions options = in(language);
        QTest::addRow("page, %s", qPrintable(language))
            << language << QString::fromUtf8(renderHtml(input(), options));
        QTest::addRow("Markdown, %s", qPrintable(language))
            << language << QString::fromUtf8(renderMarkdown(input(), options)).remove(u'\\');
        QTest::addRow("paper, %s", qPrintable(language))
            << language << renderDocument(input(), options)->toPlainText();
    }
}

void TestFixRunTranscript::appearsInEveryFormat()
{
    QFETCH(QString, language);
    QFETCH(QString, text);
    const FixRunRecord &record = m_case.fixRuns.first();
    const bool isRussian = language == QLatin1String("ru");
    QStringList wanted{record.id,
                       record.planHash,
                       record.by,
                       record.address,
                       QStringLiteral("/etc/c"),
                       record.steps.first().places.first().before,
                       record.steps.first().places.first().after,
                       QStringLiteral("systemctl restart containerd"),
                       QStringLiteral("crictl info"),
                       record.title.in(language),
                       record.steps.first().text.in(language),
                       QStringLiteral("2026-03-16")};
    wanted << (isRussian ? QStringLiteral("Внесённые изменения") : QStringLiteral("Changes made"))
           << (isRussian ? QStringLiteral("Шаг 1 выполнен") : QStringLiteral("Step 1 completed"));
    for (const QString &each : std::as_const(wanted)) {
        QVERIFY2(text.contains(each), qPrintable(each));
    }
}

void TestFixRunTranscript::pageShowsSummary()
{
    for (const QByteArray &text : {renderMarkdown(input(), {}), renderTicket(input(), {})}) {
        QVERIFY2(text.contains("1 of 2 targeted symptoms cleared"), text);
        QVERIFY(text.contains(m_case.fixRuns.first().title.in(QStringLiteral("en")).toUtf8()));
        QVERIFY(!text.contains(m_case.fixRuns.first().planHash.toUtf8()));
    }
}

void TestFixRunTranscript::jsonIncludesTranscript()
{
    const QJsonObject report = QJsonDocument::fromJson(renderJson(input(), {.embedCase = true})).object();
    const QJsonArray fixRuns = report.value(QStringLiteral("appliedFixes")).toArray();
    QCOMPARE(fixRuns.size(), 1);
    const QJsonObject fixRun = fixRuns.first().toObject();
    QCOMPARE(fixRun.value(QStringLiteral("state")).toString(), QStringLiteral("applied"));
    QCOMPARE(fixRun.value(QStringLiteral("steps")).toArray().size(), 2);
    QCOMPARE(fixRun.value(QStringLiteral("cleared")).toArray().size(), 1);
    QCOMPARE(fixRun.value(QStringLiteral("notCleared")).toArray().size(), 1);
    QCOMPARE(fixRun.value(QStringLiteral("events")).toArray().at(1).toObject().value(QStringLiteral("step")),
             QJsonValue(1));
}

void TestFixRunTranscript::reportsClearedFindings()
{
    const Phrases phrases(QStringLiteral("en"));
    Transcript text = transcriptText(m_case.fixRuns.first(), m_diagnosis, phrases);
    QCOMPARE(text.outcome, QStringLiteral("1 of 2 targeted symptoms cleared"));
    QCOMPARE(text.cleared.size(), 1);
    QCOMPARE(text.notCleared.size(), 1);
    FixRunRecord rolledBack = m_case.fixRuns.first();
    rolledBack.state = FixRunState::RolledBack;
    text = transcriptText(rolledBack, m_diagnosis, phrases);
    QVERIFY(text.outcome.isEmpty() && text.cleared.isEmpty());
    QCOMPARE(text.notCleared.size(), 2);
}

void TestFixRunTranscript::survivesCaseReopen_data()
{
    QTest::addColumn<QString>("file");
    ReportOptions whole{.embedCase = true};
    const auto file = [this](const char *name) { return m_directory.filePath(QString::fromLatin1(name)); };
    QVERIFY(writeFile(file("report.html"), renderHtml(input(), whole)));
    QVERIFY(writeFile(file("report.json"), renderJson(input(), whole)));
    QVERIFY(CaseStore::create(file("case.gordian"), m_case));
    QTest::newRow("a page") << file("report.html");
    QTest::newRow("a JSON report") << file("report.json");
    QTest::newRow("a case file") << file("case.gordian");
}

void TestFixRunTranscript::survivesCaseReopen()
{
    QFETCH(QString, file);
    const auto read = CaseStore::read(file);
    QVERIFY(read);
    QCOMPARE(read->fixRuns, m_case.fixRuns);
}

void TestFixRunTranscript::continuesEarlierCase()
{
    const QString path = m_directory.filePath(QStringLiteral("older.gordian"));
    QVERIFY(CaseStore::create(path, test::sampleCase()));
    {
        auto database = CaseDatabase::open(path, CaseDatabase::Mode::ReadWrite);
        QVERIFY(database
                && (*database)->runAll(
                    {QStringLiteral("DROP TABLE fix"), QStringLiteral("PRAGMA user_version=1")}));
    }
    const auto older = CaseStore::read(path);
    QVERIFY(older && older->fixRuns.isEmpty());
    {
        auto store = CaseStore::open(path);
        QVERIFY(store && (*store)->putFixRun(m_case.fixRuns.first()));
        FixRunRecord later = m_case.fixRuns.first();
        later.state = FixRunState::RolledBack;
        QVERIFY((*store)->putFixRun(later));
    }
    const auto now = CaseStore::read(path);
    QVERIFY(now);
    QCOMPARE(now->fixRuns.size(), 1);
    QCOMPARE(now->fixRuns.first().state, FixRunState::RolledBack);
}

void TestFixRunTranscript::omittedWithoutFixRuns()
{
    const Case untouched = test::sampleCase();
    const ReportInput plain{untouched, m_diagnosis, m_knowledge};
    const QByteArray page = renderHtml(plain, in(QStringLiteral("en")));
    QVERIFY(!page.contains("Changes made"));
    QVERIFY(page.contains("Nothing was written, installed or left on any node"));
    QVERIFY(!renderHtml(input(), in(QStringLiteral("en"))).contains("Nothing was written, installed"));
    QVERIFY(!renderMarkdown(plain, in(QStringLiteral("en"))).contains("Changes made"));
}

QTEST_MAIN(TestFixRunTranscript)

} // namespace tst_fixruntranscript

#include "tst_fixruntranscript.moc"
