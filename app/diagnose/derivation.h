// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Causes that no pack knows, from general principles: what a component said when it ended, and a failed check
// of what it needs. Only for what no known cause explains. Pure functions over a judged case; one thread.

#include "diagnose/graph.h"

namespace gordian {

struct Derived {
    QVector<CauseVerdict> causes; ///< their ids begin with "derived."; those nearest to the host first
    QVector<Finding> findings; ///< what is wrong by a component's own words, though no check has seen it
};

/// Wants the graph and the named causes.
Derived derivedCauses(Judge &judge, const Diagnosis &diagnosis);

/// Known and derived ones in the order in which they are told: a guess never stands above an answer.
QVector<CauseVerdict> inOrder(const KnowledgeBase &knowledge, const QVector<CauseVerdict> &known,
                              const QVector<CauseVerdict> &derived);

} // namespace gordian
