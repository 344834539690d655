// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "evidence/evidenceeditor.h"
#include "evidence/evidenceview.h"
#include "logs/logspage.h"
#include "logs/sourcetree.h"
#include "ui/pageharness.h"

#include <QAbstractItemModelTester>
#include <QLabel>
#include <QLineEdit>
#include <QTableView>
#include <QTextBlock>

namespace tst_logs {

using namespace gordian;
using namespace gordian::ui;

class TestLogs : public QObject {
    Q_OBJECT

    test::PageHarness m_harness;
    std::unique_ptr<LogsPage> m_page;

    template <typename T = QWidget> T *find(const char *name) const
    {
        return m_page->findChild<T *>(QLatin1String(name));
    }
    QString currentLine() const { return m_page->evidence()->editor()->textCursor().block().text(); }
    SourceRef location() const { return m_page->evidence()->request().source; }
    bool settle() const
    {
        return QTest::qWaitFor([this] { return m_page->isSettled(); }, 30'000);
    }
    QString search(const char *text) const
    {
        m_page->search(QString::fromUtf8(text));
        return settle() ? find("logResults")->accessibleName() : QString();
    }
    /// The demo and a second node with this kubelet log.
    bool openWithLog(const QByteArray &output, const QByteArray &errors = {})
    {
        Case twins = m_harness.demoWithTwin(QStringLiteral("twin"));
        Artifact log = *twins.artifact(QStringLiteral("twin"), QStringLiteral("kubelet.journal"));
        log.output = output;
        log.errors = errors;
        log.sections.clear();
        twins.put(log);
        return m_harness.open(twins) && settle();
    }

private slots:
    void initTestCase() { QVERIFY(m_harness.collectDemo()); }

    void init()
    {
        m_page = std::make_unique<LogsPage>(*m_harness.investigation, m_harness.language);
        m_harness.language.setCode(QStringLiteral("en"));
        QVERIFY(m_harness.open(m_harness.demo));
        m_page->resize(968, 620);
        m_page->show();
        QVERIFY(QTest::qWaitForWindowActive(m_page.get()));
    }

    void treeHoldsEveryCollectedByte()
    {
        qint64 bytes = 0;
        for (const Artifact &artifact : std::as_const(m_harness.demo.artifacts)) {
            bytes += artifact.output.size() + artifact.errors.size();
        }
        auto *model = m_page->findChild<SourceModel *>();
        const QAbstractItemModelTester tester(model);
        QCOMPARE(model->item({}).bytes, bytes);
    }

    void opensOnTheLogThatSupportsTheCause()
    {
        QCOMPARE(location().probe, QStringLiteral("etcd.log"));
        QVERIFY(currentLine().contains(u"received signal"));
        QCOMPARE(find<SourceTree>("logSources")->currentIndex().parent().data().toString(),
                 QStringLiteral("etcd"));
    }

    void matchesLines_data()
    {
        QTest::addColumn<QByteArray>("output");
        QTest::addColumn<QString>("query");
        QTest::addColumn<QVector<int>>("lines");
        QTest::newRow("once per line") << QByteArray("a a\nb\nA") << "a" << QList{1, 3};
        QTest::newRow("literal") << QByteArray("abc\na.c(\n") << "a.c(" << QList{2};
        QTest::newRow("Cyrillic case") << QByteArray("\nОШИБКА\n") << "ошибка" << QList{2};
        QTest::newRow("after invalid bytes") << QByteArray("\xff\0\xc3 x", 5) << "x" << QList{1};
    }
    void matchesLines()
    {
        QFETCH(QByteArray, output);
        QFETCH(QString, query);
        LogSource source;
        source.output = output;
        source.section.length = output.size();
        const SourceMatches matches = searchLogs({source}, query).result();
        QVector<int> lines;
        for (const LogMatch &match : matches.listed) {
            lines << match.line;
            QCOMPARE(excerptOf(source, match).match.toLower(), query);
        }
        QTEST(lines, "lines");
    }

    void everyResultOpensItsLine()
    {
        QVERIFY(m_harness.open(m_harness.demoWithTwin(QStringLiteral("twin"))) && settle());
        const int count = search("systemdcgroup").section(u' ', 0, 0).toInt();
        QVERIFY(count >= 6);
        QSet<QString> visited;
        for (int step = 0; step < count; ++step) {
            QVERIFY2(currentLine().contains(u"SystemdCgroup", Qt::CaseInsensitive),
                     qPrintable(currentLine()));
            visited << location().node + location().probe + QString::number(location().firstLine);
            QTest::keyClick(find("logSearch"), Qt::Key_Return);
        }
        QCOMPARE(visited.size(), count);
        QVERIFY(!find("logResultsNote")->isVisible());
    }

    void showsMatchesInPrefixesAndStderr()
    {
        QVERIFY(openWithLog("E0316 01:48:44.1 1 needle.go:1] failed\n", "first\nneedle \x1b[31m\n"));
        QCOMPARE(search("needle"), QStringLiteral("2 matching lines"));
        QVERIFY(currentLine().contains(u"needle.go"));
        QTest::keyClick(m_page->evidence()->editor(), Qt::Key_F3);
        QCOMPARE(currentLine(), QStringLiteral("needle ␛[31m"));
        QCOMPARE(find<QTableView>("logMatches")->currentIndex().data().toString(), currentLine());
    }

    void truncatedResultsSaySo()
    {
        QVERIFY(openWithLog(QByteArray("needle\n").repeated(900)));
        QCOMPARE(search("needle"), QStringLiteral("900 matching lines"));
        QCOMPARE(find<QTableView>("logMatches")->model()->rowCount(), kMaxMatchesPerSource);
        QVERIFY(find("logResultsNote")->isVisible());
        QVERIFY(find<QLabel>("logResultsNote")->text().contains(u"last 200"));
        QCOMPARE(location().firstLine, 701);
    }

    void canceledSearchShowsNothing()
    {
        const SourceRef before = location();
        m_page->search(QStringLiteral("e"));
        QCOMPARE(search("no such text"), QStringLiteral("No matches"));
        m_page->search(QStringLiteral("e"));
        QTest::keyClick(find("logSearch"), Qt::Key_Escape);
        QThreadPool::globalInstance()->waitForDone();
        QCoreApplication::processEvents();
        QVERIFY(!find("logResults")->isVisible());
        QCOMPARE(location(), before);
    }

    void requestsWaitUntilThePageIsShown()
    {
        const SourceRef proof = m_harness.investigation->diagnosis().causes.first().proof.first().source;
        search("refused");
        m_page->hide();
        m_page->showSource(proof);
        QVERIFY(location() != proof);
        m_page->show();
        QVERIFY(!find("logResults")->isVisible());
        m_harness.language.setCode(QStringLiteral("ru"));
        QCOMPARE(currentLine(), QStringLiteral("cgroupDriver: systemd"));
        QCOMPARE(find<SourceTree>("logSources")->currentIndex().data().toString(), proof.section);
    }

    void newCaseDropsTheSearchAndTheText()
    {
        m_page->search(QStringLiteral("e"));
        QVERIFY(m_harness.open(newCase({})) && settle());
        QVERIFY(!find("logSources")->isVisible());
        QVERIFY(m_page->evidence()->request().artifact.output.isEmpty());
    }
};

QTEST_MAIN(TestLogs)

} // namespace tst_logs

#include "tst_logs.moc"
