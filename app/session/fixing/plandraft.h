// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The part of a plan that follows from the diagnosis, before any node is inspected. Any thread.

#include "core/case.h"
#include "core/diagnosis.h"
#include "fix/plan.h"

namespace gordian {

/// With a new ID, its author, the symptoms that should clear, and the refusals that protect the quorum and
/// the last API server. `record` is the node of `fix`.
Plan draftOf(const CauseVerdict &cause, const Fix &fix, const NodeRecord &record, const Diagnosis &diagnosis);

/// Records which findings ("node/check") should clear, which may stay, and what they say now.
void predictOutcome(Plan &plan, const QStringList &cleared, const Diagnosis &diagnosis);

} // namespace gordian
