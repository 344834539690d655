// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The state in which every view and report shows a component, and the health of a node, which is that of its
// worst component. Pure functions, any thread; pointers are into the Diagnosis.

#include "core/overallhealth.h"

#include <QHash>

namespace gordian {

/// Most urgent first. Only a confirmed cause of a current failure is a RootCause.
enum class ComponentState { RootCause, Suspected, Down, Degraded, Blocked, NotChecked, Healthy };

/// For colors and shapes; a cause is Failed.
inline Health healthOf(ComponentState state)
{
    static constexpr Health kHealths[] = {Health::Failed,  Health::Failed,  Health::Failed, Health::Degraded,
                                          Health::Blocked, Health::Unknown, Health::Healthy};
    return kHealths[int(state)];
}

/// Confirmed or likely, and the reason for a current failure.
bool isStatedCause(const CauseVerdict &cause);
/// The vertices that show `cause`. A cluster-wide cause is shown where its component is unhealthy, if
/// anywhere.
QVector<const GraphVertex *> verticesOfCause(const CauseVerdict &cause, const Diagnosis &diagnosis);
/// The best cause that each vertex shows, by its ID.
QHash<QString, const CauseVerdict *> causesByVertex(const Diagnosis &diagnosis);

/// No check could be evaluated, but the output of another component shows a problem.
bool hasInferredProblem(const GraphVertex &vertex);
/// Without regard to causes.
ComponentState stateFromChecks(const GraphVertex &vertex);
/// `cause`: from causesByVertex(); may be null.
ComponentState stateOf(const GraphVertex &vertex, const CauseVerdict *cause);

/// By node ID. Unknown if a node is only partly evaluated and healthy so far.
QHash<QString, Health> nodeHealths(const Diagnosis &diagnosis);

} // namespace gordian
