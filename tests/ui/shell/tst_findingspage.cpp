// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests the Findings page in the full window by mouse and keys: demo content, and state the next case
// inherits.

#include "evidence/evidenceview.h"
#include "findings/findingspage.h"
#include "findings/findingspanel.h"
#include "findings/findingsview.h"
#include "findings/inspector.h"
#include "findings/pastedtextview.h"
#include "findings/verdictbanner.h"
#include "graph/graphpanel.h"
#include "graph/graphview.h"
#include "support/sourcetree.h"
#include "ui/findings/visiblerows.h"
#include "ui/menuclick.h"
#include "ui/shell/situations.h"

#include <QClipboard>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QSignalSpy>
#include <QTest>
#include <QTreeView>

namespace tst_findingspage {

using namespace gordian;
using namespace gordian::ui;
using gordian::test::clickRow;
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

    void deadlockIsExplained()
    {
        QVERIFY(clickRow(&view(), "findingsDetails"));
        QVERIFY(clickRow(view().inspector(), "Not a deadlock"));
        VERIFY_SHOWS(&view(), "hostNetwork: true");
        screenshot("cycle");
        QVERIFY(clickRow(&view(), "detailsBack"));
        QVERIFY(clickRow(&view(), "inspectorClose"));
    }

    void ruledOutCausesHaveMeasurements()
    {
        QVERIFY(view().banner()->verdict().isMismatch);
        QVERIFY(clickRow(&view(), "verdictRuledOut"));
        screenshot("ruled-out");
        VERIFY_SHOWS(&view(), "CNI configuration is missing\nNot the cause");
        VERIFY_SHOWS(&view(), "28%");
        VERIFY_SHOWS(&view(), "Available memory: ");
        view().goBack();
    }

    void inspectorHasActionsAndNodeFacts()
    {
        m_harness->find<FindingsPage>("findingsPage")->showComponent(node(), QStringLiteral("apiserver"));
        screenshot("component");
        QVERIFY(view().inspector()->findChild<RestartBar *>()->isVisible());
        VERIFY_SHOWS(view().inspector(), "Logs\nTerminal\nRestart…");
        QVERIFY(clickRow(&view(), "inspectorLogs"));
        QCOMPARE(view().evidence()->request().artifact.probe, QStringLiteral("apiserver.log"));
        view().goBack();
        QVERIFY(clickRow(view().inspector(), "Node k8s"));
        screenshot("node");
        VERIFY_SHOWS(view().inspector(), "Runtime\ncontainerd");
        QVERIFY(clickRow(&view(), "inspectorClose"));
    }

    void allChecksIncludePassedOnes()
    {
        const int failing = view().findings()->filter().rowCount();
        QVERIFY(clickRow(&view(), "findingsDetails"));
        QVERIFY(clickRow(&view(), "All checks"));
        screenshot("checks");
        QVERIFY(view().findings()->isVisible() && view().findings()->filter().rowCount() > failing);
        view().resetSelection();
    }

    void runExecutesTheProbe()
    {
        QVERIFY(clickRow(&view(), "verdictWhy"));
        screenshot("why");
        const Artifact collected =
            *m_harness->investigation->currentCase().artifact(node(), QStringLiteral("runtime.config"));
        QVERIFY(clickRow(&view(), "runCommand"));
        QTRY_VERIFY_WITH_TIMEOUT(view().isEvidenceOpen(), kTimeout);
        const Artifact output = view().evidence()->request().artifact;
        QCOMPARE(output.command, collected.command);
        QVERIFY(output.collectedAt > collected.collectedAt);
        QVERIFY(output.output.contains("SystemdCgroup = false"));
        view().showVertex({});
    }

    void runIsOnlyOfferedForProbesOfConnectedNodes()
    {
        FindingsContent content;
        content.shown = m_harness->investigation->currentCase();
        content.knowledge = m_harness->plugins.knowledge();
        const auto probeFor = [&](const char *command) {
            return DiagnosisContext(content, std::make_shared<Phrases>(QString()))
                .command(node(), QLatin1String(command))
                .run.id;
        };
        QVERIFY(probeFor("containerd config dump").isEmpty());
        content.connected << node();
        QCOMPARE(probeFor("containerd config dump"), QStringLiteral("runtime.config"));
        QVERIFY(probeFor("containerd config dump | grep x; reboot").isEmpty());
        QVERIFY(probeFor("systemctl restart containerd kubelet").isEmpty());
    }

    void aNewRootCauseClearsTheSelection()
    {
        const Investigation &session = *m_harness->investigation;
        FindingsContent content;
        content.shown = session.currentCase();
        content.diagnosis = session.diagnosis();
        content.knowledge = session.knowledge();
        const auto phrases = std::make_shared<const Phrases>(QString());
        FindingsView shown;
        shown.setContent(content, phrases);
        shown.showVertex(node() + QStringLiteral("/etcd"));
        shown.setContent(content, phrases);
        QVERIFY(!shown.inspector()->page().subject.isNull());
        content.diagnosis.causes.first().id = QStringLiteral("kubelet-stopped");
        shown.setContent(content, phrases);
        QVERIFY(shown.inspector()->page().subject.isNull());
    }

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
        test::clickItem(menu, *log);
        QVERIFY(view().isEvidenceOpen());
    }

    void theNextCaseInheritsNeitherZoomNorFilter()
    {
        view().goBack();
        view().goBack();
        GraphView *graph = view().graph()->view();
        QVERIFY(clickRow(&view(), "inspectorClose")); // compare scales at the same graph width
        QTest::keyClick(graph, Qt::Key_Plus);
        QTest::keyClick(graph, Qt::Key_Plus);
        const qreal zoomed = graph->camera().scale();
        QVERIFY(!view().findings()->field()->text().isEmpty());
        showDemo();
        const qreal initial = graph->camera().scale();
        QVERIFY(initial < zoomed);
        graph->fit();
        QCOMPARE(graph->camera().scale(), initial);
        QVERIFY(view().findings()->field()->text().isEmpty());
        QVERIFY(graph->isVisible());
    }

    void everyToggleHasMnemonic()
    {
        m_harness->window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_harness->window.get()));
        QTest::keyPress(m_harness->window.get(), Qt::Key_Alt);
        const auto *details = m_harness->find<QAbstractButton>("findingsDetails");
        const QKeySequence key = QKeySequence::mnemonic(details->text());
        QVERIFY2(!key.isEmpty(), qPrintable(details->text()));
        QTest::keyRelease(m_harness->window.get(), Qt::Key_Alt);
        QTest::keySequence(m_harness->window.get(), key);
        QTRY_VERIFY(view().inspector()->isVisible());
        QVERIFY(clickRow(&view(), "inspectorClose"));
    }

    void aTableSwallowsNoLinesBelowIt()
    {
        QFile post(m_harness->directory.filePath(QStringLiteral("post.txt")));
        QVERIFY(post.open(QIODevice::WriteOnly) && post.write(kLinesBelowATable) > 0 && post.flush());
        m_harness->window->openFiles({post.fileName()});
        const auto said = [&] { return view().banner()->accessibleName(); };
        QTRY_VERIFY2_WITH_TIMEOUT(said().contains(QLatin1String("expired")), qPrintable(said()), kTimeout);
    }

    void pastedOutputConfirmsTheCause()
    {
        m_harness->window->openFiles({inSources("tests/data/story/pasted.txt")});
        const auto verdict = [&] {
            return view().pastedText() ? view().pastedText()->banner()->verdict() : Verdict();
        };
        QTRY_VERIFY_WITH_TIMEOUT(verdict().headline.startsWith(u"Most likely: cgroup driver mismatch"),
                                 kTimeout);
        screenshot("story");
        const QString id = m_harness->investigation->currentCase().id;
        VERIFY_SHOWS(&view(), "+ SystemdCgroup = true");
        QVERIFY(!clickRow(&view(), "runCommand"));
        QVERIFY(clickRow(&view(), "copyCommand"));
        QVERIFY(
            QGuiApplication::clipboard()->text().startsWith(u"containerd config dump | grep SystemdCgroup"));

        QVERIFY(paste("Thanks, I will try it.\n").contains(u"nothing new"));
        QVERIFY(!verdict().isConfirmed);
        const char *output = "            SystemdCgroup = false\ncgroupDriver: systemd\n";
        QVERIFY(paste(output).contains(u"diagnosis is updated"));
        QVERIFY(verdict().isConfirmed);
        QVERIFY(verdict().headline.contains(u"uses cgroupfs"));
        QCOMPARE(m_harness->investigation->currentCase().id, id);
        screenshot("story-confirmed");
        QVERIFY(paste(output).contains(u"nothing new"));
        QVERIFY(clickRow(&view(), "pastedTextTab"));
        VERIFY_SHOWS(&view(), "kube-proxy-f8rc4");
        VERIFY_SHOWS(&view(), "\nHarmless\n");
        QVERIFY(clickRow(&view(), "findingsAsGraph"));
        QVERIFY(view().graph()->isVisible());
    }

    void matchingDriversRuleTheCauseOut()
    {
        m_harness->window->openFiles({inSources("tests/data/story/pasted.txt")});
        QTRY_VERIFY_WITH_TIMEOUT(view().banner()->verdict().headline.startsWith(u"Most likely: cgroup"),
                                 kTimeout);
        QVERIFY(paste("            SystemdCgroup = true\ncgroupDriver: systemd\n")
                    .contains(u"diagnosis is updated"));
        screenshot("story-refuted");
        QVERIFY(view().narrative().causes.isEmpty());
    }

    void emptyOutputLeadsToAnotherCommand()
    {
        m_harness->window->openFiles({inSources("tests/data/story/pasted.txt")});
        const auto asked = [&] { return m_harness->investigation->diagnosis().next.value(0).command; };
        QTRY_VERIFY_WITH_TIMEOUT(asked().contains(u"SystemdCgroup") && m_harness->window->isSettled(),
                                 kTimeout);
        QVERIFY(clickRow(&view(), "analyzeOutput"));
        QTRY_VERIFY_WITH_TIMEOUT(m_harness->find<QLabel>("outputNotice")->text().contains(u"printed nothing"),
                                 kTimeout);
        QVERIFY2(!asked().isEmpty() && !asked().contains(u"SystemdCgroup"), qPrintable(asked()));
        QVERIFY(view().banner()->verdict().headline.startsWith(u"Most likely: cgroup"));
    }

    void textWithoutACauseListsRunbooks()
    {
        QFile alert(m_harness->directory.filePath(QStringLiteral("alert.txt")));
        QVERIFY(alert.open(QIODevice::WriteOnly) && alert.write("[FIRING:1] KubeNodeNotReady node=w1\n") > 0
                && alert.flush());
        m_harness->window->openFiles({alert.fileName()});
        QTRY_VERIFY_WITH_TIMEOUT(test::rowsText(&view()).contains(u"kubelet is stopped"), kTimeout);
        screenshot("related-runbooks");
        const QSignalSpy opened(&view(), &FindingsView::runbookRequested);
        QVERIFY(clickRow(&view(), "kubelet is stopped"));
        QCOMPARE(opened.value(0).value(0).toString(), u"kubelet-stopped");
    }

    void theDemoDoesNotJoinAnotherCase()
    {
        showDemo();
        QCOMPARE(m_harness->investigation->currentCase().nodes.size(), 1);
    }

private:
    FindingsView &view() const { return *m_harness->window->findChild<FindingsView *>(); }

    QString node() const { return m_harness->investigation->currentCase().nodes.first().node.id; }

    /// Returns the notice, once the text is saved in the same case file.
    QString paste(const char *text)
    {
        QGuiApplication::clipboard()->setText(QString::fromUtf8(text));
        auto *box = m_harness->find<QAbstractScrollArea>("outputBox");
        QTest::mouseClick(box->viewport(), Qt::LeftButton);
        const auto file = [this] { return m_harness->investigation->filePath(); };
        const QString before =
            QTest::qWaitFor([&] { return !file().isEmpty(); }, kTimeout) ? file() : QString();
        QTest::keyClick(box, Qt::Key_V, Qt::ControlModifier);
        const bool isDone =
            QTest::qWaitFor([&] { return m_harness->window->isSettled() && file() == before; }, kTimeout);
        return isDone ? m_harness->find<QLabel>("outputNotice")->text() : QString();
    }

    void screenshot(const char *name) { test::takeScreenshots(*m_harness, QLatin1String(name)); }

    void showDemo()
    {
        QVERIFY(m_harness->diagnoseDemo());
        QTest::mouseClick(m_harness->find<QWidget>("step-diagnosis"), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(m_harness->window->isSettled(), kTimeout);
    }

    std::unique_ptr<UiHarness> m_harness;
};

QTEST_MAIN(TestFindingsPage)

} // namespace tst_findingspage

#include "tst_findingspage.moc"
