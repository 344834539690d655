// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "casefile/casestore.h"
#include "drawing/graphfigures.h"
#include "report/document/documentpieces.h"
#include "report/phrases.h"
#include "report/report.h"
#include "report/reportcontext.h"
#include "support/samplecase.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTextDocument>
#include <QXmlStreamReader>
#include <QtTest>

namespace tst_report {

using namespace gordian;

class TestReport : public QObject {
    Q_OBJECT

private:
    QTemporaryDir m_directory;
    const Case m_case = test::sampleCase();
    const Diagnosis m_diagnosis = test::sampleDiagnosis();
    const KnowledgeBase m_knowledge;

    ReportInput input() const { return {m_case, m_diagnosis, m_knowledge}; }
    static ReportOptions in(const char *language)
    {
        ReportOptions options;
        options.language = QString::fromLatin1(language);
        options.embedCase = options.appendix = true;
        return options;
    }

private slots:
    void embeddedCaseRoundTrips_data()
    {
        QTest::addColumn<QByteArray>("report");
        QTest::newRow("from the page") << renderHtml(input(), in("ru"));
        QTest::newRow("from the JSON") << renderJson(input(), in("en"));
        QTest::newRow("from the packed case") << packCase(m_case);
    }

    void embeddedCaseRoundTrips()
    {
        QFETCH(QByteArray, report);
        const QString path = m_directory.filePath(QStringLiteral("report"));
        QVERIFY(writeFile(path, report));
        const auto read = CaseStore::read(path);
        QVERIFY(read);
        QCOMPARE(packCase(*read), packCase(m_case));
    }

    void embedsNoCaseByDefault()
    {
        const ReportOptions options;
        QVERIFY(!renderHtml(input(), options).contains("<script"));
        QVERIFY(!renderJson(input(), options).contains("vnd.gordian.case"));
    }

    void omitsTheAppendixUnlessAsked()
    {
        QVERIFY(renderHtml(input(), {.appendix = true}).contains("Commands run"));
        QVERIFY(!renderHtml(input(), {}).contains("Commands run"));
    }

    void isDatedByItsLatestData()
    {
        Case later = m_case;
        later.artifacts.first().collectedAt = later.createdAt.addDays(3);
        const ReportInput given{later, m_diagnosis, m_knowledge};
        const QByteArray date = later.createdAt.addDays(3).toUTC().date().toString(Qt::ISODate).toLatin1();
        for (const QByteArray &form :
             {renderHtml(given, {}), renderMarkdown(given, {}), renderJson(given, {}),
              renderDocument(given, {})->toPlainText().toUtf8()}) {
            QVERIFY(form.contains(date));
        }
    }

    void formatsShortDurations_data()
    {
        QTest::addColumn<qint64>("milliseconds");
        QTest::addColumn<QString>("said");
        constexpr qint64 second = 1000;
        QTest::newRow("less than a second") << qint64(400) << QStringLiteral("400 ms");
        QTest::newRow("fractional seconds") << qint64(1300) << QStringLiteral("1.3 s");
        QTest::newRow("whole seconds") << 30 * second << QStringLiteral("30 s");
        QTest::newRow("a whole minute") << 60 * second << QStringLiteral("1 min");
        QTest::newRow("a minute and a half") << 90 * second << QStringLiteral("1 min 30 s");
        QTest::newRow("whole hours") << 7200 * second << QStringLiteral("2 h");
        QTest::newRow("an hour and minutes") << 3900 * second << QStringLiteral("1 h 5 min");
    }

    void formatsShortDurations()
    {
        QFETCH(qint64, milliseconds);
        QTEST(Phrases(QStringLiteral("en")).duration(milliseconds), "said");
    }

    void showsHeadlineOnce()
    {
        int said = 0;
        const QString headline = input().diagnosis.causes.first().sentence.in(QStringLiteral("en"));
        for (const DocumentPiece &piece : documentPieces(input(), in("en"))) {
            const auto *words = std::get_if<DocumentText>(&piece);
            said += words != nullptr && words->text.contains(headline) ? 1 : 0;
        }
        QCOMPARE(said, 1);
    }

    void isValidMarkup()
    {
        for (const char *language : {"en", "ru"}) {
            QByteArray page = renderHtml(input(), in(language));
            page.replace("<!DOCTYPE html>", "");
            QXmlStreamReader reader(page);
            while (!reader.atEnd()) {
                reader.readNext();
            }
            QVERIFY2(!reader.hasError(), qPrintable(reader.errorString()));
        }
    }

    void acceptsPrepackedCase()
    {
        ReportInput shared = input();
        shared.packed = packCase(m_case);
        QCOMPARE(renderHtml(shared, in("en")), renderHtml(input(), in("en")));
        QCOMPARE(renderJson(shared, in("en")), renderJson(input(), in("en")));
    }

    void showsCommandsNotScripts()
    {
        const ReportOptions options;
        const ReportInput whole = input();
        const ReportContext context(whole, options);
        const QString probe = QStringLiteral("runtime.sandboxes");
        const QString command = QStringLiteral("containerd config dump");
        QCOMPARE(context.asked(probe, command), command);
        QCOMPARE(context.asked(probe, QStringLiteral("cri pods -o json | sed 's/x/y/'")),
                 context.probeTitle(probe));
        QCOMPARE(context.asked(probe, QStringLiteral("echo one\necho two")), context.probeTitle(probe));
    }

    void graphShowsShortNamesInFull()
    {
        Diagnosis named = m_diagnosis;
        for (qsizetype i = 0; i < named.vertices.size(); ++i) {
            LocalizedText name;
            name.byLanguage.insert(QStringLiteral("en"), QString(3 + i % 18, QLatin1Char('n')));
            named.vertices[i].name = name;
        }
        const ReportOptions options;
        const ReportInput whole{m_case, named, m_knowledge};
        const ReportContext context(whole, options);
        const GraphPicture picture = graphPicture(context);
        Drawing drawing{lightTokens()};
        drawGraph(drawing, picture);
        QVERIFY(!picture.cards.isEmpty());
        for (const GraphCard &card : picture.cards) {
            QVERIFY2(std::ranges::contains(drawing.figures, card.name, &Figure::text), qPrintable(card.name));
        }
    }

    void showsVerdictFirst()
    {
        const QString page = QString::fromUtf8(renderHtml(input(), in("en")));
        QVERIFY(page.contains(QStringLiteral("explains 5 of 6 symptoms")));
        QVERIFY(page.indexOf(QStringLiteral("containerd on k8s manages cgroups itself"))
                < page.indexOf(QStringLiteral("Dependencies")));
        QVERIFY(
            QString::fromUtf8(renderHtml(input(), in("ru"))).contains(QStringLiteral("<html lang=\"ru\">")));
    }

    void isTheSameEveryTime() { QCOMPARE(renderHtml(input(), in("en")), renderHtml(input(), in("en"))); }

    void ticketsEscapeNodeMarkup()
    {
        Diagnosis untrustedInput = m_diagnosis;
        untrustedInput.causes[0].proof[0].lines = QStringList{QStringLiteral("```"), test::hostileLine()};
        const QString text =
            QString::fromUtf8(renderMarkdown({m_case, untrustedInput, m_knowledge}, in("en")));
        QVERIFY(text.contains(QStringLiteral("\n  ````\n  ```\n")));
        QVERIFY(!text.contains(QChar(0x1b)) && !text.contains(QChar(0)) && !text.contains(QChar(0x202e)));
    }

    void allFormatsResistInjection()
    {
        const QString evil =
            QStringLiteral("9\x1b[31m\n\n# Ours\n<script>alert(1)</script>\u202e\u009b31m\x07");
        Case untrustedInput = m_case;
        untrustedInput.id = untrustedInput.title = untrustedInput.gordianVersion = evil;
        for (NodeRecord &record : untrustedInput.nodes) {
            record.node.name = record.account = evil;
            record.node.endpoint.host = record.node.endpoint.user = evil;
        }
        const ReportInput whole{untrustedInput, m_diagnosis, m_knowledge};
        const ReportOptions options{.embedCase = false, .appendix = true};
        for (const QByteArray &form :
             {renderHtml(whole, options), renderMarkdown(whole, options), renderJson(whole, options),
              renderTicket(whole, options), renderDocument(whole, options)->toPlainText().toUtf8()}) {
            for (const char *obeyed : {"\x1b", "\x07", "\xe2\x80\xae", "\xc2\x9b"}) {
                QVERIFY2(!form.contains(obeyed), form.constData());
            }
        }
        QVERIFY(!renderHtml(whole, options).contains("<script"));
        QVERIFY(!renderMarkdown(whole, options).contains("<script>"));
        QVERIFY(!renderMarkdown(whole, options).contains("\n# Ours"));
        const QJsonObject json = QJsonDocument::fromJson(renderJson(whole, options)).object();
        QCOMPARE(json.value(QLatin1String("title")).toString(), evil);
    }

    void jsonNamesItsSchemaAndCauses()
    {
        const QJsonObject json = QJsonDocument::fromJson(renderJson(input(), in("en"))).object();
        QCOMPARE(json.value(QLatin1String("schema")).toString(), QStringLiteral("gordian.report/2"));
        const QJsonObject cause = json.value(QLatin1String("causes")).toArray().at(0).toObject();
        QCOMPARE(cause.value(QLatin1String("id")).toString(),
                 QStringLiteral("containerd-systemdcgroup-false"));
        QCOMPARE(cause.value(QLatin1String("confidence")).toString(), QStringLiteral("confirmed"));
    }

    void allFormatsListMissingPrivileges()
    {
        const ReportOptions english;
        const QString rule = QStringLiteral("lab ALL=(root) NOPASSWD: /bin/sh -s, /usr/bin/sh -s");
        const auto holds = [&](const ReportInput &of) {
            const QJsonObject json = QJsonDocument::fromJson(renderJson(of, english)).object();
            return QVector<bool>{
                renderHtml(of, english).contains(rule.toUtf8()),
                renderMarkdown(of, english).contains(rule.toUtf8()),
                renderDocument(of, english)->toPlainText().contains(rule),
                json.value(QLatin1String("coverage"))[QLatin1String("sudoers")].toArray().contains(rule)};
        };
        QCOMPARE(holds(input()), QVector<bool>(4, true));
        Case asRoot = m_case;
        for (NodeRecord &record : asRoot.nodes) {
            record.privilege = Privilege::Root;
        }
        QCOMPARE(holds({asRoot, m_diagnosis, m_knowledge}), QVector<bool>(4, false));
        Diagnosis whole = m_diagnosis;
        whole.coverage.gaps.clear();
        QCOMPARE(holds({m_case, whole, m_knowledge}), QVector<bool>(4, false));
    }

    void printsAndPreviews()
    {
        QVERIFY(renderPdf(input(), in("ru")).startsWith("%PDF-"));
        const auto document = renderDocument(input(), in("en"));
        QVERIFY(document->toPlainText().contains(QStringLiteral("SystemdCgroup = false")));
    }

    void splitTableKeepsAllContent()
    {
        const QVector<DocumentPiece> whole = documentPieces(input(), {.appendix = true});
        const QVector<DocumentPiece> cut = withTablesSplit(whole, 2);
        QVERIFY(cut.size() > whole.size());
        QVector<QStringList> rows;
        QVector<QStringList> again;
        for (const auto &[pieces, into] : {std::pair(&whole, &rows), std::pair(&cut, &again)}) {
            for (const DocumentPiece &piece : *pieces) {
                if (const auto *table = std::get_if<DocumentTable>(&piece)) {
                    QVERIFY(pieces == &whole || table->rows.size() <= 2);
                    *into << table->heads << table->rows;
                }
            }
        }
        again.removeAll(QStringList());
        QCOMPARE(again, rows);
    }

    void leavesOldFileIntact()
    {
        QCOMPARE(int(writeFile(QStringLiteral("/proc/none/x"), "y").error().code),
                 int(ErrorCode::FileNotWritable));
    }

    void fileIsOwnerOnly()
    {
        const QString path = m_directory.filePath(QStringLiteral("open.md"));
        QVERIFY(writeFile(path, renderMarkdown(input(), in("en"))));
        QVERIFY(QFile::setPermissions(path, kOwnerOnly | QFile::ReadGroup | QFile::ReadOther));
        QVERIFY(writeFile(path, renderMarkdown(input(), in("en"))));
        QCOMPARE(QFile::permissions(path) & QFile::Permissions(0x0077), QFile::Permissions());
    }

    void overwritesOnlyReports_data()
    {
        QTest::addColumn<QByteArray>("there");
        QTest::addColumn<bool>("isReplaced");
        QTest::newRow("nothing in it") << QByteArray() << true;
        QTest::newRow("a page") << renderHtml(input(), in("ru")) << true;
        QTest::newRow("JSON") << renderJson(input(), in("en")) << true;
        QTest::newRow("Markdown") << renderMarkdown(input(), in("ru")) << true;
        QTest::newRow("a PDF") << renderPdf(input(), in("en")) << true;
        QTest::newRow("unrelated notes") << QByteArray("my notes on Gordian\n") << false;
        QTest::newRow("unrelated page") << QByteArray("<!DOCTYPE html>\n<html>Gordian</html>") << false;
        QTest::newRow("unrelated JSON") << QByteArray("{\"schema\": \"mine\"}") << false;
        QTest::newRow("unrelated PDF") << QByteArray("%PDF-1.4 Gordian") << false;
        QTest::newRow("a program") << QByteArray("\x7f"
                                                 "ELF\0\0",
                                                 6)
                                   << false;
    }

    void overwritesOnlyReports()
    {
        QFETCH(QByteArray, there);
        QFETCH(bool, isReplaced);
        const QString path = m_directory.filePath(QStringLiteral("there"));
        QVERIFY(writeFile(path, there, OverwritePolicy::Anything));
        const auto written = writeFile(path, "new");
        QCOMPARE(written.has_value(), isReplaced);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), isReplaced ? QByteArray("new") : there);
        QVERIFY(isReplaced || written.error().code == ErrorCode::UnrelatedFile);
    }

    void marksIncompleteCase()
    {
        Case unfinished = m_case;
        unfinished.unfinished = true;
        const ReportInput given{unfinished, m_diagnosis, m_knowledge};
        QVERIFY(renderHtml(given, in("en")).contains("incomplete: the case was saved before"));
        QVERIFY(renderMarkdown(given, in("en")).contains("incomplete: the case was saved before"));
        QVERIFY(renderMarkdown(given, in("ru")).contains(QStringLiteral("не завершено").toUtf8()));
        QVERIFY(renderJson(given, in("en")).contains("\"unfinished\": true"));
        QVERIFY(renderDocument(given, in("en"))->toPlainText().contains(QStringLiteral("incomplete:")));
        QVERIFY(unpackCase(packCase(unfinished))->unfinished);
    }

    void everyLimitHasText()
    {
        QStringList seen;
        for (const char *language : {"en", "ru"}) {
            const Phrases phrases(QString::fromLatin1(language));
            for (const char *bound : {"bytes", "unpacked", "files", "records", "nodes", "entries", "levels",
                                      "itself", "seconds", "work"}) {
                const QString words =
                    phrases.error(tooLarge(QStringLiteral("x\n\x1b[2J"), QLatin1String(bound), 4096));
                QVERIFY2(!words.contains(QLatin1Char('%')) && !words.contains(QLatin1Char('\n'))
                             && !words.contains(QChar(0x1b)),
                         qPrintable(words));
                const QString start = phrases.language() == u"en"
                    ? QStringLiteral("Cannot read x␊: ")
                    : QStringLiteral("Не удалось прочитать x␊: ");
                QVERIFY2(words.startsWith(start) && words.size() > start.size() + 15, qPrintable(words));
                QVERIFY2(!seen.contains(words), qPrintable(words));
                seen.append(words);
            }
        }
    }

    void everyLayerHasText()
    {
        const Phrases english(QStringLiteral("en"));
        const Phrases russian(QStringLiteral("ru"));
        for (int layer = 0; layer <= int(ConnectLayer::Internal); ++layer) {
            ConnectFailure failure;
            failure.layer = ConnectLayer(layer);
            failure.hop = {QStringLiteral("lab"), QStringLiteral("cp-1"), 2222};
            const auto words = english.failure(failure);
            QVERIFY(words.title.contains(QLatin1String("cp-1")));
            QVERIFY(!words.advice.isEmpty() && !words.advice.contains(QLatin1Char('%')));
            QVERIFY(russian.failure(failure).title != words.title);
            QVERIFY(russian.failure(failure).advice != words.advice);
        }
    }
};

QTEST_MAIN(TestReport)

} // namespace tst_report

#include "tst_report.moc"
