// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a rollback will do, for review before it starts. Read from the recipe that Transaction executes. Plain
// values and a pure function; any thread. Texts are untrusted.

#include "fix/journal.h"

namespace gordian {

struct RollbackStep {
    enum class Kind { RestorePath, RemovePath, Command, Unit, Irreversible };
    Kind kind = Kind::Command;
    int action = 0; ///< in Plan::actions
    QString target; ///< a path or a unit
    QString change; ///< a command; for a path, a unified diff if the plan has its contents
    friend bool operator==(const RollbackStep &, const RollbackStep &) = default;
};

/// In execution order.
QVector<RollbackStep> rollbackSteps(const FixRun &fixRun);

} // namespace gordian
