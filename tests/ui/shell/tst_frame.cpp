// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests the main window frame with real clicks and keys: opening and typing input, messages, titles, the
// wizard, Collect, menus and shortcuts. GORDIAN_SCREENSHOTS names a directory for screenshots.

#include "casefile/casestore.h"
#include "demo/recordeddemos.h"
#include "findings/findingspage.h"
#include "import/pastedtext.h"
#include "progress/collectmodel.h"
#include "shared/labels.h"
#include "shared/messagebar.h"
#include "shared/nodedelegate.h"
#include "shared/nodemodel.h"
#include "shared/recent.h"
#include "shell/frame/framebuttons.h"
#include "shell/windowactions.h"
#include "ui/menuclick.h"
#include "ui/shell/layoutchecks.h"
#include "ui/shell/machines.h"
#include "ui/shell/uiharness.h"

#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QDialog>
#include <QFileDialog>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTableView>
#include <QTest>
#include <QThreadPool>

namespace tst_frame {

using namespace gordian;
using namespace gordian::ui;
using gordian::test::Machines;
using gordian::test::UiHarness;

#define SOON(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, 60000)
#define SAYS(text, part) QVERIFY2((text).contains(QStringLiteral(part)), qPrintable(text))

namespace {

const QByteArray kRecipe = "Grandma's apple pie\nPeel six apples and slice them thin\nBake for an hour\n";
const auto kUnreachableTarget = QStringLiteral("lab@127.0.0.1:2");

/// Text of all its labels.
QString textShownIn(const QWidget *area)
{
    QStringList texts;
    for (const QLabel *label : area->findChildren<QLabel *>()) {
        texts << (label->isVisible() ? label->text() : QString());
    }
    return texts.join(u'\n');
}

/// cp1, logged in to as lab, which reports node w1. Both are reached through a local port.
Case caseWithDiscoveredNode()
{
    Case reportedInfo = newCase({});
    NodeRecord record;
    record.node.id = record.node.name = QStringLiteral("cp1");
    record.node.endpoint = {QStringLiteral("lab"), QStringLiteral("192.0.2.1"), 2222};
    record.node.jumps = {parseEndpoint(kUnreachableTarget)};
    record.node.identityFile = QStringLiteral("/keys/lab");
    record.state = ConnectState::Closed;
    record.account = QStringLiteral("root");
    record.privilege = Privilege::Sudo;
    reportedInfo.nodes = {record};
    Artifact manifest;
    manifest.node = record.node.id;
    manifest.probe = QStringLiteral("etcd.manifest");
    manifest.state = ArtifactState::Collected;
    manifest.output = "    - --initial-cluster=cp1=https://192.0.2.1:2380,w1=https://192.0.2.2:2380\n";
    reportedInfo.artifacts = {manifest};
    return reportedInfo;
}

void addClonedNode(Case &whole, const QString &name)
{
    NodeRecord twin = whole.nodes.first();
    const QString original = std::exchange(twin.node.id, name);
    twin.node.name = name;
    whole.nodes.append(twin);
    for (Artifact artifact : QVector<Artifact>(whole.artifacts)) {
        if (std::exchange(artifact.node, name) == original) {
            whole.artifacts.append(artifact);
        }
    }
}

void addFailed(Case &whole, const QString &name, ConnectLayer layer)
{
    NodeRecord record;
    record.node.id = record.node.name = name;
    record.node.endpoint = parseEndpoint(kUnreachableTarget);
    record.state = ConnectState::Failed;
    record.failure.emplace();
    record.failure->layer = layer;
    record.failure->hop = {QStringLiteral("lab"), name, 22};
    whole.nodes.append(record);
}

} // namespace

class TestFrame : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void init() { createHarness(QStringLiteral("en")); }
    void cleanup() { m_harness.reset(); }

    void unrelatedInputCreatesNoCase_data();
    void unrelatedInputCreatesNoCase();
    void unrelatedPasteStaysInField();
    void oneRelevantLineCreatesCase();
    void messageClearsWhenResolved();
    void aMessageMovesNothing();
    void navigationClearsNoticesAndDetails();
    void healthyDemoListsItsNodes();
    void everyPageStartsFreshWithNewCase();
    void noFalseCauseFlickersByBeforeTheDiagnosisOpens();
    void stoppedRunHasNoVerdict();
    void oneCauseOnManyNodesIsCountedOnce();
    void aNodeNotReachedIsOneLineWithTryAgain();
    void aWholeSshCommandIsUnderstood();
    void skipsInvalidLinesAndProse();
    void enterConnectsAndPressesEveryButton();
    void discoveredNodesAreOfferedAndInheritRoute();
    void userIsEditedInPlace();
    void passwordReuseIsOptIn();
    void aPastedCaseIsKeptUntilThrownAway();
    void caseTitleHasNodeDateAndCause();
    void anOpenedCaseIsSavedAtOnce();
    void notesReachTheCaseFile_data();
    void notesReachTheCaseFile();
    void saysWhenNotesAreRedacted();
    void aRecordingIsNotRetried();
    void theNumbersOnCollectAgree();
    void showsActualAuthMethod();
    void unprivilegedNodeIsNotGreen();
    void findingsPageHasEmptyState();
    void theWizardStaysWhereTheUserWent();
    void theFrameDescribesTheCase();
    void searchLeadsEverywhere();
    void pagesAreCreatedAfterTheFirstPaint();
    void everyListOfNodesHasTheirMenu();
    void tooltipsExplainIcons();
    void everyActionHasAKeyAndIsInThePanel();
    void noTextIsClipped_data() { languages(); }
    void noTextIsClipped();
    void noTwoMnemonicsClash_data() { languages(); }
    void noTwoMnemonicsClash();
    void aScreenReaderFindsAllNamed_data() { languages(); }
    void aScreenReaderFindsAllNamed();

private:
    static void languages();
    void createHarness(const QString &language);
    MainWindow &window() const { return *m_harness->window; }
    const Case &shown() const { return m_harness->investigation->currentCase(); }
    QString step(const char *name) const { return m_harness->find<StepButton>(name)->state().detail; }
    QString verdict() const { return textShownIn(m_harness->find<QWidget>("firstVerdict")); }
    QPlainTextEdit *field() const { return m_harness->find<QPlainTextEdit>("nodeLines"); }
    bool isUiIdle() const;
    void resume(const Case &opened, Page page);
    void click(const char *button);
    void paste(const QByteArray &text);
    QString written(const QString &name, const QByteArray &bytes) const;
    QMenu *menuOf(const char *list, int row);
    void picture(const QString &name) const;
    /// Problems that `look` finds on every page, with no case and with a large one.
    QStringList checkAllPages(const std::function<QStringList()> &look);

    std::unique_ptr<UiHarness> m_harness;
    Case m_demo;
};

void TestFrame::languages()
{
    QTest::addColumn<QString>("language");
    QTest::newRow("English") << QStringLiteral("en");
    QTest::newRow("Russian") << QStringLiteral("ru");
}

void TestFrame::initTestCase()
{
    UiHarness harness;
    QVERIFY(harness.diagnoseDemo());
    m_demo = harness.investigation->currentCase();
}

void TestFrame::createHarness(const QString &language)
{
    m_harness.reset();
    m_harness = std::make_unique<UiHarness>(
        language, language == QLatin1String("ru") ? ThemeChoice::Dark : ThemeChoice::Light);
    window().resize(1024, 700);
    window().show();
    QVERIFY(QTest::qWaitForWindowActive(&window()));
}

bool TestFrame::isUiIdle() const
{
    return !m_harness->investigation->isCollecting() && window().isSettled();
}

void TestFrame::resume(const Case &opened, Page page)
{
    m_harness->investigation->resume(opened);
    window().goTo(page);
    SOON(isUiIdle());
}

void TestFrame::click(const char *button)
{
    const auto all = window().findChildren<QAbstractButton *>(QLatin1String(button));
    const auto seen = [&] { return std::ranges::find_if(all, &QWidget::isVisible); };
    SOON(seen() != all.end());
    QTest::mouseClick(*seen(), Qt::LeftButton);
}

void TestFrame::paste(const QByteArray &text)
{
    click("pasteCard");
    m_harness->find<QPlainTextEdit>("pastedText")->setPlainText(QString::fromUtf8(text));
    click("readPasted");
}

QString TestFrame::written(const QString &name, const QByteArray &bytes) const
{
    QFile file(m_harness->directory.filePath(name));
    return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() ? file.fileName() : QString();
}

QMenu *TestFrame::menuOf(const char *list, int row)
{
    auto *view = m_harness->find<QAbstractItemView>(list);
    const QPoint at = view->visualRect(view->model()->index(row, 0)).center();
    QContextMenuEvent asked(QContextMenuEvent::Mouse, at, view->viewport()->mapToGlobal(at));
    QApplication::sendEvent(view->viewport(), &asked);
    return qobject_cast<QMenu *>(QApplication::activePopupWidget());
}

void TestFrame::picture(const QString &name) const
{
    if (const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS"); !directory.isEmpty()) {
        QTest::qWait(300); // the frame updates
        window().grab().save(
            QStringLiteral("%1/frame-%2-%3.png").arg(directory, name, m_harness->words->code()));
    }
}

QStringList TestFrame::checkAllPages(const std::function<QStringList()> &look)
{
    QStringList wrong;
    const auto lookAt = [&](const QString &name) {
        wrong << (QTest::qWaitFor([&] { return isUiIdle(); }, 60000) ? QStringList() : QStringList{name});
        QCoreApplication::processEvents();
        picture(name);
        for (const QString &each : look()) {
            wrong << name + QStringLiteral(": ") + each;
        }
    };
    const auto walk = [&](const QString &name) {
        for (int page = kPageCount - 1; page >= 0; --page) {
            window().goTo(Page(page));
            lookAt(name + QString::number(page + 1));
        }
    };
    walk(QStringLiteral("empty"));
    Case largeDirs = m_demo;
    const Case telling = caseWithDiscoveredNode();
    largeDirs.nodes += telling.nodes;
    largeDirs.artifacts += telling.artifacts;
    addFailed(largeDirs, QStringLiteral("w2"), ConnectLayer::Banner);
    addFailed(largeDirs, QStringLiteral("w3"), ConnectLayer::Authentication);
    m_harness->investigation->resume(largeDirs);
    wrong << (QTest::qWaitFor([&] { return !m_harness->find<QWidget>("foundBar")->isHidden(); }, 60000)
                  ? QStringList()
                  : QStringList{QStringLiteral("nothing was found")});
    walk(QStringLiteral("crowded"));
    click("signInOptions");
    click("editNode");
    window().messages().showMessage(
        MessageBar::Kind::Problem,
        m_harness->words->errorText({ErrorCode::DiskFull, QStringLiteral("/var/cases/cp1.gordian"), {}}));
    lookAt(QStringLiteral("unfolded"));
    return wrong;
}

void TestFrame::unrelatedInputCreatesNoCase_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<QString>("said");
    QTest::newRow("a recipe") << "pie.txt" << kRecipe << "No Kubernetes data found in pie.txt";
    QTest::newRow("short words") << "note" << QByteArray("how are you\n")
                                 << "No Kubernetes data found in note";
    QTest::newRow("an empty file") << "empty.log" << QByteArray() << "empty.log";
    QTest::newRow("an image") << "shot.png" << QByteArray("\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\1\0", 20)
                              << "shot.png is an image";
    QTest::newRow("a corrupted case")
        << "cp1.gordian" << QByteArray(4096, '\x7f') << "cp1.gordian is corrupted";
}

void TestFrame::unrelatedInputCreatesNoCase()
{
    QFETCH(QString, name);
    QFETCH(QByteArray, bytes);
    QFETCH(QString, said);
    const QString before = shown().id;
    window().openFiles({written(name, bytes)});
    SOON(window().messages().isVisible() && !window().messages().text().startsWith(QLatin1String("Reading")));
    QVERIFY2(window().messages().text().contains(said), qPrintable(window().messages().text()));
    QCOMPARE(shown().id, before);
    QVERIFY(shown().nodes.isEmpty());
    QCOMPARE(window().page(), Page::Connect);
}

void TestFrame::unrelatedPasteStaysInField()
{
    paste(kRecipe);
    SOON(window().messages().text().contains(QLatin1String("No Kubernetes data found in this text")));
    QVERIFY(shown().nodes.isEmpty());
    QVERIFY(m_harness->find<QPlainTextEdit>("pastedText")->isVisible());
    QCOMPARE(m_harness->find<QPlainTextEdit>("pastedText")->toPlainText().toUtf8(), kRecipe);
    picture(QStringLiteral("recipe"));
}

// Must also work if the parser holds the only pool thread.
void TestFrame::oneRelevantLineCreatesCase()
{
    QThreadPool *pool = QThreadPool::globalInstance();
    const auto restore =
        qScopeGuard([pool, before = pool->maxThreadCount()] { pool->setMaxThreadCount(before); });
    pool->setMaxThreadCount(1);
    paste(
        "The connection to the server 192.0.2.5:6443 was refused - did you specify the right host or port?");
    SOON(window().page() == Page::Findings && isUiIdle());
}

void TestFrame::messageClearsWhenResolved()
{
    QTest::keyClicks(field(), QStringLiteral("root@cp-1:99999"));
    click("connectButton");
    QVERIFY(m_harness->find<QWidget>("hostError")->isVisible());
    QTest::keyClick(field(), Qt::Key_Backspace);
    QVERIFY(!m_harness->find<QWidget>("hostError")->isVisible());

    window().openFiles({m_harness->directory.filePath(QStringLiteral("absent"))});
    SOON(window().messages().isVisible() && window().messages().text().contains(QLatin1String("not exist")));
    QTest::keyClick(&window(), Qt::Key_N, Qt::ControlModifier);
    QVERIFY(!window().messages().isVisible());
}

void TestFrame::navigationClearsNoticesAndDetails()
{
    const auto *actions = window().findChild<WindowActions *>();
    window().openFiles({healthyDemoCase()});
    SOON(window().page() == Page::Overview && window().isSettled());
    actions->search->trigger();
    QVERIFY(m_harness->find<QWidget>("checksBack")->isVisible());
    for (const auto kind : {MessageBar::Kind::Notice, MessageBar::Kind::Problem}) {
        window().messages().showMessage(kind, [] { return QStringLiteral("text"); });
        actions->pages.at(size_t(Page::Findings))->trigger();
        QCOMPARE(window().messages().isVisible(), kind == MessageBar::Kind::Problem);
    }
    QVERIFY(!m_harness->find<QWidget>("checksBack")->isVisible());
}

void TestFrame::healthyDemoListsItsNodes()
{
    window().openFiles({healthyDemoCase()});
    SOON(window().page() == Page::Overview && window().isSettled());
    SAYS(m_harness->find<QWidget>("clusterButton")->accessibleName(),
         "Demo recording, kubeadm 1.34.3 · 5 nodes");
    window().goTo(Page::Connect);
    const auto *list = m_harness->find<QListView>("connectNodes");
    QTRY_VERIFY(list->height() >= 5 * list->sizeHintForRow(0)
                && list->parentWidget()->rect().contains(list->geometry()));
}

void TestFrame::aMessageMovesNothing()
{
    const QWidget *page = m_harness->find<QWidget>("connectPage");
    const auto place = [&] { return QRect(page->mapTo(&window(), QPoint()), page->size()); };
    const QRect before = place();
    window().messages().showMessage(MessageBar::Kind::Problem,
                                    [] { return QStringLiteral("Cannot save the case."); });
    QCoreApplication::processEvents();
    QVERIFY(window().messages().isVisible());
    QCOMPARE(place(), before);
    for (const QWidget *control : window().centralWidget()->findChildren<QAbstractButton *>()) {
        const QRegion seen = control->visibleRegion().translated(control->mapTo(&window(), QPoint()));
        QVERIFY2(!seen.intersects(window().messages().geometry()), qPrintable(control->objectName()));
    }
    QVERIFY(m_harness->find<QWidget>("statusMode")->geometry().right() < window().messages().x());
    QVERIFY(window().rect().contains(window().messages().geometry()));
}

void TestFrame::everyPageStartsFreshWithNewCase()
{
    window().resize(window().minimumSize());
    resume(m_demo, Page::Connect);
    QTest::keyClicks(field(), QStringLiteral("half-typed"));
    click("pasteCard");
    QVector<QScrollBar *> scrolled;
    for (const Page page : {Page::Connect, Page::Collect, Page::Fixes}) {
        window().goTo(page);
        SOON(isUiIdle());
        for (const QAbstractScrollArea *area : window().findChildren<QAbstractScrollArea *>()) {
            if (QScrollBar *bar = area->verticalScrollBar(); area->isVisible() && bar->maximum() > 0) {
                bar->setValue(bar->maximum());
                scrolled << bar;
            }
        }
    }
    QVERIFY(!scrolled.isEmpty());
    resume(m_demo, Page::Fixes);
    for (const QScrollBar *bar : std::as_const(scrolled)) {
        QCOMPARE(bar->value(), 0);
    }
    click("step-connect");
    QVERIFY(field()->toPlainText().isEmpty());
    QVERIFY(!m_harness->find<QWidget>("pastedText")->isVisible());
}

void TestFrame::noFalseCauseFlickersByBeforeTheDiagnosisOpens()
{
    QStringList seen;
    QTimer eye;
    connect(&eye, &QTimer::timeout, this, [&] { seen << verdict(); });
    eye.start(20);
    QVERIFY(m_harness->diagnoseDemo());
    QCOMPARE(window().page(), Page::Findings);
    click("step-collect");
    SOON(isUiIdle());
    seen << verdict();
    seen.removeDuplicates();
    QVERIFY(seen.size() > 2);
    const QString cause =
        m_harness->investigation->diagnosis().causes.first().sentence.in(QStringLiteral("en"));
    for (const QString &said : std::as_const(seen)) {
        QVERIFY2(said.trimmed().isEmpty() || said.contains(QLatin1String("no result yet"))
                     || said.contains(cause),
                 qPrintable(said));
    }
    SAYS(verdict(), "Root cause (confirmed)");
    picture(QStringLiteral("collected"));
}

void TestFrame::stoppedRunHasNoVerdict()
{
    const auto node = m_harness->transports.startDemo();
    QVERIFY(node);
    const auto stop = [this] { QTest::keyClick(&window(), Qt::Key_F5, Qt::ShiftModifier); };
    connect(
        m_harness->investigation.get(), &Investigation::nodeChanged, &window(),
        [&, stop](const QString &id) {
            if (shown().node(id)->state == ConnectState::Running) {
                stop();
            }
        },
        Qt::QueuedConnection);
    window().analyze(*node);
    SOON(isUiIdle() && window().page() == Page::Collect);
    SAYS(verdict(), "no result");
    SAYS(verdict(), "Stopped at");
    QTRY_COMPARE(step("step-collect"), QStringLiteral("stopped"));
    QCOMPARE(step("step-diagnosis"), QString());
    QVERIFY(!m_harness->find<QWidget>("gaps")->isVisible());
    picture(QStringLiteral("stopped"));
}

void TestFrame::oneCauseOnManyNodesIsCountedOnce()
{
    Case twins = m_demo;
    addClonedNode(twins, QStringLiteral("twin"));
    resume(twins, Page::Collect);
    QSet<QString> sure;
    for (const CauseVerdict &cause : m_harness->investigation->diagnosis().causes) {
        if (cause.confidence != Confidence::Possible) {
            sure << cause.id;
        }
    }
    QVERIFY(sure.size() < m_harness->investigation->diagnosis().causes.size());
    QTRY_COMPARE(step("step-diagnosis").section(u' ', 0, 0).toInt(), sure.size());
}

void TestFrame::aNodeNotReachedIsOneLineWithTryAgain()
{
    QTest::keyClicks(field(), kUnreachableTarget);
    QTest::keyClick(field(), Qt::Key_Return);
    SOON(isUiIdle() && shown().nodes.value(0).failure);
    click("step-collect");
    SOON(isUiIdle());
    const auto *table = m_harness->find<QTableView>("collectTable");
    QVERIFY(table->isVisible());
    SAYS(table->model()->index(0, 1).data().toString(), "Connection refused by");
    QCOMPARE(table->columnSpan(0, 1), table->model()->columnCount() - 2); // between the name and Retry
    QVERIFY(!m_harness->find<QWidget>("gaps")->isVisible());
    picture(QStringLiteral("unreached"));
    QSignalSpy tries(m_harness->investigation.get(), &Investigation::collectingChanged);
    click("retryRow");
    SOON(tries.size() == 2 && isUiIdle());

    auto *list = m_harness->find<QListView>("clusterNodes");
    const QModelIndex row = list->model()->index(0, 0);
    QTRY_COMPARE(row.data(NodeModel::StateRole).toString(), QStringLiteral("connection refused"));
    click("clusterButton");
    QTest::mouseClick(list->viewport(), Qt::LeftButton, {},
                      NodeDelegate::retryArea(list->visualRect(row)).center());
    SOON(tries.size() == 4 && isUiIdle());
    click("clusterButton");
    QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualRect(row).topLeft() + QPoint(40, 8));
    QCOMPARE(window().page(), Page::Connect);
    QTRY_VERIFY(
        textShownIn(m_harness->find<QWidget>("nodeDetail")).contains(QLatin1String("nothing is listening")));
}

void TestFrame::aWholeSshCommandIsUnderstood()
{
    const QByteArray line =
        "ssh -p 2222 -J ops@bastion,inner:22 -i '/my keys/lab' -l lab -o ConnectTimeout=5 -tt cp1 uptime";
    QTest::keyClicks(field(), QString::fromLatin1(line));
    QTest::keyClick(field(), Qt::Key_Return, Qt::ControlModifier);
    QCOMPARE(shown().nodes.size(), 1);
    const Node node = shown().nodes.first().node;
    QCOMPARE(node.endpoint.display(), QStringLiteral("lab@cp1:2222"));
    QCOMPARE(
        node.jumps,
        (QList{parseEndpoint(QStringLiteral("ops@bastion")), parseEndpoint(QStringLiteral("inner:22"))}));
    QCOMPARE(node.identityFile, QStringLiteral("/my keys/lab"));
    paste("$ ssh -p 22 \\\n  root@cp2\n");
    QCOMPARE(shown().nodes.size(), 2);
    QCOMPARE(shown().nodes.last().node.endpoint.display(), QStringLiteral("root@cp2:22"));
}

void TestFrame::skipsInvalidLinesAndProse()
{
    field()->setPlainText(QStringLiteral("Hello\nroot@cp1\nwhat is this??\nroot@cp2:99999\nw1"));
    QTest::keyClick(field(), Qt::Key_Return, Qt::ControlModifier);
    QCOMPARE(shown().nodes.size(), 2);
    QCOMPARE(field()->toPlainText(), QStringLiteral("Hello\nwhat is this??\nroot@cp2:99999"));
    SAYS(textShownIn(m_harness->find<QWidget>("addNodes")), "3 lines not added");
    picture(QStringLiteral("lines"));
}

void TestFrame::enterConnectsAndPressesEveryButton()
{
    QTest::keyClicks(field(), kUnreachableTarget);
    QTest::keyClick(field(), Qt::Key_Return);
    QVERIFY(m_harness->investigation->isCollecting());
    SOON(isUiIdle());
    const auto enter = [&](const char *name) {
        m_harness->find<QWidget>(name)->setFocus();
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    };
    enter("pasteCard");
    QVERIFY(m_harness->find<QWidget>("pastedText")->hasFocus());
    enter("step-report");
    QCOMPARE(window().page(), Page::Report);
    QTRY_COMPARE(m_harness->find<QListView>("clusterNodes")->model()->rowCount(), 1);
    enter("clusterButton");
    enter("clusterNodes");
    QCOMPARE(window().page(), Page::Connect);

    QWidget *retry = m_harness->find<QWidget>("retryNode");
    QKeyEvent held(QEvent::KeyPress, Qt::Key_Return, Qt::NoModifier, {}, true);
    QApplication::sendEvent(retry, &held);
    QVERIFY(!m_harness->investigation->isCollecting());
    enter("retryNode");
    QVERIFY(m_harness->investigation->isCollecting());
}

void TestFrame::discoveredNodesAreOfferedAndInheritRoute()
{
    resume(caseWithDiscoveredNode(), Page::Findings);
    const auto *bar = m_harness->find<QWidget>("foundBar");
    SOON(bar->isVisible());
    SAYS(textShownIn(bar), "1 more node, not diagnosed yet: w1");
    click("examineFound");
    QVERIFY(m_harness->investigation->isCollecting());
    QVERIFY(bar->isHidden());
    const Node found = shown().nodes.last().node;
    QCOMPARE(found.endpoint.display(), QStringLiteral("lab@192.0.2.2:2222"));
    QCOMPARE(found.jumps, shown().nodes.first().node.jumps);
    QCOMPARE(found.identityFile, QStringLiteral("/keys/lab"));
}

void TestFrame::userIsEditedInPlace()
{
    window().addLines(kUnreachableTarget);
    click("editNode");
    QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("no one"));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    SAYS(textShownIn(m_harness->find<QWidget>("nodeEditor")), "Invalid username");
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_A, Qt::ControlModifier);
    QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("ops"));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    SOON(isUiIdle() && shown().nodes.first().failure);
    QCOMPARE(shown().nodes.size(), 1);
    QCOMPARE(shown().nodes.first().failure->hop.display(), QStringLiteral("ops@127.0.0.1:2"));
}

void TestFrame::passwordReuseIsOptIn()
{
    SshServer::Account account;
    account.password = "right";
    Machines machines;
    QVERIFY(machines.start(2, account));
    QVERIFY(!written(QStringLiteral("known_hosts"), machines.knownHosts()).isEmpty());
    field()->setPlainText(machines.lines());
    QTest::keyClick(field(), Qt::Key_Return);
    const SecretQueue &secrets = m_harness->investigation->questions().secrets;
    const auto loggedIn = [&] {
        return std::ranges::count_if(shown().nodes,
                                     [](const NodeRecord &r) { return !r.connection.authMethod.isEmpty(); });
    };
    SOON(secrets.front() && qobject_cast<QLineEdit *>(QApplication::focusWidget()));
    QVERIFY(!m_harness->find<QWidget>("sameSecret")->isVisible());
    QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("right"));
    click("answerSecret");
    SOON(loggedIn() == 1 && secrets.front());
    window().goTo(Page::Connect);
    picture(QStringLiteral("same"));
    click("sameSecret");
    SOON(loggedIn() == 2);
}

void TestFrame::aPastedCaseIsKeptUntilThrownAway()
{
    constexpr int kOverRecentLimit = 7;
    for (int number = 0; number < kOverRecentLimit; ++number) {
        paste(test::scenarioText());
        SOON(window().page() == Page::Findings);
        SOON(number > 0
             || window().windowTitle().endsWith(QStringLiteral("— saved"))); // only the first waits
        QTest::keyClick(&window(), Qt::Key_N, Qt::ControlModifier);
    }
    const auto cards = [&] {
        auto all = window().findChildren<QAbstractButton *>(QStringLiteral("latelyCase"));
        all.removeIf([](const QWidget *card) { return card->isHidden(); });
        return all;
    };
    SOON(m_harness->find<QPushButton>("allKeptCases")->text().contains(QString::number(kOverRecentLimit)));
    QVERIFY(m_harness->investigation->filePath().isEmpty());
    click("allKeptCases");
    QTRY_COMPARE(cards().size(), kOverRecentLimit);
    QTRY_VERIFY(cards().first()->isVisible());
    // Get the path from the card: a case that is saved late changes the file order.
    cards().first()->setFocus();
    QTest::keyClick(cards().first(), Qt::Key_L, Qt::ControlModifier);
    const QString doomed = QGuiApplication::clipboard()->text();
    QVERIFY(QFile::exists(doomed));
    QTest::keyClick(cards().first(), Qt::Key_Delete, Qt::ShiftModifier);
    QTRY_COMPARE(cards().size(), kOverRecentLimit - 1);
    QVERIFY(!QFile::exists(doomed));
    cards().last()->click();
    SOON(window().page() == Page::Findings && !shown().artifacts.isEmpty());
}

void TestFrame::caseTitleHasNodeDateAndCause()
{
    const QString path = m_harness->directory.filePath(QStringLiteral("it.gordian"));
    QVERIFY(CaseStore::create(path, m_demo).has_value());
    window().openFiles({path});
    SOON(window().page() == Page::Findings && isUiIdle());
    const QString node = m_demo.nodes.first().node.name;
    const QString day = m_demo.createdAt.toLocalTime().date().toString(Qt::ISODate);
    const CauseVerdict cause = m_harness->investigation->diagnosis().causes.first();
    const QString title = window().windowTitle();
    QVERIFY2(title.startsWith(node + QStringLiteral(" · ") + day)
                 && title.contains(cause.title.in(QStringLiteral("en"))),
             qPrintable(title));
    QTest::keyClick(&window(), Qt::Key_S, Qt::ControlModifier);
    auto *dialog = window().findChild<QFileDialog *>();
    QCOMPARE(QFileInfo(dialog->selectedFiles().value(0)).fileName(),
             QStringLiteral("%1-%2-%3.gordian").arg(node, day, cause.id));
    delete dialog;
    window().activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window()));
    QTest::keyClick(&window(), Qt::Key_N, Qt::ControlModifier);
    const auto *card = window().findChildren<QAbstractButton *>(QStringLiteral("latelyCase")).value(0);
    QVERIFY(card && card->text().startsWith(node + QStringLiteral(" · ") + day));
    QCOMPARE(card->accessibleDescription(), cause.title.in(QStringLiteral("en")));
    picture(QStringLiteral("recent"));
}

void TestFrame::anOpenedCaseIsSavedAtOnce()
{
    const QString path = m_harness->directory.filePath(QStringLiteral("it.gordian"));
    QVERIFY(CaseStore::create(path, caseWithDiscoveredNode()).has_value());
    QSignalSpy titles(&window(), &QWidget::windowTitleChanged);
    window().openFiles({path});
    SOON(window().page() == Page::Findings);
    SAYS(window().windowTitle(), "— saved");
    for (const QVariantList &title : std::as_const(titles)) {
        QVERIFY(!title.first().toString().contains(QLatin1String("not saved")));
    }
}

void TestFrame::notesReachTheCaseFile_data()
{
    QTest::addColumn<bool>("isWritable");
    QTest::newRow("its own file") << true;
    QTest::newRow("a new file if its source is read-only") << false;
}

void TestFrame::notesReachTheCaseFile()
{
    QFETCH(const bool, isWritable);
    const QString path = m_harness->directory.filePath(QStringLiteral("it.gordian"));
    QVERIFY(CaseStore::create(path, caseWithDiscoveredNode()).has_value());
    window().openFiles({isWritable ? path : healthyDemoCase()});
    SOON(!shown().nodes.isEmpty() && window().isSettled());
    window().goTo(Page::Report);
    QTest::keyClicks(m_harness->find<QPlainTextEdit>("reportNotes"), QStringLiteral("Shop was down"));
    // Without its write-ahead log, as when the user mails it while the window is open.
    const auto notesInACopy = [&] {
        const QString copy = m_harness->directory.filePath(QStringLiteral("copy.gordian"));
        QFile::remove(copy);
        QFile source(m_harness->investigation->filePath());
        return source.exists() && source.copy(copy) ? CaseStore::read(copy).value_or(Case()).notes
                                                    : QString();
    };
    QTRY_COMPARE_WITH_TIMEOUT(notesInACopy(), QStringLiteral("Shop was down"), 20000);
}

void TestFrame::saysWhenNotesAreRedacted()
{
    window().openFiles({healthyDemoCase()});
    SOON(window().page() == Page::Overview && window().isSettled());
    window().goTo(Page::Report);
    auto *notes = m_harness->find<QPlainTextEdit>("reportNotes");
    const auto isWarned = [&] { return textShownIn(notes->parentWidget()).contains(u"like a secret"); };
    SOON(notes->isVisible());
    notes->setPlainText(QStringLiteral("Credentials: not affected"));
    QVERIFY(isWarned());
    picture(QStringLiteral("redacted-notes"));
    notes->setPlainText(QStringLiteral("The credentials were not affected.\n"));
    QVERIFY(!isWarned());
}

void TestFrame::aRecordingIsNotRetried()
{
    window().openFiles({recordedDemoCase(QStringLiteral("quorum"))});
    SOON(window().page() == Page::Findings && window().isSettled());
    emit window().findChild<FindingsPage *>()->tryAgainRequested({shown().nodes.first().node.id});
    QCOMPARE(window().page(), Page::Findings);
    SAYS(window().messages().text(), "is a recording");
}

void TestFrame::theNumbersOnCollectAgree()
{
    static const QRegularExpression counted(QStringLiteral("(\\d+) commands? run"));
    const QWidget *page = m_harness->find<QWidget>("collectPage");
    QVector<int> counts;
    QTimer eye;
    connect(&eye, &QTimer::timeout, this, [&] {
        if (page->isVisible()) {
            counts << counted.match(textShownIn(page)).captured(1).toInt();
        }
    });
    eye.start(20);
    QVERIFY(m_harness->diagnoseDemo());
    click("step-collect");
    SOON(isUiIdle() && counts.last() == shown().artifacts.size());
    QVERIFY(std::ranges::is_sorted(counts));
    const QAbstractItemModel *nodes = m_harness->find<QTableView>("collectTable")->model();
    QCOMPARE(nodes->index(0, CollectModel::CommandsColumn).data().toInt(), counts.last());
    QCOMPARE(m_harness->find<QTableView>("collectCommands")->model()->rowCount(), counts.last());
    for (int column = 0; column < nodes->columnCount(); ++column) {
        QVERIFY(!nodes->index(0, column).data().toString().isEmpty());
    }
    QVERIFY(!verdict().contains(QLatin1String("checks completed"))); // a second count would compete
    QVERIFY(!verdict().contains(QLatin1String("command")));
}

void TestFrame::showsActualAuthMethod()
{
    Case reportedInfo = caseWithDiscoveredNode();
    resume(reportedInfo, Page::Connect);
    const auto *detail = m_harness->find<QWidget>("nodeDetail");
    SAYS(textShownIn(detail), "Last login as lab, root via sudo");
    addFailed(reportedInfo, QStringLiteral("w2"), ConnectLayer::Name);
    addFailed(reportedInfo, QStringLiteral("w3"), ConnectLayer::Authentication);
    resume(reportedInfo, Page::Connect);
    SAYS(textShownIn(detail), "Cannot resolve hostname w2");
    QCOMPARE(m_harness->find<QListView>("connectNodes")
                 ->model()
                 ->index(2, 0)
                 .data(NodeModel::StateRole)
                 .toString(),
             QStringLiteral("login failed"));
}

void TestFrame::unprivilegedNodeIsNotGreen()
{
    Case limited = m_demo;
    for (Artifact &artifact : limited.artifacts) {
        if (!artifact.probe.startsWith(QLatin1String("time."))) {
            artifact.state = ArtifactState::NotPermitted;
            artifact.output.clear();
            artifact.sections.clear();
        }
    }
    resume(limited, Page::Collect);
    QVERIFY(std::ranges::contains(m_harness->investigation->diagnosis().findings, Health::Healthy,
                                  &Finding::health));
    picture(QStringLiteral("privileges"));
    const QAbstractItemModel *nodes = m_harness->find<QListView>("clusterNodes")->model();
    QTRY_COMPARE(nodes->rowCount(), 1);
    SAYS(nodes->index(0, 0).data(Qt::AccessibleTextRole).toString(), "Unknown: could not be fully checked");
    SAYS(m_harness->find<QTableView>("collectTable")->model()->index(0, 0).data(Qt::ToolTipRole).toString(),
         "Unknown: could not be fully checked");
}

void TestFrame::findingsPageHasEmptyState()
{
    click("step-diagnosis");
    const auto *empty = m_harness->find<QWidget>("noFindings");
    SAYS(textShownIn(empty), "No findings yet");
    QVERIFY(!m_harness->find<QWidget>("findingsPage")->isVisible());
    QTest::mouseClick(empty->findChild<QPushButton *>(), Qt::LeftButton);
    QCOMPARE(window().page(), Page::Connect);
    resume(caseWithDiscoveredNode(), Page::Findings);
    QVERIFY(!empty->isVisible() && m_harness->find<QWidget>("findingsPage")->isVisible());
}

void TestFrame::theWizardStaysWhereTheUserWent()
{
    QVERIFY(m_harness->diagnoseDemo());
    click("statusCheckAgain");
    QCOMPARE(window().page(), Page::Collect);
    SOON(isUiIdle());
    QCOMPARE(window().page(), Page::Findings);
    click("statusCheckAgain");
    click("step-fix");
    SOON(isUiIdle());
    QCOMPARE(window().page(), Page::Fixes);
}

void TestFrame::theFrameDescribesTheCase()
{
    const auto isEnabled = [&](const char *name) { return m_harness->find<QWidget>(name)->isEnabled(); };
    const auto *cluster = m_harness->find<QWidget>("clusterButton");
    QVERIFY(!cluster->isVisible() && !isEnabled("view-graph") && !isEnabled("view-logs"));
    resume(m_demo, Page::Findings);
    QVERIFY2(cluster->accessibleName().contains(
                 QRegularExpression(QStringLiteral("^k8s, kubeadm 1[.0-9]+ · 1 node$"))),
             qPrintable(cluster->accessibleName()));
    SAYS(cluster->accessibleDescription(), "Failed");
    SAYS(textShownIn(m_harness->find<QWidget>("statusBar")), "Read-only");
    QVERIFY(!isEnabled("view-workloads")); // the API server of the demo is down
    for (int page = kStepCount; page < int(Page::Workloads); ++page) {
        QTest::keyClick(&window(), Qt::Key(Qt::Key_1 + page), Qt::ControlModifier);
        QCOMPARE(window().page(), Page(page));
        QVERIFY(m_harness->find<StepButton>("step-diagnosis")->isChecked());
    }
    resume(caseFromText({test::scenarioText()}, m_harness->plugins.knowledge().probes()), Page::Findings);
    QCOMPARE(cluster->accessibleName(), QStringLiteral("Pasted text, not connected"));
    QVERIFY(isEnabled("view-logs") && !isEnabled("view-overview") && !isEnabled("view-terminal"));
    QVERIFY(!m_harness->find<QWidget>("statusCheckAgain")->isVisible());
}

void TestFrame::searchLeadsEverywhere()
{
    const auto search = [&](const char *query, Qt::Key move = Qt::Key_End) {
        window().activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window()));
        QTest::keyClick(&window(), Qt::Key_K, Qt::ControlModifier);
        QVERIFY(QApplication::activePopupWidget());
        QWidget *input = QApplication::activePopupWidget()->focusWidget();
        QTest::keyClicks(input, QLatin1String(query));
        QTest::keyClick(input, move);
        QTest::keyClick(input, Qt::Key_Return);
        QVERIFY(!QApplication::activePopupWidget());
        SOON(isUiIdle());
    };
    resume(m_demo, Page::Connect);
    search("etcd k8s");
    QCOMPARE(window().page(), Page::Findings);
    search("theme dark");
    QCOMPARE(m_harness->theme->choice(), ThemeChoice::Dark);
    search("sandbox", Qt::Key_Up);
    QCOMPARE(window().page(), Page::Logs);
    search("swap-enabled");
    const auto *causes = m_harness->find<QDialog>("causesPanel");
    QVERIFY(causes);
    SAYS(causes->findChild<QTextEdit *>()->toPlainText(), "swap-enabled");
}

void TestFrame::pagesAreCreatedAfterTheFirstPaint()
{
    MainWindow fresh(*m_harness->investigation, *m_harness->checker, *m_harness->words, *m_harness->theme);
    QVERIFY(!fresh.findChild<QWidget *>(QStringLiteral("fixesPage")));
    fresh.show();
    SOON(fresh.findChild<QWidget *>(QStringLiteral("fixesPage")));
}

void TestFrame::everyListOfNodesHasTheirMenu()
{
    const auto choose = [&](const char *list, int row, const char *name) {
        SOON(isUiIdle());
        if (!m_harness->find<QWidget>(list)->isVisible()) {
            click("clusterButton");
        }
        QMenu *menu = menuOf(list, row);
        QVERIFY2(menu, list);
        test::clickItem(menu, m_harness->find<QWidget>(list)->findChild<QAction *>(QLatin1String(name)));
    };
    for (const auto &[list, page] :
         {std::pair{"clusterNodes", Page::Report}, std::pair{"connectNodes", Page::Connect},
          std::pair{"collectTable", Page::Collect}}) {
        Case two = caseWithDiscoveredNode();
        addFailed(two, QStringLiteral("w2"), ConnectLayer::TcpRefused);
        resume(two, page);
        QTRY_COMPARE(m_harness->find<QAbstractItemView>(list)->model()->rowCount(), 2);
        QApplication::clipboard()->clear();
        choose(list, 1, "copyAddress");
        QCOMPARE(QApplication::clipboard()->text(), kUnreachableTarget);
        choose(list, 1, "examineNode");
        QVERIFY(m_harness->investigation->isCollecting());
        SOON(isUiIdle());
        window().goTo(page);
        choose(list, 0, "showNodeFindings");
        QCOMPARE(window().page(), Page::Findings);
        window().goTo(page);
        choose(list, 1, "changeNode");
        QVERIFY(m_harness->find<QWidget>("nodeEditor")->isVisible());
        window().goTo(page);
        choose(list, 1, "removeNode");
        QCOMPARE(shown().nodes.size(), 1);
        QTRY_COMPARE(m_harness->find<QListView>("clusterNodes")->model()->rowCount(), 1);
    }
}

void TestFrame::tooltipsExplainIcons()
{
    Case untrustedInput = m_demo;
    untrustedInput.nodes.first().node.name = QStringLiteral("<b>k8s");
    resume(untrustedInput, Page::Collect);
    const QAbstractItemModel *table = m_harness->find<QTableView>("collectTable")->model();
    QString tips;
    for (int column = 0; column < table->columnCount(); ++column) {
        tips += table->index(0, column).data(Qt::ToolTipRole).toString();
    }
    SAYS(tips, "Healthy: ");
    SAYS(tips, "Root cause: containerd");
    SAYS(tips, "Failed: at least one check failed");
    QVERIFY(!tips.contains(QLatin1String("<b>")));
    const QAbstractItemModel *nodes = m_harness->find<QListView>("clusterNodes")->model();
    QTRY_VERIFY(nodes->index(0, 0).data(Qt::ToolTipRole).toString().contains(QLatin1String("Failed: ")));
}

void TestFrame::everyActionHasAKeyAndIsInThePanel()
{
    QList<QAction *> actions = window().actions() + m_harness->find<QWidget>("clusterNodes")->actions();
    actions.removeIf([](const QAction *action) {
        return action->menu() || action->isSeparator() || !action->isVisible();
    });
    QVERIFY(actions.size() > 30);
    click("step-connect");
    m_harness->find<QWidget>("step-connect")->setFocus();
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Question);
    const auto *panel = m_harness->find<QDialog>("shortcutsPanel");
    QVERIFY(panel);
    QTRY_VERIFY(panel->isVisible());
    const QStringList listed = textShownIn(panel).split(u'\n');
    QHash<QKeySequence, QString> owners;
    for (const QAction *action : std::as_const(actions)) {
        const QString text = action->text().remove(u'&');
        QVERIFY2(!action->shortcut().isEmpty(), qPrintable(text));
        const QString keys = action->shortcut().toString(QKeySequence::NativeText);
        const auto isItsRow = [&](const QString &left, const QString &right) {
            return left == keys && right.endsWith(text);
        };
        QVERIFY2(std::ranges::adjacent_find(listed, isItsRow) != listed.cend(), qPrintable(text));
        QCOMPARE(owners.value(action->shortcut(), text), text);
        owners.insert(action->shortcut(), text);
    }
}

void TestFrame::noTextIsClipped()
{
    QFETCH(QString, language);
    createHarness(language);
    const QStringList wrong = checkAllPages([&] { return test::clippedTexts(window()); });
    QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
}

void TestFrame::noTwoMnemonicsClash()
{
    QFETCH(QString, language);
    createHarness(language);
    const auto clashes = [](const QStringList &texts) {
        QStringList twice;
        QSet<QKeySequence> taken{};
        for (const QString &text : texts) {
            const QKeySequence key = QKeySequence::mnemonic(text);
            twice << (!key.isEmpty() && taken.contains(key) ? QStringList{text} : QStringList());
            taken << key;
        }
        return twice;
    };
    const auto textsOf = [](const QWidget *menu) {
        QStringList texts;
        std::ranges::transform(menu->actions(), std::back_inserter(texts), &QAction::text);
        return texts;
    };
    QStringList wrong = checkAllPages([&] {
        QTest::keyPress(&window(), Qt::Key_Alt);
        QStringList texts;
        for (const QWidget *widget : window().findChildren<QWidget *>()) {
            const auto *label = qobject_cast<const QLabel *>(widget);
            if (widget->isVisible() && (widget->inherits("QAbstractButton") || (label && label->buddy()))) {
                texts << widget->property("text").toString();
            }
        }
        return clashes(texts);
    });
    for (QMenu *menu : window().findChildren<QMenu *>()) {
        menu->popup({});
        wrong << clashes(textsOf(menu));
        menu->hide();
    }
    QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    window().activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window()));
    auto *options = m_harness->find<QAbstractButton>("signInOptions");
    const QKeyCombination key = QKeySequence::mnemonic(options->text())[0];
    QTest::sendKeyEvent(QTest::Click, &window(), key.key(), QString(), key.keyboardModifiers());
    QTRY_VERIFY(!options->isChecked());
}

void TestFrame::aScreenReaderFindsAllNamed()
{
    QFETCH(QString, language);
    createHarness(language);
    const QStringList wrong = checkAllPages([&] {
        QStringList nameless = test::unnamedControls(window());
        for (const char *list : {"clusterNodes", "connectNodes", "collectTable"}) {
            const QAbstractItemModel *model = m_harness->find<QAbstractItemView>(list)->model();
            for (int row = 0; row < model->rowCount(); ++row) {
                const QModelIndex index = model->index(row, 0);
                if (index.data(Qt::AccessibleTextRole).toString().size() <= index.data().toString().size()) {
                    nameless << QStringLiteral("no health in ") + QLatin1String(list);
                }
            }
        }
        return nameless;
    });
    QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
}

QTEST_MAIN(TestFrame)

} // namespace tst_frame

#include "tst_frame.moc"
