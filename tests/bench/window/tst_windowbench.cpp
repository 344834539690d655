// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Prints, without asserting: how long the UI is unresponsive while ten nodes are diagnosed and while a large
// case is opened and shown; time to first paint; and memory use when a node returns a gigabyte of logs.

#include "stallmonitor.h"

#include "casefile/casestore.h"
#include "demo/sshserver.h"
#include "evidence/evidenceview.h"
#include "graph/graphview.h"
#include "import/pastedtext.h"
#include "support/democluster.h"
#include "support/sourcetree.h"
#include "timeline/timelineview.h"
#include "ui/shell/uiharness.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QFile>
#include <QFileInfo>
#include <QLineEdit>
#include <QProcess>
#include <QTest>

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>

namespace tst_windowbench {

using namespace gordian;
using namespace gordian::ui;
using gordian::test::UiHarness;

namespace {

constexpr int NodeTimeout = 300000;

QString load()
{
    double averages[1] = {0};
    return ::getloadavg(averages, 1) == 1 ? QStringLiteral("load average %1").arg(averages[0], 0, 'f', 1)
                                          : QString();
}

void say(const QString &what)
{
    qInfo().noquote() << what << QStringLiteral("(%1)").arg(load());
}

bool settle(const Investigation &investigation, const MainWindow &window)
{
    return QTest::qWaitFor(
        [&] { return !investigation.isCollecting() && !investigation.isDiagnosing() && window.isSettled(); },
        NodeTimeout);
}

/// Twenty nodes with the demo's fault and 100 MB of logs in total.
Case largeCase(const Case &demo)
{
    Case large = newCase(QStringLiteral("large"));
    for (int i = 0; i < 20; ++i) {
        NodeRecord record = demo.nodes.first();
        record.node.id = record.node.name = QStringLiteral("node-%1").arg(i);
        large.nodes.append(record);
        for (Artifact artifact : demo.artifacts) {
            artifact.node = record.node.id;
            if (artifact.probe.endsWith(QLatin1String(".journal"))) {
                QByteArray before;
                for (int line = 0; before.size() < 2'500'000; ++line) {
                    before += "2026-11-23T12:00:00Z line " + QByteArray::number(line * 7919 % 10007)
                        + " of a log that says little\n";
                }
                artifact.output.prepend(before);
                for (Section &section : artifact.sections) {
                    (&section == artifact.sections.constData() ? section.length : section.offset) +=
                        before.size();
                }
            }
            large.artifacts.append(artifact);
        }
    }
    return large;
}

/// Times inputs: until the window has handled them and repainted, and until the work they started is shown.
class InputTimer {
public:
    explicit InputTimer(const UiHarness &harness) : m_harness(harness) { }

    /// Null unless it is visible: a click on a hidden widget would measure nothing.
    template <typename T = QWidget> T *find(const char *name = nullptr) const
    {
        auto widgets = m_harness.window->findChildren<T *>(QString::fromLatin1(name));
        widgets.removeIf([](const T *widget) { return !widget->isVisible() || !widget->isEnabled(); });
        return widgets.value(0);
    }

    void measure(const QString &name, const std::function<void()> &input)
    {
        constexpr qint64 kTargetMs = 100;
        StallMonitor stalls;
        QElapsedTimer clock;
        clock.start();
        input();
        QCoreApplication::processEvents(); // layout
        QCoreApplication::processEvents(); // painting
        const qint64 responded = clock.elapsed();
        QVERIFY(settle(*m_harness.investigation, *m_harness.window));
        const auto *viewer = find<EvidenceView>();
        QVERIFY(QTest::qWaitFor([viewer] { return !viewer || !viewer->isBusy(); }, NodeTimeout));
        QCoreApplication::processEvents();
        const qint64 done = clock.elapsed();
        QTest::qWait(50); // allow one more heartbeat
        if (std::max(responded, stalls.longest()) > kTargetMs) {
            m_slow << name;
        }
        say(QStringLiteral("%1: responded after %2 ms, done after %3 ms; %4")
                .arg(name)
                .arg(responded)
                .arg(done)
                .arg(stalls.takeSummary()));
    }

    void clickAt(const QString &name, QWidget *widget, QPoint where = {})
    {
        QVERIFY2(widget, qPrintable(name));
        measure(name, [=] { QTest::mouseClick(widget, Qt::LeftButton, {}, where); });
    }

    void click(std::initializer_list<const char *> names)
    {
        for (const char *name : names) {
            clickAt(QLatin1String(name), find(name));
        }
    }

    /// `path` has one row per level of a tree.
    void clickRow(const char *name, std::initializer_list<int> path)
    {
        auto *view = find<QAbstractItemView>(name);
        QVERIFY2(view, name);
        QModelIndex index;
        for (const int row : path) {
            index = view->model()->index(row, 0, index);
            QVERIFY2(index.isValid(), name);
            view->scrollTo(index);
            clickAt(QLatin1String(name) + u' ' + index.data().toString(), view->viewport(),
                    view->visualRect(index).center());
        }
    }

    QStringList slowInputs() const { return m_slow; }

private:
    const UiHarness &m_harness;
    QStringList m_slow;
};

void clickThroughGraph(InputTimer &timer)
{
    timer.click({"view-graph"});
    auto *graph = timer.find<GraphView>();
    QVERIFY(graph);
    for (const QString &component : {QStringLiteral("etcd"), QStringLiteral("kubelet")}) {
        timer.clickAt(QStringLiteral("card ") + component, graph,
                      graph->screenBox(QStringLiteral("node-0/") + component).center().toPoint());
        QVERIFY(graph->current().endsWith(component));
    }
    timer.click({"proofOpen", "evidenceClose"});
}

void clickThroughTimeline(InputTimer &timer)
{
    timer.click({"view-timeline", "timelineAll"});
    const auto *chart = timer.find<TimelineView>();
    QVERIFY(chart);
    const int mark = chart->window()->findChild<TimelineModel *>()->lanes().first().events.last();
    timer.clickAt(QStringLiteral("timeline mark"), chart->viewport(), chart->eventPosition(mark));
    QCOMPARE(chart->current(), mark);
    timer.click({"timelineOpen", "evidenceEarlier", "evidenceWholeLines"});
}

void clickThroughLogs(InputTimer &timer)
{
    timer.clickRow("logSources", {7, 0, 0});
    auto *field = timer.find<QLineEdit>("logSearch");
    QVERIFY(field);
    // In no line, in a few, and in almost all of them.
    for (const char *text : {"no such text", "connection refused", "e"}) {
        timer.measure(QStringLiteral("search for ") + QLatin1String(text),
                      [=] { field->setText(QLatin1String(text)); });
    }
    timer.clickRow("logMatches", {5000});
    timer.measure(QStringLiteral("ending the search"), [=] { QTest::keyClick(field, Qt::Key_Escape); });
}

} // namespace

class WindowBench : public QObject {
    Q_OBJECT

private slots:
    void firstPaint();
    void tenNodesAtOnce();
    void aLargeCase();
    void fiveThousandPods();
    void endlessLogs();
    void endlessLogsSeenFromInside();
};

// Qt logs when it flushes the first frame to the screen.
void WindowBench::firstPaint()
{
    QTemporaryDir home;
    QStringList reportedInfo;
    for (int run = 0; run < 5; ++run) {
        QProcess program;
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert(QStringLiteral("HOME"), home.path());
        environment.insert(QStringLiteral("QT_QPA_PLATFORM"), QStringLiteral("offscreen"));
        environment.insert(QStringLiteral("QT_LOGGING_RULES"), QStringLiteral("qt.widgets.painting=true"));
        environment.insert(QStringLiteral("QT_FORCE_STDERR_LOGGING"), QStringLiteral("1"));
        program.setProcessEnvironment(environment);
        program.setProcessChannelMode(QProcess::MergedChannels);
        QElapsedTimer clock;
        clock.start();
        program.start(QStringLiteral(GORDIAN), QStringList());
        QByteArray said;
        while (!said.contains("Flushing") && program.waitForReadyRead(20000)) {
            said += program.readAll();
        }
        reportedInfo.append(QString::number(clock.elapsed()));
        program.kill();
        program.waitForFinished();
        QVERIFY2(said.contains("Flushing"), said.right(500).constData());
    }
    say(QStringLiteral("startup to first paint: %1 ms (target: 250)")
            .arg(reportedInfo.join(QStringLiteral(", "))));
}

void WindowBench::tenNodesAtOnce()
{
    UiHarness harness;
    DemoCluster cluster;
    QVERIFY(cluster.start(10));
    Investigation investigation(harness.plugins, cluster);
    MainWindow window(investigation, *harness.checker, *harness.words, *harness.theme);
    window.resize(1366, 768);
    window.show();
    QVERIFY(QTest::qWaitForWindowExposed(&window));
    investigation.addNodes(cluster.nodes());
    QElapsedTimer clock;
    clock.start();
    StallMonitor heart;
    investigation.collect();
    window.goTo(Page::Collect);
    QVERIFY(settle(investigation, window));
    say(QStringLiteral("ten nodes, viewing Collect: %1 ms; %2")
            .arg(clock.restart())
            .arg(heart.takeSummary()));
    investigation.collect();
    window.goTo(Page::Findings);
    QVERIFY(settle(investigation, window));
    say(QStringLiteral("again, viewing Findings: %1 ms; %2").arg(clock.restart()).arg(heart.takeSummary()));
    for (const Page page : {Page::Fixes, Page::Report, Page::Connect, Page::Collect, Page::Findings}) {
        window.goTo(page);
        QVERIFY(settle(investigation, window));
        QTest::qWait(50); // allow one more heartbeat
        say(QStringLiteral("going to page %1: %2 ms; %3")
                .arg(int(page) + 1)
                .arg(clock.restart())
                .arg(heart.takeSummary()));
    }
    QCOMPARE(investigation.diagnosis().coverage.nodesDiagnosed, 10);
}

void WindowBench::aLargeCase()
{
    UiHarness harness;
    const QString file = harness.directory.filePath(QStringLiteral("large.gordian"));
    QVERIFY(harness.diagnoseDemo());
    const Case large = largeCase(harness.investigation->currentCase());
    qint64 bytes = 0;
    for (const Artifact &artifact : large.artifacts) {
        bytes += artifact.output.size();
    }
    QVERIFY(CaseStore::create(file, large).has_value());
    harness.window->resize(1440, 900);
    harness.window->show();
    QVERIFY(QTest::qWaitForWindowExposed(harness.window.get()));
    QElapsedTimer clock;
    clock.start();
    StallMonitor heart;
    harness.window->openFiles({file});
    QVERIFY(
        QTest::qWaitFor([&] { return harness.investigation->currentCase().nodes.size() > 1; }, NodeTimeout));
    const qint64 shown = clock.restart();
    QVERIFY(
        QTest::qWaitFor([&] { return !harness.investigation->diagnosis().findings.isEmpty(); }, NodeTimeout));
    QVERIFY(settle(*harness.investigation, *harness.window));
    say(QStringLiteral("a case of %1 MB: open after %2 ms, analyzed and rendered after %3 ms more; %4")
            .arg(double(bytes) / 1e6, 0, 'f', 1)
            .arg(shown)
            .arg(clock.restart())
            .arg(heart.takeSummary()));
    InputTimer timer(harness);
    for (int visit = 0; visit < 2; ++visit) { // the first one creates the page
        timer.click({"step-collect", "step-fix", "step-report", "step-connect", "step-diagnosis",
                     "view-overview", "view-timeline", "view-logs", "view-graph"});
    }
    clickThroughGraph(timer);
    clickThroughTimeline(timer);
    clickThroughLogs(timer);
    timer.click({"searchButton"});
    QVERIFY(QApplication::activePopupWidget() && QApplication::activePopupWidget()->close());
    timer.click({"clusterButton"});
    timer.clickRow("clusterNodes", {7});
    say(QStringLiteral("%1 inputs over the target of 100 ms: %2")
            .arg(timer.slowInputs().size())
            .arg(timer.slowInputs().join(QStringLiteral(", "))));
    heart.takeSummary();
    clock.restart();
    QTest::keyClick(harness.window.get(), Qt::Key_C, Qt::ControlModifier | Qt::ShiftModifier);
    QTest::qWait(50);
    say(QStringLiteral("copying as Markdown: %1 ms; %2").arg(clock.restart()).arg(heart.takeSummary()));
    harness.investigation->saveLater(harness.directory.filePath(QStringLiteral("copy.gordian")));
    QTRY_COMPARE_WITH_TIMEOUT(harness.investigation->filePath(),
                              harness.directory.filePath(QStringLiteral("copy.gordian")), NodeTimeout);
    say(QStringLiteral("saving it elsewhere: %1 ms; %2").arg(clock.restart()).arg(heart.takeSummary()));
}

void WindowBench::fiveThousandPods()
{
    QFile recorded(inSources("tests/data/objects/lab.jsonl"));
    QVERIFY(recorded.open(QIODevice::ReadOnly));
    QByteArray objects = recorded.readAll();
    const QByteArrayList lines = objects.split('\n');
    const QByteArray pod = *std::ranges::find_if(lines, [](const QByteArray &line) {
        return line.startsWith("{\"kind\":\"Pod\"") && line.contains("\"namespace\":\"healthy\"");
    });
    for (int i = 0; i < 5000; ++i) {
        objects += QByteArray(pod).replace("web-", "web" + QByteArray::number(i) + '-') + '\n';
    }
    UiHarness harness;
    harness.window->resize(1440, 900);
    harness.window->show();
    harness.investigation->resume(caseFromText({objects}, harness.plugins.knowledge().probes()));
    QVERIFY(settle(*harness.investigation, *harness.window));
    harness.window->goTo(Page::Findings);
    QVERIFY(settle(*harness.investigation, *harness.window));
    InputTimer timer(harness);
    timer.click({"view-workloads"});
    for (const char *tab : {"workloadsPods", "workloadsEvents", "workloadsByCause"}) {
        timer.click({tab});
        for (const char *text : {"web", "web49", ""}) {
            timer.measure(QStringLiteral("filter ") + QLatin1String(text),
                          [&] { timer.find<QLineEdit>("workloadsFilter")->setText(QLatin1String(text)); });
        }
    }
    say(QStringLiteral("%1 inputs over the target of 100 ms: %2")
            .arg(timer.slowInputs().size())
            .arg(timer.slowInputs().join(QStringLiteral(", "))));
}

// The window runs in a separate process, so the kernel can report its peak memory (getrusage(2)).
void WindowBench::endlessLogs()
{
    QTemporaryDir directory;
    // Prints 1 GB of kubelet log lines for any arguments.
    for (const char *program : {"journalctl", "crictl", "ctr", "dmesg", "ss", "systemctl", "iptables-save",
                                "nft", "containerd", "kubelet", "mount", "ip", "sysctl"}) {
        QFile shim(directory.filePath(QLatin1String(program)));
        QVERIFY(shim.open(QIODevice::WriteOnly));
        shim.write(
            "#!/bin/sh\nyes \"2026-11-23T12:00:00+0000 cp1 kubelet[811]: E1123 12:00:00.000000 811 "
            "kubelet.go:2163] Container runtime network not ready: cni config uninitialized\" | head -c "
            "1000000000\n");
        shim.setPermissions(shim.permissions() | QFile::ExeOwner | QFile::ExeUser);
    }
    SshServer server;
    SshServer::Options options;
    SshServer::Account account;
    const QString key = directory.filePath(QStringLiteral("key"));
    account.authorizedKeys = {*SshServer::generateKeyPair(key)};
    options.accounts.insert(QStringLiteral("lab"), account);
    auto environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("PATH"), directory.path() + QStringLiteral(":/usr/bin:/bin"));
    options.exec = [environment](const QString &command) {
        return SshServer::Command{QStringLiteral("/bin/sh"), {QStringLiteral("-c"), command}, environment};
    };
    QVERIFY(server.listen(options).has_value());
    const QByteArray program = QCoreApplication::arguments().first().toLocal8Bit();
    const QByteArray reportedInfo = QByteArray::number(server.port()) + '\n' + key.toLocal8Bit() + '\n'
        + server.knownHostsLine().trimmed();
    const pid_t child = ::fork();
    if (child == 0) {
        ::setenv("GORDIAN_BENCH_NODE", reportedInfo.constData(), 1);
        ::execl(program.constData(), program.constData(), "endlessLogsSeenFromInside", nullptr);
        ::_exit(127);
    }
    int status = 0;
    rusage used{};
    QElapsedTimer clock;
    clock.start();
    // The server accepts in the event loop of this process.
    if (!QTest::qWaitFor([&] { return ::wait4(child, &status, WNOHANG, &used) == child; }, NodeTimeout)) {
        ::kill(child, SIGKILL);
        ::waitpid(child, nullptr, 0);
        QFAIL("the child process timed out");
    }
    say(QStringLiteral("a node with a gigabyte of logs: %1 MB peak (target: below 300 MB), after %2 ms")
            .arg(double(used.ru_maxrss) * 1024 / 1e6, 0, 'f', 1)
            .arg(clock.elapsed()));
    QVERIFY(WIFEXITED(status) && WEXITSTATUS(status) == 0);
}

void WindowBench::endlessLogsSeenFromInside()
{
    const QList<QByteArray> reportedInfo = qgetenv("GORDIAN_BENCH_NODE").split('\n');
    if (reportedInfo.size() != 3) {
        QSKIP("runs inside endlessLogs()");
    }
    UiHarness harness;
    QFile known(harness.knownHosts);
    QVERIFY(known.open(QIODevice::WriteOnly) && known.write(reportedInfo.at(2) + '\n') > 0);
    known.close();
    Node node;
    node.endpoint = {QStringLiteral("lab"), QStringLiteral("127.0.0.1"),
                     quint16(reportedInfo.at(0).toUInt())};
    node.identityFile = QString::fromLocal8Bit(reportedInfo.at(1));
    harness.window->resize(1366, 768);
    harness.window->show();
    StallMonitor heart;
    harness.window->analyze(node);
    QVERIFY(QTest::qWaitFor([&] { return harness.investigation->isCollecting(); }, NodeTimeout));
    QVERIFY(settle(*harness.investigation, *harness.window));
    for (const Page page : {Page::Findings, Page::Report}) {
        harness.window->goTo(page);
        QVERIFY(settle(*harness.investigation, *harness.window));
    }
    qint64 bytes = 0;
    for (const Artifact &artifact : harness.investigation->currentCase().artifacts) {
        bytes += artifact.output.size();
    }
    say(QStringLiteral("in the child process: %1 MB stored; %2")
            .arg(double(bytes) / 1e6, 0, 'f', 1)
            .arg(heart.takeSummary()));
    QVERIFY(bytes > 0);
}

QTEST_MAIN(WindowBench)

} // namespace tst_windowbench

#include "tst_windowbench.moc"
