// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The changes that undo a difference from a reference, and whether Gordian may offer them by itself (ADR 36).
// Pure; any thread.

#include "core/diagnosis.h"
#include "remedy/changefix.h"

#include <functional>

namespace gordian {

/// `differences` are one change, or settings of one file. Empty if the reference does not have what it takes,
/// or no resource can do it.
QVector<Change> changesReverting(const QVector<AssessedChange> &differences, const KnowledgeBase &knowledge);

/// The parts of a pack's own fixes for the difference, by the ID "HOW.ITEM". There may be none.
using PackReverts = std::function<QVector<Fix>(const AssessedChange &)>;

/// The parts of the fix that reverts `differences`, the most telling one first. Leaves out those that their
/// pack says to keep, and sets the obstacle of each.
QVector<Fix> revertFixes(const QVector<AssessedChange *> &differences, const RemedyContext &context,
                         const QVector<Fact> &facts, const PackReverts &packReverts);

/// `part`, as a workaround if it reverts a hardening or opens the firewall.
Fix labeledIfWeaker(Fix part, const QVector<AssessedChange> &reverted, const KnowledgeBase &knowledge);

} // namespace gordian
