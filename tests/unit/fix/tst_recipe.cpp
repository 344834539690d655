// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Remaining steps of a fix, from its journal alone.

#include "core/plannedchange.h"
#include "fix/agentcall.h"
#include "fix/transcript.h"

#include <QTest>

namespace tst_recipe {

using namespace gordian;

namespace {

/// An edit with a precondition, a command with a rollback, and a unit that is stopped and started.
FixRun fixRunAfter(const QVector<std::pair<JournalEvent, int>> &events)
{
    FixRun result;
    auto &actions = result.plan.actions;
    actions.resize(4);
    actions[0].action.kind = Action::Kind::Edit;
    actions[0].action.check = actions[1].action.undo = QStringLiteral("true");
    actions[0].kept = actions[1].kept = {{QStringLiteral("/etc/x"), QStringLiteral("absent")}};
    actions[2].action.kind = actions[3].action.kind = Action::Kind::Unit;
    actions[2].action.verb = QStringLiteral("stop");
    actions[3].action.verb = QStringLiteral("start");
    for (const auto &[what, action] : events) {
        result.entries.append({{}, what, action, {}});
        result.state = FixRunState::Applying;
    }
    return result;
}

QByteArray printed(const Recipe &recipe)
{
    QByteArrayList lines;
    for (const Instruction &each : recipe) {
        lines.append(textOf(each).toLatin1());
    }
    return lines.join(", ");
}

} // namespace

class TestRecipe : public QObject {
    Q_OBJECT

private slots:
    void backsUpBeforeChanging()
    {
        FixRun fixRun = fixRunAfter({});
        fixRun.plan.actions[2].isDone = true;
        QCOMPARE(printed(recipeToApply(fixRun)),
                 "CheckPrivileges, RecordStart, CheckPaths, Claim, StorePlan, "
                 "Check 0, Begin 0, Keep 0.0, RecordBackup 0, InspectFile 0.0, WriteFile 0.0, RecordDone 0, "
                 "Begin 1, Keep 1.0, RecordBackup 1, RunCommand 1, ReadAfter 1.0, RecordDone 1, "
                 "Begin 3, RecordBackup 3, RunUnit 3, RecordDone 3, "
                 "BeginVerifying, Verify, RecordApplied, Release, EndApplied");
    }

    void awaitsAMemberOnlyBeforeRestartingAWorkingOne()
    {
        FixRun fixRun =
            fixRunAfter({{JournalEvent::Done, 0}, {JournalEvent::Done, 1}, {JournalEvent::Done, 2}});
        Plan &plan = fixRun.plan;
        plan.peers.resize(1);
        plan.actions[3].node = 1;
        plan.verifications = {{0, QStringLiteral("true")}, {1, QStringLiteral("true")}};
        plan.impacts = {{0, {disruption::kEtcdRestart}}, {1, {disruption::kEtcdRestart}}};
        QVERIFY(!printed(recipeToApply(fixRun)).contains("Await"));
        plan.impacts[1].services = {QStringLiteral("etcd quorum")};
        QVERIFY(printed(recipeToApply(fixRun)).contains("BeginAwaiting, Await, Begin 3"));
    }

    void showsCommandsWithoutTheirFunctions()
    {
        const ShellText text =
            splitFunctions(QStringLiteral("# Why.\na() {\n  b\n}\nc() { d; }\na && {\n  c\n}"));
        QCOMPARE(text.commands, u"a && {\n  c\n}");
        QCOMPARE(text.functions, u"# Why.\na() {\n  b\n}\nc() { d; }\n");
    }

    void resumesFromJournalEnd()
    {
        QCOMPARE(printed(recipeToApply(fixRunAfter({{JournalEvent::Begin, 0}})).first(4)),
                 "CheckPrivileges, Claim, StorePlan, Begin 0");
        QCOMPARE(printed(recipeToApply(fixRunAfter({{JournalEvent::Done, 0}})).first(4)),
                 "CheckPrivileges, Claim, StorePlan, Begin 1");
    }

    void rollsBackInReverseOrder()
    {
        QCOMPARE(
            printed(recipeToRollBack(fixRunAfter({{JournalEvent::Begin, 0}, {JournalEvent::Begin, 1}}))),
            "CheckPrivileges, Reclaim, RecordRollingBack, "
            "BeginRollback 1, CheckIfRan 1, ResetRollback 1, RunRollback 1, Restore 1.0, RecordRolledBack 1, "
            "BeginRollback 0, Restore 0.0, RecordRolledBack 0, EndDeleteBackups");
    }

    void restoresUnitStateOnce()
    {
        FixRun fixRun = fixRunAfter({{JournalEvent::Begin, 2}, {JournalEvent::Begin, 3}});
        fixRun.plan.actions[2].unitState = QStringLiteral("inactive enabled");
        const Recipe end = recipeToRollBack(fixRun).last(3);
        QCOMPARE(printed(end), "RecordRolledBack 2, RestoreUnit 2, EndDeleteBackups");
        QCOMPARE(callFor(end.at(1), fixRun).arguments.first(), "stop");
    }

    void keepsBackupsIfIrreversible()
    {
        FixRun fixRun = fixRunAfter({{JournalEvent::Begin, 1}, {JournalEvent::BackedUp, 1}});
        fixRun.plan.actions[1].action.isIrreversible = true;
        QCOMPARE(printed(recipeToRollBack(fixRun).last(1)), "EndKeepBackups");
    }
};

QTEST_APPLESS_MAIN(TestRecipe)

} // namespace tst_recipe

#include "tst_recipe.moc"
