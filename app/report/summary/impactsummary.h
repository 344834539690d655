// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The impact sentence of every output, in the states that the graph shows. Pure; any thread.

#include "report/summary/caseformatter.h"
#include "report/summary/componentstate.h"

#include <QSet>

namespace gordian {

/// The ids of the vertices with the cause or its symptoms, and of those that they block.
QSet<QString> verticesAffectedBy(const ReportedCause &cause, const Diagnosis &diagnosis);

struct ImpactSummary {
    QString ofCause; ///< what cannot be done, then "Down: etcd." Without an outage: the worst symptom.
    QString overall; ///< the same, followed by the outages that this cause does not explain
};

/// For the first of `causes`, which must not be empty.
ImpactSummary impactSummary(const QVector<ReportedCause> &causes, const CaseFormatter &words);

} // namespace gordian
