// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "evidence/evidenceeditor.h"
#include "evidence/evidenceview.h"
#include "findings/changesbar.h"
#include "findings/findingspanel.h"
#include "findings/inspector.h"
#include "findings/verdictbanner.h"
#include "graph/graphpanel.h"
#include "graph/graphview.h"
#include "shared/language.h"
#include "shared/style/theme.h"
#include "ui/findings/sample.h"
#include "ui/findings/sampleparts.h"
#include "ui/findings/visiblerows.h"

#include <QApplication>
#include <QClipboard>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>
#include <QTranslator>
#include <QTreeView>

namespace tst_findings {

using namespace gordian;
using namespace gordian::ui;
using gordian::test::clickRow;
using gordian::test::rowsText;

class TestFindings : public QObject {
    Q_OBJECT

private:
    std::shared_ptr<const Phrases> m_english = std::make_shared<const Phrases>(QStringLiteral("en"));

    std::unique_ptr<FindingsView> shownView(const FindingsContent &content, QSize size = {1900, 1300})
    {
        auto view = std::make_unique<FindingsView>();
        view->resize(size);
        view->setContent(content, m_english);
        view->show();
        view->activateWindow();
        if (!QTest::qWaitForWindowExposed(view.get())) {
            return nullptr;
        }
        return view;
    }

private slots:
    void init() { qApp->setStyle(QStringLiteral("Fusion")); }

    void verdictIsMostProminent()
    {
        const auto view = shownView(test::scenarioContent());
        QVERIFY(view);
        QCOMPARE(view->findChild<QLabel *>(QStringLiteral("verdictHeadline"))->text(),
                 QStringLiteral("containerd on cp-1 uses the cgroupfs driver, but its kubelet uses systemd"));
        QVERIFY(view->banner()->accessibleName().contains(QStringLiteral("cgroupfs")));
        QSignalSpy fix(view.get(), &FindingsView::fixRequested);
        QTest::mouseClick(view->findChild<QPushButton *>(QStringLiteral("verdictStep")), Qt::LeftButton);
        QCOMPARE(fix.size(), 1);
        QCOMPARE(fix.first().first().toString(), QStringLiteral("containerd-systemdcgroup-false"));
        QCOMPARE(fix.first().last().toString(), QStringLiteral("cp-1"));
    }

    void whyShowsAndOpensEvidence()
    {
        const auto view = shownView(test::scenarioContent());
        QVERIFY(view);
        QTest::mouseClick(view->findChild<QPushButton *>(QStringLiteral("verdictWhy")), Qt::LeftButton);
        auto *details = view->findChild<QWidget *>(QStringLiteral("verdictDetails"));
        VERIFY_SHOWS(details, "systemd finds cgroups");
        QVERIFY(clickRow(details, "SystemdCgroup = false"));
        QVERIFY(view->isEvidenceOpen());
        QCOMPARE(view->evidence()->editor()->lineText(14),
                 QStringLiteral("            SystemdCgroup = false"));
        QCOMPARE(view->evidence()->editor()->selectedLines(), (LineRange{14, 14}));
        QTest::keyClick(view->evidence()->editor(), Qt::Key_Escape);
        QVERIFY(details->isVisible());
        QTest::keyClick(details, Qt::Key_Escape);
        QVERIFY(view->graph()->isVisible());
    }

    void evidenceIsVisibleInSmallWindow()
    {
        const auto view = shownView(test::scenarioContent(), {800, 670});
        QVERIFY(view);
        VERIFY_SHOWS(view->banner(), "SystemdCgroup = false");
        VERIFY_SHOWS(view->banner(), "cgroupDriver: systemd");
        QVERIFY(!view->banner()->verdict().isMismatch); // no facts say that these are the same setting
        QVERIFY(clickRow(view.get(), "proofOpen"));
        QVERIFY(view->isEvidenceOpen());
    }

    void unrelatedFailureIsKeptApart()
    {
        FindingsContent content = test::scenarioContent();
        content.diagnosis.findings << Finding{QStringLiteral("time.offset"),
                                              QStringLiteral("w-2"),
                                              QStringLiteral("time"),
                                              Health::Failed,
                                              {},
                                              {},
                                              test::text("Clock is 9 s ahead", ""),
                                              {}};
        test::vertex(content.diagnosis, QStringLiteral("w-2/time")).health = Health::Failed;
        const auto view = shownView(content);
        QVERIFY(view);
        VERIFY_SHOWS(view->findChild<QWidget *>(QStringLiteral("otherIssuesPanel")), "Clock is 9 s ahead");
        const QString impact = view->banner()->verdict().impact;
        QVERIFY2(impact.contains(u"etcd")
                     && !impact.contains(content.names.component(QStringLiteral("time"), {})),
                 qPrintable(impact));
    }

    void stoppedRunSuspectsNothing()
    {
        FindingsContent content = test::unconfirmedContent();
        const auto state = [&] {
            return DiagnosisContext(content, m_english).card(QStringLiteral("cp-1/runtime"))->state;
        };
        QCOMPARE(state(), ComponentState::Suspected);
        content.shown.unfinished = true;
        QCOMPARE(state(), ComponentState::Down);
    }

    void onlyRefutedCausesCountAsRuledOut()
    {
        FindingsContent content = test::scenarioContent();
        DismissedCause cause;
        cause.id = QStringLiteral("swap");
        cause.why = DismissalReason::Disproved;
        cause.against = {{{QStringLiteral("cp-1"), QStringLiteral("kubelet.journal"), {}, 1, 1},
                          {},
                          {QStringLiteral("SwapTotal: 0 kB")},
                          {},
                          1}};
        content.diagnosis.dismissed << cause;
        cause.id = QStringLiteral("undecided");
        cause.why = DismissalReason::Outweighed;
        cause.against.clear();
        content.diagnosis.dismissed << cause;
        const auto view = shownView(content);
        QVERIFY(view);
        QCOMPARE(view->banner()->verdict().ruledOut, 1);
        QVERIFY(clickRow(view.get(), "verdictRuledOut"));
        QVERIFY(clickRow(view.get(), "SwapTotal: 0 kB"));
        QVERIFY(view->isEvidenceOpen());
    }

    void inspectorIsDrawerInSmallWindow()
    {
        const auto view = shownView(test::scenarioContent(), {968, 620});
        QVERIFY(view);
        QVERIFY(!view->inspector()->isVisible());
        QVERIFY(clickRow(view.get(), "findingsDetails"));
        QVERIFY(view->inspector()->isVisible());
        QTRY_VERIFY(view->inspector()->y() >= view->banner()->height());
        const auto *graph = view->findChild<GraphView *>();
        QTRY_VERIFY(graph->mapTo(view.get(), graph->rect().topRight()).x() < view->inspector()->x());
        QTest::keyClick(view->inspector(), Qt::Key_Escape);
        QVERIFY(!view->inspector()->isVisible());
        view->showVertex(QStringLiteral("cp-1/etcd"));
        QVERIFY(clickRow(view.get(), "inspectorClose"));
        QVERIFY(!view->inspector()->isVisible());
        view->resize(1356, 820);
        QTRY_VERIFY(view->inspector()->isVisible());
    }

    void passedChecksAreFolded()
    {
        const auto view = shownView(test::scenarioContent());
        QVERIFY(view);
        view->showVertex(QStringLiteral("cp-1/runtime"));
        VERIFY_SHOWS(view->inspector(), "containerd uses cgroupfs");
        QVERIFY(!rowsText(view->inspector()).contains(u"running for 3 hours"));
        QVERIFY(clickRow(view.get(), "passedChecksHeader"));
        VERIFY_SHOWS(view->inspector(), "running for 3 hours");
    }

    void uncheckedDependencyIsNotMet()
    {
        FindingsContent content = test::scenarioContent();
        content.diagnosis.edges = {
            {QStringLiteral("cp-1/etcd"), QStringLiteral("cp-1/network"), EdgeKind::Needs, {}}};
        const auto view = shownView(content);
        QVERIFY(view);
        view->showVertex(QStringLiteral("cp-1/etcd"));
        QVERIFY(rowsText(view->findChild<QWidget *>(QStringLiteral("dependencies"))).endsWith(u"\nUnknown"));
    }

    void anotherCaseInheritsNoFilterAndNothingOpen()
    {
        const auto view = shownView(test::scenarioContent());
        QVERIFY(view);
        const int rows = view->findings()->filter().rowCount();
        view->focusSearch();
        QTest::keyClicks(view->findings()->field(), QStringLiteral("etcd"));
        QVERIFY(view->findings()->filter().rowCount() < rows);
        view->follow(view->banner()->verdict().why);
        view->openEvidence({QStringLiteral("cp-1"), QStringLiteral("kubelet.journal"), {}, 3, 3});
        view->resetSelection();
        view->setContent(test::scenarioContent(), m_english);
        QCOMPARE(view->findings()->filter().rowCount(), rows);
        QVERIFY(view->graph()->isVisible());
        QVERIFY(view->inspector()->page().subject.isNull());
    }

    void aFindingHasAMenu()
    {
        const auto view = shownView(test::scenarioContent());
        QVERIFY(view);
        view->stepFinding(1);
        const QString says = view->findings()->current()->says.in({});
        QSignalSpy terminal(view.get(), &FindingsView::terminalRequested);
        emit view->findings()->list()->customContextMenuRequested({5, 5});
        const auto actions = view->findChild<QMenu *>(QStringLiteral("componentMenu"))->actions();
        actions.first()->trigger();
        QCOMPARE(QGuiApplication::clipboard()->text(), says);
        actions.at(2)->trigger();
        QCOMPARE(view->findings()->field()->text(), QStringLiteral("cp-1"));
        actions.last()->trigger();
        QCOMPARE(terminal.value(0).value(0).toString(), QStringLiteral("cp-1"));
    }

    void aComponentShowsItsChecks()
    {
        const auto view = shownView(test::scenarioContent());
        QVERIFY(view);
        GraphView *graph = view->graph()->view();
        QTest::mouseClick(graph, Qt::LeftButton, {},
                          graph->screenBox(QStringLiteral("cp-1/apiserver")).center().toPoint());
        const QString text = rowsText(view->inspector());
        QVERIFY(text.contains(QStringLiteral("Unmet")));
        QVERIFY(text.contains(QStringLiteral("connection refused on 192.168.124.8:6443")));
        QVERIFY(text.contains(QStringLiteral("Not needed")));
        QVERIFY(clickRow(view->inspector(), "Check containerd first"));
        QCOMPARE(graph->current(), QStringLiteral("cp-1/runtime"));
    }

    void everyCycleIsExplained()
    {
        FindingsContent content = test::scenarioContent();
        CycleExplanation other = content.diagnosis.cycles.first();
        other.title = test::text("DNS waits for the API", "DNS ждёт API");
        content.diagnosis.cycles << other;
        const auto view = shownView(content);
        QVERIFY(view);
        QVERIFY(clickRow(view.get(), "Dependency cycles"));
        VERIFY_SHOWS(view.get(), "needs no CNI");
        VERIFY_SHOWS(view.get(), "DNS waits for the API");
        QVERIFY(clickRow(view.get(), " → "));
        QCOMPARE(view->graph()->view()->current(), QStringLiteral("cp-1/cni"));
        view->follow({DetailLink::Kind::Cycles});
        view->setContent(test::healthyContent(), m_english);
        QVERIFY(view->graph()->isVisible());
        QVERIFY(!rowsText(view.get()).contains(u"Dependency cycles"));
    }

    void showsChangesUntilDismissed()
    {
        FindingsContent content = test::scenarioContent();
        const auto view = shownView(content);
        QVERIFY(view);
        QVERIFY(!view->findChild<ChangesBar *>()->isVisible());
        Changes changes;
        changes.since = QDateTime::currentDateTimeUtc();
        content.changes = changes;
        view->setContent(content, m_english);
        QVERIFY(view->findChild<ChangesBar *>()->isVisible());
        QVERIFY(view->findChild<ChangesBar *>()->text().startsWith(
            QStringLiteral("No changes since the last diagnosis")));
        changes.gone = {{QStringLiteral("a"), {}, test::text("the disk is full", "диск полон")}};
        changes.undetermined = {{QStringLiteral("b"), {}, test::text("the clock is wrong", "часы неверны")}};
        changes.health = {{QStringLiteral("cp-1/runtime"),
                           QStringLiteral("cp-1"),
                           QStringLiteral("runtime"),
                           {},
                           Health::Failed,
                           Health::Healthy}};
        content.changes = changes;
        view->setContent(content, m_english);
        const QString reportedInfo = view->findChild<ChangesBar *>()->text();
        QVERIFY2(reportedInfo.contains(QStringLiteral("Resolved: the disk is full")),
                 qPrintable(reportedInfo));
        QVERIFY2(reportedInfo.contains(QStringLiteral("Not checked this time: the clock is wrong")),
                 qPrintable(reportedInfo));
        QVERIFY2(reportedInfo.contains(QStringLiteral("failed → healthy")), qPrintable(reportedInfo));
        QTest::mouseClick(view->findChild<QToolButton *>(QStringLiteral("closeChanges")), Qt::LeftButton);
        QVERIFY(!view->findChild<ChangesBar *>()->isVisible());
        view->setContent(content, m_english);
        QVERIFY(!view->findChild<ChangesBar *>()->isVisible());
        changes.since = changes.since.addSecs(1);
        content.changes = changes;
        view->setContent(content, m_english); // a new diagnosis
        QVERIFY(view->findChild<ChangesBar *>()->isVisible());
    }

    void nextAndPreviousWalkTheFindings()
    {
        const auto view = shownView(test::scenarioContent());
        QVERIFY(view);
        view->stepFinding(1);
        QVERIFY(view->findings()->isVisible());
        const QString first = view->inspector()->page().subject.id;
        QVERIFY(!first.isEmpty());
        view->stepFinding(1);
        QVERIFY(view->inspector()->page().subject.id != first);
        view->stepFinding(-1);
        QCOMPARE(view->inspector()->page().subject.id, first);
        view->findings()->list()->setFocus();
        QTest::keyClick(view->findings()->list(), Qt::Key_Return);
        QVERIFY(view->isEvidenceOpen());
    }

    void searchTargetsVisiblePanel()
    {
        const auto view = shownView(test::scenarioContent());
        QVERIFY(view);
        view->focusSearch();
        QTRY_COMPARE(QApplication::focusWidget(), view->findings()->field());
        view->openEvidence({QStringLiteral("cp-1"), QStringLiteral("kubelet.journal"), {}, 3, 3});
        view->focusSearch();
        QTRY_COMPARE(QApplication::focusWidget()->objectName(), QStringLiteral("evidenceFind"));
    }

    void newDiagnosisMovesNothing()
    {
        FindingsContent content = test::scenarioContent();
        const auto view = shownView(content);
        QVERIFY(view);
        view->showVertex(QStringLiteral("cp-1/apiserver"));
        view->graph()->view()->zoomIn();
        auto *area = view->findChild<QScrollArea *>(QStringLiteral("inspectorDetails"));
        area->setFixedHeight(100);
        QScrollBar *scroll = area->verticalScrollBar();
        QTRY_VERIFY(scroll->maximum() > 20);
        scroll->setValue(20);
        const QRectF box = view->graph()->view()->screenBox(QStringLiteral("cp-1/apiserver"));
        const int banner = view->banner()->height();
        content.diagnosis.vertices.last().health = Health::Failed;
        content.diagnosis.findings.removeLast();
        content.diagnosis.findings[5].says = test::text("no response", "нет ответа");
        content.diagnosis.timeline.removeLast();
        view->setContent(content, m_english);
        QCOMPARE(view->inspector()->page().subject.id, QStringLiteral("cp-1/apiserver"));
        QCoreApplication::processEvents();
        QCOMPARE(scroll->value(), 20);
        QCOMPARE(view->graph()->view()->screenBox(QStringLiteral("cp-1/apiserver")), box);
        QCOMPARE(view->banner()->height(), banner);
    }

    void possibleCauseIsListedNotHeadlined()
    {
        const auto view = shownView(test::unconfirmedContent());
        QVERIFY(view);
        QVERIFY(!view->banner()->accessibleName().contains(QStringLiteral("Swap")));
        QVERIFY(rowsText(view->inspector()).contains(QStringLiteral("Swap is on")));
        QVERIFY(clickRow(view->inspector(), "Swap is on"));
        VERIFY_SHOWS(view->findChild<QWidget *>(QStringLiteral("verdictDetails")), "Swap is on");
    }

    void hostileTextIsNeverMarkup()
    {
        FindingsContent content = test::scenarioContent();
        const QString untrustedInput = QString::fromUtf8(test::hostileLine());
        Finding &finding = content.diagnosis.findings[1];
        finding.says.byLanguage = {{QStringLiteral("en"), untrustedInput}};
        finding.evidence.first().lines = {untrustedInput};
        finding.evidence.first().command = untrustedInput;
        content.diagnosis.causes.first().sentence.byLanguage = {{QStringLiteral("en"), untrustedInput}};
        content.names.nodes[QStringLiteral("cp-1")] = content.shown.nodes.first().node.name =
            QStringLiteral("<b>cp</b>");
        const auto view = shownView(content);
        QVERIFY(view);
        view->showVertex(QStringLiteral("cp-1/runtime"));
        const QString text = rowsText(view->inspector());
        QVERIFY(text.contains(QStringLiteral("<img src=x onerror=alert(1)>")));
        QVERIFY(!text.contains(QChar(0x202e)));
        for (const QLabel *label : view->findChildren<QLabel *>()) {
            QVERIFY(!label->text().contains(u'<') || label->textFormat() == Qt::PlainText);
            QVERIFY(!label->text().contains(QChar(0x202e)));
        }
    }

    void sourceLabelUsesKnownFields()
    {
        const FindingsNames names = test::scenarioContent().names;
        const QString english = QStringLiteral("en");
        QVERIFY(names.place(QStringLiteral("kubelet"), QStringLiteral("cp-1"), english)
                    .endsWith(QStringLiteral(" on cp-1")));
        QCOMPARE(names.place({}, QStringLiteral("cp-1"), english), QStringLiteral("cp-1"));
    }

    void scriptIsNotShownWithOutput()
    {
        FindingsContent content = test::scenarioContent();
        content.diagnosis.findings[1].evidence.first().command =
            QStringLiteral("hide() {\n  sed s/a/b/\n}\n\ncontainerd config dump | hide");
        const auto view = shownView(content);
        QVERIFY(view);
        view->showVertex(QStringLiteral("cp-1/runtime"));
        const QString text = rowsText(view->inspector());
        QVERIFY(text.contains(QStringLiteral("SystemdCgroup = false")));
        QVERIFY(!text.contains(QStringLiteral("| hide")));
        QVERIFY(!text.contains(QStringLiteral("sed s/a/b/")));
    }

    void everyControlIsNamed()
    {
        const auto view = shownView(test::unconfirmedContent());
        QVERIFY(view);
        for (const QWidget *control : view->findChildren<QWidget *>()) {
            const bool own = control->window() == view->window()
                && !control->objectName().startsWith(QLatin1String("qt_"));
            if (own && control->focusPolicy() & Qt::TabFocus && control->focusProxy() == nullptr) {
                QVERIFY2(!control->accessibleName().isEmpty(),
                         qPrintable(QString::fromLatin1(control->metaObject()->className())
                                    + control->objectName()));
            }
        }
    }

    void copiesTicketText()
    {
        const auto view = shownView(test::scenarioContent());
        QVERIFY(view);
        view->copyAsMarkdown();
        QVERIFY(QGuiApplication::clipboard()->text().contains(QStringLiteral("SystemdCgroup = false")));
        view->openEvidence({QStringLiteral("cp-1"), QStringLiteral("kubelet.journal"), {}, 3, 3});
        view->copyAsMarkdown();
        QVERIFY(QGuiApplication::clipboard()->text().contains(QStringLiteral("connection refused")));
    }

    void russianIsComplete()
    {
        QTranslator pages;
        QVERIFY(pages.load(QStringLiteral(":/gordian/translations/gordian_ru")));
        qApp->installTranslator(&pages);
        const auto view = shownView(test::scenarioContent());
        QVERIFY(view);
        QCOMPARE(view->findChild<QPushButton *>(QStringLiteral("verdictWhy"))->text(),
                 QStringLiteral("По&чему"));
        qApp->removeTranslator(&pages);
        view->setContent(test::scenarioContent(), m_english);
        QTRY_COMPARE(view->findChild<QPushButton *>(QStringLiteral("verdictWhy"))->text(),
                     QStringLiteral("&Why"));
    }
};

QTEST_MAIN(TestFindings)

} // namespace tst_findings

#include "tst_findings.moc"
