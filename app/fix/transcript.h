// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Converts a fix's journal into a case record. Pure functions, any thread.

#include "core/fixing/fixrunrecord.h"
#include "fix/journal.h"

namespace gordian {

/// `node`: its id in the destination case.
FixRunRecord transcriptOf(const FixRun &fixRun, const QString &node);

/// The exact command of a planned action, or its unified diff.
QString changeOf(const PlannedAction &planned);

struct ShellText {
    QString functions; ///< the definitions that begin in the first column
    QString commands; ///< the rest
};
/// For a preview, in which shared functions would bury the commands.
ShellText splitFunctions(const QString &shell);

/// The rollback command with discovered values filled in; empty if none exists or is needed.
QString rollbackTextOf(const PlannedAction &planned);

/// These findings of `plan`, with what they said when it was made.
QVector<Prediction> predicted(const QStringList &findings, const Plan &plan);

} // namespace gordian
