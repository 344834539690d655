// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "evidence/evidenceeditor.h"
#include "evidence/evidenceview.h"
#include "findings/changesbar.h"
#include "findings/cyclecard.h"
#include "findings/drawer.h"
#include "findings/findingspanel.h"
#include "findings/inspector.h"
#include "findings/verdictbanner.h"
#include "graph/graphpanel.h"
#include "graph/graphview.h"
#include "shared/language.h"
#include "shared/theme.h"
#include "ui/findings/sample.h"

#include <QApplication>
#include <QClipboard>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QSplitter>
#include <QTabBar>
#include <QTabWidget>
#include <QTest>
#include <QToolButton>
#include <QTranslator>
#include <QTreeView>

using namespace gordian;
using namespace gordian::ui;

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

    static void clickLink(const Inspector *page, const QString &link)
    {
        emit page->text()->anchorClicked(QUrl(link));
    }

private slots:
    void init() { qApp->setStyle(QStringLiteral("Fusion")); }

    void verdictIsMostProminent()
    {
        const auto view = shownView(test::scenarioContent());
        QVERIFY(view);
        QCOMPARE(view->findChild<QLabel *>(QStringLiteral("verdictReason"))->text(),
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
        QVERIFY(view->reasons()->isVisible());
        QCOMPARE(view->reasons()->width(), view->width());
        QVERIFY(view->reasons()->text()->toPlainText().contains(QStringLiteral("SystemdCgroup = false")));
        clickLink(view->reasons(), QStringLiteral("copy:0"));
        QCOMPARE(QGuiApplication::clipboard()->text().trimmed(), QStringLiteral("SystemdCgroup = false"));
        clickLink(view->reasons(), QStringLiteral("evidence:0"));
        QVERIFY(view->isEvidenceOpen());
        QCOMPARE(view->evidence()->editor()->lineText(14),
                 QStringLiteral("            SystemdCgroup = false"));
        QCOMPARE(view->evidence()->editor()->selectedLines(), (LineRange{14, 14}));
        QTest::keyClick(view->evidence()->editor(), Qt::Key_Escape);
        QVERIFY(view->reasons()->isVisible());
        QTest::keyClick(view->reasons()->text(), Qt::Key_Escape);
        QVERIFY(view->graph()->isVisible());
    }

    void evidenceIsFullWidthByDefault()
    {
        const auto view = shownView(test::scenarioContent(), {800, 670});
        QVERIFY(view);
        const auto *strip = view->findChild<QWidget *>(QStringLiteral("proofStrip"));
        QCOMPARE(strip->width(), 800);
        QStringList lines;
        for (const QTextEdit *each : strip->findChildren<QTextEdit *>(QStringLiteral("proofLines"))) {
            QVERIFY(each->isVisible());
            lines << each->toPlainText();
        }
        QCOMPARE(lines.join(u'|'), QStringLiteral("SystemdCgroup = false|cgroupDriver: systemd"));
        QTest::mouseClick(strip->findChild<QToolButton *>(QStringLiteral("proofOpen")), Qt::LeftButton);
        QVERIFY(view->isEvidenceOpen());
    }

    void anotherCaseInheritsNoFilterAndNothingOpen()
    {
        const auto view = shownView(test::scenarioContent());
        QVERIFY(view);
        const int rows = view->findings()->filter().rowCount();
        view->focusSearch();
        QTest::keyClicks(view->findings()->field(), QStringLiteral("etcd"));
        QVERIFY(view->findings()->filter().rowCount() < rows);
        view->showCause(view->narrative().causes.first().id);
        view->openEvidence({QStringLiteral("cp-1"), QStringLiteral("kubelet.journal"), {}, 3, 3});
        view->resetSelection();
        view->setContent(test::scenarioContent(), m_english);
        QCOMPARE(view->findings()->filter().rowCount(), rows);
        QVERIFY(view->graph()->isVisible());
        QCOMPARE(view->inspector()->subject(), InspectorSubject());
    }

    void aFindingHasAMenu()
    {
        const auto view = shownView(test::scenarioContent());
        QVERIFY(view);
        view->nextFinding();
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
        const QString text = view->inspector()->text()->toPlainText();
        QVERIFY(text.contains(QStringLiteral("blocked by containerd")));
        QVERIFY(text.contains(QStringLiteral("connection refused on 192.168.124.8:6443")));
        QVERIFY(text.contains(QStringLiteral("apparent dependency: ")));
        clickLink(view->inspector(), QStringLiteral("vertex:cp-1/runtime"));
        QCOMPARE(graph->current(), QStringLiteral("cp-1/runtime"));
    }

    void cycleHasItsOwnCard()
    {
        const auto view = shownView(test::scenarioContent());
        QVERIFY(view);
        auto *card = view->findChild<CycleCard *>(QStringLiteral("cycleCard"));
        QVERIFY(card->isVisible());
        QVERIFY(card->text().contains(QStringLiteral("needs no CNI")));
        QTest::mouseClick(card->findChild<QToolButton *>(QStringLiteral("cycleShow")), Qt::LeftButton);
        QCOMPARE(view->graph()->view()->current(), QStringLiteral("cp-1/apiserver"));
        view->setContent(test::healthyContent(), m_english);
        QVERIFY(!card->isVisible());
    }

    void showsChangesUntilDismissed()
    {
        FindingsContent content = test::scenarioContent();
        const auto view = shownView(content);
        QVERIFY(view);
        QVERIFY(!view->changes()->isVisible());
        Changes changes;
        changes.since = QDateTime::currentDateTimeUtc();
        content.changes = changes;
        view->setContent(content, m_english);
        QVERIFY(view->changes()->isVisible());
        QVERIFY(view->changes()->text().startsWith(QStringLiteral("No changes since the last diagnosis")));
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
        const QString reportedInfo = view->changes()->text();
        QVERIFY2(reportedInfo.contains(QStringLiteral("Resolved: the disk is full")),
                 qPrintable(reportedInfo));
        QVERIFY2(reportedInfo.contains(QStringLiteral("Not checked this time: the clock is wrong")),
                 qPrintable(reportedInfo));
        QVERIFY2(reportedInfo.contains(QStringLiteral("failed → healthy")), qPrintable(reportedInfo));
        QTest::mouseClick(view->findChild<QToolButton *>(QStringLiteral("closeChanges")), Qt::LeftButton);
        QVERIFY(!view->changes()->isVisible());
        view->setContent(content, m_english);
        QVERIFY(!view->changes()->isVisible());
        changes.since = changes.since.addSecs(1);
        content.changes = changes;
        view->setContent(content, m_english); // a new diagnosis
        QVERIFY(view->changes()->isVisible());
    }

    void nextAndPreviousWalkTheFindings()
    {
        const auto view = shownView(test::scenarioContent());
        QVERIFY(view);
        view->nextFinding();
        QVERIFY(view->findings()->isVisible());
        const QString first = view->inspector()->subject().id;
        QVERIFY(!first.isEmpty());
        view->nextFinding();
        QVERIFY(view->inspector()->subject().id != first);
        view->previousFinding();
        QCOMPARE(view->inspector()->subject().id, first);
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

    void aNewDiagnosisMovesNothing()
    {
        FindingsContent content = test::scenarioContent();
        const auto view = shownView(content);
        QVERIFY(view);
        view->showVertex(QStringLiteral("cp-1/apiserver"));
        view->graph()->view()->zoomIn();
        view->inspector()->text()->verticalScrollBar()->setValue(20);
        const int scroll = view->inspector()->text()->verticalScrollBar()->value();
        const QRectF box = view->graph()->view()->screenBox(QStringLiteral("cp-1/apiserver"));
        const QList<int> sizes = view->findChild<QSplitter *>(QStringLiteral("findingsColumns"))->sizes();
        const int banner = view->banner()->height();
        content.diagnosis.vertices.last().health = Health::Failed;
        content.diagnosis.findings.removeLast();
        content.diagnosis.timeline.removeLast();
        view->setContent(content, m_english);
        QCOMPARE(view->inspector()->subject().id, QStringLiteral("cp-1/apiserver"));
        QCOMPARE(view->inspector()->text()->verticalScrollBar()->value(), scroll);
        QCOMPARE(view->graph()->view()->screenBox(QStringLiteral("cp-1/apiserver")), box);
        QCOMPARE(view->findChild<QSplitter *>(QStringLiteral("findingsColumns"))->sizes(), sizes);
        QCOMPARE(view->banner()->height(), banner);
    }

    void possibleCauseIsListedNotHeadlined()
    {
        const auto view = shownView(test::unconfirmedContent());
        QVERIFY(view);
        QVERIFY(!view->banner()->accessibleName().contains(QStringLiteral("Swap")));
        QVERIFY(view->inspector()->text()->toPlainText().contains(QStringLiteral("Swap is on")));
        clickLink(view->inspector(), QStringLiteral("cause:swap-on"));
        QVERIFY(view->reasons()->isVisible());
        QCOMPARE(view->reasons()->subject().id, QStringLiteral("swap-on"));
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
        const QString text = view->inspector()->text()->toPlainText();
        QVERIFY(text.contains(QStringLiteral("<img src=x onerror=alert(1)>")));
        QVERIFY(!text.contains(QChar(0x202e)));
        QVERIFY(!view->inspector()->page().html.contains(QStringLiteral("<img src=x")));
        QVERIFY(!view->inspector()->page().html.contains(QStringLiteral("<b>cp</b>")));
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
        const QString text = view->inspector()->text()->toPlainText();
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
        QTRY_COMPARE(view->findChild<QPushButton *>(QStringLiteral("verdictWhy"))->text(),
                     QStringLiteral("&Why"));
    }
};

QTEST_MAIN(TestFindings)
#include "tst_findings.moc"
