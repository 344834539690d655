// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The blockers, states and outcomes of a fix. Plain values, any thread. Messages are in report/phrases.h.

#include "core/text/localizedtext.h"

#include <QString>
#include <QStringList>

#include <optional>

namespace gordian {

/// Why a fix cannot be applied now.
enum class RefusalReason {
    MissingProgram, ///< the node lacks `detail`
    NotRoot,
    Busy, ///< fix `detail` is unfinished on the node
    NoSuchFile,
    FileAlreadyExists, ///< the file to create already exists
    ReadNotAllowed, ///< it holds secrets, or is too large
    CannotEdit,
    CheckFailed, ///< the precondition `detail` does not hold
    StateQueryFailed, ///< the state needed for rollback cannot be read
    QuorumAtRisk, ///< `detail`: "1 of 3"
    NothingToDo, ///< already in target state
    LastControlPlane, ///< no other API server is up; `detail`: "0/3"
    OtherNode, ///< fix `detail` is unfinished on another node: one node at a time
    Exposed, ///< an ordinary account can change `detail`, which root would read, run or write
    QuorumUnknown, ///< an etcd member would be interrupted, and the membership is not known
    UndeclaredPath, ///< `detail` is outside the paths that the fix declares
    ProtectedSetting, ///< the fix would change the setting `detail` and does not declare that
};

struct Refusal {
    RefusalReason refusalReason = RefusalReason::CheckFailed;
    int action = -1; ///< index; -1: whole fix
    QString detail; ///< hostile
    LocalizedText text = {}; ///< the explanation from a pack, shown instead of the standard one
    friend bool operator==(const Refusal &, const Refusal &) = default;
};

enum class FixRunState {
    Planned, ///< nothing was changed yet
    Claimed, ///< no other fix may start on the node; nothing was changed yet
    Applying,
    Verifying,
    Applied, ///< and verified
    RollingBack,
    RolledBack,
    Stuck, ///< a path to restore was modified externally, or a service did not return: the user must decide
    Left, ///< as is, by the user's decision
};

enum class ActionState { Waiting, Running, Done, Skipped, Failed, RolledBack, NotRestored };

/// The entry types in a fix's journal.
enum class JournalEvent {
    Unknown, ///< written by a later version
    Opening, ///< the node is about to be claimed
    Abandoned, ///< before anything was changed
    Begin, ///< of an action
    BackedUp, ///< the action's targets are all backed up
    After, ///< detail: a path's index, and its digest after the command
    Done,
    Failed, ///< detail: fatal error
    RollingBack,
    RolledBack,
    NotRestored, ///< detail: the externally modified path
    State, ///< detail: the name of a FixRunState
    Adopted, ///< from another workstation
    Confirmed, ///< the user agreed to pass the point of no return
};

enum class FixErrorCode {
    ChangedSincePlan, ///< a file no longer matches the plan
    NoDiskSpace, ///< the node has no space for a backup or a file
    Busy, ///< another fix is running there
    CheckFailed, ///< the precondition does not hold any more
    CommandFailed, ///< `detail`: its fatal error
    VerificationFailed, ///< the verification did not succeed in time
    JournalFailed, ///< the workstation cannot write its journal
    NotRoot, ///< the account now lacks privileges for changes
    MissingProgram, ///< the node lacks `detail`
    BackupInvalid, ///< the backup is missing or altered
    CommandTimedOut, ///< a command was killed on timeout
    CommandKilled, ///< a command was killed externally, e.g. by a node reboot
    Exposed, ///< an ordinary account can change `detail` now, which root would read, run or write
    DownloadFailed, ///< `detail`: the reason
    NotRunningAgain, ///< the services in `detail` were up before the fix, and are not after its rollback
    UploadFailed, ///< `detail`: the reason
};

struct FixRunError {
    FixErrorCode trouble = FixErrorCode::CommandFailed;
    int action = -1;
    int exitCode = 0;
    QString detail; ///< hostile
    LocalizedText text = {}; ///< the explanation from a pack, shown instead of the standard one
};

/// The outcome.
struct FixRunResult {
    FixRunState state = FixRunState::Planned;
    std::optional<FixRunError> trouble; ///< why it was rolled back or could not start
    std::optional<FixRunError> rollbackError; ///< why rollback is pending
    QStringList notRestored; ///< externally modified paths, which were not restored
    bool wasStopped = false; ///< by stop(): left as is
    bool awaitsConfirmation = false; ///< paused at the point of no return
};

} // namespace gordian
