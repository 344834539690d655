// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Which components a headline names. Pure; any thread.

#include "report/summary/caseformatter.h"

namespace gordian {

/// Components that are down, not just misconfigured; those with the most dependents first.
QVector<const GraphVertex *> verticesDown(const ReportInput &input);
/// "etcd on cp1; kubelet on w1, w2": groups nodes with the same components.
QString componentsByNode(const QVector<const GraphVertex *> &vertices, const CaseFormatter &words);
/// "Not working: etcd on cp1". Empty if nothing is down.
QString outageSummary(const QVector<const GraphVertex *> &down, const CaseFormatter &words);

} // namespace gordian
