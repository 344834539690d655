// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/recipe.h"

#include "core/plannedchange.h"

#include <QMetaEnum>
#include <QSet>

namespace gordian {

namespace {

using Do = Instruction::Kind;

Recipe forEachPath(Do kind, const FixRun &fixRun, int action)
{
    Recipe result;
    for (int place = 0; place < fixRun.plan.actions.at(action).kept.size(); ++place) {
        result.append({kind, action, place});
    }
    return result;
}

Recipe onEveryNode(const FixRun &fixRun, std::initializer_list<Do> kinds)
{
    Recipe result;
    for (const Do kind : kinds) {
        for (int node = 0; node <= fixRun.plan.peers.size(); ++node) {
            result.append({kind, -1, -1, node});
        }
    }
    return result;
}

Recipe onNode(Recipe recipe, int node)
{
    for (Instruction &instruction : recipe) {
        instruction.node = node;
    }
    return recipe;
}

/// Whether the plan restarts a member of the control plane on that node, which is up if `mustBeUp`.
bool disruptsControlPlane(const Plan &plan, int node, bool mustBeUp)
{
    const NodeImpact impact = plan.impactOn(node);
    const auto disrupts = [&](const QString &restart, const char *service) {
        return impact.disruptions.contains(restart)
            && (!mustBeUp || impact.services.contains(QLatin1String(service)));
    };
    return disrupts(disruption::kEtcdRestart, "etcd quorum")
        || disrupts(disruption::kApiServerRestart, "kube-apiserver");
}

/// A working member is restarted only once the previous one is back. Members that are all down can only
/// recover together.
Recipe toAwaitPrevious(const Plan &plan, int action)
{
    const int node = plan.actions.at(action).node;
    const int previous = plan.actions.at(std::max(0, action - 1)).node;
    const bool mustWait = !plan.isRecovery() && previous != node && !plan.verificationOn(previous).isEmpty()
        && disruptsControlPlane(plan, previous, false) && disruptsControlPlane(plan, node, true);
    return mustWait ? onNode({{Do::BeginAwaiting}, {Do::Await}}, previous) : Recipe();
}

Recipe toPrepare(const FixRun &fixRun, int action)
{
    const PlannedAction &planned = fixRun.plan.actions.at(action);
    Recipe result = toAwaitPrevious(fixRun.plan, action);
    if (action == fixRun.plan.recovery.pointOfNoReturn && !fixRun.isPastRollback()) {
        result.append({Do::Confirm, -1});
    }
    if (fixRun.plan.isRecovery() && fixRun.has(JournalEvent::Begin, action)) {
        result.append({Do::ResetCommand, action, -1, planned.node});
    }
    for (const int sender : planned.senders) {
        result +=
            Recipe{{Do::ReadOutbox, action, -1, sender}, {Do::WriteInbox, action, sender, planned.node}};
    }
    return result;
}

Recipe toApply(const FixRun &fixRun, int action)
{
    const Action &what = fixRun.plan.actions.at(action).action;
    Recipe result;
    if (!what.check.isEmpty() && !fixRun.has(JournalEvent::Begin, action)) {
        result.append({Do::Check, action});
    }
    result.append({Do::Begin, action});
    result += forEachPath(Do::Keep, fixRun, action);
    result.append({Do::RecordBackup, action});
    switch (what.kind) {
    case Action::Kind::Edit:
    case Action::Kind::Place:
    case Action::Kind::MoveToBackup:
        result += Recipe{{Do::InspectFile, action, 0}, {Do::WriteFile, action, 0}};
        break;
    case Action::Kind::Unit:
        result.append({Do::RunUnit, action});
        break;
    case Action::Kind::Command:
    case Action::Kind::ApiEdit:
        result += what.command.contains(kSecretFile) && !fixRun.plan.secret.isEmpty()
            ? Recipe{{Do::WriteSecret, action}}
            : Recipe();
        result += what.isGuarded ? Recipe{{Do::Arm, action}, {Do::RunCommand, action}, {Do::Disarm, action}}
                                 : Recipe{{Do::RunCommand, action}};
        result += forEachPath(Do::ReadAfter, fixRun, action);
        break;
    }
    result.append({Do::RecordDone, action});
    return result;
}

Recipe toRollBack(const FixRun &fixRun, int action)
{
    const Action &what = fixRun.plan.actions.at(action).action;
    Recipe result{{Do::BeginRollback, action}};
    if (what.kind == Action::Kind::Command) {
        result += what.isGuarded ? Recipe{{Do::Disarm, action}} : Recipe();
        result.append({Do::CheckIfRan, action});
        if (!what.undo.isEmpty()) {
            result += Recipe{{Do::ResetRollback, action}, {Do::RunRollback, action}};
        }
    }
    result += forEachPath(Do::Restore, fixRun, action);
    result.append({Do::RecordRolledBack, action});
    return result;
}

/// A unit that was stopped and started is restored once.
Recipe toRestoreUnits(const FixRun &fixRun)
{
    Recipe result;
    QSet<std::pair<int, QString>> seen;
    for (int i = 0; i < fixRun.plan.actions.size(); ++i) {
        const Action &what = fixRun.plan.actions.at(i).action;
        const int node = fixRun.plan.actions.at(i).node;
        const bool changesRunState =
            what.verb != QLatin1String("enable") && what.verb != QLatin1String("unmask");
        if (what.kind != Action::Kind::Unit || !fixRun.has(JournalEvent::Begin, i)
            || (changesRunState && seen.contains({node, what.unit}))) {
            continue;
        }
        if (changesRunState) {
            seen.insert({node, what.unit});
        }
        result.append({Do::RestoreUnit, i, -1, node});
    }
    return result;
}

Recipe toVerifyRollback(const FixRun &fixRun)
{
    Recipe result;
    for (const NodeImpact &impact : fixRun.plan.impacts) {
        const bool wasChanged = std::ranges::any_of(fixRun.entries, [&](const JournalEntry &entry) {
            return entry.what == JournalEvent::Begin
                && fixRun.plan.actions.value(entry.action).node == impact.node;
        });
        if (wasChanged && !impact.services.isEmpty()) {
            result += onNode({{Do::BeginVerifyingRollback}, {Do::VerifyRollback}}, impact.node);
        }
    }
    return result;
}

} // namespace

Recipe recipeToCatchUp(const FixRun &fixRun)
{
    return onEveryNode(fixRun, {Do::CheckPrivileges, Do::ReadNotes}) + Recipe{{Do::CompleteJournal}};
}

Recipe recipeToApply(const FixRun &fixRun)
{
    Recipe result = onEveryNode(fixRun, {Do::CheckPrivileges});
    if (fixRun.state == FixRunState::Planned) {
        result.append({Do::RecordStart, -1});
    }
    if (fixRun.hasChangedNothing()) {
        result += onEveryNode(fixRun, {Do::CheckPaths});
    }
    result += onEveryNode(fixRun, {Do::Claim, Do::StorePlan});
    if (!fixRun.plan.recovery.upload.isEmpty() && !fixRun.has(JournalEvent::Done, 0)) {
        result.append({Do::Upload, -1});
    }
    for (int i = 0; i < fixRun.plan.actions.size(); ++i) {
        if (!fixRun.plan.actions.at(i).isDone && !fixRun.has(JournalEvent::Done, i)) {
            result += toPrepare(fixRun, i) + onNode(toApply(fixRun, i), fixRun.plan.actions.at(i).node);
        }
    }
    if (!fixRun.plan.recovery.download.isEmpty()) {
        result.append({Do::Download, -1});
    }
    return result + Recipe{{Do::BeginVerifying}} + recipeToVerify(fixRun.plan)
        + onEveryNode(fixRun, {Do::RecordApplied, Do::Release}) + Recipe{{Do::EndApplied}};
}

Recipe recipeToRollBack(const FixRun &fixRun)
{
    if (fixRun.isPastRollback()) {
        return {};
    }
    Recipe result = onEveryNode(fixRun, {Do::CheckPrivileges, Do::Reclaim, Do::RecordRollingBack});
    Recipe followUps;
    bool isIrreversible = false;
    for (int i = int(fixRun.plan.actions.size()) - 1; i >= 0; --i) {
        if (fixRun.has(JournalEvent::Begin, i)) {
            (fixRun.plan.actions.at(i).action.isFollowUp ? followUps : result) +=
                onNode(toRollBack(fixRun, i), fixRun.plan.actions.at(i).node);
        }
        isIrreversible = isIrreversible
            || (fixRun.plan.actions.at(i).action.isIrreversible && fixRun.has(JournalEvent::BackedUp, i));
    }
    return result + toRestoreUnits(fixRun) + followUps + toVerifyRollback(fixRun)
        + onEveryNode(
               fixRun,
               {isIrreversible || fixRun.plan.isRecovery() ? Do::EndKeepBackups : Do::EndDeleteBackups});
}

Recipe recipeToVerify(const Plan &plan)
{
    Recipe result;
    for (const NodeVerification &each : plan.verifications) {
        result.append({Do::Verify, -1, -1, each.node});
    }
    return result.isEmpty() ? Recipe{{Do::Verify}} : result;
}

Recipe recipeToGiveUp(const FixRun &fixRun)
{
    return onEveryNode(fixRun, {Do::GiveUp});
}

QString textOf(const Instruction &instruction)
{
    QString text = QLatin1String(QMetaEnum::fromType<Do>().valueToKey(int(instruction.kind)));
    text += instruction.action < 0 ? QString() : QStringLiteral(" %1").arg(instruction.action);
    return instruction.place < 0 ? text : text + QStringLiteral(".%1").arg(instruction.place);
}

} // namespace gordian
