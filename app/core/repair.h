// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What can stand against a repair, what it goes through, and how it ends. Plain values, any thread. Wording
// is report/phrases.h's.

#include <QString>
#include <QStringList>

#include <optional>

namespace gordian {

/// Why a remedy is not to be applied now.
enum class Objection {
    MissingProgram, ///< the node lacks `detail`
    NotRoot,
    Busy, ///< the repair `detail` has not ended there
    NoSuchFile,
    FileInTheWay, ///< what would be made is there already
    NotToBeRead, ///< it holds secrets, or is too large
    CannotEdit,
    CheckFailed, ///< the precondition `detail` does not hold
    WasFailed, ///< what is to be undone later cannot be asked now
    QuorumAtRisk, ///< `detail`: "1 of 3"
    NothingToDo, ///< all of it is so already
    LastControlPlane, ///< no other API server answers; `detail`: "0/3"
    OtherNode, ///< another node's repair, `detail`, has not ended: one node at a time
    Exposed, ///< an ordinary account can change `detail`, which root would read, run or write
    QuorumUnknown, ///< an etcd member would be interrupted, and the membership is not known
    UndeclaredPath, ///< `detail` is outside the paths that the fix declares
    ProtectedSetting, ///< the fix would change the setting `detail` and does not declare that
};

struct Refusal {
    Objection objection = Objection::CheckFailed;
    int action = -1; ///< which; -1: all of it
    QString detail; ///< hostile
    friend bool operator==(const Refusal &, const Refusal &) = default;
};

enum class RepairState {
    Planned, ///< nothing was changed yet
    Claimed, ///< no other repair may begin on the node; nothing was changed yet
    Applying,
    Verifying,
    Applied, ///< and found well
    Undoing,
    Undone,
    Stuck, ///< somebody else changed what was to be put back: a person must decide
    Left, ///< as it stood, by a person's decision
};

enum class ActionState { Waiting, Running, Done, Skipped, Failed, Undone, LeftAlone };

/// What a line of a repair's journal tells.
enum class JournalEvent {
    Unknown, ///< written by a later version
    Opening, ///< the node is about to be claimed
    GivenUp, ///< before anything was changed
    Begin, ///< of an action
    Kept, ///< all that the action changes has its backup
    After, ///< detail: a place's number, and its digest after the command
    Done,
    Failed, ///< detail: its last words
    Undoing,
    Undone,
    LeftAlone, ///< detail: the place that somebody else changed
    State, ///< detail: the name of a RepairState
    Adopted, ///< from another workstation
};

enum class Trouble {
    ChangedMeanwhile, ///< a file is no longer as the plan says
    NoRoom, ///< the node has no space for a backup or a file
    Busy, ///< another repair is under way there
    CheckFailed, ///< the precondition does not hold any more
    CommandFailed, ///< `detail` has its last words
    NotWellAfterwards, ///< the verification did not succeed in time
    JournalFailed, ///< the workstation cannot write its journal
    NotRoot, ///< the account may not change anything there now
    MissingProgram, ///< the node lacks `detail`
    BackupBad, ///< what was kept is gone or was altered
    TookTooLong, ///< a command was ended after its time
    CutOff, ///< a command was ended from outside, as by a restart of the node
    Exposed, ///< an ordinary account can change `detail` now, which root would read, run or write
};

struct RepairTrouble {
    Trouble trouble = Trouble::CommandFailed;
    int action = -1;
    int exitCode = 0;
    QString detail; ///< hostile
};

/// How it ended.
struct RepairEnd {
    RepairState state = RepairState::Planned;
    std::optional<RepairTrouble> trouble; ///< why it was undone, or why it could not begin
    std::optional<RepairTrouble> undoTrouble; ///< why it is not undone yet
    QStringList leftAlone; ///< places that somebody else changed: they were not put back
    bool wasStopped = false; ///< by stop(): it stands where it is
};

} // namespace gordian
