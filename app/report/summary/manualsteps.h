// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The steps that fix a cause by hand. Pure; any thread.

#include "core/case.h"
#include "core/diagnosis.h"
#include "report/phrases.h"

namespace gordian {

/// The actions of the cause's first fix as commands for a root shell, followed by their undo. The runbook's
/// own steps remain for pasted text, for a pack's fix that cannot run without Gordian, and where they have a
/// command for what would otherwise be an edit by hand or a long script. New texts are in the language of
/// `phrases`.
QVector<FixStep> manualSteps(const CauseVerdict &cause, const Case &investigated, const Phrases &phrases);

inline CauseVerdict withManualSteps(CauseVerdict cause, const Case &investigated, const Phrases &phrases)
{
    cause.steps = manualSteps(cause, investigated, phrases);
    return cause;
}

} // namespace gordian
