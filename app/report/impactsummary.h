// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The impact sentence of the window and the report, in the states that the graph shows. Pure; any thread.

#include "report/caseformatter.h"
#include "report/componentstate.h"

#include <QSet>

namespace gordian {

/// The ids of the vertices with the cause or its symptoms, and of those that they block.
QSet<QString> verticesAffectedBy(const ReportedCause &cause, const Diagnosis &diagnosis);

/// "Down: etcd. Blocked: Workloads." Empty if no `affected` card is down, degraded or blocked.
QString impactSummary(const QSet<QString> &affected, const QVector<ComponentCard> &cards,
                      const CaseFormatter &words);

/// The same for all causes and unexplained failures. Without a cause or an outage: the leading symptom.
QString overallImpact(const Narrative &narrative, const CaseFormatter &words);

} // namespace gordian
