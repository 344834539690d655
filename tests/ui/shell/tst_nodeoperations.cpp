// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests node actions in the window: fixing the demo and rolling back, a restart, watching, following a log,
// and a terminal.

#include "evidence/evidenceeditor.h"
#include "evidence/evidenceview.h"
#include "findings/findingsview.h"
#include "fix/journal.h"
#include "fixes/fixespage.h"
#include "session/fixing/restart.h"
#include "session/terminalcommand.h"
#include "shell/nodeoperations.h"
#include "ui/menuclick.h"
#include "ui/shell/uiharness.h"

#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QContextMenuEvent>
#include <QLabel>
#include <QListView>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QTextEdit>
#include <QToolButton>

namespace tst_nodeoperations {

using namespace gordian;
using namespace gordian::ui;
using namespace std::chrono_literals;
using gordian::test::UiHarness;

namespace {

constexpr int kTimeout = 120'000;
const auto kCause = QStringLiteral("containerd-systemdcgroup-false");

template <typename T> T *findVisible(const UiHarness &harness, const char *name)
{
    const auto all = harness.window->findChildren<T *>(QLatin1String(name));
    const auto found = std::ranges::find_if(all, &QWidget::isVisible);
    return found == all.cend() ? nullptr : *found;
}

/// Clicks once it appears.
bool press(const UiHarness &harness, const char *name)
{
    QAbstractButton *button = nullptr;
    const auto isThere = [&] {
        button = findVisible<QAbstractButton>(harness, name);
        return button != nullptr && button->isEnabled();
    };
    if (!QTest::qWaitFor(isThere, kTimeout)) {
        return false;
    }
    QTest::mouseClick(button, Qt::LeftButton);
    return true;
}

QString readable(const QWidget &page)
{
    QStringList texts;
    for (const QWidget *each : page.findChildren<QWidget *>()) {
        if (each->isVisible()) {
            texts << each->property("plainText").toString() << each->property("text").toString();
        }
    }
    return texts.join(u'\n');
}

bool settles(const UiHarness &harness)
{
    return QTest::qWaitFor(
        [&] { return !harness.investigation->isCollecting() && !harness.investigation->isDiagnosing(); },
        kTimeout);
}

QString firstCause(const UiHarness &harness)
{
    return harness.investigation->diagnosis().causes.value(0).id;
}

QString onlyNode(const UiHarness &harness)
{
    return harness.investigation->currentCase().nodes.value(0).node.id;
}

QString failingFindings(const UiHarness &harness)
{
    QStringList said;
    for (const Finding &finding : harness.investigation->diagnosis().findings) {
        if (finding.health == Health::Failed || finding.health == Health::Degraded) {
            said << finding.id + u' ' + finding.says.in(QStringLiteral("en"));
        }
    }
    return said.join(u'\n');
}

NodeOperations &operationsOf(const UiHarness &harness)
{
    return *harness.window->findChild<NodeOperations *>();
}

EvidenceView *opened(const UiHarness &harness, const char *probe)
{
    harness.window->goTo(Page::Findings);
    auto *findings = harness.window->findChild<FindingsView *>();
    if (!QTest::qWaitFor([&] { return harness.window->isSettled(); }, kTimeout)) {
        return nullptr;
    }
    findings->openEvidence({onlyNode(harness), QLatin1String(probe), {}, 0, 0});
    return findings->evidence();
}

Node plainNode()
{
    Node node;
    node.endpoint = {QStringLiteral("ops"), QStringLiteral("cp-1.example"), 2222};
    node.identityFile = QStringLiteral("/keys/my key");
    node.jumps = {{QStringLiteral("me"), QStringLiteral("gate.example"), 0},
                  {{}, QStringLiteral("fd00::1"), 23}};
    return node;
}

void putProgram(const QString &path, const QByteArray &text)
{
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write("#!/bin/sh\n" + text) > 0);
    QVERIFY(file.setPermissions(QFile::ReadOwner | QFile::ExeOwner));
}

} // namespace

class TestNodeOperations : public QObject {
    Q_OBJECT

    const QByteArray m_path = qgetenv("PATH");

private slots:
    void cleanup()
    {
        qputenv("PATH", m_path);
        qunsetenv("TERMINAL");
    }

    void aRefusedFixIsNoLongerTheNextStep()
    {
        UiHarness harness;
        harness.window->show();
        QVERIFY(harness.diagnoseDemo());
        harness.window->goTo(Page::Findings);
        QTRY_VERIFY_WITH_TIMEOUT(readable(*harness.window).contains(u"Review fix"), kTimeout);
        harness.investigation->withholdOffer(harness.investigation->diagnosis().causes.first().firstOffer());
        QTRY_VERIFY_WITH_TIMEOUT(readable(*harness.window).contains(u"How to fix"), kTimeout);
        QVERIFY(!readable(*harness.window).contains(u"Review fix"));
        // Its preview still gives the reason, and the ways to remove it.
        harness.window->goTo(Page::Fixes);
        QTRY_VERIFY(findVisible<QAbstractButton>(harness, "previewFix"));
    }

    void demoIsPreviewedFixedWatchedAndRolledBack()
    {
        UiHarness harness;
        harness.window->show();
        const qsizetype journals = fixRunsIn(defaultJournalDirectory()).size();
        QVERIFY(harness.diagnoseDemo());
        harness.window->goTo(Page::Fixes);
        QVERIFY(press(harness, "previewFix"));
        QTRY_VERIFY_WITH_TIMEOUT(
            !findVisible<QLabel>(harness, "fixRunHeadline")->text().startsWith(u"Inspecting"), kTimeout);
        QTRY_VERIFY2(findVisible<QPushButton>(harness, "applyFix"), qPrintable(readable(*harness.window)));
        QTRY_VERIFY(readable(*harness.window).contains(u"systemctl restart containerd"));
        const QString preview = readable(*harness.window);
        QVERIFY(preview.contains(u"+++ /etc/containerd/config.toml")
                && preview.contains(u"SystemdCgroup = true"));
        QVERIFY(!preview.contains(u"config dump") && press(harness, "showScript"));
        QTRY_VERIFY(readable(*harness.window).contains(u"config dump"));

        QVERIFY(press(harness, "applyFix"));
        QTRY_VERIFY2_WITH_TIMEOUT(findVisible<QWidget>(harness, "watchBar"),
                                  qPrintable(readable(*harness.window)), kTimeout);
        QVERIFY(settles(harness));
        QCOMPARE(failingFindings(harness), QString());
        QTRY_VERIFY_WITH_TIMEOUT(harness.window->messages().text().contains(u"is healthy"), kTimeout);
        QVERIFY(!findVisible<QWidget>(harness, "watchBar"));
        for (const CoverageGap &gap : harness.investigation->diagnosis().coverage.gaps) {
            QVERIFY2(!gap.couldChangeVerdict || gap.reason == UnknownReason::TimedOut, qPrintable(gap.probe));
        }
        QVERIFY(harness.investigation->diagnosis().cycles.isEmpty());

        QVERIFY(press(harness, "rollBackFix") && press(harness, "confirmRollback"));
        QTRY_VERIFY_WITH_TIMEOUT(
            findVisible<QLabel>(harness, "fixRunHeadline")->text().startsWith(u"Rolled back"), kTimeout);
        QVERIFY(!harness.window->messages().isVisible());
        QVERIFY(settles(harness));
        QCOMPARE(firstCause(harness), kCause);
        QCOMPARE(harness.investigation->diagnosis().cycles.size(), 1);
        QCOMPARE(fixRunsIn(defaultJournalDirectory()).size(), journals);
    }

    void aSecondDemoIsAsBrokenAsTheFirstAndShowsTheDeadlock()
    {
        UiHarness harness;
        harness.window->show();
        QVERIFY(harness.diagnoseDemo());
        harness.window->goTo(Page::Fixes);
        QVERIFY(press(harness, "previewFix") && press(harness, "applyFix"));
        QTRY_VERIFY_WITH_TIMEOUT(
            findVisible<QLabel>(harness, "fixRunHeadline")->text().startsWith(u"Verifying"), kTimeout);
        const QString fixed = harness.investigation->currentCase().id;
        QTest::keyClick(harness.window.get(), Qt::Key_N, Qt::ControlModifier);
        QVERIFY(harness.window->messages().text().startsWith(u"A fix is in progress"));
        QCOMPARE(harness.investigation->currentCase().id, fixed);
        QVERIFY(press(harness, "stopFix") && press(harness, "closeFix"));
        QVERIFY(findVisible<QWidget>(harness, "unfinishedBar"));
        QVERIFY(!harness.window->messages().isVisible());

        QVERIFY(harness.diagnoseDemo());
        QCOMPARE(harness.investigation->currentCase().nodes.size(), 1);
        QCOMPARE(firstCause(harness), kCause);
        QCOMPARE(harness.investigation->diagnosis().cycles.size(), 1);
        QVERIFY(!findVisible<QWidget>(harness, "unfinishedBar"));
    }

    void collectPageIsNotFinishedBeforeTheDiagnosis()
    {
        UiHarness harness;
        harness.window->show();
        harness.window->goTo(Page::Collect);
        bool isPremature = false;
        const QObject scope;
        connect(harness.investigation.get(), &Investigation::collectingChanged, &scope, [&](bool collecting) {
            if (!collecting && harness.investigation->isDiagnosing()) {
                isPremature = findVisible<QWidget>(harness, "gaps")
                    || readable(*harness.window).contains(u"Collection finished");
            }
        });
        QVERIFY(harness.diagnoseDemo());
        QVERIFY(!isPremature);
    }

    void runUpdatesTheDiagnosisAndKeepsFixesAvailable()
    {
        UiHarness harness;
        harness.window->show();
        QVERIFY(harness.diagnoseDemo());
        const EvidenceView *view = opened(harness, "kubelet.config");
        QVERIFY(view);
        const Artifact first = view->request().artifact;
        const QString caseId = harness.investigation->currentCase().id;
        emit harness.window->findChild<FindingsView *>()->runRequested(first.node, first.probe);
        QTRY_VERIFY_WITH_TIMEOUT(harness.investigation->changes().has_value(), kTimeout);
        QVERIFY(settles(harness));
        const Case &updated = harness.investigation->currentCase();
        QCOMPARE(updated.id, caseId);
        QVERIFY(updated.artifact(first.node, first.probe)->collectedAt > first.collectedAt);
        QVERIFY(view->isVisible() && view->request().artifact.collectedAt > first.collectedAt);
        QCOMPARE(firstCause(harness), kCause);
        harness.window->goTo(Page::Fixes);
        QVERIFY(press(harness, "previewFix"));
        QTRY_VERIFY_WITH_TIMEOUT(findVisible<QPushButton>(harness, "applyFix"), kTimeout);
    }

    void aReadOnlyStepRunsFromTheFixPage()
    {
        UiHarness harness;
        harness.window->show();
        QVERIFY(harness.diagnoseDemo());
        harness.window->goTo(Page::Fixes);
        QTRY_VERIFY(findVisible<QPushButton>(harness, "runStep"));
        QVERIFY(press(harness, "runStep"));
        const auto *findings = harness.window->findChild<FindingsView *>();
        QTRY_VERIFY_WITH_TIMEOUT(findings->isEvidenceOpen() && findings->isVisible(), kTimeout);
        QVERIFY(settles(harness));
    }

    void aClosedFixCanBeRolledBack()
    {
        UiHarness harness;
        harness.window->show();
        QVERIFY(harness.diagnoseDemo());
        harness.window->goTo(Page::Fixes);
        QVERIFY(!findVisible<QPushButton>(harness, "rollBackApplied"));
        QVERIFY(press(harness, "previewFix") && press(harness, "applyFix"));
        QTRY_VERIFY_WITH_TIMEOUT(harness.window->messages().text().contains(u"is healthy"), kTimeout);
        QVERIFY(press(harness, "closeFix") && press(harness, "rollBackApplied"));
        auto *menu = harness.find<QMenu>("appliedFixes");
        QVERIFY(menu && menu->actions().size() == 1);
        test::clickItem(menu, menu->actions().value(0));
        QVERIFY(press(harness, "confirmRollback"));
        QTRY_COMPARE_WITH_TIMEOUT(firstCause(harness), kCause, kTimeout);
        QVERIFY(settles(harness) && press(harness, "closeFix"));
        QVERIFY(!findVisible<QPushButton>(harness, "rollBackApplied"));
    }

    void aRestartIsPreviewedFirstAndThenWatched()
    {
        UiHarness harness;
        harness.window->show();
        QVERIFY(harness.diagnoseDemo());
        operationsOf(harness).restart(onlyNode(harness), QStringLiteral("certificates"));
        QVERIFY(harness.window->messages().text().contains(u"not a service or static pod"));
        emit harness.window->findChild<FindingsView *>()->restartRequested(onlyNode(harness),
                                                                           QStringLiteral("runtime"));
        QCOMPARE(harness.window->page(), Page::Fixes);
        QTRY_VERIFY_WITH_TIMEOUT(findVisible<QPushButton>(harness, "applyFix"), kTimeout);
        QTRY_VERIFY(readable(*harness.window).contains(u"systemctl restart containerd"));
        QVERIFY(harness.investigation->currentCase().fixRuns.isEmpty());
        QVERIFY(press(harness, "applyFix"));
        // A restart alone does not help.
        QTRY_VERIFY_WITH_TIMEOUT(readable(*harness.find<QWidget>("watchBar")).contains(u"Still unhealthy"),
                                 kTimeout);
        QVERIFY(press(harness, "stopWatching"));
        QVERIFY(!findVisible<QWidget>(harness, "watchBar"));
        // Its result must not hide the fix of the root cause.
        emit harness.window->findChild<FindingsView *>()->fixRequested(kCause, onlyNode(harness));
        QTRY_VERIFY(findVisible<QPushButton>(harness, "previewFix"));
    }

    void aRestartStopsAllThatTheUnitRuns()
    {
        const UiHarness harness;
        NodeRecord record;
        const auto restarted = [&](const char *component) {
            return restartOf(record, QLatin1String(component), {}, harness.plugins.knowledge())
                .value_or(Restart())
                .fix;
        };
        QCOMPARE(restarted("apiserver").actions.value(0).unit, QStringLiteral("static-pod:kube-apiserver"));
        QCOMPARE(restarted("kubelet").interrupts, QStringList{QStringLiteral("kubelet")});
        record.distribution = QStringLiteral("k3s");
        QCOMPARE(restarted("kubelet").actions.value(0).unit, QStringLiteral("k3s"));
        QVERIFY(restarted("kubelet").interrupts.contains(u"etcd"));
    }

    void watchTimesOutAndIgnoresStaleOutput()
    {
        UiHarness harness;
        QVERIFY(harness.diagnoseDemo());
        NodeWatch watch(*harness.investigation, {1ms, 1ms, 0min});
        QSignalSpy ended(&watch, &NodeWatch::ended);
        watch.start(onlyNode(harness), {}, {});
        QVERIFY(ended.wait(kTimeout));
        QCOMPARE(ended.last().first().value<NodeWatch::Outcome>(), NodeWatch::Outcome::DeadlineExceeded);
        QVERIFY(watch.watchStatus().awaited > 0);

        WatchGoal allRemaining;
        for (const Finding &finding : harness.investigation->diagnosis().findings) {
            allRemaining.stays << finding.node + u'/' + finding.id;
        }
        QVERIFY(harness.transports.startDemo()); // stops the case's node
        watch.start(onlyNode(harness), allRemaining, {});
        QVERIFY(ended.wait(kTimeout));
        QCOMPARE(ended.last().first().value<NodeWatch::Outcome>(), NodeWatch::Outcome::DeadlineExceeded);
        QVERIFY(!watch.watchStatus().isReached);
    }

    void watchCollectsTheNodesThatReportOnIt()
    {
        UiHarness harness;
        QVERIFY(harness.diagnoseDemo());
        Investigation &session = *harness.investigation;
        Node local;
        local.via = Via::Local;
        local.name = QStringLiteral("localhost");
        Node unreachable;
        unreachable.endpoint = {QStringLiteral("root"), QStringLiteral("127.0.0.1"), 2};
        const QStringList others = session.addNodes({local, unreachable});
        session.collect({}, others);
        QVERIFY(settles(harness));
        QVERIFY2(session.progress(others.first()).probesDone > 0,
                 qPrintable(session.currentCase().nodes.at(1).failure.value_or(ConnectFailure()).detail));
        QSet<QString> collected;
        NodeWatch watch(session, {1ms, 1ms, 0min});
        connect(&session, &Investigation::artifactArrived, &watch,
                [&](const QString &node) { collected << node; });
        QSignalSpy ended(&watch, &NodeWatch::ended);
        watch.start(onlyNode(harness), {}, {});
        QVERIFY(ended.wait(kTimeout));
        QCOMPARE(collected, QSet({onlyNode(harness), others.first()}));
    }

    void controlCCopiesWhatIsSelectedAndTheCommandExistsOnANode()
    {
        UiHarness harness;
        harness.window->show();
        QVERIFY(QTest::qWaitForWindowActive(harness.window.get()));
        QVERIFY(harness.diagnoseDemo());
        EvidenceView *view = opened(harness, "kubelet.config");
        QVERIFY(view->editor()->find(QStringLiteral("cgroupDriver: systemd")));
        view->editor()->setFocus();
        QTest::keyClick(harness.window->windowHandle(), Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QGuiApplication::clipboard()->text(), QStringLiteral("cgroupDriver: systemd"));
        QTest::keyClick(harness.window->windowHandle(), Qt::Key_C, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(QGuiApplication::clipboard()->text().contains(u"**"));

        QVERIFY(press(harness, "evidenceCopyCommand"));
        QCOMPARE(QGuiApplication::clipboard()->text(), QStringLiteral("cat /var/lib/kubelet/config.yaml"));
        QVERIFY(!readable(*view).contains(u"$ROOT"));
        QVERIFY(press(harness, "evidenceHow"));
        QVERIFY(readable(*view).contains(u"$ROOT"));
    }

    void aLogFollowsWhileItsNodeIsReached()
    {
        UiHarness harness;
        harness.window->show();
        QVERIFY(harness.diagnoseDemo());
        EvidenceView *view = opened(harness, "kubelet.journal");
        const Artifact first = view->request().artifact;
        QVERIFY(press(harness, "evidenceFollow"));
        QTRY_VERIFY_WITH_TIMEOUT(view->request().artifact.collectedAt > first.collectedAt, kTimeout);
        const QDateTime second = view->request().artifact.collectedAt;
        QTRY_VERIFY_WITH_TIMEOUT(view->request().artifact.collectedAt > second, kTimeout);
        QVERIFY(view->editor()->isAtEnd());
        QCOMPARE(harness.investigation->currentCase().artifact(first.node, first.probe)->collectedAt,
                 first.collectedAt);

        QVERIFY(harness.transports.startDemo()); // stops the case's node
        QTRY_VERIFY_WITH_TIMEOUT(harness.window->messages().text().contains(u"is unreachable"), kTimeout);
        QVERIFY(!harness.find<QToolButton>("evidenceFollow")->isChecked());
    }

    void aCauseOnTwoNodesIsListedOnceWithAMenuAndStepsThatAgree()
    {
        UiHarness harness;
        harness.window->show();
        QVERIFY(harness.diagnoseDemo());
        Case twice = harness.investigation->currentCase();
        NodeRecord twin = twice.nodes.first();
        twin.node.id = twin.node.name = QStringLiteral("twin");
        twice.nodes << twin;
        for (Artifact artifact : harness.investigation->currentCase().artifacts) {
            artifact.node = twin.node.id;
            twice.put(artifact);
        }
        harness.investigation->resume(twice);
        QTRY_COMPARE_WITH_TIMEOUT(
            std::ranges::count(harness.investigation->diagnosis().causes, kCause, &CauseVerdict::id), 2,
            kTimeout);
        harness.window->goTo(Page::Fixes);
        auto *page = harness.window->findChild<FixesPage *>();
        const QAbstractItemModel *causes = harness.find<QListView>("fixCauses")->model();
        QCOMPARE(causes
                     ->match(causes->index(0, 0), Qt::DisplayRole, QStringLiteral("cgroup driver mismatch"),
                             -1, Qt::MatchContains)
                     .size(),
                 1);
        page->showCause(kCause, twin.node.id);
        QCOMPARE(harness.find<QComboBox>("fixNode")->currentText(), QStringLiteral("On twin"));

        QTRY_VERIFY(readable(*page).contains(u"runc.options]\nsed -i"));
        QVERIFY(!readable(*page).contains(u"Restarts every container"));

        QContextMenuEvent click(QContextMenuEvent::Mouse, {5, 5}, {5, 5});
        QApplication::sendEvent(harness.find<QListView>("fixCauses")->viewport(), &click);
        auto *menu = harness.find<QMenu>("fixesMenu");
        QVERIFY(menu);
        test::clickItem(menu, harness.find<QAction>("watchNode"));
        QVERIFY(readable(*harness.find<QWidget>("watchBar")).contains(u"Watching twin"));
    }

    void possibleCauseIsNeverListedFirst()
    {
        UiHarness harness;
        harness.window->show();
        QVERIFY(harness.diagnoseDemo());
        // Without the confirming output, only symptoms and a hint remain.
        Case unconfirmed = harness.investigation->currentCase();
        unconfirmed.artifacts.removeIf([](const Artifact &artifact) {
            return artifact.probe != u"kubelet.journal" && artifact.probe != u"apiserver.health"
                && artifact.probe != u"runtime.journal" && artifact.probe != u"runtime.config-file";
        });
        harness.investigation->resume(unconfirmed);
        QVERIFY(settles(harness));
        QVERIFY(!firstCause(harness).isEmpty());
        QCOMPARE(harness.investigation->diagnosis().causes.first().confidence, Confidence::Possible);
        harness.window->goTo(Page::Fixes);
        auto *list = harness.find<QListView>("fixCauses");
        QVERIFY(list->currentIndex().data(Qt::ToolTipRole).toString().contains(u"next checks"));
        QVERIFY(!findVisible<QLabel>(harness, "fixGuess"));
        QTest::keyClick(list, Qt::Key_Down);
        QVERIFY(findVisible<QLabel>(harness, "fixGuess"));
    }

    void aTerminalGetsSshAsAListOrTheCommandIsCopied()
    {
        UiHarness harness;
        const QString node = harness.investigation->addNodes({plainNode()}).value(0);
        qputenv("PATH", QFile::encodeName(harness.directory.path()));
        qunsetenv("TERMINAL");
        putProgram(harness.directory.filePath(QStringLiteral("ssh")), {});
        emit harness.window->findChild<FindingsView *>()->terminalRequested(node);
        QCOMPARE(QGuiApplication::clipboard()->text(),
                 QStringLiteral(
                     "ssh -l ops -p 2222 -i '/keys/my key' -J 'me@gate.example,[fd00::1]:23' cp-1.example"));

        putProgram(harness.directory.filePath(QStringLiteral("gnome-terminal")),
                   "printf '%s|' \"$@\" >\"$0.got\"\n");
        operationsOf(harness).openTerminal(node);
        QFile got(harness.directory.filePath(QStringLiteral("gnome-terminal.got")));
        QTRY_VERIFY_WITH_TIMEOUT(got.size() > 0, kTimeout);
        QVERIFY(got.open(QIODevice::ReadOnly));
        QCOMPARE(got.readAll(),
                 "--|ssh|-l|ops|-p|2222|-i|/keys/my key|-J|me@gate.example,[fd00::1]:23|cp-1.example|");
    }

    void aHostileNameGetsNoTerminal()
    {
        for (const char *untrustedInput :
             {"-oProxyCommand=x", "a;b", "a b", "$(x)", "`x`", "a\n", "a,b", "%h", "a'b"}) {
            for (int part = 0; part < 4; ++part) {
                Node node = plainNode();
                Endpoint &hop = part < 2 ? node.endpoint : node.jumps.first();
                (part % 2 == 0 ? hop.host : hop.user) = QLatin1String(untrustedInput);
                QVERIFY2(!sshCommand(node), untrustedInput);
            }
        }
        Node node = plainNode();
        for (const char *path : {"/k;reboot", "/k -oProxyCommand=reboot", "//evil.example/share/k"}) {
            node.identityFile = QLatin1String(path);
            QVERIFY2(!sshCommand(node), path);
        }
    }
};

QTEST_MAIN(TestNodeOperations)

} // namespace tst_nodeoperations

#include "tst_nodeoperations.moc"
