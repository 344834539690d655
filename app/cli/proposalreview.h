// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What AI assistants have proposed, in `fix list|plan|apply|decline`. Main thread.

#include "cli/exitcode.h"
#include "cli/options/arguments.h"
#include "cli/terminal.h"
#include "cli/textlayout.h"
#include "report/phrases.h"
#include "session/fixing/proposals.h"

namespace gordian {

/// For `fix list`, with the commands that apply and decline it.
QVector<TextLine> proposalLines(const Proposal &proposal, const Arguments &arguments,
                                const KnowledgeBase &knowledge, const Phrases &phrases);

/// For the proposal that --fix names. Prints its reason, unless the plan is for a script. The error is for
/// the user.
std::expected<Remedy, QString> proposedRemedy(const Arguments &arguments, const Investigation &investigation,
                                              Terminal &terminal, const Phrases &phrases);

ExitCode declineProposal(const QString &id, Terminal &terminal, const Phrases &phrases);

} // namespace gordian
