// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Formats fixes and plans for review in a terminal, before any change is made. Pure; any thread.

#include "cli/textlayout.h"
#include "core/diagnosis.h"
#include "core/fixing/fixrunrecord.h"
#include "fix/plan.h"
#include "remedy/effect.h"
#include "report/phrases.h"

namespace gordian {

QVector<TextLine> offerLines(const CauseVerdict &cause, const Fix &fix, const Phrases &phrases,
                             const QString &applyCommand);
/// Diffs and commands. Only `isVerbose` adds shell functions, long scripts and the verification command.
QVector<TextLine> planLines(const Plan &plan, const Diagnosis &diagnosis, const Phrases &phrases,
                            const QString &applyCommand, bool isVerbose);
/// The question of `option`, with its candidates numbered from 1.
QVector<TextLine> questionLines(const FixOption &option, const Phrases &phrases);
/// Compares the outcome with the prediction.
QVector<TextLine> effectLines(const Plan &plan, const FixEffect &effect, const Diagnosis &after,
                              const Phrases &phrases);
/// The reported causes, or a note if there are none.
QVector<TextLine> rankedCauseLines(const Diagnosis &diagnosis, const Phrases &phrases);
/// User, time, action, before and after, for a change ticket.
QVector<TextLine> transcriptLines(const FixRunRecord &record, const Diagnosis &now, const Phrases &phrases);
/// One-line summary of an action.
QString actionText(const PlannedAction &planned, const Phrases &phrases);

} // namespace gordian
