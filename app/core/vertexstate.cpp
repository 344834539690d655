// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/vertexstate.h"

#include <utility>

namespace gordian {

bool isStatedCause(const CauseVerdict &cause)
{
    return cause.confidence != Confidence::Possible && !cause.isOtherIssue;
}

QVector<const GraphVertex *> verticesOfCause(const CauseVerdict &cause, const Diagnosis &diagnosis)
{
    QVector<const GraphVertex *> all;
    QVector<const GraphVertex *> unhealthy;
    for (const GraphVertex &vertex : diagnosis.vertices) {
        if (vertex.causes.contains(cause.id) && vertex.component == cause.component
            && (cause.node.isEmpty() || vertex.node.isEmpty() || cause.node == vertex.node)) {
            if (vertex.reason != UnknownReason::NodeNotReached || !cause.node.isEmpty()) {
                all.append(&vertex);
            }
            if (vertex.health != Health::Healthy && vertex.health != Health::Unknown) {
                unhealthy.append(&vertex);
            }
        }
    }
    return unhealthy.isEmpty() ? all : unhealthy;
}

QHash<QString, const CauseVerdict *> causesByVertex(const Diagnosis &diagnosis)
{
    QHash<QString, const CauseVerdict *> causes;
    // A possible cause is marked only if it is the best explanation there is.
    bool isExplained = std::ranges::any_of(diagnosis.causes, isStatedCause);
    for (const CauseVerdict &cause : diagnosis.causes) {
        if (cause.confidence == Confidence::Possible
            && (cause.isOtherIssue || std::exchange(isExplained, true))) {
            continue;
        }
        for (const GraphVertex *vertex : verticesOfCause(cause, diagnosis)) {
            const CauseVerdict *&best = causes[vertex->id];
            best = best && (!best->isOtherIssue || cause.isOtherIssue) ? best : &cause;
        }
    }
    return causes;
}

bool hasInferredProblem(const GraphVertex &vertex)
{
    return vertex.health == Health::Unknown && !vertex.status.isEmpty();
}

ComponentState stateFromChecks(const GraphVertex &vertex)
{
    switch (vertex.health) {
    case Health::Healthy:
        return ComponentState::Healthy;
    case Health::Degraded:
        return ComponentState::Degraded;
    case Health::Failed:
        // The pack has a status for this failure, and it says that the component has not stopped.
        return vertex.isDown || vertex.status.isEmpty() ? ComponentState::Down : ComponentState::Degraded;
    case Health::Blocked:
        return vertex.isDown ? ComponentState::Down : ComponentState::Blocked;
    case Health::Unknown:
        break;
    }
    return hasInferredProblem(vertex) ? ComponentState::Degraded : ComponentState::NotChecked;
}

ComponentState stateOf(const GraphVertex &vertex, const CauseVerdict *cause)
{
    if (!cause || cause->isOtherIssue) {
        return std::min(stateFromChecks(vertex), cause ? ComponentState::Degraded : ComponentState::Healthy);
    }
    return cause->confidence == Confidence::Confirmed ? ComponentState::RootCause : ComponentState::Suspected;
}

QHash<QString, Health> nodeHealths(const Diagnosis &diagnosis)
{
    const QHash<QString, const CauseVerdict *> causes = causesByVertex(diagnosis);
    QHash<QString, Health> worst;
    for (const GraphVertex &vertex : diagnosis.vertices) {
        const Health health = healthOf(stateOf(vertex, causes.value(vertex.id)));
        if (health != Health::Unknown || vertex.reason != UnknownReason::NotApplicable) {
            worst.insert(vertex.node,
                         std::ranges::max(worst.value(vertex.node, health), health, {}, urgencyOf));
        }
    }
    return worst;
}

} // namespace gordian
