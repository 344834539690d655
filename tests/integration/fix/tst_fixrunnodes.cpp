// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// One plan for two nodes, and a node that loses its workstation. Real shells and files.

#include "fix/planjoin.h"
#include "fixsandbox.h"
#include "support/skip.h"

#include <QDir>
#include <QTest>

#include <unistd.h>

namespace tst_fixrunnodes {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

struct TwoNodes {
    TwoNodes() { first.setPeer(&second); }

    Plan plan(const Fix &onSecond)
    {
        Plan other = second.plan(onSecond);
        other.node.id = u"n2"_s;
        return joinedPlan({first.plan(first.shortFix()), other});
    }
    QByteArray changes() const { return first.changedSince(firstBefore) + second.changedSince(secondBefore); }

    FixSandbox first;
    FixSandbox second;
    QByteArray firstBefore = first.everything();
    QByteArray secondBefore = second.everything();
};

bool endsIn(const FixSandbox::Outcome &outcome, FixRunState state)
{
    return outcome.end && outcome.end->state == state;
}

Fix guardedFix(const FixSandbox &node)
{
    Fix fix = node.fix();
    fix.actions = {fix.actions.at(4)};
    fix.actions.first().isGuarded = true;
    fix.actions.first().seconds = 2;
    fix.verification.command = u"true"_s;
    return fix;
}

} // namespace

class TestFixRunNodes : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        if (geteuid() != 0) {
            SKIP_OR_FAIL("needs root to restore file ownership");
        }
    }

    void changesAndRestoresBoth()
    {
        TwoNodes nodes;
        const Plan plan = nodes.plan(nodes.second.shortFix());
        QVERIFY(plan.isAllowed() && planFromJson(planToJson(plan)));
        QVERIFY(endsIn(nodes.first.begin(plan), FixRunState::Applied));
        for (const FixSandbox *each : {&nodes.first, &nodes.second}) {
            QVERIFY(each->text(u"etc/config.toml"_s).contains("NoNewKeyring = true"));
            QCOMPARE(each->unitCalls().count("restart kubelet"), 1);
        }
        QVERIFY(endsIn(nodes.first.proceed(plan.id, FixSandbox::Way::Undo), FixRunState::RolledBack));
        QCOMPARE(nodes.changes(), QByteArray());
        QCOMPARE(nodes.second.unitCalls().count("restart kubelet"), 2);
    }

    void aLaterStageThatWritesFilesRunsAlthoughTheFirstIsDone()
    {
        FixSandbox node;
        Plan done = node.draft(node.shortFix());
        done.refusals = {{RefusalReason::NothingToDo, -1, {}}};
        Fix later = node.shortFix();
        later.stage = 1;
        QVERIFY(joinedPlan({done, node.plan(later)}).isAllowed());
        later.actions = {later.actions.last()};
        QVERIFY(!joinedPlan({done, node.plan(later)}).isAllowed());
    }

    void aFailureOnTheLastNodeRollsBackAll()
    {
        for (const bool failsVerification : {true, false}) {
            TwoNodes nodes;
            Fix failing = nodes.second.shortFix();
            (failsVerification ? failing.verification.command : failing.actions[1].command) = u"false"_s;
            QVERIFY(endsIn(nodes.first.begin(nodes.plan(failing)), FixRunState::RolledBack));
            QCOMPARE(nodes.changes(), QByteArray());
        }
    }

    void aRefusalOnOneNodeRefusesThePlan()
    {
        TwoNodes nodes;
        Fix refused = nodes.second.shortFix();
        refused.actions[1].check = u"false"_s;
        const Plan plan = nodes.plan(refused);
        QCOMPARE(plan.refusals.size(), 1);
        QCOMPARE(plan.actions.at(plan.refusals.first().action).node, 1);
    }

    void aNodeWithNothingToDoIsLeftOut()
    {
        TwoNodes nodes;
        Fix edit = nodes.second.shortFix();
        edit.actions.removeAt(1);
        QVERIFY(endsIn(nodes.second.begin(nodes.second.plan(edit)), FixRunState::Applied));
        const Plan plan = nodes.plan(edit);
        QVERIFY(plan.isAllowed() && plan.peers.isEmpty());
    }

    void aHeldNodeLeavesTheOtherUnclaimed()
    {
        TwoNodes nodes;
        const Plan plan = nodes.plan(nodes.second.shortFix());
        QVERIFY(QDir().mkpath(nodes.second.nodeDirectory() + u"/lock"_s));
        QFile owner(nodes.second.nodeDirectory() + u"/lock/owner"_s);
        QVERIFY(owner.open(QIODevice::WriteOnly) && owner.write("another\n") > 0 && owner.flush());
        QCOMPARE(nodes.first.begin(plan).end->trouble->trouble, FixErrorCode::Busy);
        QCOMPARE(nodes.first.changedSince(nodes.firstBefore), QByteArray());
        QVERIFY(owner.exists());
    }

    void aGuardedChangeIsUndoneOnlyIfTheWorkstationIsGone()
    {
        FixSandbox connected;
        const FixSandbox::Outcome outcome = connected.begin(connected.plan(guardedFix(connected)));
        QVERIFY(endsIn(outcome, FixRunState::Applied));
        FixSandbox cutOff;
        const QByteArray before = cutOff.everything();
        const Plan plan = cutOff.plan(guardedFix(cutOff));
        QVERIFY(
            !cutOff.begin(plan, {Cut::FaultTiming::AfterTheCall, int(outcome.asked.indexOf("gr_run")) + 1})
                 .end);
        QTRY_COMPARE(cutOff.text(u"proc/forward"_s), "1\n");
        QTRY_COMPARE_WITH_TIMEOUT(cutOff.text(u"proc/forward"_s), "0\n", 120'000);
        QCOMPARE(connected.text(u"proc/forward"_s), "1\n");
        // The journal does not know, so a resumed fix must not take the command for done.
        QVERIFY(endsIn(cutOff.proceed(plan.id, FixSandbox::Way::Apply), FixRunState::RolledBack));
        QCOMPARE(cutOff.changedSince(before), QByteArray());
    }
};

QTEST_GUILESS_MAIN(TestFixRunNodes)

} // namespace tst_fixrunnodes

#include "tst_fixrunnodes.moc"
