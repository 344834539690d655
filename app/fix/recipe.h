// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The remaining steps of a fix, in order. Derived only from the plan and journal, so it can be printed and
// tested without a node. Transaction executes it. Plain values and pure functions, any thread.

#include "fix/journal.h"

#include <QObject>

namespace gordian {

struct Instruction {
    Q_GADGET

public:
    enum class Kind {
        CheckPrivileges, ///< every time: privileges can be revoked
        ReadNotes, ///< the node's journal, which may have what the workstation's has lost
        CompleteJournal,
        RecordStart,
        CheckPaths, ///< all up front: never start a fix that cannot finish
        Claim,
        StorePlan, ///< on the node, for another workstation
        Upload,
        BeginAwaiting,
        Await, ///< repeated until `node` is healthy again, before the next one is disrupted
        Check, ///< the action's precondition
        Begin,
        Keep, ///< one path
        RecordBackup,
        InspectFile, ///< skips work done by an earlier attempt
        WriteFile,
        RunUnit,
        Confirm, ///< pauses at the point of no return
        ReadOutbox, ///< of `node`
        WriteSecret, ///< Plan::secret
        WriteInbox, ///< with what ReadOutbox returned; `place`: the sender
        ResetCommand, ///< retries a failed step of a recovery
        Arm, ///< the node undoes the command unless Disarm arrives
        RunCommand,
        Disarm,
        ReadAfter, ///< for the transcript: one path's state after the command
        RecordDone,
        Download,
        BeginVerifying,
        Verify, ///< repeated until all nodes have been healthy for long enough
        RecordApplied,
        Release,
        EndApplied, ///< last: an applied fix is never revisited
        Reclaim,
        RecordRollingBack,
        BeginRollback, ///< of one action
        CheckIfRan, ///< roll back a command only if it started, and after it exits
        ResetRollback, ///< retries a failed rollback
        RunRollback,
        Restore, ///< one path
        WriteBack, ///< from the plan, if Restore finds the backup missing or altered
        RecordRolledBack,
        RestoreUnit,
        BeginVerifyingRollback,
        VerifyRollback, ///< repeated until the services of `node` have been up again for long enough
        EndKeepBackups, ///< keeps backups: unrestored paths may still need them
        EndDeleteBackups,
        GiveUp, ///< replaces the rest if nothing was changed yet
    };
    Q_ENUM(Kind)

    Kind kind = Kind::CheckPrivileges;
    int action = -1; ///< in Plan::actions; -1: the whole plan
    int place = -1; ///< in PlannedAction::kept
    int node = 0; ///< in Plan::nodes()
};

using Recipe = QVector<Instruction>;

/// Completes the journal from the nodes. Changes nothing on them.
Recipe recipeToCatchUp(const FixRun &fixRun);
/// From the beginning, or from where the journal ends.
Recipe recipeToApply(const FixRun &fixRun);
/// Rolls back started actions in reverse order, units last, and verifies that the services are up again.
Recipe recipeToRollBack(const FixRun &fixRun);

/// Verifies each node once.
Recipe recipeToVerify(const Plan &plan);

/// Releases all nodes, if nothing was changed yet.
Recipe recipeToGiveUp(const FixRun &fixRun);

/// "Keep 2.0"
QString textOf(const Instruction &instruction);

} // namespace gordian
