// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The fixes that apply to a cause on a node, filled in from its evidence. A fix with any unknown condition or
// value is not offered: changes to a node must not rely on guesses. Plain function over an evaluated case;
// one thread.

#include "core/diagnosis.h"
#include "diagnose/facts/ruleevaluator.h"

namespace gordian {

/// All parts of the fixes that name `cause`, or else of those for its kind of object, in pack order.
/// `evidenceSet` of its proof and supports fills their placeholders. joinFixes()
/// (remedy/combinedfix.h) puts them in the form that CauseVerdict documents.
QVector<Fix> fixesFor(RuleEvaluator &eval, const CauseVerdict &cause, const EvidenceSet &evidenceSet);

/// The same for a problem of API objects: only the fixes that name `cause`, filled with its `operands`, which
/// are validated names and fields. None unless the objects were read over SSH.
QVector<Fix> fixesForProblem(RuleEvaluator &eval, const CauseVerdict &cause,
                             const QMap<QString, QString> &operands);

/// The packs' own fixes for a difference, whose values come from the state and not from a message. An API
/// object is changed from the node that read it.
QVector<Fix> fixesForChange(RuleEvaluator &eval, const AssessedChange &change);

/// Sets the recovery of `cause`, if one applies, with the options that the evidence fills in.
void recommendRecovery(RuleEvaluator &eval, const CauseRule &rule, const EvidenceSet &evidenceSet,
                       CauseVerdict &cause);

/// That of the cause; for a cluster-wide one, the first in its evidence.
QString nodeOfFix(const CauseVerdict &cause, const EvidenceSet &evidenceSet);

/// With the placeholders {object.NAME}.
EvidenceSet withObjectOf(const CauseVerdict &cause, EvidenceSet evidenceSet);

/// Whether the node has the component whose client is kubectl, running or not.
bool servesApi(RuleEvaluator &eval, const QString &node);

} // namespace gordian
