// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
// Tests Home and saved clusters in the real window against real SSH servers. GORDIAN_SCREENSHOTS names a
// directory for screenshots.

#include "connect/clustertable.h"
#include "connect/connectpage.h"
#include "overview/overview.h"
#include "session/clusters/clustertracker.h"
#include "session/clusters/schedule.h"
#include "shared/messagebar.h"
#include "shared/pill.h"
#include "shared/recent.h"
#include "shell/scheduledchecks.h"
#include "support/webhookserver.h"
#include "ui/shell/machines.h"
#include "ui/shell/uiharness.h"

#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScreen>
#include <QTest>

namespace tst_home {

using namespace gordian;
using namespace gordian::ui;

#define EVENTUALLY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, 90000)

class TestHome : public QObject {
    Q_OBJECT

private slots:
    void init();
    void cleanup();
    void fieldShowsWhatItParsed();
    void pastedLogIsAnalyzedWithoutConnecting();
    void demoCardOffersTheHealthyCluster();
    void savedClusterRecordsEveryDiagnosis();
    void checkAllNeverWaitsForTheUser();
    void stoppedChecksAreNotRecorded();
    void renamesAndRemovesByKeyboard();
    void aScheduledCheckRunsAndReportsOnce();
    void aWebhookGetsTheTestAndEachFindingOnce();
    void aWarningCanBeSilencedWithAReason();
    void corruptFileIsReportedBesideTheOthers();
    void longTextsWrap();
    void layoutChangesLeaveNoStalePixels();
    void openMessageFollowsTheLanguage();
    void recentCaseFollowsTheLanguage();
    void networkTestsStayOffAfterARestart();

private:
    MainWindow &window() const { return *m_harness->window; }
    ClusterStore &store() const { return *m_harness->clusters; }
    ClusterTable *table() const { return m_harness->find<ClusterTable>("clusterTable"); }
    QPlainTextEdit *field() const { return m_harness->find<QPlainTextEdit>("nodeLines"); }
    QString cell(int row, int column) const
    {
        return table()->cellAt(table()->model()->index(row, column)).text;
    }
    qsizetype countCells(ClusterRow::Column column, const QString &text) const
    {
        const QAbstractItemModel *model = table()->model();
        return model->match(model->index(0, column), Qt::DisplayRole, text, -1, Qt::MatchExactly).size();
    }
    bool isShown(const char *name) const { return m_harness->find<QWidget>(name)->isVisible(); }
    void click(const char *name) const { QTest::mouseClick(m_harness->find<QWidget>(name), Qt::LeftButton); }
    void save(const QString &name, const QString &lines) const
    {
        QVERIFY(store().add(name, nodesFromLines(lines).value(), ShellPrivileges::SudoIfPasswordless));
    }
    /// The demo's SSH server, which is saved like any other host when it is typed.
    QString brokenHost() const { return m_harness->transports.startDemo().value().endpoint.display(); }
    void pressInTable(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const;
    void enterName(const QString &name) const;
    void picture(const QString &name) const;

    std::unique_ptr<test::UiHarness> m_harness;
};

void TestHome::init()
{
    m_harness = std::make_unique<test::UiHarness>();
    window().resize(1440, 900);
    window().show();
    QVERIFY(QTest::qWaitForWindowActive(&window()));
}

void TestHome::cleanup()
{
    m_harness.reset();
}

void TestHome::pressInTable(Qt::Key key, Qt::KeyboardModifiers modifiers) const
{
    QTRY_VERIFY(!m_harness->find<QDialog>("clusterDialog"));
    window().activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window()));
    table()->setFocus();
    QTRY_VERIFY(table()->hasFocus());
    QTest::keyClick(table(), key, modifiers);
}

void TestHome::enterName(const QString &name) const
{
    auto *edit = m_harness->find<QLineEdit>("clusterNameField");
    QTRY_VERIFY(edit && edit->hasFocus());
    edit->setText(name);
    QTest::keyClick(edit, Qt::Key_Return);
}

void TestHome::picture(const QString &name) const
{
    const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS");
    if (directory.isEmpty()) {
        return;
    }
    QWidget *shown = QApplication::activeModalWidget() ? QApplication::activeModalWidget() : &window();
    for (const bool isCompact : {true, false}) {
        m_harness->words->setCode(isCompact ? QStringLiteral("ru") : QStringLiteral("en"));
        m_harness->theme->setChoice(isCompact ? ThemeChoice::Dark : ThemeChoice::Light);
        window().resize(isCompact ? QSize(1024, 700) : QSize(1440, 900));
        QTest::qWait(500);
        shown->grab().save(
            QStringLiteral("%1/home-%2-%3.png").arg(directory, name, m_harness->words->code()));
    }
}

void TestHome::fieldShowsWhatItParsed()
{
    QVERIFY(isShown("noClusters") && !isShown("checkAll") && !isShown("saveClusterButton"));
    QTest::keyClicks(field(), QStringLiteral("ssh -J ops@bastion ubuntu@192.0.2.61"));
    QVERIFY(isShown("userChip") && isShown("jumpChip") && !isShown("countChip"));
    QCOMPARE(m_harness->find<Pill>("userChip")->text(), QStringLiteral("User ubuntu"));
    QCOMPARE(m_harness->find<Pill>("jumpChip")->text(), QStringLiteral("Jump host bastion"));
    picture(QStringLiteral("empty"));
    field()->appendPlainText(QStringLiteral("root@192.0.2.62"));
    QVERIFY(!isShown("userChip") && !isShown("jumpChip") && isShown("countChip"));
    click("signInOptions");
    picture(QStringLiteral("options"));
}

void TestHome::pastedLogIsAnalyzedWithoutConnecting()
{
    QApplication::clipboard()->setText(QString::fromUtf8(test::scenarioText() + "127.0.0.1:2\n"));
    QTest::keyClick(field(), Qt::Key_V, Qt::ControlModifier);
    QVERIFY(isShown("analyzeInstead") && !isShown("connectButton") && !isShown("hostError"));
    picture(QStringLiteral("log"));
    QTest::keyClick(field(), Qt::Key_Return);
    QVERIFY(!m_harness->investigation->isCollecting());
    EVENTUALLY(window().page() == Page::Findings);
    QVERIFY(!m_harness->find<QAction>("saveClusterAction")->isEnabled());
}

void TestHome::demoCardOffersTheHealthyCluster()
{
    click("demoCard");
    auto *menu = m_harness->find<QMenu>("demoMenu");
    QTest::keyClick(menu, Qt::Key_Up);
    QTest::keyClick(menu, Qt::Key_Return);
    EVENTUALLY(window().page() == Page::Overview && m_harness->investigation->currentCase().nodes.size() > 1);
    QVERIFY(!m_harness->find<QAction>("saveClusterAction")->isEnabled());
    QVERIFY(Recent::files().isEmpty());

    window().goTo(Page::Fixes);
    EVENTUALLY(std::ranges::contains(window().findChildren<QLabel *>(), QStringLiteral("Nothing to fix"),
                                     &QLabel::text));

    const Investigation &demo = *m_harness->investigation;
    const ClusterCheck check =
        clusterCheckOf({demo.currentCase(), demo.diagnosis(), demo.knowledge()},
                       snapshotOf(demo.currentCase(), demo.diagnosis(), demo.knowledge()), {});
    QCOMPARE(check.health, Health::Healthy);
    Case aged = demo.currentCase();
    for (Artifact &artifact : aged.artifacts) {
        if (artifact.node == aged.nodes.last().node.id) {
            artifact.collectedAt = artifact.collectedAt.addSecs(-3600);
        }
    }
    const ClusterCheck partial =
        clusterCheckOf({aged, demo.diagnosis(), demo.knowledge()}, check.snapshot, {});
    QCOMPARE(partial.health, Health::Unknown);
    SavedCluster expiring;
    expiring.lastKnown.certificateExpiry = check.snapshot.time.addDays(5);
    expiring.addCheck(partial);
    QCOMPARE(expiring.lastKnown.certificateExpiry, check.snapshot.time.addDays(5));

    // A real host replaces the demo, and Connect needs no text once it is listed.
    window().addLines(QStringLiteral("lab@127.0.0.1:2"));
    QCOMPARE(demo.currentCase().nodes.size(), 1);
    click("connectButton");
    QVERIFY(demo.isCollecting());
}

void TestHome::savedClusterRecordsEveryDiagnosis()
{
    const ClusterTracker &tracker = window().findChild<ConnectPage *>()->cluster();
    field()->setPlainText(brokenHost());
    click("connectButton");
    EVENTUALLY(window().page() == Page::Findings && window().isSettled());
    picture(QStringLiteral("unsaved"));
    QVERIFY(isShown("saveClusterButton"));
    click("saveClusterButton");
    enterName(QStringLiteral("not valid"));
    QVERIFY(isShown("clusterDialogError"));
    picture(QStringLiteral("save"));
    enterName(QStringLiteral("lab"));
    QVERIFY(!isShown("saveClusterButton") && !tracker.previousState());
    QTRY_VERIFY(m_harness->find<QWidget>("clusterButton")->accessibleName().contains(u"lab"));
    window().goTo(Page::Connect);
    QCOMPARE(cell(0, ClusterRow::Changes), QStringLiteral("First check"));
    const LocalizedText cause = m_harness->investigation->diagnosis().causes.first().title;
    for (const QString &language : {QStringLiteral("ru"), QStringLiteral("en")}) {
        m_harness->words->setCode(language);
        QTRY_COMPARE(cell(0, ClusterRow::Status), cause.in(language));
    }
    picture(QStringLiteral("saved"));

    const ClusterSnapshot first = store().find(QStringLiteral("lab")).value().lastKnown;
    pressInTable(Qt::Key_Return);
    QCOMPARE(m_harness->investigation->currentCase().title, QStringLiteral("lab"));
    EVENTUALLY(tracker.lastCheck() && window().page() == Page::Findings);
    QVERIFY(tracker.previousState() == first);
    QCOMPARE(tracker.lastCheck()->changeCount, 0);

    // Neither a poll nor a node that was never saved adds to the history.
    for (const QString &added : {QString(), QStringLiteral("lab@127.0.0.1:3")}) {
        m_harness->investigation->addNodes(nodesFromLines(added).value_or(QVector<Node>()));
        m_harness->investigation->collect();
        EVENTUALLY(!m_harness->investigation->isCollecting() && window().isSettled());
        QCOMPARE(store().find(QStringLiteral("lab")).value().history.size(), 2);
    }

    // Another host is another case.
    window().goTo(Page::Connect);
    field()->setPlainText(QStringLiteral("lab@127.0.0.1:2"));
    click("connectButton");
    EVENTUALLY(!m_harness->investigation->isCollecting() && window().isSettled());
    QCOMPARE(m_harness->investigation->currentCase().nodes.size(), 1);
    window().goTo(Page::Connect);
    pressInTable(Qt::Key_H, Qt::ControlModifier);
    QCOMPARE(m_harness->find<QListWidget>("clusterHistory")->count(), 2);
    picture(QStringLiteral("history"));
}

void TestHome::checkAllNeverWaitsForTheUser()
{
    SshServer::Account account;
    account.password = "right";
    test::Machines known;
    test::Machines unknown;
    QVERIFY(known.start(3, account) && unknown.start(2, account));
    QVERIFY(writeFile(m_harness->knownHosts, known.knownHosts()));
    save(QStringLiteral("ci"), known.lines());
    save(QStringLiteral("edge"), unknown.lines());
    save(QStringLiteral("lab"), QStringLiteral("lab@127.0.0.1:2"));
    save(QStringLiteral("prod"), brokenHost());
    click("checkAll");
    QCOMPARE(countCells(ClusterRow::LastCheck, QStringLiteral("Checking…")), ClusterChecker::kMaxRunning);
    EVENTUALLY(!m_harness->checker->isBusy());
    picture(QStringLiteral("checked"));

    QCOMPARE(cell(0, ClusterRow::Name), QStringLiteral("prod"));
    QCOMPARE(cell(1, ClusterRow::Status), QStringLiteral("Login required"));
    QCOMPARE(cell(2, ClusterRow::Status), QStringLiteral("Login required"));
    QCOMPARE(cell(3, ClusterRow::Status), QStringLiteral("Unreachable"));
    QCOMPARE(m_harness->find<QLabel>("clusterTally")->text(),
             QStringLiteral("1 failing · 1 unreachable · 2 not checked"));
    QCOMPARE(QFileInfo(m_harness->knownHosts).size(), known.knownHosts().size());
    QVERIFY(m_harness->investigation->currentCase().nodes.isEmpty());

    const QWidget *buttons = table()->indexWidget(table()->model()->index(1, ClusterRow::Action));
    QTest::mouseClick(buttons->findChild<QPushButton *>(), Qt::LeftButton);
    EVENTUALLY(isShown("secret"));
    picture(QStringLiteral("login"));
}

void TestHome::stoppedChecksAreNotRecorded()
{
    const QString host = brokenHost();
    for (const QString &name : {QStringLiteral("a"), QStringLiteral("b"), QStringLiteral("c")}) {
        save(name, host);
    }
    click("checkAll");
    QVERIFY(m_harness->checker->isBusy());
    click("checkAll");
    EVENTUALLY(!m_harness->checker->isBusy());
    QCOMPARE(countCells(ClusterRow::Status, QStringLiteral("Not checked yet")), 3);
}

void TestHome::renamesAndRemovesByKeyboard()
{
    save(QStringLiteral("lab"), QStringLiteral("lab@127.0.0.1:2"));
    pressInTable(Qt::Key_F2);
    enterName(QStringLiteral("staging"));
    QCOMPARE(cell(0, ClusterRow::Name), QStringLiteral("staging"));
    pressInTable(Qt::Key_Delete);
    QTRY_VERIFY(m_harness->find<QDialog>("clusterDialog")->isAncestorOf(QApplication::focusWidget()));
    QTest::keyClick(m_harness->find<QDialog>("clusterDialog")->focusWidget(), Qt::Key_Return);
    QCOMPARE(table()->model()->rowCount(), 1);
    pressInTable(Qt::Key_Delete);
    click("confirmCluster");
    QVERIFY(store().list().clusters.isEmpty() && isShown("noClusters"));
}

void TestHome::aScheduledCheckRunsAndReportsOnce()
{
    ScheduledChecks checks(*m_harness->checker, *m_harness->words, window().messages());
    save(QStringLiteral("lab"), QStringLiteral("lab@127.0.0.1:2"));
    pressInTable(Qt::Key_J, Qt::ControlModifier);
    m_harness->find<QComboBox>("clusterSchedule")->setCurrentText(QStringLiteral("Every hour"));
    picture(QStringLiteral("schedule"));
    click("confirmCluster");
    EVENTUALLY(window().messages().isVisible());
    QVERIFY2(window().messages().text().startsWith(u"lab: "), qPrintable(window().messages().text()));
    const SavedCluster checked = store().list().clusters.first();
    QCOMPARE(checked.history.size(), 1);
    QVERIFY(newFindings(checked, Channel::Desktop, QDateTime::currentDateTimeUtc()).isEmpty());
}

void TestHome::aWebhookGetsTheTestAndEachFindingOnce()
{
    test::WebhookServer server;
    QVERIFY(server.start({500, 200, 200}));
    ScheduledChecks checks(*m_harness->checker, *m_harness->words, window().messages());
    save(QStringLiteral("lab"), QStringLiteral("lab@127.0.0.1:2"));
    pressInTable(Qt::Key_J, Qt::ControlModifier);
    m_harness->find<QComboBox>("clusterSchedule")->setCurrentText(QStringLiteral("Every hour"));
    m_harness->find<QComboBox>("scheduleLevel")->setCurrentIndex(1);
    m_harness->find<QComboBox>("scheduleChannel")->setCurrentIndex(1);
    click("confirmCluster");
    QVERIFY(m_harness->find<QLabel>("clusterDialogError")->text().contains(u"https://"));
    m_harness->find<QLineEdit>("scheduleWebhook")->setText(server.url());
    for (const char16_t *result : {u"HTTP 500", u"accepted"}) {
        click("scheduleTest");
        EVENTUALLY(m_harness->find<QLabel>("scheduleTestResult")->text().contains(QStringView(result)));
    }
    picture(QStringLiteral("webhook"));
    click("confirmCluster");
    EVENTUALLY(store().list().clusters.first().schedule.notified.join(u' ').contains(u"webhook outage"));
    checks.startDueChecks();
    QTest::qWait(500);
    QCOMPARE(server.messageCount(), 3);
    const SavedCluster saved = store().list().clusters.first();
    QVERIFY(saved.schedule.reportsOnlyOutages);
    QVERIFY(
        !QFile::permissions(store().webhookFile(saved.id)).testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
    QVERIFY(store().remove(saved.id) && !QFile::exists(store().webhookFile(saved.id)));
}

void TestHome::aWarningCanBeSilencedWithAReason()
{
    save(QStringLiteral("lab"), QStringLiteral("lab@127.0.0.1:2"));
    QVERIFY(store().update(store().list().clusters.first().id, [](SavedCluster &cluster) {
        const LocalizedText text{{{QStringLiteral("en"), QStringLiteral("The disk is 85% full")}}, {}};
        ClusterCheck &check = cluster.history.emplace_back();
        check.snapshot.time = QDateTime::currentDateTimeUtc();
        check.findings = {{QStringLiteral("down@w1"), text, true}, {QStringLiteral("disk@w1"), text, false}};
    }));
    pressInTable(Qt::Key_J, Qt::ControlModifier | Qt::ShiftModifier);
    QVERIFY(!m_harness->find<QWidget>("confirmCluster")->isEnabled());
    m_harness->find<QLineEdit>("silenceReason")->setText(QStringLiteral("disks ordered"));
    picture(QStringLiteral("silence"));
    click("confirmCluster");
    const auto reported = [&](int days) {
        return newFindings(store().list().clusters.first(), Channel::Desktop,
                           QDateTime::currentDateTimeUtc().addDays(days))
            .size();
    };
    QCOMPARE(reported(0), 1);
    QCOMPARE(reported(2), 2);
    QVERIFY(store().update(store().list().clusters.first().id,
                           [](SavedCluster &cluster) { cluster.schedule.reportsOnlyOutages = true; }));
    QCOMPARE(reported(2), 1);
}

void TestHome::corruptFileIsReportedBesideTheOthers()
{
    save(QStringLiteral("a"), QStringLiteral("lab@127.0.0.1:2"));
    QVERIFY(writeFile(m_harness->directory.filePath(QStringLiteral("clusters/broken.json")), "{"));
    save(QStringLiteral("b"), QStringLiteral("lab@127.0.0.1:2"));
    QVERIFY(isShown("unreadableClusters"));
    QVERIFY(m_harness->find<QLabel>("unreadableClusters")->text().contains(u"broken.json is corrupted"));
    QCOMPARE(table()->model()->rowCount(), 2);
}

void TestHome::longTextsWrap()
{
    ClusterTable sample;
    sample.resize(920, 100);
    sample.show();
    const ClusterCell brief{QStringLiteral("a"), QStringLiteral("b")};
    QVector<ClusterRow> rows(4, {{}, QVector<ClusterCell>(ClusterRow::ColumnCount, brief)});
    rows[1].cells[ClusterRow::Status] = {QStringLiteral("long cause ").repeated(20), {}, Health::Failed};
    rows[2].cells[ClusterRow::Changes].detail = QStringLiteral("long detail ").repeated(10);
    rows[3].cells[ClusterRow::Certificate].detail = QString(100, u'x');
    sample.setRows(rows);
    for (int row = 1; row < rows.size(); ++row) {
        QVERIFY(sample.rowHeight(row) > sample.rowHeight(0));
    }
    QTRY_VERIFY(
        sample.viewport()->rect().contains(sample.visualRect(sample.model()->index(3, ClusterRow::Action))));
    const int narrow = sample.rowHeight(1);
    sample.resize(1900, 100);
    QTRY_VERIFY(sample.rowHeight(1) < narrow);
    const int nameWidth = sample.columnWidth(ClusterRow::Name);
    rows[0].cells[ClusterRow::Name].text = QString(60, u'x');
    sample.setRows(rows);
    QVERIFY(sample.columnWidth(ClusterRow::Name) > nameWidth);
}

// QWidget::grab() paints everything again, so only the screen shows what a partial repaint left behind.
void TestHome::layoutChangesLeaveNoStalePixels()
{
    const auto shown = [&] {
        QTest::qWait(200);
        const int aboveCursor = field()->mapTo(&window(), QPoint()).y() - 20;
        return window().screen()->grabWindow(window().winId(), 0, 0, window().width(), aboveCursor).toImage();
    };
    QVERIFY(!shown().isNull());
    for (QWidget *child : {m_harness->find<QWidget>("searchButton"), static_cast<QWidget *>(field())}) {
        for (QWidget *parent = child; parent != &window(); parent = parent->parentWidget()) {
            if (QLayout *layout = parent->layout()) {
                layout->setContentsMargins(layout->contentsMargins() + QMargins(10, 0, 0, 0));
                const QImage partial = shown();
                window().update();
                QVERIFY2(partial == shown(), parent->metaObject()->className());
            }
        }
    }
}

void TestHome::openMessageFollowsTheLanguage()
{
    window().openFiles({m_harness->directory.filePath(QStringLiteral("missing.gordian"))});
    EVENTUALLY(window().messages().text().contains(u"does not exist"));
    m_harness->words->setCode(QStringLiteral("ru"));
    QTRY_VERIFY(!window().messages().text().contains(u"does not exist"));
    QVERIFY(window().messages().isVisible() && window().messages().text().contains(u"missing.gordian"));
}

void TestHome::recentCaseFollowsTheLanguage()
{
    QApplication::clipboard()->setText(QString::fromUtf8(test::scenarioText()));
    QTest::keyClick(field(), Qt::Key_V, Qt::ControlModifier);
    QTest::keyClick(field(), Qt::Key_Return);
    EVENTUALLY(!m_harness->investigation->filePath().isEmpty() && !m_harness->investigation->isBusy());
    const QString path = m_harness->investigation->filePath();
    QVERIFY(m_harness->investigation->startNew({}));
    for (const QString &code : {QStringLiteral("ru"), QStringLiteral("en")}) {
        m_harness->words->setCode(code);
        QVERIFY(Recent::titleOf(path).verdict.contains(code == u"ru" ? QStringLiteral("Сеть подов")
                                                                     : QStringLiteral("Pod network")));
    }
}

void TestHome::networkTestsStayOffAfterARestart()
{
    QVERIFY(m_harness->find<ConnectPage>("connectPage")->options().networkTests);
    click("signInOptions");
    QTest::keyClick(m_harness->find<QWidget>("networkTests"), Qt::Key_Space);
    const test::UiHarness restarted{QDir(m_harness->directory.path())};
    QVERIFY(!restarted.find<QAbstractButton>("networkTests")->isChecked());
    QVERIFY(!restarted.find<ConnectPage>("connectPage")->options().networkTests);
}

QTEST_MAIN(TestHome)

} // namespace tst_home

#include "tst_home.moc"
