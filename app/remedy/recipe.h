// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What is left to do for a repair, in its order: decided from plan and journal alone, so that it can be
// printed and tested without a node. Transaction follows it. Plain values and pure functions, any thread.

#include "remedy/journal.h"

#include <QObject>

namespace gordian {

struct Instruction {
    Q_GADGET

public:
    enum class Kind {
        CheckRights, ///< each time anew: they may be gone since
        NoteOpening,
        CheckPlaces, ///< all of them first: what cannot be ended is not begun
        Claim,
        StorePlan, ///< on the node, for another workstation
        Check, ///< the action's precondition
        Begin,
        Keep, ///< one place
        NoteKept,
        LookAtFile, ///< what an earlier try has done is not done again
        WriteFile,
        RunUnit,
        RunCommand,
        ReadAfter, ///< for the transcript: what the command made of one place
        NoteDone,
        BeginVerifying,
        Verify, ///< again and again, until it has been well for long enough
        NoteApplied,
        Release,
        EndApplied, ///< last: what is applied is not looked at again
        Reclaim,
        NoteUndoing,
        BeginUndo, ///< of one action
        AskIfRan, ///< only what was begun there is undone, and only when it has ended
        ResetUndo, ///< an undoing that failed is tried anew
        RunUndo,
        Restore, ///< one place
        WriteBack, ///< from the plan, where Restore finds the backup gone or altered
        NoteUndone,
        RestoreUnit,
        EndKeeping, ///< the backups: what is not as it was may need them yet
        EndForgetting,
        GiveUp, ///< instead of the rest, where nothing was changed yet
    };
    Q_ENUM(Kind)

    Kind kind = Kind::CheckRights;
    int action = -1; ///< in Plan::actions; -1: it is about the whole
    int place = -1; ///< in PlannedAction::kept
};

using Recipe = QVector<Instruction>;

/// From the beginning, or from where the journal ends.
Recipe recipeToApply(const Repair &repair);
/// Of all that was begun: the last action first, units at the end.
Recipe recipeToUndo(const Repair &repair);

/// "Keep 2.0"
QString textOf(const Instruction &instruction);

} // namespace gordian
