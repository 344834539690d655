// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests user input in the window: Tab order on every page, drag and drop, F5, and graph navigation by
// keyboard and wheel.

#include "casefile/casestore.h"
#include "graph/graphview.h"
#include "import/pastedtext.h"
#include "report/report.h"
#include "shared/messagebar.h"
#include "ui/shell/uiharness.h"

#include <QAbstractButton>
#include <QApplication>
#include <QButtonGroup>
#include <QClipboard>
#include <QDropEvent>
#include <QListView>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QTest>
#include <QUrl>
#include <QWheelEvent>

namespace tst_interaction {

using namespace gordian;
using namespace gordian::ui;
using gordian::test::UiHarness;

namespace {

constexpr int NodeTimeout = 60000;

QString nameOf(const QWidget *widget)
{
    return QStringLiteral("%1 '%2'").arg(QLatin1String(widget->metaObject()->className()),
                                         widget->objectName().isEmpty() ? widget->accessibleName()
                                                                        : widget->objectName());
}

/// Simulates a real drop: drag enter, then drop, on the widget at that point.
bool drop(QWidget *target, QMimeData *data)
{
    const QPoint at = target->rect().center();
    QDragEnterEvent entered(at, Qt::CopyAction, data, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(target, &entered);
    QWidget *taker = target;
    while (taker && !(entered.isAccepted() && taker->acceptDrops())) {
        taker = taker->parentWidget();
    }
    if (!taker) {
        return false;
    }
    QDropEvent dropped(taker->mapFrom(taker->window(), target->mapTo(target->window(), at)), Qt::CopyAction,
                       data, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(taker, &dropped);
    return dropped.isAccepted();
}

/// The Findings graph once the sample is evaluated and drawn; null on failure.
GraphView *scenarioGraph(UiHarness &harness)
{
    harness.window->show();
    if (!QTest::qWaitForWindowActive(harness.window.get())) {
        return nullptr;
    }
    harness.investigation->resume(
        caseFromText({test::scenarioText()}, harness.investigation->knowledge().probes()));
    harness.window->goTo(Page::Findings);
    const auto isShown = [&] {
        return !harness.investigation->diagnosis().vertices.isEmpty() && harness.window->isSettled();
    };
    return QTest::qWaitFor(isShown, NodeTimeout) ? harness.window->findChild<GraphView *>() : nullptr;
}

/// A group of exclusive buttons is one Tab stop; the arrow keys move within it.
bool isReachedByArrows(const QWidget *widget, const QVector<QWidget *> &visited)
{
    const auto *button = qobject_cast<const QAbstractButton *>(widget);
    const auto group = button && button->group() ? button->group()->buttons() : QList<QAbstractButton *>();
    const auto stop = std::ranges::find_if(group, [&](QWidget *each) { return visited.contains(each); });
    if (stop == group.end()) {
        return false;
    }
    const qsizetype distance = group.indexOf(button) - (stop - group.begin());
    (*stop)->setFocus();
    for (qsizetype step = 0; step < qAbs(distance); ++step) {
        QTest::keyClick(QApplication::focusWidget(), distance > 0 ? Qt::Key_Right : Qt::Key_Left);
    }
    const bool isReached = button->isChecked();
    (*stop)->click();
    return isReached;
}

bool write(const QString &path, const QByteArray &text)
{
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(text) == text.size();
}

} // namespace

class TestInteraction : public QObject {
    Q_OBJECT

private slots:
    void tabGoesEverywhereOnce_data();
    void tabGoesEverywhereOnce();
    void f5RerunsDiagnosis();
    void f5WithoutMachinesLeadsToConnect();
    void theGraphFollowsKeysAndWheel();
    void graphKeyboardNavigation();
    void acceptsDroppedData_data();
    void acceptsDroppedData();
    void anEmptyClipboardPastesNothing();
    void aDroppedNoteHarmsNoCase();
    void reportsIgnoredSshSettings();

private:
    QVector<QWidget *> stops(const UiHarness &harness) const;
    QStringList walk(UiHarness &harness, const QVector<QWidget *> &wanted, QVector<QWidget *> *visited) const;
};

// Tab stops: widgets that are visible, enabled and accept Tab focus. Inner parts of a compound control are
// excluded.
QVector<QWidget *> TestInteraction::stops(const UiHarness &harness) const
{
    QVector<QWidget *> found;
    const auto widgets = harness.window->findChildren<QWidget *>();
    for (QWidget *widget : widgets) {
        const bool wants = (widget->focusPolicy() & Qt::TabFocus) == Qt::TabFocus && !widget->focusProxy();
        if (wants && widget->isVisible() && widget->isEnabled() && !widget->isWindow()) {
            found.append(widget);
        }
    }
    return found;
}

/// Presses Tab until focus wraps around; returns the problems found.
QStringList TestInteraction::walk(UiHarness &harness, const QVector<QWidget *> &wanted,
                                  QVector<QWidget *> *visited) const
{
    constexpr int MaxStopsPerWidget = 40; // links of a page, boxes of the graph
    QStringList wrong;
    QWidget *start = wanted.first();
    start->setFocus(Qt::TabFocusReason);
    QWidget *now = QApplication::focusWidget();
    int inside = 0;
    while (now && inside < MaxStopsPerWidget) {
        if (visited->isEmpty() || visited->last() != now) {
            if (visited->contains(now)) {
                if (now != visited->first()) {
                    wrong.append(QStringLiteral("twice: ") + nameOf(now));
                }
                break;
            }
            visited->append(now);
            inside = 0;
        }
        const QRect page(now->mapTo(harness.window.get(), QPoint()), now->size());
        const QRect around = page.adjusted(-3, -3, 3, 3) & harness.window->rect();
        const QImage with = harness.window->grab(around).toImage();
        QTest::keyClick(now, Qt::Key_Tab);
        QWidget *next = QApplication::focusWidget();
        // If tabbing scrolled the page, there is nothing to compare.
        const bool persisted = now->mapTo(harness.window.get(), QPoint()) == page.topLeft();
        if (next != now && persisted && harness.window->grab(around).toImage() == with) {
            wrong.append(QStringLiteral("focus is not visible: ") + nameOf(now));
        }
        ++inside;
        now = next;
    }
    if (inside >= MaxStopsPerWidget) {
        wrong.append(QStringLiteral("focus is trapped in ") + nameOf(now));
    }
    return wrong;
}

void TestInteraction::tabGoesEverywhereOnce_data()
{
    QTest::addColumn<bool>("diagnosed");
    QTest::newRow("no nodes added") << false;
    QTest::newRow("a node was diagnosed") << true;
}

void TestInteraction::tabGoesEverywhereOnce()
{
    QFETCH(bool, diagnosed);
    UiHarness harness;
    harness.window->resize(1366, 768);
    harness.window->show();
    QVERIFY(QTest::qWaitForWindowActive(harness.window.get()));
    if (diagnosed) {
        QVERIFY(harness.diagnoseDemo());
    }
    QStringList wrong;
    for (int page = 0; page < kPageCount; ++page) {
        harness.window->goTo(Page(page));
        QTRY_VERIFY_WITH_TIMEOUT(harness.window->isSettled(), NodeTimeout);
        const QVector<QWidget *> wanted = stops(harness);
        QVERIFY(wanted.size() >= kStepCount); // the wizard at least
        QVector<QWidget *> visited;
        QStringList here = walk(harness, wanted, &visited);
        for (const QWidget *widget : wanted) {
            if (!visited.contains(widget) && widget->isVisible() && widget->isEnabled()
                && !isReachedByArrows(widget, visited)) {
                here.append(QStringLiteral("not reached: ") + nameOf(widget));
            }
        }
        for (const QString &each : std::as_const(here)) {
            wrong.append(QStringLiteral("page %1, %2").arg(page + 1).arg(each));
        }
    }
    QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(QStringLiteral("; "))));
}

void TestInteraction::f5RerunsDiagnosis()
{
    UiHarness harness;
    harness.window->show();
    QVERIFY(QTest::qWaitForWindowActive(harness.window.get()));
    QVERIFY(harness.diagnoseDemo());
    const QDateTime first = harness.investigation->currentCase().artifacts.first().collectedAt;
    harness.window->goTo(Page::Findings);
    QTest::keyClick(harness.window.get(), Qt::Key_F5);
    QCOMPARE(harness.window->page(), Page::Collect);
    QVERIFY(harness.investigation->isCollecting());
    QVERIFY(!harness.find<QWidget>("changesBar")->isVisibleTo(harness.window.get()));
    QTRY_VERIFY_WITH_TIMEOUT(!harness.investigation->isCollecting() && !harness.investigation->isDiagnosing(),
                             NodeTimeout);
    harness.window->goTo(Page::Findings);
    QTRY_VERIFY(harness.find<QWidget>("changesBar")->isVisible());
    QVERIFY(harness.investigation->changes().has_value());
    QCOMPARE(harness.investigation->changes()->persisted.size(), 1);
    QVERIFY(harness.investigation->changes()->gone.isEmpty()
            && harness.investigation->changes()->appeared.isEmpty());
    QVERIFY(harness.investigation->currentCase().artifacts.first().collectedAt > first);
    QCOMPARE(harness.investigation->currentCase().nodes.size(), 1);
    QCOMPARE(harness.investigation->diagnosis().causes.value(0).id,
             QStringLiteral("containerd-systemdcgroup-false"));
}

void TestInteraction::f5WithoutMachinesLeadsToConnect()
{
    UiHarness harness;
    harness.window->show();
    QVERIFY(QTest::qWaitForWindowActive(harness.window.get()));
    harness.window->goTo(Page::Report);
    QTest::keyClick(harness.window.get(), Qt::Key_F5);
    QCOMPARE(harness.window->page(), Page::Connect);
}

void TestInteraction::theGraphFollowsKeysAndWheel()
{
    UiHarness harness;
    harness.window->resize(1366, 768);
    auto *graph = scenarioGraph(harness);
    QVERIFY(graph);
    graph->setFocus();
    QTest::keyClick(graph, Qt::Key_0);
    const qreal whole = graph->camera().scale();
    for (const GraphVertex &vertex : harness.investigation->diagnosis().vertices) {
        QVERIFY2(QRectF(graph->rect()).contains(graph->screenBox(vertex.id)), qPrintable(vertex.id));
    }
    QTest::keyClick(graph, Qt::Key_Plus);
    QVERIFY(graph->camera().scale() > whole);
    QTest::keyClick(graph, Qt::Key_Minus);
    QTest::keyClick(graph, Qt::Key_Minus);
    QVERIFY(graph->camera().scale() < whole);
    QTest::mouseClick(harness.find<QAbstractButton>("graphFit"), Qt::LeftButton);
    QCOMPARE(graph->camera().scale(), whole);
    QWheelEvent wheel(QPointF(graph->rect().center()), graph->mapToGlobal(QPointF(graph->rect().center())),
                      {}, {0, 120}, Qt::NoButton, Qt::ControlModifier, Qt::NoScrollPhase, false);
    QApplication::sendEvent(graph, &wheel);
    QVERIFY(graph->camera().scale() > whole);
    QTest::mouseClick(harness.find<QAbstractButton>("graphZoomOut"), Qt::LeftButton);
    QTest::keyClick(graph, Qt::Key_F);
    QCOMPARE(graph->camera().scale(), whole);
}

void TestInteraction::graphKeyboardNavigation()
{
    UiHarness harness;
    auto *graph = scenarioGraph(harness);
    QVERIFY(graph);
    graph->setFocus();
    QTest::keyClick(graph, Qt::Key_Home);
    QStringList met{graph->current()};
    QVERIFY(!met.first().isEmpty());
    for (const Qt::Key key : {Qt::Key_Up, Qt::Key_Down, Qt::Key_Left, Qt::Key_Right}) {
        for (int step = 0; step < 6; ++step) {
            QTest::keyClick(graph, key);
            met.append(graph->current());
        }
    }
    met.removeDuplicates();
    QVERIFY2(met.size() >= 5, qPrintable(met.join(QLatin1Char(' '))));
    QTest::keyClick(graph, Qt::Key_Return);
    QVERIFY(!graph->hasFocus()); // focus moved to the details
    graph->setFocus();
    QTest::keyClick(graph, Qt::Key_Escape);
    QVERIFY(graph->current().isEmpty());
}

void TestInteraction::acceptsDroppedData_data()
{
    QTest::addColumn<QString>("file");
    QTest::addColumn<QString>("text");
    QTest::addColumn<QByteArray>("onto");
    QTest::addColumn<Page>("page");
    QTest::addColumn<int>("nodes");
    const auto row = [](const char *name, const char *file, const QByteArray &text, const char *onto,
                        Page page, int nodes) {
        QTest::newRow(name) << QString::fromLatin1(file) << QString::fromUtf8(text) << QByteArray(onto)
                            << page << nodes;
    };
    row("a case on the window", "case.gordian", {}, "findingsPage", Page::Findings, 1);
    row("a report on the window", "report.html", {}, "connectPage", Page::Findings, 1);
    row("a case on the nodes field", "case.gordian", {}, "nodeLines", Page::Findings, 1);
    row("an inventory on the window", "hosts.ini", {}, "connectPage", Page::Connect, 2);
    row("an inventory on the nodes field", "hosts.ini", {}, "nodeLines", Page::Connect, 2);
    row("a node list on the window", "machines.txt", {}, "connectPage", Page::Connect, 3);
    row("a node list as text", "", "root@127.0.0.1\nroot@127.0.0.2:2222\n", "connectPage", Page::Connect, 2);
    row("kubectl's table with addresses", "",
        "$ kubectl get nodes -o wide\nNAME STATUS ROLES AGE VERSION INTERNAL-IP EXTERNAL-IP OS-IMAGE\n"
        "cp-1 NotReady control-plane 9d v1.36.0 192.0.2.1 <none> Debian GNU/Linux 13\n",
        "connectPage", Page::Connect, 1);
    row("a hosts file", "", "127.0.0.1 localhost\n192.0.2.1 cp-1\n192.0.2.2 w-1 # new\n", "connectPage",
        Page::Connect, 2);
    row("a log as a file", "kubelet.log", {}, "connectPage", Page::Findings, 1);
    row("a log as text", "", test::scenarioText(), "connectPage", Page::Findings, 1);
}

void TestInteraction::acceptsDroppedData()
{
    QFETCH(QString, file);
    QFETCH(QString, text);
    QFETCH(QByteArray, onto);
    QFETCH(Page, page);
    QFETCH(int, nodes);
    UiHarness harness;
    const Case reportedInfo = caseFromText({test::scenarioText()}, harness.plugins.knowledge().probes());
    const auto in = [&](const char *name) { return harness.directory.filePath(QLatin1String(name)); };
    QVERIFY(CaseStore::create(in("case.gordian"), reportedInfo).has_value());
    const Diagnosis judged;
    QVERIFY(write(in("report.html"),
                  renderHtml({reportedInfo, judged, harness.plugins.knowledge()}, {.embedCase = true})));
    QVERIFY(write(in("hosts.ini"),
                  "[masters]\ncp-1 ansible_host=127.0.0.1\n[workers]\nw-1 ansible_host=127.0.0.2\n"));
    QVERIFY(write(in("machines.txt"), "# ours\nroot@127.0.0.1\nroot@127.0.0.2\nops@127.0.0.3:2222\n"));
    QVERIFY(write(in("kubelet.log"), test::scenarioText()));
    harness.window->show();
    QMimeData data;
    if (file.isEmpty()) {
        data.setText(text);
    } else {
        data.setUrls({QUrl::fromLocalFile(harness.directory.filePath(file))});
        data.setText(data.urls().first().toString());
    }
    auto *target = harness.find<QWidget>(onto.constData());
    QVERIFY(target);
    auto *area = qobject_cast<QAbstractScrollArea *>(target);
    QVERIFY(drop(area ? area->viewport() : target, &data));
    QTRY_COMPARE_WITH_TIMEOUT(harness.investigation->currentCase().nodes.size(), nodes, NodeTimeout);
    QTRY_COMPARE_WITH_TIMEOUT(harness.window->page(), page, NodeTimeout);
    QVERIFY(harness.find<QPlainTextEdit>("nodeLines")->toPlainText().isEmpty());
}

void TestInteraction::anEmptyClipboardPastesNothing()
{
    UiHarness harness;
    harness.window->show();
    QGuiApplication::clipboard()->setMimeData(new QMimeData); // an empty clipboard, as on X11
    for (const char *name : {"nodeLines", "pastedText"}) {
        auto *box = harness.find<QPlainTextEdit>(name);
        QVERIFY(box);
        box->paste();
        QVERIFY(box->toPlainText().isEmpty());
    }
}

// An accidental drop on the window.
void TestInteraction::aDroppedNoteHarmsNoCase()
{
    UiHarness harness;
    harness.window->show();
    harness.investigation->resume(
        caseFromText({test::scenarioText()}, harness.investigation->knowledge().probes()));
    const QString before = harness.investigation->currentCase().id;
    QMimeData data;
    data.setText(QStringLiteral("  \n "));
    drop(harness.window.get(), &data);
    QCOMPARE(harness.investigation->currentCase().id, before);
}

void TestInteraction::reportsIgnoredSshSettings()
{
    UiHarness harness;
    QVERIFY(QDir(harness.directory.path()).mkdir(QStringLiteral(".ssh")));
    QVERIFY(write(harness.directory.filePath(QStringLiteral(".ssh/config")),
                  "Host cp-1\n  User root\nMatch exec \"test -f /vpn\"\n  ProxyJump bastion\n"));
    harness.window->show();
    harness.window->addLines(QStringLiteral("root@127.0.0.1:2"));
    QTRY_VERIFY(harness.window->messages().isVisible());
    const QString reportedInfo = harness.window->messages().text();
    QVERIFY2(reportedInfo.contains(QLatin1String("line 3: Match exec")), qPrintable(reportedInfo));
}

QTEST_MAIN(TestInteraction)

} // namespace tst_interaction

#include "tst_interaction.moc"
