// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// What the workstation's fix journals say about the nodes of a case. Reads files; any thread.

#include "core/case.h"
#include "fix/journal.h"

namespace gordian {

/// `baseline`, with the edits that fixes have made on the nodes of `investigated` in the last month.
Baseline withOwnEdits(Baseline baseline, const Case &investigated,
                      const QString &journals = defaultJournalDirectory());

} // namespace gordian
