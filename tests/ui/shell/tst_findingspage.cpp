// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests the Findings page in the full window by mouse and keys: demo content, and state the next case
// inherits.

#include "findings/cyclecard.h"
#include "findings/drawer.h"
#include "findings/findingspanel.h"
#include "findings/findingsview.h"
#include "findings/verdictbanner.h"
#include "graph/graphpanel.h"
#include "graph/graphview.h"
#include "ui/shell/uiharness.h"

#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>
#include <QTest>
#include <QToolButton>
#include <QTreeView>

using namespace gordian;
using namespace gordian::ui;
using gordian::test::UiHarness;

namespace {

constexpr int kTimeout = 60'000;

const char kLinesBelowATable[] =
    "CONTAINER      IMAGE          CREATED      STATE    NAME            ATTEMPT  POD ID         POD\n"
    "3f2a9c1d7e4b5  a0eed15eed449  2 hours ago  Running  kube-apiserver  0        9c1d7e4b53f2a  "
    "kube-apiserver-cp1\n"
    "E0316 01:48:44.801833       1 authentication.go:73] \"Unable to authenticate the request\" err=\"x509: "
    "certificate has expired or "
    "is not yet valid: current time 2026-03-16T01:48:44Z is after 2026-03-15T09:12:03Z\"\n";

} // namespace

class TestFindingsPage : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        m_harness = std::make_unique<UiHarness>();
        m_harness->window->resize(1024, 700);
        m_harness->window->show();
        m_harness->window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_harness->window.get()));
        showDemo();
    }

    void cleanupTestCase() { m_harness.reset(); }

    void deadlockIsVisible() { QVERIFY(m_harness->find<CycleCard>("cycleCard")->isVisible()); }

    void aLongFindingGetsMoreLinesAndItsMenuOpensTheLog()
    {
        QTest::keyClick(m_harness->window.get(), Qt::Key_F, Qt::ControlModifier);
        QTest::keyClicks(view().findings()->field(), QStringLiteral("Pods keep restarting"));
        QTreeView *list = view().findings()->list();
        const QRect row = list->visualRect(list->model()->index(0, 0));
        QVERIFY(row.height() > 2 * list->fontMetrics().height());

        const QPoint at = row.topLeft() + QPoint(20, 5);
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, at);
        QContextMenuEvent event(QContextMenuEvent::Mouse, at, list->viewport()->mapToGlobal(at));
        QApplication::sendEvent(list->viewport(), &event);
        auto *menu = m_harness->find<QMenu>("componentMenu");
        QVERIFY(menu);
        const auto actions = menu->actions();
        const auto log = std::ranges::find_if(actions, [](const QAction *each) {
            return each->text().remove(u'&') == QLatin1String("Open log");
        });
        QVERIFY(log != actions.cend());
        QTest::mouseClick(menu, Qt::LeftButton, {}, menu->actionGeometry(*log).center());
        QVERIFY(view().isEvidenceOpen());
    }

    void theNextCaseInheritsNeitherZoomNorFilter()
    {
        view().goBack();
        view().drawer()->setOpen(false);
        GraphView *graph = view().graph()->view();
        QTest::keyClick(graph, Qt::Key_Plus);
        QTest::keyClick(graph, Qt::Key_Plus);
        const qreal zoomed = graph->camera().scale();
        QVERIFY(!view().findings()->field()->text().isEmpty());
        showDemo();
        QVERIFY(graph->camera().scale() < zoomed);
        QVERIFY(view().findings()->field()->text().isEmpty());
        deadlockIsVisible();
    }

    void everyToggleHasMnemonic()
    {
        m_harness->window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_harness->window.get()));
        QTest::keyPress(m_harness->window.get(), Qt::Key_Alt);
        const auto *details = m_harness->find<QToolButton>("findingsDetails");
        const QKeySequence key = QKeySequence::mnemonic(details->text());
        QVERIFY2(!key.isEmpty(), qPrintable(details->text()));
        QTest::keyRelease(m_harness->window.get(), Qt::Key_Alt);
        QTest::keySequence(m_harness->window.get(), key);
        QTRY_VERIFY(!details->isChecked());
        QTest::mouseClick(m_harness->find<QWidget>("findingsDetails"), Qt::LeftButton);
    }

    void aTableSwallowsNoLinesBelowIt()
    {
        QFile post(m_harness->directory.filePath(QStringLiteral("post.txt")));
        QVERIFY(post.open(QIODevice::WriteOnly) && post.write(kLinesBelowATable) > 0 && post.flush());
        m_harness->window->openFiles({post.fileName()});
        const auto said = [&] { return view().banner()->headline().what + view().banner()->headline().why; };
        QTRY_VERIFY2_WITH_TIMEOUT(said().contains(QLatin1String("expired")), qPrintable(said()), kTimeout);
    }

    void theDemoDoesNotJoinAnotherCase()
    {
        showDemo();
        QCOMPARE(m_harness->investigation->currentCase().nodes.size(), 1);
    }

private:
    FindingsView &view() const { return *m_harness->window->findChild<FindingsView *>(); }

    void showDemo()
    {
        QVERIFY(m_harness->diagnoseDemo());
        QTest::mouseClick(m_harness->find<QWidget>("step-diagnosis"), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(m_harness->window->isSettled(), kTimeout);
    }

    std::unique_ptr<UiHarness> m_harness;
};

QTEST_MAIN(TestFindingsPage)
#include "tst_findingspage.moc"
