// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests the fix panel on a directory-backed node: preview, apply, rollback, rejection, disconnect, and
// recovery at the next start.

#include "fixes/run/fixruncard.h"
#include "fixes/run/fixrunsidebar.h"
#include "fixharness.h"
#include "shared/flowtext.h"

#include <QDir>
#include <QFile>
#include <QLabel>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>

namespace tst_fixrunpanel {

using namespace gordian;
using namespace gordian::ui;
using Phase = FixRunPresenter::Phase;

class TestFixRunPanel : public QObject {
    Q_OBJECT

private slots:
    void aPreviewShowsAllAndChangesNothing();
    void appliesAndRollsBack();
    void rollbackWaitsForConfirmation();
    void rollbackPreviewCoversOnlyStartedSteps();
    void anotherCaseDiscardsTheRollbackPreview();
    void aRefusalLeavesNothingToApply();
    void reportsRollbackOfIneffectiveFix();
    void reportsDisconnectAndResumes();
    void dismissalNeedsConfirmation();
    void findsInterruptedFixOnNextStart();
    void stopAllowsResumeOrRollback();
    void discardsCanceledPreview();
    void theDemoNodeIsNeverTouched();
    void anOpenedCasePlansNothing();
    void aFixRunRecordInACaseCannotBeResumed();
    void anOpenedCaseCannotRedirectARollback();
    void isTranslatedToRussian();
    void streamsCommandOutput();
    void skipsWaitForMetCondition();
    void stopKeepsCompletedSteps();
    void currentStepIsVisible();
    void clickRefreshesPreview();
    void showsBackupLocation();
    void reportsForeignFileWithAdvice();
    void longCommandExpands();
    void reportsUnreachableNode();
};

void TestFixRunPanel::aPreviewShowsAllAndChangesNothing()
{
    FixSandbox scene;
    const QByteArray before = scene.everything();
    UiHarness harness(scene);
    QVERIFY(harness.previews());
    QCOMPARE(scene.changedSince(before), QByteArray());
    QVERIFY(harness.offers("applyFix") && harness.offers("closeFix"));
    QVERIFY(!harness.offers("rollBackFix") && !harness.offers("stopFix"));
    QCOMPARE(harness.button("applyFix")->accessibleName(), QStringLiteral("Apply 7 steps on cp-1"));
    const FixRunPreview sheet = harness.presenter.sheet();
    QCOMPARE(sheet.actions.size(), 7);
    QVERIFY(sheet.actions.first().isDiff);
    QVERIFY(sheet.actions.first().change.contains(QStringLiteral("+  NoNewKeyring = true")));
    QVERIFY(sheet.actions.first().kept.first().endsWith(QStringLiteral("config.toml")));
    QVERIFY(sheet.actions.at(4).undo.startsWith(QStringLiteral("WAS='0'; echo")));
    QVERIFY(sheet.actions.last().change.startsWith(QStringLiteral("systemctl restart kubelet")));
    harness.button("closeFix")->click();
    QCOMPARE(harness.presenter.phase(), Phase::None);
    QVERIFY(harness.fixRunner.knownRuns().isEmpty());
}

void TestFixRunPanel::appliesAndRollsBack()
{
    FixSandbox scene;
    const QByteArray before = scene.everything();
    UiHarness harness(scene);
    QSignalSpy wanted(&harness.presenter, &FixRunPresenter::rediagnoseRequested);
    QSignalSpy judging(&harness.presenter, &FixRunPresenter::clusterChanged);
    QVERIFY(harness.previews());
    harness.button("applyFix")->click();
    QCOMPARE(harness.presenter.phase(), Phase::Working);
    QVERIFY(harness.offers("stopFix"));
    QVERIFY(harness.reaches(Phase::Ended));
    QCOMPARE(harness.presenter.words().headline(), QStringLiteral("Applied and verified on cp-1."));
    QCOMPARE(harness.presenter.words().stateText(0), QStringLiteral("done"));
    QCOMPARE(harness.presenter.words().tone(), Health::Healthy);
    QVERIFY(scene.text(QStringLiteral("etc/config.toml")).contains("NoNewKeyring = true"));
    QVERIFY(harness.presenter.log().text().contains(QStringLiteral("\nrenewed")));
    QVERIFY(!harness.presenter.log().text().contains(QStringLiteral("absent"))); // no digests
    QTRY_COMPARE(judging.size(), 1);
    harness.button("rollBackFix")->click();
    QVERIFY(harness.confirmsRollback());
    QCOMPARE(harness.presenter.words().headline(),
             QStringLiteral("Rolled back: cp-1 is in its previous state."));
    QCOMPARE(scene.changedSince(before), QByteArray());
    QCOMPARE(harness.presenter.words().stateText(0), QStringLiteral("rolled back"));
    QCOMPARE(harness.presenter.verificationState(), ActionState::RolledBack);
    const QString lastStep = harness.presenter.log().text().section(QStringLiteral("── "), -1);
    QVERIFY2(lastStep.startsWith(u"Returning services") && lastStep.contains(u"kubelet"),
             qPrintable(lastStep));
    QVERIFY(!harness.offers("rollBackFix") && harness.offers("closeFix"));
    QCOMPARE(wanted.size(), 1);
}

void TestFixRunPanel::rollbackWaitsForConfirmation()
{
    FixSandbox scene;
    UiHarness harness(scene);
    QVERIFY(harness.previews());
    harness.presenter.apply();
    QVERIFY(harness.reaches(Phase::Ended));
    const QByteArray fixed = scene.everything();
    harness.presenter.confirmRollback();
    QVERIFY(!harness.fixRunner.isBusy());

    harness.button("rollBackFix")->setFocus();
    harness.button("rollBackFix")->click();
    QVERIFY(!harness.fixRunner.isBusy());
    QVERIFY(!qobject_cast<QPushButton *>(harness.panel.focusWidget()));
    const QVector<FixRunAction> actions = harness.presenter.sheet().actions;
    QString preview;
    for (const FixRunAction &action : actions) {
        preview += action.text + u'\n' + action.change + u'\n';
    }
    for (const char *text : {"\n-  NoNewKeyring = true", "\n+  NoNewKeyring = false", "WAS='0'; echo",
                             "etc/modules, which did not exist"}) {
        QVERIFY2(preview.contains(QLatin1String(text)), qPrintable(preview));
    }
    QVERIFY(preview.indexOf(u"WAS=") < preview.indexOf(u"NoNewKeyring"));
    QVERIFY2(actions.last().change.startsWith(u"systemctl "), qPrintable(preview));
    QVERIFY(harness.presenter.words().risks().contains(u"kubelet"));

    harness.button("closeFix")->click();
    QCOMPARE(harness.presenter.words().headline(), u"Applied and verified on cp-1.");
    QVERIFY(harness.offers("rollBackFix") && !harness.offers("confirmRollback"));
    QCOMPARE(scene.changedSince(fixed), QByteArray());
}

void TestFixRunPanel::rollbackPreviewCoversOnlyStartedSteps()
{
    FixSandbox scene;
    FixRun run{scene.plan(scene.fix()), {}};
    QVERIFY(rollbackSteps(run).isEmpty());
    run.entries.append({{}, JournalEvent::Begin, int(run.plan.actions.size()) - 1, {}});
    PlannedAction &restart = run.plan.actions.last();
    restart.unitState = QStringLiteral("active enabled");
    QCOMPARE(rollbackSteps(run).size(), 1);
    QVERIFY(rollbackSteps(run).value(0).change.startsWith(u"systemctl restart kubelet"));
    restart.unitState = QStringLiteral("inactive enabled");
    QVERIFY(rollbackSteps(run).value(0).change.startsWith(u"systemctl stop kubelet"));
    restart.action.isIrreversible = true;
    QCOMPARE(rollbackSteps(run).value(0).kind, RollbackStep::Kind::Irreversible);
}

void TestFixRunPanel::anotherCaseDiscardsTheRollbackPreview()
{
    FixSandbox scene;
    UiHarness harness(scene);
    QVERIFY(harness.previews());
    harness.presenter.apply();
    QVERIFY(harness.reaches(Phase::Ended));
    harness.button("rollBackFix")->click();
    harness.investigation.resume(newCase({}));
    QCOMPARE(harness.presenter.phase(), Phase::None);
}

void TestFixRunPanel::aRefusalLeavesNothingToApply()
{
    FixSandbox scene;
    scene.put(QStringLiteral("etc/modules"), "somebody's\n");
    UiHarness harness(scene);
    QVERIFY(harness.previews());
    QVERIFY(!harness.offers("applyFix") && harness.offers("closeFix"));
    QCOMPARE(harness.presenter.words().headline(),
             QStringLiteral("The fix cannot be applied. Nothing was changed on cp-1."));
    const auto *refusal = harness.panel.findChild<QLabel *>(QStringLiteral("refusal"));
    QVERIFY(refusal != nullptr && refusal->text().contains(QStringLiteral("Already exists")));
    harness.presenter.apply();
    QCOMPARE(harness.presenter.phase(), Phase::Preview);
}

void TestFixRunPanel::reportsRollbackOfIneffectiveFix()
{
    FixSandbox scene;
    const QByteArray before = scene.everything();
    UiHarness harness(scene);
    harness.fix.verification.command = QStringLiteral("false");
    QVERIFY(harness.previews());
    harness.button("applyFix")->click();
    QVERIFY(harness.reaches(Phase::Ended));
    QCOMPARE(harness.presenter.words().headline(),
             QStringLiteral("The fix was rolled back: cp-1 is in its previous state."));
    QVERIFY(harness.presenter.words().detail().startsWith(QStringLiteral("Verification timed out")));
    QCOMPARE(scene.changedSince(before), QByteArray());
}

void TestFixRunPanel::reportsDisconnectAndResumes()
{
    FixSandbox scene;
    UiHarness harness(scene);
    QVERIFY(harness.previews());
    constexpr int someCall = 8;
    harness.transports.next = {Cut::FaultTiming::AfterTheCall, someCall};
    harness.button("applyFix")->click();
    QVERIFY(harness.reaches(Phase::Lost));
    QVERIFY(harness.presenter.words().headline().startsWith(QStringLiteral("Connection to cp-1 lost.")));
    QVERIFY(harness.presenter.words().detail().startsWith(QStringLiteral("Gordian can check the status")));
    QVERIFY(harness.offers("resumeFix") && harness.offers("rollBackFix") && !harness.offers("closeFix"));
    harness.button("resumeFix")->click();
    QVERIFY(harness.reaches(Phase::Ended));
    QCOMPARE(harness.presenter.words().headline(), QStringLiteral("Applied and verified on cp-1."));
}

void interruptFix(FixSandbox &scene)
{
    UiHarness killed(scene);
    QVERIFY(killed.previews());
    constexpr int someCall = 10;
    killed.transports.next = {Cut::FaultTiming::BeforeTheCall, someCall};
    killed.button("applyFix")->click();
    QVERIFY(killed.reaches(Phase::Lost));
    QVERIFY(killed.presenter.unfinished().isEmpty()); // it is the one shown
}

void TestFixRunPanel::dismissalNeedsConfirmation()
{
    FixSandbox scene;
    interruptFix(scene);
    UiHarness harness(scene);
    harness.bar.findChild<QPushButton *>(QStringLiteral("leaveRemembered"))->click();
    QCOMPARE(harness.presenter.unfinished().size(), 1);
    const auto *box = harness.bar.findChild<QMessageBox *>();
    QCOMPARE(box->buttonRole(box->defaultButton()), QMessageBox::RejectRole);
    box->buttons().value(box->buttons().first() == box->defaultButton() ? 1 : 0)->click();
    QVERIFY(harness.presenter.unfinished().isEmpty());
}

void TestFixRunPanel::findsInterruptedFixOnNextStart()
{
    FixSandbox scene;
    const QByteArray before = scene.everything();
    interruptFix(scene);
    UiHarness harness(scene);
    QCOMPARE(harness.presenter.unfinished().size(), 1);
    QVERIFY(!harness.bar.isHidden());
    auto *undo = harness.bar.findChild<QPushButton *>(QStringLiteral("undoRemembered"));
    QVERIFY(undo != nullptr);
    undo->click();
    QVERIFY(harness.bar.isHidden());
    QVERIFY(harness.confirmsRollback());
    QCOMPARE(harness.presenter.words().headline(),
             QStringLiteral("Rolled back: cp-1 is in its previous state."));
    QCOMPARE(scene.changedSince(before), QByteArray());
    harness.presenter.close();
    QVERIFY(harness.presenter.unfinished().isEmpty());
}

void TestFixRunPanel::stopAllowsResumeOrRollback()
{
    FixSandbox scene;
    UiHarness harness(scene);
    QVERIFY(harness.previews());
    connect(&harness.fixRunner, &FixRunner::actionChanged, &harness.panel,
            [&harness](int action, ActionState state) {
                if (action == 0 && state == ActionState::Done) {
                    harness.button("stopFix")->click();
                }
            });
    harness.button("applyFix")->click();
    QVERIFY(harness.reaches(Phase::Ended));
    QVERIFY(harness.presenter.words().headline().startsWith(
        QStringLiteral("The fix on cp-1 stopped between steps")));
    QVERIFY(harness.offers("resumeFix") && harness.offers("rollBackFix"));
    harness.fixRunner.disconnect(&harness.panel);
    harness.button("resumeFix")->click();
    QVERIFY(harness.reaches(Phase::Ended));
    QCOMPARE(harness.presenter.words().headline(), QStringLiteral("Applied and verified on cp-1."));
}

void TestFixRunPanel::discardsCanceledPreview()
{
    FixSandbox scene;
    UiHarness harness(scene);
    QSignalSpy planned(&harness.fixRunner, &FixRunner::planned);
    harness.presenter.look(harness.cause, harness.fix);
    QVERIFY(harness.offers("closeFix"));
    harness.button("closeFix")->click();
    QCOMPARE(harness.presenter.phase(), Phase::None);
    QVERIFY(!harness.fixRunner.isBusy());
    QVERIFY(harness.previews());
    QCOMPARE(planned.size(), 1);
}

void TestFixRunPanel::theDemoNodeIsNeverTouched()
{
    FixSandbox scene;
    UiHarness harness(scene, NodeOrigin::Recorded);
    harness.presenter.look(harness.cause, harness.fix);
    QCOMPARE(harness.presenter.phase(), Phase::None);
    QVERIFY(!harness.fixRunner.isBusy());
    QVERIFY(!unfixableReason(harness.investigation.currentCase().nodes.first().node).isEmpty());
}

void TestFixRunPanel::anOpenedCasePlansNothing()
{
    FixSandbox scene;
    UiHarness harness(scene);
    QVERIFY(harness.previews());
    const Plan earlier = harness.presenter.plan();
    harness.investigation.resume(harness.investigation.currentCase());
    harness.presenter.look(harness.cause, harness.fix);
    QCOMPARE(harness.presenter.phase(), Phase::Ended);
    QVERIFY(harness.presenter.words().detail().contains(QStringLiteral("Diagnose that node again")));
    QVERIFY(!harness.offers("applyFix") && !harness.offers("lookAgain"));
    QVERIFY(!harness.fixRunner.apply(earlier, hashOf(earlier)));
    QVERIFY(!harness.fixRunner.isBusy());
}

void TestFixRunPanel::aFixRunRecordInACaseCannotBeResumed()
{
    FixSandbox scene;
    UiHarness harness(scene);
    Case opened = harness.investigation.currentCase();
    FixRunRecord &record = opened.fixRuns.emplace_back();
    record.id = QStringLiteral("20260101-000000-0badc0de");
    record.node = harness.fix.node;
    record.state = FixRunState::Applying;
    harness.investigation.resume(opened);
    QVERIFY(harness.presenter.unfinished().isEmpty());
    QVERIFY(!harness.fixRunner.resume(record.id, FixRunner::Way::Proceed));
    QVERIFY(!harness.fixRunner.resume(record.id, FixRunner::Way::Undo));
    QVERIFY(!harness.fixRunner.isBusy());
}

void TestFixRunPanel::anOpenedCaseCannotRedirectARollback()
{
    FixSandbox scene;
    UiHarness harness(scene);
    QVERIFY(harness.previews());
    harness.presenter.apply();
    QVERIFY(harness.reaches(Phase::Ended));
    const QString id = harness.presenter.plan().id;
    const Case original = harness.investigation.currentCase();
    Case forged = original;
    forged.nodes[0].node.sshOptions << QStringLiteral("HostName elsewhere");
    harness.investigation.resume(forged);
    QVERIFY(!harness.fixRunner.resume(id, FixRunner::Way::Undo));
    harness.investigation.resume(original);
    QVERIFY(harness.fixRunner.resume(id, FixRunner::Way::Undo));
    QVERIFY(harness.reaches(Phase::Ended));
}

void TestFixRunPanel::isTranslatedToRussian()
{
    FixSandbox scene;
    UiHarness harness(scene);
    QVERIFY(harness.previews());
    harness.language.setCode(QStringLiteral("ru"));
    QCoreApplication::processEvents();
    QCOMPARE(harness.button("applyFix")->accessibleName(), QStringLiteral("Применить 7 шагов на cp-1"));
}

void TestFixRunPanel::streamsCommandOutput()
{
    FixSandbox scene;
    UiHarness harness(scene);
    harness.fix.actions = scene.shortFix().actions;
    harness.fix.node = harness.investigation.currentCase().nodes.first().node.id;
    harness.fix.actions[1].command =
        QStringLiteral(
            "printf 'ждём \\033[1m'; until [ -e '%1' ]; do sleep 0.1; done; printf '\\r 100 %%\\n'")
            .arg(scene.path(QStringLiteral("go")));
    QVERIFY(harness.previews());
    harness.button("applyFix")->click();
    QTRY_VERIFY_WITH_TIMEOUT(harness.presenter.log().text().endsWith(QStringLiteral("ждём ␛[1m")),
                             UiHarness::kTimeout);
    QVERIFY(harness.presenter.log().text().section(QStringLiteral("── "), -1).startsWith(u"2. "));
    scene.put(QStringLiteral("go"), {});
    QVERIFY(harness.reaches(Phase::Ended));
    QVERIFY(harness.presenter.log().text().contains(QStringLiteral("ждём ␛[1m\n 100 %\n")));
    const auto *log = harness.panel.findChild<QPlainTextEdit *>(QStringLiteral("fixRunLog"));
    QCOMPARE(log->toPlainText(), harness.presenter.log().text());

    harness.panel.findChild<QPlainTextEdit *>(QStringLiteral("fixRunLog"))->setFixedHeight(50);
    const QScrollBar *bar = log->verticalScrollBar();
    QTRY_VERIFY(bar->value() > 0);
    const QString english = log->toPlainText();
    harness.language.setCode(QStringLiteral("ru"));
    QVERIFY(log->toPlainText().contains(harness.language.phrases().fixRunState(FixRunState::Applied)));
    harness.language.setCode(QStringLiteral("en"));
    QCOMPARE(log->toPlainText(), english);
    QTRY_VERIFY(bar->value() > 0 && bar->value() == bar->maximum());
}

void TestFixRunPanel::skipsWaitForMetCondition()
{
    FixSandbox scene;
    UiHarness harness(scene);
    QVERIFY(harness.previews());
    harness.button("applyFix")->click();
    QVERIFY(harness.reaches(Phase::Ended));
    harness.presenter.close();
    harness.fix.actions.removeAt(2); // the moved file is gone, so this would be rejected
    QVERIFY(harness.previews());
    QCOMPARE(harness.presenter.stateOf(0), ActionState::Skipped);
    QCOMPARE(harness.presenter.words().stateText(0), QStringLiteral("nothing to do"));
}

void TestFixRunPanel::stopKeepsCompletedSteps()
{
    FixSandbox scene;
    UiHarness harness(scene);
    QVERIFY(harness.previews());
    connect(&harness.fixRunner, &FixRunner::actionChanged, &harness.panel,
            [&harness](int action, ActionState state) {
                if (action == 1 && state == ActionState::Done) {
                    harness.presenter.stop();
                }
            });
    harness.button("applyFix")->click();
    QVERIFY(harness.reaches(Phase::Ended));
    QVERIFY(harness.presenter.words().detail().startsWith(QStringLiteral("2 of 7 steps completed.")));
    for (int action = 2; action < harness.presenter.plan().actions.size(); ++action) {
        QCOMPARE(harness.presenter.words().stateText(action),
                 QStringLiteral("pending")); // nothing is running
    }
    harness.fixRunner.disconnect(&harness.panel);
    harness.button("resumeFix")->click();
    QCOMPARE(harness.presenter.stateOf(0), ActionState::Done);
    QCOMPARE(harness.presenter.stateOf(1), ActionState::Done);
    QVERIFY(harness.reaches(Phase::Ended));
    for (int action = 0; action < harness.presenter.plan().actions.size(); ++action) {
        QCOMPARE(harness.presenter.words().stateText(action), QStringLiteral("done"));
    }
}

void TestFixRunPanel::currentStepIsVisible()
{
    FixSandbox scene;
    UiHarness harness(scene);
    harness.panel.resize(500, 300);
    QVERIFY(harness.previews());
    const auto *steps = harness.panel.findChild<QScrollArea *>(QStringLiteral("fixRunSteps"));
    int furthest = 0;
    connect(&harness.presenter, &FixRunPresenter::actionChanged, &harness.panel,
            [&] { furthest = std::max(furthest, steps->verticalScrollBar()->value()); });
    QCOMPARE(steps->verticalScrollBar()->value(), 0);
    harness.button("applyFix")->click();
    QVERIFY(harness.reaches(Phase::Ended));
    QVERIFY(furthest > 0);
}

void TestFixRunPanel::clickRefreshesPreview()
{
    FixSandbox scene;
    scene.put(QStringLiteral("etc/modules"), "somebody's\n");
    UiHarness harness(scene);
    QVERIFY(harness.previews());
    QVERIFY(harness.offers("lookAgain") && !harness.offers("applyFix"));
    QVERIFY(!harness.presenter.words().detail().isEmpty());
    QVERIFY(QFile::remove(scene.path(QStringLiteral("etc/modules"))));
    harness.button("lookAgain")->click();
    QCOMPARE(harness.presenter.phase(), Phase::Inspecting);
    QVERIFY(harness.reaches(Phase::Preview));
    QVERIFY(!harness.offers("lookAgain") && harness.offers("applyFix"));
    QVERIFY(harness.presenter.words().detail().isEmpty());
}

void TestFixRunPanel::showsBackupLocation()
{
    FixSandbox scene;
    UiHarness harness(scene);
    FixRunSidebar aside(harness.presenter);
    const auto text = [&aside](const char *name) {
        return aside.findChild<QLabel *>(QString::fromUtf8(name))->text();
    };
    QVERIFY(harness.previews());
    const QString directory = scene.path(QStringLiteral("var/gordian/fixes/")) + harness.presenter.plan().id;
    QVERIFY(text("fixRunBackup").contains(directory));
    QVERIFY(text("fixRunUndo").contains(u"Roll back a fix"));
    QVERIFY(text("fixRunRisk").startsWith(QStringLiteral("Risk: ")));
    harness.button("applyFix")->click();
    QVERIFY(harness.reaches(Phase::Ended));
    QVERIFY(QFile::exists(directory));
    harness.button("rollBackFix")->click();
    QVERIFY(harness.confirmsRollback());
    QVERIFY(!QFile::exists(directory));
    QVERIFY(!text("fixRunBackup").contains(directory));
}

void TestFixRunPanel::reportsForeignFileWithAdvice()
{
    FixSandbox scene;
    UiHarness harness(scene);
    QVERIFY(harness.previews());
    scene.put(QStringLiteral("etc/config.toml"), "somebody's\n");
    harness.button("applyFix")->click();
    QVERIFY(harness.reaches(Phase::Ended));
    QCOMPARE(scene.text(QStringLiteral("etc/config.toml")), QByteArray("somebody's\n"));
    QVERIFY(harness.presenter.words().detail().startsWith(
        QStringLiteral("Step 1: The target of this step was left as is")));
    QVERIFY(harness.presenter.words().detail().contains(QStringLiteral("Refresh the preview")));
    QCOMPARE(harness.presenter.words().stateText(1), QString()); // nothing is pending
    QVERIFY(harness.offers("lookAgain"));
}

void TestFixRunPanel::longCommandExpands()
{
    QWidget page;
    const QString command = QStringLiteral("one\n").repeated(20) + QStringLiteral("last");
    const std::unique_ptr<QWidget> box(makeChangeBox(command, false, &page));
    auto *text = box->findChild<FlowText *>(QStringLiteral("command"));
    auto *unfold = box->findChild<QPushButton *>(QStringLiteral("unfold"));
    QVERIFY(unfold != nullptr && !text->text().contains(QStringLiteral("last")));
    QVERIFY(text->accessibleName().contains(QStringLiteral("last")));
    unfold->click();
    QCOMPARE(text->text(), command);
    QVERIFY(unfold->isHidden());
    const std::unique_ptr<QWidget> brief(makeChangeBox(QStringLiteral("one\ntwo"), false, &page));
    QVERIFY(brief->findChild<QPushButton *>(QStringLiteral("unfold")) == nullptr);
}

void TestFixRunPanel::reportsUnreachableNode()
{
    FixSandbox scene;
    UiHarness harness(scene);
    harness.transports.next = {Cut::FaultTiming::BeforeTheCall, 1};
    harness.presenter.look(harness.cause, harness.fix);
    QVERIFY(harness.reaches(Phase::Lost));
    QVERIFY(harness.presenter.words().detail().contains(QStringLiteral("cp-1")));
    QVERIFY(!harness.presenter.words().detail().contains(u'?'));
    QVERIFY(harness.offers("lookAgain") && harness.offers("closeFix") && !harness.offers("rollBackFix"));
}

QTEST_MAIN(TestFixRunPanel)

} // namespace tst_fixrunpanel

#include "tst_fixrunpanel.moc"
