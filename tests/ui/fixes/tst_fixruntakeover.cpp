// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests the UI for taking over a fix that another workstation started on a node, or a paused recovery.

#include "fixes/recoverydialog.h"
#include "fixharness.h"

#include <QLineEdit>

namespace tst_fixruntakeover {

using namespace gordian;
using namespace gordian::ui;
using Phase = FixRunPresenter::Phase;

class TestFixRunTakeover : public QObject {
    Q_OBJECT

private slots:
    void takesOverAndRollsBackForeignFix();
    void recoversADamagedJournal_data();
    void recoversADamagedJournal();
    void reportsFixFinishedElsewhere();
    void resumedRecoveryNeedsTypedConfirmation();
    void preselectsTheRecommendedRecovery();
    void takingOverIsCancelledAndSurvivesALostLink();
};

void TestFixRunTakeover::takesOverAndRollsBackForeignFix()
{
    FixSandbox scene;
    const QByteArray before = UiHarness::leaveInterruptedFix(scene);
    UiHarness harness(scene);
    QVERIFY(harness.bar.isHidden());
    QVERIFY(harness.previews());
    QVERIFY(harness.offers("takeOverFix") && harness.offers("lookAgain") && !harness.offers("applyFix"));
    QVERIFY(harness.presenter.words().detail().contains(QStringLiteral("take over the fix")));
    harness.button("takeOverFix")->click();
    QCOMPARE(harness.presenter.phase(), Phase::Inspecting);
    QVERIFY(harness.presenter.words().headline().startsWith(QStringLiteral("Checking cp-1 for a fix")));
    QVERIFY(harness.reaches(Phase::None));
    QCOMPARE(harness.presenter.unfinished().size(), 1);
    QVERIFY(!harness.bar.isHidden());
    // The fix is now listed in the bar and is not taken over twice.
    QVERIFY(harness.previews());
    QVERIFY(!harness.offers("takeOverFix") && harness.offers("lookAgain"));
    harness.presenter.close();
    harness.bar.findChild<QPushButton *>(QStringLiteral("undoRemembered"))->click();
    QVERIFY(harness.confirmsRollback());
    QCOMPARE(harness.presenter.words().headline(),
             QStringLiteral("Rolled back: cp-1 is in its previous state."));
    QCOMPARE(scene.changedSince(before), QByteArray());
}

void TestFixRunTakeover::recoversADamagedJournal_data()
{
    QTest::addColumn<bool>("isPlanLost");
    QTest::newRow("cut in the plan") << true;
    QTest::newRow("cut after the plan") << false;
}

void TestFixRunTakeover::recoversADamagedJournal()
{
    QFETCH(const bool, isPlanLost);
    FixSandbox scene;
    const QByteArray before = scene.everything();
    const Plan plan = scene.plan(scene.fix());
    UiHarness harness(scene);
    Plan onNode = plan;
    onNode.node = harness.investigation.currentCase().nodes.first().node;
    QVERIFY(!scene.begin(onNode, {Cut::FaultTiming::BeforeTheCall, 12}).end);
    const QString journal = QStringLiteral("workstation/%1.journal").arg(plan.id);
    scene.put(journal, scene.text(journal).left(isPlanLost ? 500 : scene.text(journal).indexOf('\n') + 1));

    harness.bar.refresh();
    QVERIFY(!harness.bar.isHidden());
    QVERIFY(harness.presenter.unfinished().value(0).text.contains(QStringLiteral("damaged")));
    auto *recover = harness.bar.findChild<QPushButton *>(QStringLiteral("recoverRemembered"));
    QCOMPARE(recover != nullptr, isPlanLost);
    if (recover) {
        recover->click();
        QCOMPARE(harness.presenter.phase(), Phase::Inspecting);
        QVERIFY(harness.reaches(Phase::None));
    }
    const QVector<RollbackStep> previewed = rollbackSteps(harness.fixRunner.knownRun(plan.id).value());
    QCOMPARE(
        std::ranges::count(previewed, scene.path(QStringLiteral("etc/config.toml")), &RollbackStep::target),
        1);
    harness.presenter.previewRollback(plan.id);
    QVERIFY(harness.confirmsRollback());
    QCOMPARE(scene.changedSince(before), QByteArray());
    QVERIFY(harness.presenter.unfinished().isEmpty());
}

void TestFixRunTakeover::preselectsTheRecommendedRecovery()
{
    QVector<RecoveryRule> rules(2);
    rules[0].id = QStringLiteral("etcd-snapshot");
    rules[1].id = QStringLiteral("etcd-quorum");
    RecoveryDialog dialog(rules, QStringLiteral("en"), nullptr);
    dialog.select({});
    QCOMPARE(dialog.rule().id, rules[0].id);
    dialog.select(rules[1].id);
    QCOMPARE(dialog.rule().id, rules[1].id);
}

void TestFixRunTakeover::reportsFixFinishedElsewhere()
{
    FixSandbox scene;
    UiHarness::leaveInterruptedFix(scene);
    UiHarness harness(scene);
    QVERIFY(harness.previews());
    QVERIFY(harness.offers("takeOverFix"));
    QVERIFY(QDir(scene.nodeDirectory()).removeRecursively());
    harness.button("takeOverFix")->click();
    QVERIFY(harness.reaches(Phase::Ended));
    QCOMPARE(harness.presenter.words().headline(), QStringLiteral("Nothing was changed on cp-1."));
    QVERIFY(harness.presenter.words().detail().startsWith(
        QStringLiteral("The node no longer has an active fix")));
    QVERIFY(harness.offers("lookAgain") && harness.offers("closeFix") && !harness.offers("resumeFix"));
}

void TestFixRunTakeover::takingOverIsCancelledAndSurvivesALostLink()
{
    FixSandbox scene;
    UiHarness::leaveInterruptedFix(scene);
    UiHarness harness(scene);
    QVERIFY(harness.previews());
    harness.transports.next = {Cut::FaultTiming::BeforeTheCall, 1};
    harness.button("takeOverFix")->click();
    QVERIFY(harness.reaches(Phase::Lost));
    QVERIFY(harness.offers("lookAgain") && harness.offers("closeFix") && !harness.offers("rollBackFix"));
    harness.button("lookAgain")->click();
    QVERIFY(harness.reaches(Phase::Preview));
    harness.button("takeOverFix")->click();
    harness.button("closeFix")->click();
    QCOMPARE(harness.presenter.phase(), Phase::None);
    QVERIFY(!harness.fixRunner.isBusy());
    QVERIFY(harness.fixRunner.knownRuns().isEmpty());
}

void TestFixRunTakeover::resumedRecoveryNeedsTypedConfirmation()
{
    FixSandbox scene;
    Plan plan = scene.plan(scene.shortFix());
    plan.recovery.confirmation = QStringLiteral("scene");
    plan.recovery.pointOfNoReturn = 1;
    QVERIFY(scene.begin(plan).end.value().awaitsConfirmation);
    UiHarness harness(scene);
    harness.presenter.resume(plan.id);
    QVERIFY(harness.reaches(Phase::Ended));
    QVERIFY(harness.offers("rollBackFix") && harness.offers("passPointOfNoReturn")
            && !harness.offers("resumeFix"));
    auto *typed = harness.panel.findChild<QLineEdit *>(QStringLiteral("typedConfirmation"));
    QTest::keyClicks(typed, QStringLiteral("scen"));
    QVERIFY(!harness.button("passPointOfNoReturn")->isEnabled());
    QTest::keyClicks(typed, QStringLiteral("e"));
    harness.button("passPointOfNoReturn")->click();
    QVERIFY(harness.reaches(Phase::Ended));
    QCOMPARE(harness.presenter.verificationState(), ActionState::Done);
    QVERIFY(!harness.offers("rollBackFix") && !harness.offers("passPointOfNoReturn"));
}

QTEST_MAIN(TestFixRunTakeover)

} // namespace tst_fixruntakeover

#include "tst_fixruntakeover.moc"
