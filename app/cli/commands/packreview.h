// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Approval of the user's packs on the command line. Main thread; blocks while it asks.

#include "cli/options/arguments.h"
#include "cli/terminal.h"
#include "pluginhost/packapproval.h"
#include "report/phrases.h"

namespace gordian {

/// Records --approve-pack, prompts before nodes are diagnosed, and reports unapproved packs. Does nothing for
/// commands that only read files. False: an approval failed, and the reason was printed.
bool reviewPacks(const Arguments &arguments, const PackApprovals &approvals, Terminal &terminal,
                 const Phrases &phrases);

} // namespace gordian
