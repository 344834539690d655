// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/agentcall.h"

#include "core/lists.h"
#include "fix/requiredpaths.h"

#include <QCryptographicHash>

namespace gordian {

namespace {

using Do = Instruction::Kind;

constexpr int kShortCallSeconds = 30;
constexpr int kFileSeconds = 60;
constexpr int kUnitSeconds = 120;
constexpr int kCopySeconds = 300;

QByteArray backupName(int action, int place)
{
    return QByteArray::number(action) + '.' + QByteArray::number(place);
}

/// `needs`: text naming the paths that must be writable only by root.
AgentCall queryCall(const QString &command, const QString &needs)
{
    return {"gr_ask",
            {QByteArray::number(kShortCallSeconds), command.toUtf8(), neededBy(needs)},
            kShortCallSeconds};
}

QString allRequiredPaths(const Plan &plan, int node)
{
    QStringList needs{plan.recovery.script + plan.verificationOn(node)};
    for (const PlannedAction &planned : plan.actions) {
        if (!planned.isDone && planned.node == node) {
            needs << planned.action.command << planned.action.undo;
            for (const BackedUpPath &kept : planned.kept) {
                needs << QLatin1String(": ") + kept.path; // an argument, not a command
            }
        }
    }
    return needs.join(QLatin1Char('\n'));
}

AgentCall writeCall(const QByteArray &id, const PlannedAction &planned)
{
    const BackedUpPath &file = planned.kept.first();
    if (planned.action.kind == Action::Kind::MoveToBackup) {
        return {"gr_aside", {file.path.toUtf8(), file.digest.toUtf8()}, kFileSeconds};
    }
    const bool isPatched = !planned.patch.isEmpty();
    QByteArrayList arguments{file.path.toUtf8(),
                             file.digest.toUtf8(),
                             (isPatched ? planned.patch : planned.after).toBase64(),
                             digestAfter(planned).section(QLatin1Char(':'), 0, 0).toLatin1(),
                             QByteArray::number(planned.action.mode, 8),
                             id};
    if (isPatched) {
        arguments.append("patch");
    }
    return {"gr_write", arguments, kFileSeconds};
}

/// Restores the unit: a running one restarts with its original files; a failed one may fail again.
AgentCall restoreUnitCall(const PlannedAction &planned)
{
    const QString runs = planned.unitState.section(QLatin1Char(' '), 0, 0);
    const QString starts = planned.unitState.section(QLatin1Char(' '), 1, 1);
    QByteArray verb = runs == QLatin1String("inactive") ? "stop" : "restart";
    if (planned.action.verb == QLatin1String("enable")) {
        verb = starts == QLatin1String("disabled") ? "disable" : "";
    } else if (planned.action.verb == QLatin1String("unmask")) {
        verb = starts.startsWith(QLatin1String("masked")) ? "mask" : "";
    }
    return verb.isEmpty() ? AgentCall()
                          : AgentCall{"gr_service", {verb, planned.action.unit.toUtf8()}, kUnitSeconds};
}

AgentCall callForPath(const Instruction &instruction, const FixRun &fixRun)
{
    const QByteArray id = fixRun.plan.id.toLatin1();
    const PlannedAction &planned = fixRun.plan.actions.at(instruction.action);
    const QByteArray backup = backupName(instruction.action, instruction.place);
    const QByteArray path = planned.kept.at(instruction.place).path.toUtf8();
    const QByteArray before = planned.kept.at(instruction.place).digest.toUtf8();
    switch (instruction.kind) {
    case Do::Keep:
        return {"gr_keep", {id, backup, path, before}, kCopySeconds};
    case Do::InspectFile:
        return {"gr_look", {path}, kFileSeconds};
    case Do::WriteFile:
        return writeCall(id, planned);
    case Do::ReadAfter:
        return {"gr_after", {id, backup}, kFileSeconds};
    case Do::Restore:
        return {"gr_restore",
                {id, backup, path, digestAfter(planned).toUtf8(), before,
                 fixRun.has(JournalEvent::BackedUp, instruction.action) ? "kept" : ""},
                kCopySeconds};
    case Do::WriteBack:
        return {"gr_write",
                {path, digestAfter(planned).toUtf8(), planned.before.toBase64(),
                 QCryptographicHash::hash(planned.before, QCryptographicHash::Sha256).toHex(), "0", id},
                kFileSeconds};
    default:
        return {};
    }
}

AgentCall callForAction(const Instruction &instruction, const Plan &plan)
{
    const QByteArray id = plan.id.toLatin1();
    const QByteArray number = QByteArray::number(instruction.action);
    const PlannedAction &planned = plan.actions.at(instruction.action);
    const Action &action = planned.action;
    const auto run = [&](const QByteArray &name, const QString &step) {
        const QString command = plan.recovery.script + step;
        return AgentCall{"gr_run",
                         {id, name, QByteArray::number(action.seconds), command.toUtf8(),
                          planned.was.toUtf8(), neededBy(command)},
                         action.seconds};
    };
    switch (instruction.kind) {
    case Do::Check:
        return queryCall(action.check, action.check);
    case Do::Begin:
        return {"gr_note", {id, "begin", number}, kShortCallSeconds};
    case Do::RunUnit:
        return {"gr_service", {action.verb.toUtf8(), action.unit.toUtf8()}, kUnitSeconds};
    case Do::RunCommand: {
        AgentCall call = run('a' + number, action.command);
        for (int place = 0; place < planned.kept.size(); ++place) {
            call.arguments << backupName(instruction.action, place) << planned.kept.at(place).path.toUtf8();
        }
        return call;
    }
    case Do::Arm:
        return {"gr_arm",
                {id, 'a' + number, QByteArray::number(action.seconds + kShortCallSeconds),
                 action.undo.toUtf8(), planned.was.toUtf8(), neededBy(action.undo)},
                kShortCallSeconds};
    case Do::Disarm:
        return {"gr_disarm", {id, 'a' + number}, kShortCallSeconds};
    case Do::RecordDone:
        return {"gr_note", {id, "done", number}, kShortCallSeconds};
    case Do::CheckIfRan:
        return {"gr_ran", {id, 'a' + number}, action.seconds};
    case Do::WriteSecret:
        return {"gr_store", {id, "backup/secret", plan.secret.reveal().toBase64()}, kShortCallSeconds};
    case Do::ReadOutbox:
        return {"gr_outbox", {id}, kFileSeconds};
    case Do::ResetCommand:
        return {"gr_again", {id, 'a' + number}, action.seconds};
    case Do::ResetRollback:
        return {"gr_again", {id, 'u' + number}, action.seconds};
    case Do::RunRollback:
        return run('u' + number, action.undo);
    case Do::RestoreUnit:
        return restoreUnitCall(planned);
    default:
        return {};
    }
}

/// Such a step may be what frees the disk, and has no backup that a reboot could lose.
bool startsWithoutBackup(const Plan &plan, int node)
{
    const PlannedAction *first =
        findIf(plan.actions, [node](const PlannedAction &each) { return each.node == node && !each.isDone; });
    return first && !plan.isRecovery() && first->action.isIrreversible && first->kept.isEmpty()
        && !first->action.command.contains(u"KEEP");
}

AgentCall callForPlan(const Instruction &instruction, const Plan &plan)
{
    const QByteArray id = plan.id.toLatin1();
    switch (instruction.kind) {
    case Do::ReadNotes:
        return {"gr_notes", {id}, kShortCallSeconds};
    case Do::CheckPrivileges:
        return {"gr_tools", {}, kShortCallSeconds};
    case Do::Claim:
    case Do::Reclaim:
        return {"gr_open",
                {id, plan.recovery.abandoned.join(u' ').toUtf8(),
                 startsWithoutBackup(plan, instruction.node) ? "spare" : ""},
                kFileSeconds};
    case Do::StorePlan:
        return {"gr_store", {id, "plan.json", planToJson(plan).toBase64()}, kShortCallSeconds};
    case Do::RecordApplied:
        return {"gr_note", {id, "applied"}, kShortCallSeconds};
    case Do::RecordRollingBack:
        return {"gr_note", {id, "undoing"}, kFileSeconds};
    case Do::Release:
    case Do::EndKeepBackups:
        return {"gr_close", {id}, kFileSeconds};
    case Do::EndDeleteBackups:
    case Do::GiveUp:
        return {"gr_forget", {id}, kFileSeconds};
    default:
        return {};
    }
}

} // namespace

AgentCall callFor(const Instruction &instruction, const FixRun &fixRun, const QByteArray &outbox)
{
    if (instruction.kind == Do::WriteInbox) {
        return {"gr_store",
                {fixRun.plan.id.toLatin1(), "backup/inbox." + QByteArray::number(instruction.place), outbox},
                kFileSeconds};
    }
    if (instruction.kind == Do::VerifyRollback) {
        const QString command = fixRun.plan.impactOn(instruction.node).servicesCommand;
        return queryCall(command, command);
    }
    if (instruction.kind == Do::Verify || instruction.kind == Do::Await) {
        const QString command = fixRun.plan.recovery.script + fixRun.plan.verificationOn(instruction.node);
        AgentCall call = queryCall(command, command);
        call.arguments << fixRun.plan.id.toLatin1();
        return call;
    }
    if (instruction.kind == Do::CheckPaths) {
        return queryCall(QStringLiteral(":"), allRequiredPaths(fixRun.plan, instruction.node));
    }
    if (instruction.place >= 0) {
        return callForPath(instruction, fixRun);
    }
    return instruction.action >= 0 ? callForAction(instruction, fixRun.plan)
                                   : callForPlan(instruction, fixRun.plan);
}

} // namespace gordian
