// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/rollbackplan.h"

#include "fix/agentcall.h"
#include "fix/edit/textedit.h"
#include "fix/transcript.h"

namespace gordian {

namespace {

/// Until the nodes are asked, any action may have begun.
FixRun furthestPossible(FixRun fixRun)
{
    for (int action = 0; fixRun.isUncertain && action < fixRun.plan.actions.size(); ++action) {
        if (!fixRun.plan.actions.at(action).isDone) {
            fixRun.append({{}, JournalEvent::Begin, action, {}});
        }
    }
    return fixRun;
}

} // namespace

QVector<RollbackStep> rollbackSteps(const FixRun &fixRun)
{
    using Kind = RollbackStep::Kind;
    QVector<RollbackStep> steps;
    for (const Instruction &instruction : recipeToRollBack(furthestPossible(fixRun))) {
        const int action = instruction.action;
        PlannedAction planned = fixRun.plan.actions.value(action);
        if (instruction.kind == Instruction::Kind::BeginRollback && planned.action.isIrreversible) {
            steps.append({Kind::Irreversible, action, {}, {}});
        } else if (instruction.kind == Instruction::Kind::RunRollback) {
            steps.append({Kind::Command, action, {}, rollbackTextOf(planned)});
        } else if (instruction.kind == Instruction::Kind::Restore) {
            const BackedUpPath &backup = planned.kept.at(instruction.place);
            const QByteArray diff = planned.diff.isEmpty()
                ? QByteArray()
                : unifiedDiff(planned.after, planned.before, backup.path);
            steps.append({backup.digest == u"absent" ? Kind::RemovePath : Kind::RestorePath, action,
                          backup.path, QString::fromUtf8(diff)});
        } else if (instruction.kind == Instruction::Kind::RestoreUnit) {
            // The verb depends on the state that the unit had before the fix.
            planned.action.verb = QString::fromUtf8(callFor(instruction, fixRun).arguments.value(0));
            if (!planned.action.verb.isEmpty()) {
                steps.append({Kind::Unit, action, planned.action.unit, changeOf(planned)});
            }
        }
    }
    return steps;
}

} // namespace gordian
