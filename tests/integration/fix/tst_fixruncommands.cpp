// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Commands that hang, are killed, fail during rollback or are still running; and concurrent access to a fix.

#include "fixsandbox.h"
#include "support/skip.h"

#include <QtTest>

#include <unistd.h>

namespace tst_fixruncommands {

using namespace gordian;
using Way = FixSandbox::Way;

namespace {

/// The calls of a successful fix.
struct Asked {
    Asked()
    {
        FixSandbox scene;
        const Plan plan = scene.plan(scene.shortFix());
        applying = scene.begin(plan).asked;
        undoing = scene.proceed(plan.id, Way::Undo).asked;
    }
    QByteArrayList applying;
    QByteArrayList undoing;
};

} // namespace

class TestFixRunCommands : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void hungCommandIsKilledAndRolledBack();
    void rollsBackCommandKilledByReboot();
    void retriesFailedRollback();
    void noRollbackWhileCommandRuns();
    void incompleteLockHasNoOwner();
    void secondProcessCannotResumeSameFix();
    void rechecksPreconditionBeforeApply();
    void lostPrivilegesLeaveStateUnchanged_data();
    void lostPrivilegesLeaveStateUnchanged();
};

void TestFixRunCommands::initTestCase()
{
    if (geteuid() != 0) {
        SKIP_OR_FAIL("needs root to restore file ownership");
    }
}

void TestFixRunCommands::hungCommandIsKilledAndRolledBack()
{
    FixSandbox scene;
    const QByteArray before = scene.everything();
    QCOMPARE(QProcess::execute(QStringLiteral("mkfifo"), {scene.path(QStringLiteral("workstation-never"))}),
             0);
    Fix fix = scene.shortFix();
    fix.actions[1].command +=
        QStringLiteral("; read x <%1").arg(scene.path(QStringLiteral("workstation-never")));
    fix.actions[1].seconds = 1;
    const auto outcome = scene.begin(scene.plan(fix));
    QVERIFY2(outcome.end && outcome.end->trouble, FixSandbox::reportedInfo(outcome).constData());
    QCOMPARE(outcome.end->trouble->trouble, FixErrorCode::CommandTimedOut);
    QCOMPARE(outcome.end->state, FixRunState::RolledBack);
    QCOMPARE(scene.changedSince(before), QByteArray());
}

/// Simulates a node reboot: the command started, is gone, and its exit status is unknown.
void TestFixRunCommands::rollsBackCommandKilledByReboot()
{
    FixSandbox scene;
    const QByteArray before = scene.everything();
    Fix fix = scene.shortFix();
    // Kill the session leader, which waits for the command and would record its exit status.
    fix.actions[1].command += QStringLiteral("; kill -9 $(cut -d ' ' -f 6 /proc/self/stat)");
    const auto outcome = scene.begin(scene.plan(fix));
    QVERIFY2(outcome.end && outcome.end->trouble, FixSandbox::reportedInfo(outcome).constData());
    QCOMPARE(outcome.end->trouble->trouble, FixErrorCode::CommandKilled);
    QCOMPARE(outcome.end->state, FixRunState::RolledBack);
    QCOMPARE(scene.changedSince(before), QByteArray());
}

void TestFixRunCommands::retriesFailedRollback()
{
    FixSandbox scene;
    Fix fix = scene.fix();
    fix.actions = {fix.actions.at(4)};
    fix.verification.command = QStringLiteral("true");
    fix.actions[0].undo = QStringLiteral("[ -e %1 ] && %2")
                              .arg(scene.path(QStringLiteral("workstation-healthy")), fix.actions[0].undo);
    const QByteArray before = scene.everything();
    const Plan plan = scene.plan(fix);
    QCOMPARE(scene.begin(plan).end->state, FixRunState::Applied);
    const auto failed = scene.proceed(plan.id, Way::Undo);
    QVERIFY2(failed.end->trouble, FixSandbox::reportedInfo(failed).constData());
    QCOMPARE(failed.end->state, FixRunState::RollingBack);
    QVERIFY(fixRunsIn(scene.journalDirectory()).first().isUnfinished());
    scene.put(QStringLiteral("workstation-healthy"), "yes");
    QCOMPARE(scene.proceed(plan.id, Way::Undo).end->state, FixRunState::RolledBack);
    QCOMPARE(scene.changedSince(before), QByteArray());
}

void TestFixRunCommands::noRollbackWhileCommandRuns()
{
    FixSandbox scene;
    const QString gate = scene.path(QStringLiteral("workstation-gate"));
    QCOMPARE(QProcess::execute(QStringLiteral("mkfifo"), {gate}), 0);
    const QByteArray before = scene.everything();
    Fix fix = scene.shortFix();
    fix.actions[1].command = QStringLiteral("read x <%1; ").arg(gate) + fix.actions[1].command;
    const Plan plan = scene.plan(fix);
    const Asked measured;
    const int run = int(measured.applying.indexOf("gr_run")) + 1;
    // The link drops while the command waits; the command resumes during rollback.
    const QString begun = scene.nodeDirectory() + QLatin1Char('/') + plan.id + QStringLiteral("/run.a1.pid");
    QVERIFY(
        !scene.begin(plan, {Cut::FaultTiming::DuringTheCall, run, [&begun] { return QFile::exists(begun); }})
             .end);
    const int ran = int(measured.undoing.indexOf("gr_ran")) + 1;
    const auto rolledBack = scene.proceed(
        plan.id, Way::Undo,
        {Cut::FaultTiming::OnlyTheAction, ran, [&gate] {
             QProcess::startDetached(QStringLiteral("sh"),
                                     {QStringLiteral("-c"), QStringLiteral("echo go >%1").arg(gate)});
             return true;
         }});
    QVERIFY2(rolledBack.end && rolledBack.end->state == FixRunState::RolledBack,
             FixSandbox::reportedInfo(rolledBack).constData());
    QCOMPARE(scene.changedSince(before), QByteArray());
}

void TestFixRunCommands::incompleteLockHasNoOwner()
{
    FixSandbox scene;
    const Plan plan = scene.plan(scene.shortFix());
    QVERIFY(QDir().mkpath(scene.nodeDirectory() + QStringLiteral("/lock")));
    QCOMPARE(scene.begin(plan).end->state, FixRunState::Applied);
}

void TestFixRunCommands::secondProcessCannotResumeSameFix()
{
    FixSandbox scene;
    const Plan plan = scene.plan(scene.shortFix());
    auto first = Journal::begin(scene.journalDirectory(), plan);
    QVERIFY(first);
    const auto second = Journal::resume(scene.journalDirectory(), plan.id);
    QVERIFY(!second && second.error().context.contains(QStringLiteral("inUse")));
    first->close();
    QVERIFY(Journal::resume(scene.journalDirectory(), plan.id));
}

void TestFixRunCommands::rechecksPreconditionBeforeApply()
{
    FixSandbox scene;
    Fix fix = scene.shortFix();
    const QString mark = scene.path(QStringLiteral("workstation-mark"));
    scene.put(QStringLiteral("workstation-mark"), "");
    fix.actions[1].check = QStringLiteral("[ -e %1 ]").arg(mark);
    const QByteArray before = scene.everything();
    const Plan plan = scene.plan(fix);
    QVERIFY(plan.isAllowed());
    QFile::remove(mark);
    const auto outcome = scene.begin(plan);
    QVERIFY(outcome.end && outcome.end->trouble);
    QCOMPARE(outcome.end->trouble->trouble, FixErrorCode::CheckFailed);
    QCOMPARE(outcome.end->trouble->action, 1);
    QCOMPARE(outcome.end->state, FixRunState::RolledBack);
    QCOMPARE(scene.changedSince(before), QByteArray());
}

void TestFixRunCommands::lostPrivilegesLeaveStateUnchanged_data()
{
    QTest::addColumn<int>("call");
    const Asked measured;
    for (int call = 2; call <= measured.applying.size(); ++call) {
        QTest::addRow("interrupted at call %d: %s", call, measured.applying.at(call - 1).constData()) << call;
    }
}

/// Simulates sudo being denied next time: the shell starts, but not as root.
void TestFixRunCommands::lostPrivilegesLeaveStateUnchanged()
{
    QFETCH(int, call);
    FixSandbox scene;
    scene.put(QStringLiteral("bin/id"),
              "#!/bin/sh\n[ ! -e \"$(dirname \"$0\")/../workstation-refused\" ] || { echo 1000; exit; }\n"
              "exec /usr/bin/id \"$@\"\n");
    QFile::setPermissions(scene.path(QStringLiteral("bin/id")), QFile::Permissions(0x7755));
    const QByteArray before = scene.everything();
    const Plan plan = scene.plan(scene.shortFix());
    QVERIFY(!scene.begin(plan, {Cut::FaultTiming::AfterTheCall, call}).end);
    const FixRun stood = fixRunsIn(scene.journalDirectory()).first();
    scene.put(QStringLiteral("workstation-refused"), "yes");
    for (const Way way : {Way::Apply, Way::Undo}) {
        const auto refused = scene.proceed(plan.id, way);
        QVERIFY2(refused.end && refused.end->trouble, FixSandbox::reportedInfo(refused).constData());
        QCOMPARE(refused.end->trouble->trouble, FixErrorCode::NotRoot);
        const FixRun now = fixRunsIn(scene.journalDirectory()).first();
        QCOMPARE(now.state, stood.state);
        QVERIFY(now.isUnfinished());
    }
    QFile::remove(scene.path(QStringLiteral("workstation-refused")));
    QCOMPARE(scene.proceed(plan.id, Way::Undo).end->state, FixRunState::RolledBack);
    QCOMPARE(scene.changedSince(before), QByteArray());
}

QTEST_GUILESS_MAIN(TestFixRunCommands)

} // namespace tst_fixruncommands

#include "tst_fixruncommands.moc"
