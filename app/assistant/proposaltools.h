// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The tools through which a model proposes changes and reads what came of them (ADR 31). None of this reaches
// a node. The texts are untrusted and not yet redacted; errors carry a message for the caller. Any thread.

#include "report/summary/caseformatter.h"
#include "session/fixing/proposals.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

/// Checks `changes`, a list of what changeFromJson() reads, against the diagnosis and stores them.
Result<Proposal> storeProposal(const nlohmann::json &changes, const QString &reason, const ReportInput &input,
                               const ProposalStore &store);

/// Its status, its changes with their cautions, and what happens next.
QString describeProposal(const Proposal &proposal, const KnowledgeBase &knowledge);

// These write each change as propose_change takes it. Empty if there is none.
/// The objects of the stated causes, and the values that they could get.
QString describeEditors(const CaseFormatter &words);
/// The differences that can be reverted.
QString describeReverts(const CaseFormatter &words);

} // namespace gordian
