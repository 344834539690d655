// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// End-to-end window tests: real clicks and keys, real plugins, the demo node over real SSH, and state that
// persists across restarts.

#include "connect/connectpage.h"
#include "session/sessionlog.h"
#include "shared/labels.h"
#include "shared/messagebar.h"
#include "shared/noderows.h"
#include "ui/shell/uiharness.h"

#include "casefile/casestore.h"
#include "import/pastedtext.h"

#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QFileDialog>
#include <QLineEdit>
#include <QListView>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPointer>
#include <QProcess>
#include <QProgressBar>
#include <QPushButton>
#include <QScreen>
#include <QSignalSpy>
#include <QTest>
#include <QTextBrowser>
#include <QTreeWidget>

#include <algorithm>

namespace tst_window {

using namespace gordian;
using namespace gordian::ui;
using gordian::test::UiHarness;

class TestWindow : public QObject {
    Q_OBJECT

private slots:
    void shortcutsReachEveryPage();
    void typedMachinesBecomeRows();
    void nodeRowShowsRouteError();
    void reportsInvalidInput();
    void pastedTextIsReadAndReported();
    void demoRunsThroughToReport();
    void offlineScriptCoversUnreachableNode();
    void restoresWindowState();
    void languageSwitchesWhileOpen();
    void everyControlHasAnAccessibleName_data();
    void everyControlHasAnAccessibleName();
    void aDroppedInventoryAddsMachines();
    void theLogIsSavedFromAbout();
};

void TestWindow::shortcutsReachEveryPage()
{
    UiHarness harness;
    harness.window->show();
    QVERIFY(QTest::qWaitForWindowExposed(harness.window.get()));
    for (int page = kStepCount - 1; page >= 0; --page) {
        QTest::keyClick(harness.window.get(), Qt::Key(Qt::Key_1 + page), Qt::ControlModifier);
        QCOMPARE(harness.window->page(), Page(page));
    }
    QTest::mouseClick(harness.find<QAbstractButton>("step-report"), Qt::LeftButton);
    QCOMPARE(harness.window->page(), Page::Report);
}

void TestWindow::typedMachinesBecomeRows()
{
    UiHarness harness;
    harness.window->show();
    auto *lines = harness.find<QPlainTextEdit>("nodeLines");
    QTest::keyClicks(lines, QStringLiteral("root@127.0.0.1:2"));
    QTest::keyClick(lines, Qt::Key_Return, Qt::ShiftModifier);
    QTest::keyClicks(lines, QStringLiteral("ops@127.0.0.2"));
    QTest::keyClick(lines, Qt::Key_Return, Qt::ControlModifier);
    QCOMPARE(harness.investigation->currentCase().nodes.size(), 2);
    QTRY_COMPARE(harness.find<QListView>("clusterNodes")->model()->rowCount(), 2);
    QVERIFY(harness.find<QPushButton>("connectNow")->isVisible());
}

void TestWindow::nodeRowShowsRouteError()
{
    UiHarness harness;
    Node node;
    node.name = node.endpoint.host = QStringLiteral("vaulted");
    node.blockedBy = QStringLiteral("template in ansible_host: {{ vault_ip }}");
    harness.investigation->addNodes({node});
    QCOMPARE(ui::nodeRows(*harness.investigation, *harness.words).first().state, QStringLiteral("skipped"));
}

void TestWindow::reportsInvalidInput()
{
    UiHarness harness;
    harness.window->show();
    QTest::keyClicks(harness.find<QPlainTextEdit>("nodeLines"), QStringLiteral("root@cp-1:99999"));
    QTest::mouseClick(harness.find<QPushButton>("connectButton"), Qt::LeftButton);
    QVERIFY(harness.find<QLabel>("hostError")->isVisible());
    QVERIFY(harness.find<QLabel>("hostError")->text().contains(u"cp-1:99999"));
    QVERIFY(!harness.window->messages().isVisible());
    QVERIFY(harness.investigation->currentCase().nodes.isEmpty());
}

void TestWindow::pastedTextIsReadAndReported()
{
    UiHarness harness;
    harness.window->show();
    QTest::mouseClick(harness.find<QAbstractButton>("pasteCard"), Qt::LeftButton);
    auto *text = harness.find<QPlainTextEdit>("pastedText");
    QVERIFY(text->isVisible());
    text->setPlainText(QString::fromUtf8(test::scenarioText()));
    QTest::mouseClick(harness.find<QPushButton>("readPasted"), Qt::LeftButton);
    QTRY_COMPARE_WITH_TIMEOUT(harness.window->page(), Page::Findings, 20000);
    QTRY_VERIFY_WITH_TIMEOUT(!harness.investigation->diagnosis().findings.isEmpty(), 20000);
    harness.window->goTo(Page::Report);
    QTRY_VERIFY_WITH_TIMEOUT(!harness.find<QTextBrowser>("reportPreview")->toPlainText().isEmpty(), 20000);
}

void TestWindow::demoRunsThroughToReport()
{
    UiHarness harness;
    harness.window->show();
    QVERIFY(harness.diagnoseDemo());
    QCOMPARE(harness.window->page(), Page::Findings);
    QVERIFY(harness.window->windowTitle().contains(QStringLiteral("saved")));
    QTRY_VERIFY_WITH_TIMEOUT(!harness.investigation->diagnosis().causes.isEmpty(), 20000);
    harness.window->goTo(Page::Collect);
    QTest::mouseClick(harness.find<QPushButton>("showFindings"), Qt::LeftButton);
    QCOMPARE(harness.window->page(), Page::Findings);
    harness.window->goTo(Page::Fixes);
    QVERIFY(harness.find<QPushButton>("copyCommand"));
    harness.window->goTo(Page::Report);
    QTRY_VERIFY_WITH_TIMEOUT(!harness.find<QTextBrowser>("reportPreview")->toPlainText().isEmpty(), 20000);
    auto *copy = harness.find<QPushButton>("copyMarkdown");
    const QPoint copyAt = copy->mapTo(harness.window.get(), QPoint());
    QTest::mouseClick(harness.find<QPushButton>("exportHtml"), Qt::LeftButton);
    auto *dialog = harness.window->findChild<QFileDialog *>();
    QVERIFY(dialog);
    QVERIFY(dialog->selectedFiles().value(0).endsWith(QLatin1String("-containerd-systemdcgroup-false.html")));
    const QString path = harness.directory.filePath(QStringLiteral("report.html"));
    emit dialog->fileSelected(path);
    dialog->close();
    QVERIFY(harness.find<QProgressBar>("exportBusy")->isVisible());
    QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(path), 20000);
    QTRY_VERIFY(!harness.find<QProgressBar>("exportBusy")->isVisible());
    QVERIFY(harness.find<QPushButton>("openReport")->isVisible());
    QCOMPARE(CaseStore::read(path).has_value(), false);
    QCOMPARE(harness.find<ElidedLabel>("exportPlace")->text(), path);
    QVERIFY(!harness.window->messages().text().contains(path));
    QCOMPARE(copy->mapTo(harness.window.get(), QPoint()), copyAt);
    QTest::mouseClick(harness.find<QCheckBox>("anonymize"), Qt::LeftButton, {}, {8, 8});
    QTest::mouseClick(copy, Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(QGuiApplication::clipboard()->text().contains(QLatin1String("on host-1")),
                             20000);
}

void TestWindow::offlineScriptCoversUnreachableNode()
{
    UiHarness harness;
    harness.window->show();
    QTest::mouseClick(harness.find<QAbstractButton>("signInOptions"), Qt::LeftButton);
    QTRY_VERIFY(!harness.find<QAbstractButton>("saveScript")->visibleRegion().isEmpty());
    QTest::qWait(50); // for the layout of the opened panel
    QTest::mouseClick(harness.find<QAbstractButton>("saveScript"), Qt::LeftButton);
    auto *dialog = harness.window->findChild<QFileDialog *>();
    QVERIFY(dialog);
    const QString script = harness.directory.filePath(QStringLiteral("collect.sh"));
    emit dialog->fileSelected(script);
    dialog->close();
    QTRY_VERIFY_WITH_TIMEOUT(harness.window->messages().text().contains(script), 20000);
    const QString printed = harness.directory.filePath(QStringLiteral("node.txt"));
    QProcess shell;
    shell.setStandardOutputFile(printed);
    shell.start(QStringLiteral("sh"), {script});
    QVERIFY(shell.waitForFinished(120000));
    harness.window->openFiles({printed});
    QTRY_VERIFY2_WITH_TIMEOUT(!harness.investigation->currentCase().artifacts.isEmpty(),
                              qPrintable(harness.window->messages().text()), 20000);
    const Case &opened = harness.investigation->currentCase();
    QCOMPARE(opened.nodes.size(), 1);
    QVERIFY(opened.artifact(opened.nodes.first().node.id, QStringLiteral("host.disks"))->answered());
}

void TestWindow::restoresWindowState()
{
    QTemporaryDir home;
    QSize size;
    {
        UiHarness harness{QDir(home.path())};
        harness.window->show();
        QVERIFY(QTest::qWaitForWindowExposed(harness.window.get()));
        harness.window->resize(1111, 707);
        QAction *russian = nullptr;
        QAction *dark = nullptr;
        const auto actions = harness.window->findChildren<QAction *>();
        for (QAction *action : actions) {
            russian = action->text() == QStringLiteral("&Русский") ? action : russian;
            dark = action->text() == QStringLiteral("&Dark") ? action : dark;
        }
        QVERIFY(russian && dark);
        dark->trigger();
        russian->trigger();
        size = harness.window->size();
        harness.window->close();
    }
    UiHarness harness{QDir(home.path())};
    harness.window->show();
    QVERIFY(QTest::qWaitForWindowExposed(harness.window.get()));
    // Later versions of Qt keep a restored window within the screen, and the offscreen one is small.
    const QSize screen = harness.window->screen()->availableSize();
    const QSize within = size.boundedTo(screen.expandedTo(harness.window->minimumSize()));
    QVERIFY2(harness.window->size() == size || harness.window->size() == within,
             qPrintable(QStringLiteral("%1 wide").arg(harness.window->width())));
    QCOMPARE(harness.words->code(), QStringLiteral("ru"));
    QCOMPARE(harness.theme->choice(), ThemeChoice::Dark);
    QCOMPARE(harness.find<QAbstractButton>("step-connect")->text(), QStringLiteral("Подключение"));
}

void TestWindow::languageSwitchesWhileOpen()
{
    UiHarness harness;
    harness.window->show();
    auto *connectButton = harness.find<QAbstractButton>("step-connect");
    QCOMPARE(connectButton->text(), QStringLiteral("Connect"));
    harness.words->setCode(QStringLiteral("ru"));
    QTRY_COMPARE(connectButton->text(), QStringLiteral("Подключение"));
    harness.words->setCode(QStringLiteral("en"));
    QTRY_COMPARE(connectButton->text(), QStringLiteral("Connect"));
}

void TestWindow::everyControlHasAnAccessibleName_data()
{
    QTest::addColumn<bool>("full");
    QTest::newRow("an empty window") << false;
    QTest::newRow("a window with a case") << true;
}

void TestWindow::everyControlHasAnAccessibleName()
{
    QFETCH(bool, full);
    UiHarness harness;
    if (full) {
        harness.investigation->resume(
            caseFromText({test::scenarioText()}, harness.investigation->knowledge().probes()));
        QTRY_VERIFY_WITH_TIMEOUT(!harness.investigation->diagnosis().findings.isEmpty(), 20000);
    }
    harness.window->show();
    QStringList nameless;
    QVector<QPointer<QWidget>> widgets;
    for (int page = 0; page < kPageCount; ++page) {
        harness.window->goTo(Page(page));
        QTRY_VERIFY_WITH_TIMEOUT(harness.window->isSettled(), 20000);
        std::ranges::copy_if(harness.window->findChildren<QWidget *>(), std::back_inserter(widgets),
                             &QWidget::isVisible);
    }
    widgets.removeIf([](const QPointer<QWidget> &widget) { return widget.isNull(); });
    for (const QWidget *widget : std::as_const(widgets)) {
        // A combo box popup is internal to Qt and exposed through the combo box.
        const bool internal =
            widget->objectName().startsWith(QLatin1String("qt_")) || widget->inherits("QComboBoxListView");
        if (internal || widget->focusPolicy() == Qt::NoFocus || widget->focusProxy()
            || qobject_cast<const QAbstractScrollArea *>(widget->parentWidget())
            || qobject_cast<const QComboBox *>(widget->parentWidget()) || widget->inherits("QLabel")) {
            continue;
        }
        if (widget->accessibleName().isEmpty()) {
            const QWidget *parent = widget->parentWidget();
            nameless.append(
                QStringLiteral("%1 '%2' in %3")
                    .arg(QLatin1String(widget->metaObject()->className()), widget->objectName(),
                         parent ? QLatin1String(parent->metaObject()->className()) : QLatin1String()));
        }
    }
    QVERIFY2(nameless.isEmpty(), qPrintable(nameless.join(QStringLiteral("; "))));
}

void TestWindow::aDroppedInventoryAddsMachines()
{
    UiHarness harness;
    QFile file(harness.directory.filePath(QStringLiteral("hosts.ini")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(
        "[masters]\ncp-1 ansible_host=127.0.0.1 ansible_user=root\n[workers]\nw-1 ansible_host=127.0.0.2\n");
    file.close();
    harness.window->show();
    harness.window->openFiles({file.fileName()});
    QTRY_COMPARE(harness.investigation->currentCase().nodes.size(), 2);
    QCOMPARE(harness.window->page(), Page::Connect);
}

void TestWindow::theLogIsSavedFromAbout()
{
    const SessionLog log;
    UiHarness harness;
    harness.window->setSessionLog(log);
    harness.window->show();
    const auto actions = harness.window->findChildren<QAction *>();
    const auto about = std::find_if(actions.cbegin(), actions.cend(), [](const QAction *action) {
        return action->text() == QLatin1String("&About Gordian");
    });
    QVERIFY(about != actions.cend());
    (*about)->trigger();
    QVERIFY(!harness.find<QTreeWidget>("libraries")
                 ->findItems(QStringLiteral("libssh"), Qt::MatchExactly)
                 .isEmpty());
    QTest::mouseClick(harness.find<QPushButton>("saveLog"), Qt::LeftButton);
    auto *dialog = harness.window->findChild<QFileDialog *>();
    QVERIFY(dialog);
    const QString path = harness.directory.filePath(QStringLiteral("it.log"));
    emit dialog->fileSelected(path);
    dialog->close();
    QTRY_VERIFY_WITH_TIMEOUT(harness.window->messages().text().contains(path), 20000);
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    QVERIFY(file.readAll().startsWith("# Gordian log"));
}

QTEST_MAIN(TestWindow)

} // namespace tst_window

#include "tst_window.moc"
