// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds the components that a failure passes through. Views use componentstate.h instead. Pure; any thread.

#include "core/diagnosis.h"

#include <QHash>

namespace gordian {

/// Points into the diagnosis.
struct FailureChain {
    const CauseVerdict *cause = nullptr;
    QVector<ChainLink> links; ///< the cause first, one per component; empty if it affects no other component
};

template <typename Located> QString vertexOf(const Located &item)
{
    return item.node + u'/' + item.component;
}

/// Confirmed or likely, and the reason for a current failure.
bool isStatedCause(const CauseVerdict &cause);
/// The vertices that show `cause`. A cluster-wide cause is shown where its component is unhealthy, if
/// anywhere.
QVector<const GraphVertex *> verticesOfCause(const CauseVerdict &cause, const Diagnosis &diagnosis);

/// The longest path of dependencies between the components whose findings the leading cause explains.
FailureChain failureChain(const Diagnosis &diagnosis);
FailureChain failureChain(const Diagnosis &diagnosis, const CauseVerdict &cause);

/// The path along `next` that has the most `counted` vertices, and begins and ends with one. Cycles are
/// ignored.
QStringList heaviestPath(const QStringList &counted, const QHash<QString, QStringList> &next);

} // namespace gordian
