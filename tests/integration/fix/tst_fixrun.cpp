// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Plans, applies and rolls back on a directory-backed node with a real shell; drops the link at every call.

#include "fixsandbox.h"
#include "support/nightly.h"
#include "support/skip.h"

#include <QtTest>

#include <unistd.h>

namespace tst_fixrun {

using namespace gordian;
using Way = FixSandbox::Way;

class TestFixRun : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void aPlanShowsEverythingAndChangesNothing();
    void planListsBlockers();
    void hashCoversPlannedActions();
    void appliesAndRollsBackExactly();
    void resumesAfterAnyDisconnect();
    void rollsBackAfterAnyDisconnect();
    void rollbackSurvivesAnyDisconnect();
    void anotherWorkstationTakesOver();
    void twoStepsMayEditOneFile();
    void aFileThatChangedSinceThePlanIsNotTouched();
    void rollbackPreservesModifiedFile();
    void rollsBackIneffectiveFix();
    void rollsBackFailedCommand();
    void twoFixRunsDoNotMix();
    void noDiskSpaceChangesNothing();
    void reportsLockedNode();
    void readsTruncatedJournal();
};

void TestFixRun::initTestCase()
{
    if (geteuid() != 0) {
        SKIP_OR_FAIL("needs root to restore file ownership");
    }
}

void TestFixRun::aPlanShowsEverythingAndChangesNothing()
{
    FixSandbox scene;
    const QByteArray before = scene.everything();
    const Plan plan = scene.plan(scene.fix());
    QVERIFY2(plan.isAllowed(), plan.isAllowed() ? "" : qPrintable(plan.refusals.first().detail));
    QCOMPARE(scene.changedSince(before), QByteArray());
    QVERIFY2(plan.actions.at(0).diff.contains("-  NoNewKeyring = false\n+  NoNewKeyring = true\n"),
             plan.actions.at(0).diff.constData());
    QVERIFY(plan.actions.at(1).diff.contains("+ARGS=\"--a=1\"\n"));
    QCOMPARE(plan.actions.at(4).was, QStringLiteral("0"));
    QCOMPARE(plan.actions.at(6).unitState, QStringLiteral("active enabled"));
    const auto read = planFromJson(planToJson(plan));
    QVERIFY(read);
    QCOMPARE(hashOf(*read), hashOf(plan));
    QCOMPARE(read->actions, plan.actions);
}

void TestFixRun::planListsBlockers()
{
    FixSandbox scene;
    Fix fix = scene.fix();
    scene.put(QStringLiteral("etc/modules"), "overlay\n");
    scene.put(QStringLiteral("etc/config.toml"), "[runc\n");
    QFile::remove(scene.path(QStringLiteral("etc/flags")));
    fix.actions[4].check = QStringLiteral("false");
    const Plan plan = scene.plan(fix);
    QVector<RefusalReason> objections;
    for (const Refusal &refusal : plan.refusals) {
        objections.append(refusal.refusalReason);
    }
    QCOMPARE(objections,
             (QVector<RefusalReason>{RefusalReason::CannotEdit, RefusalReason::NoSuchFile,
                                     RefusalReason::FileAlreadyExists, RefusalReason::CheckFailed}));
}

void TestFixRun::hashCoversPlannedActions()
{
    FixSandbox scene;
    const Plan plan = scene.plan(scene.fix());
    const Plan again = scene.plan(scene.fix());
    QVERIFY(plan.id != again.id);
    QCOMPARE(hashOf(again), hashOf(plan));
    scene.put(QStringLiteral("etc/flags"), "ARGS=\"--a=2 --gone=2\"\n");
    QVERIFY(hashOf(scene.plan(scene.fix())) != hashOf(plan));
}

void TestFixRun::appliesAndRollsBackExactly()
{
    FixSandbox scene;
    const QByteArray before = scene.everything();
    const Plan plan = scene.plan(scene.fix());
    const auto applied = scene.begin(plan);
    QVERIFY(applied.end);
    QVERIFY2(!applied.end->trouble, applied.end->trouble ? qPrintable(applied.end->trouble->detail) : "");
    QCOMPARE(applied.end->state, FixRunState::Applied);
    QCOMPARE(scene.text(QStringLiteral("etc/config.toml")), "[runc] # as packaged\n  NoNewKeyring = true\n");
    QCOMPARE(scene.text(QStringLiteral("etc/modules")), "br_netfilter\n");
    QCOMPARE(scene.text(QStringLiteral("proc/forward")), "1\n");
    QCOMPARE(scene.text(QStringLiteral("etc/pki/extra")), "more\n");
    QVERIFY(!QFile::exists(scene.path(QStringLiteral("etc/manifests/second.yaml"))));
    QCOMPARE(scene.unitCalls(), "restart kubelet\n");
    QVERIFY(applied.printed.contains("renewed"));

    const auto rolledBack = scene.proceed(plan.id, Way::Undo);
    QVERIFY(rolledBack.end);
    QCOMPARE(rolledBack.end->state, FixRunState::RolledBack);
    QCOMPARE(scene.changedSince(before), QByteArray());
    QCOMPARE(scene.unitCalls(), "restart kubelet\nrestart kubelet\n");
}

void TestFixRun::resumesAfterAnyDisconnect()
{
    NIGHTLY_ONLY();
    FixSandbox measured;
    const int calls = measured.begin(measured.plan(measured.fix())).calls;
    QVERIFY(calls > 20);
    for (const Cut::FaultTiming when : {Cut::FaultTiming::BeforeTheCall, Cut::FaultTiming::AfterTheCall}) {
        for (int call = 1; call <= calls; ++call) {
            FixSandbox scene;
            const QByteArray before = scene.everything();
            const Plan plan = scene.plan(scene.fix());
            QVERIFY(!scene.begin(plan, {when, call}).end);
            const auto resumed = scene.proceed(plan.id, Way::Apply);
            const QByteArray where = "call " + QByteArray::number(call);
            QVERIFY2(resumed.end && resumed.end->state == FixRunState::Applied, where.constData());
            QVERIFY2(scene.text(QStringLiteral("proc/forward")) == "1\n", where.constData());
            const auto rolledBack = scene.proceed(plan.id, Way::Undo);
            QVERIFY2(rolledBack.end && rolledBack.end->state == FixRunState::RolledBack, where.constData());
            QCOMPARE(scene.changedSince(before), QByteArray());
        }
    }
}

void TestFixRun::rollsBackAfterAnyDisconnect()
{
    NIGHTLY_ONLY();
    FixSandbox measured;
    const int calls = measured.begin(measured.plan(measured.fix())).calls;
    for (const Cut::FaultTiming when : {Cut::FaultTiming::BeforeTheCall, Cut::FaultTiming::AfterTheCall}) {
        for (int call = 1; call <= calls; ++call) {
            FixSandbox scene;
            const QByteArray before = scene.everything();
            const Plan plan = scene.plan(scene.fix());
            QVERIFY(!scene.begin(plan, {when, call}).end);
            const auto rolledBack = scene.proceed(plan.id, Way::Undo);
            QVERIFY2(rolledBack.end && rolledBack.end->state == FixRunState::RolledBack,
                     ("call " + QByteArray::number(call)).constData());
            QCOMPARE(scene.changedSince(before), QByteArray());
        }
    }
}

void TestFixRun::rollbackSurvivesAnyDisconnect()
{
    NIGHTLY_ONLY();
    FixSandbox measured;
    const Plan measuredPlan = measured.plan(measured.fix());
    measured.begin(measuredPlan);
    const int calls = measured.proceed(measuredPlan.id, Way::Undo).calls;
    for (const Cut::FaultTiming when : {Cut::FaultTiming::BeforeTheCall, Cut::FaultTiming::AfterTheCall}) {
        for (int call = 1; call <= calls; ++call) {
            FixSandbox scene;
            const QByteArray before = scene.everything();
            const Plan plan = scene.plan(scene.fix());
            QVERIFY(scene.begin(plan).end);
            QVERIFY(!scene.proceed(plan.id, Way::Undo, {when, call}).end);
            const auto rolledBack = scene.proceed(plan.id, Way::Undo);
            QVERIFY2(rolledBack.end && rolledBack.end->state == FixRunState::RolledBack,
                     ("call " + QByteArray::number(call)).constData());
            QCOMPARE(scene.changedSince(before), QByteArray());
        }
    }
}

// If the workstation is lost at any point, the node has enough state for another one to roll back.
void TestFixRun::anotherWorkstationTakesOver()
{
    FixSandbox measured;
    const int calls = measured.begin(measured.plan(measured.fix())).calls;
    for (int call = 1; call <= calls; ++call) {
        FixSandbox scene;
        const QByteArray before = scene.everything();
        const Plan plan = scene.plan(scene.fix());
        scene.begin(plan, {Cut::FaultTiming::AfterTheCall, call});
        QVERIFY(QDir(scene.journalDirectory()).removeRecursively());
        const QVector<FixRun> held = scene.held();
        const QByteArray where = "call " + QByteArray::number(call);
        if (held.isEmpty()) {
            // Nothing was started, and the node lock is released.
            QVERIFY2(scene.changedSince(before).isEmpty(), (where + scene.changedSince(before)).constData());
            continue;
        }
        QCOMPARE(held.size(), 1);
        QCOMPARE(held.first().plan.id, plan.id);
        if (held.first().state == FixRunState::Applied) {
            QVERIFY2(!QFile::exists(scene.nodeDirectory() + QStringLiteral("/lock")), where);
        }
        QVERIFY(Journal::adopt(scene.journalDirectory(), held.first()).has_value());
        QVERIFY(!Journal::adopt(scene.journalDirectory(), held.first()).has_value());
        const auto rolledBack = scene.proceed(plan.id, Way::Undo);
        QVERIFY2(rolledBack.end && rolledBack.end->state == FixRunState::RolledBack,
                 where + FixSandbox::reportedInfo(rolledBack));
        QVERIFY2(scene.changedSince(before).isEmpty(), (where + scene.changedSince(before)).constData());
    }
}

// The second edit is planned on the result of the first.
void TestFixRun::twoStepsMayEditOneFile()
{
    constexpr int EnoughCalls = 30;
    for (int call = 0; call <= EnoughCalls; ++call) {
        FixSandbox scene;
        const QByteArray before = scene.everything();
        Fix fix = scene.shortFix();
        Action more = fix.actions.first();
        more.changes = {
            {TextChange::Kind::Set, {QStringLiteral("runc"), QStringLiteral("Root")}, "\"/run\"", {}, {}}};
        fix.actions = {fix.actions.at(0), more, fix.actions.at(2)};
        const Plan plan = scene.plan(fix);
        QVERIFY(plan.isAllowed());
        const auto applied = scene.begin(plan, call > 0 ? Cut{Cut::FaultTiming::AfterTheCall, call} : Cut());
        if (applied.end) {
            QCOMPARE(applied.end->state, FixRunState::Applied);
            const QByteArray text = scene.text(QStringLiteral("etc/config.toml"));
            QVERIFY2(text.contains("NoNewKeyring = true") && text.contains("Root = \"/run\""), text);
        }
        const auto rolledBack = scene.proceed(plan.id, Way::Undo);
        QVERIFY2(rolledBack.end && rolledBack.end->state == FixRunState::RolledBack,
                 FixSandbox::reportedInfo(rolledBack));
        QVERIFY2(scene.changedSince(before).isEmpty(), scene.changedSince(before));
        if (call > 0 && applied.end) {
            break; // no more calls
        }
    }
}

void TestFixRun::aFileThatChangedSinceThePlanIsNotTouched()
{
    FixSandbox scene;
    const Plan plan = scene.plan(scene.fix());
    const QByteArray mine = "[runc] # mine\n  NoNewKeyring = false\n";
    scene.put(QStringLiteral("etc/config.toml"), mine);
    const QByteArray before = scene.everything();
    const auto refused = scene.begin(plan);
    QVERIFY(refused.end && refused.end->trouble);
    QCOMPARE(refused.end->trouble->trouble, FixErrorCode::ChangedSincePlan);
    QCOMPARE(refused.end->state, FixRunState::RolledBack);
    QCOMPARE(scene.changedSince(before), QByteArray());
}

void TestFixRun::rollbackPreservesModifiedFile()
{
    FixSandbox scene;
    const Plan plan = scene.plan(scene.fix());
    QVERIFY(scene.begin(plan).end);
    const QByteArray mine = "[runc] # mine\n";
    scene.put(QStringLiteral("etc/config.toml"), mine);
    const auto rolledBack = scene.proceed(plan.id, Way::Undo);
    QVERIFY(rolledBack.end);
    QCOMPARE(rolledBack.end->state, FixRunState::Stuck);
    QCOMPARE(rolledBack.end->notRestored, QStringList{scene.path(QStringLiteral("etc/config.toml"))});
    QCOMPARE(scene.text(QStringLiteral("etc/config.toml")), mine);
    QCOMPARE(scene.text(QStringLiteral("etc/flags")), "ARGS=\"--a=1 --gone=2\"\n");
    // Rollback succeeds once the file is as the fix left it.
    scene.put(QStringLiteral("etc/config.toml"), plan.actions.at(0).after);
    QCOMPARE(scene.proceed(plan.id, Way::Undo).end->state, FixRunState::RolledBack);
}

void TestFixRun::rollsBackIneffectiveFix()
{
    FixSandbox scene;
    const QByteArray before = scene.everything();
    Fix fix = scene.fix();
    fix.verification.command = QStringLiteral("echo the kubelet is dead; false");
    const auto ended = scene.begin(scene.plan(fix));
    QVERIFY(ended.end && ended.end->trouble);
    QCOMPARE(ended.end->trouble->trouble, FixErrorCode::VerificationFailed);
    QCOMPARE(ended.end->trouble->detail, QStringLiteral("the kubelet is dead"));
    QCOMPARE(ended.end->state, FixRunState::RolledBack);
    QCOMPARE(scene.changedSince(before), QByteArray());
}

void TestFixRun::rollsBackFailedCommand()
{
    FixSandbox scene;
    const QByteArray before = scene.everything();
    Fix fix = scene.fix();
    fix.actions[5].command += QStringLiteral("; echo half; exit 9");
    const auto ended = scene.begin(scene.plan(fix));
    QVERIFY(ended.end && ended.end->trouble);
    QCOMPARE(ended.end->trouble->trouble, FixErrorCode::CommandFailed);
    QCOMPARE(ended.end->trouble->action, 5);
    QCOMPARE(ended.end->trouble->exitCode, 9);
    QCOMPARE(scene.changedSince(before), QByteArray());
    QVERIFY(scene.unitCalls().isEmpty());
}

void TestFixRun::twoFixRunsDoNotMix()
{
    FixSandbox scene;
    const Plan first = scene.plan(scene.fix());
    const Plan second = scene.plan(scene.fix());
    QVERIFY(!scene.begin(first, {Cut::FaultTiming::AfterTheCall, 12}).end);
    const auto refused = scene.begin(second);
    QVERIFY(refused.end && refused.end->trouble);
    QCOMPARE(refused.end->trouble->trouble, FixErrorCode::Busy);
    QCOMPARE(refused.end->trouble->detail, first.id);
    QCOMPARE(refused.end->state, FixRunState::Planned);
    QCOMPARE(scene.proceed(first.id, Way::Apply).end->state, FixRunState::Applied);
}

void TestFixRun::noDiskSpaceChangesNothing()
{
    FixSandbox scene;
    const QString full = scene.path(QStringLiteral("var"));
    if (QProcess::execute(QStringLiteral("mount"),
                          {QStringLiteral("-t"), QStringLiteral("tmpfs"), QStringLiteral("-o"),
                           QStringLiteral("size=16k"), QStringLiteral("tmpfs"), full})
        != 0) {
        SKIP_OR_FAIL("a small file system cannot be mounted here");
    }
    const QByteArray before = scene.text(QStringLiteral("etc/config.toml"));
    const auto ended = scene.begin(scene.plan(scene.fix()));
    QProcess::execute(QStringLiteral("umount"), {full});
    QVERIFY(ended.end && ended.end->trouble);
    QCOMPARE(ended.end->trouble->trouble, FixErrorCode::NoDiskSpace);
    QCOMPARE(scene.text(QStringLiteral("etc/config.toml")), before);
}

/// Nothing changed, but no other fix may start until this one is closed.
void TestFixRun::reportsLockedNode()
{
    FixSandbox measured;
    const QByteArrayList asked = measured.begin(measured.plan(measured.shortFix())).asked;
    const int opening = int(asked.indexOf("gr_open")) + 1;
    QVERIFY(opening > 0);
    FixSandbox scene;
    const QByteArray before = scene.everything();
    const Plan plan = scene.plan(scene.fix());
    QVERIFY(!scene.begin(plan, {Cut::FaultTiming::AfterTheCall, opening}).end);
    const QVector<FixRun> found = fixRunsIn(scene.journalDirectory());
    QCOMPARE(found.size(), 1);
    QCOMPARE(found.first().state, FixRunState::Claimed);
    QVERIFY(found.first().isUnfinished());
    QVERIFY(!scene.changedSince(before).isEmpty()); // the lock
    QCOMPARE(scene.proceed(plan.id, Way::Undo).end->state, FixRunState::RolledBack);
    QCOMPARE(scene.changedSince(before), QByteArray());
}

void TestFixRun::readsTruncatedJournal()
{
    FixSandbox scene;
    const Plan plan = scene.plan(scene.fix());
    QVERIFY(!scene.begin(plan, {Cut::FaultTiming::AfterTheCall, 12}).end);
    QFile file(scene.journalDirectory() + QLatin1Char('/') + plan.id + QStringLiteral(".journal"));
    QVERIFY(file.open(QIODevice::Append));
    file.write("{\"what\":\"do");
    file.close();
    const QVector<FixRun> found = fixRunsIn(scene.journalDirectory());
    QCOMPARE(found.size(), 1);
    QVERIFY(found.first().isUnfinished());
    QCOMPARE(scene.proceed(plan.id, Way::Apply).end->state, FixRunState::Applied);
    QVERIFY(!fixRunsIn(scene.journalDirectory()).first().isUnfinished());
}

QTEST_GUILESS_MAIN(TestFixRun)

} // namespace tst_fixrun

#include "tst_fixrun.moc"
