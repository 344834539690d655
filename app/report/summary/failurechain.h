// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds the components that a failure passes through. Views use componentstate.h instead. Pure; any thread.

#include "core/vertexstate.h"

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

/// The longest path of dependencies between the components whose findings the leading cause explains.
FailureChain failureChain(const Diagnosis &diagnosis);
FailureChain failureChain(const Diagnosis &diagnosis, const CauseVerdict &cause);

/// The path along `next` that has the most `counted` vertices, and begins and ends with one. Cycles are
/// ignored.
QStringList heaviestPath(const QStringList &counted, const QHash<QString, QStringList> &next);

} // namespace gordian
