// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/controllers.h"

#include "core/json.h"

#include <QRegularExpression>

namespace gordian::kube {

using namespace Qt::StringLiterals;
using enum ProblemType;

std::optional<Problem> rolloutProblem(const Store &store, const Object &workload)
{
    const Json &json = workload.json();
    const int wanted = integerOr(at(json, "spec.replicas"));
    if (wanted == 0 || !store.isOlderThan(workload.created, kRetrySeconds)) {
        return std::nullopt;
    }
    const auto about = [&](ProblemType type, std::string_view field, const QString &replacement = {}) {
        Problem problem{.type = type,
                        .culprit = workload.ref,
                        .field = QString::fromLatin1(QByteArrayView(field)),
                        .actual = textOf(json, field),
                        .replacement = replacement};
        return problem.quote(workload, field).quote(workload, "status.updatedReplicas");
    };
    const Ref node{u"Node"_s, {}, textOf(json, "spec.template.spec.nodeName")};
    if (!node.isNull() && store.listing(node.kind) != Listing::Unknown && !store.find(node)
        && integerOr(at(json, "status.readyReplicas")) == 0) {
        return about(NodeNameUnknown, "spec.template.spec.nodeName").restOn(store.listing(node.kind));
    }
    // Both hold back a rollout on purpose, but hardly ever all of it.
    const bool isOutdated = integerOr(at(json, "status.updatedReplicas")) == 0;
    if (isOutdated && at(json, "spec.paused") == true) {
        return about(RolloutPaused, "spec.paused", u"false"_s);
    }
    if (constexpr auto kPartition = "spec.updateStrategy.rollingUpdate.partition"; isOutdated
        && integerOr(at(json, "status.replicas")) > 0 && integerOr(at(json, kPartition)) >= wanted) {
        return about(RolloutPartitioned, kPartition, u"0"_s);
    }
    const bool isUnseen = valueAt(json, "status").is_object()
        && at(json, "status.observedGeneration").is_null() && integerOr(at(json, "status.replicas")) == 0
        && !workload.created.isEmpty();
    return isUnseen ? std::optional(Problem{ControllerSilent, workload.ref}.quote(workload, "status"))
                    : std::nullopt;
}

/// https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/#appendix-horizontal-pod-autoscaler-status-conditions
std::optional<Problem> autoscalerProblem(const Store &store, const Object &autoscaler)
{
    constexpr int kMetricsSeconds = 5 * kSettleSeconds; // a new pod has no metrics at first
    for (const char *type : {"AbleToScale", "ScalingActive"}) {
        const Json &failed = conditionOf(autoscaler.json(), type, "False");
        const bool isRetried = textAt(failed, "message").contains(u"metrics");
        if (!failed.is_null() && textAt(failed, "reason") != u"ScalingDisabled"
            && store.isOlderThan(textAt(failed, "lastTransitionTime"),
                                 isRetried ? kMetricsSeconds : kRetrySeconds)) {
            const Ref target{textOf(autoscaler.json(), "spec.scaleTargetRef.kind"), autoscaler.ref.space,
                             textOf(autoscaler.json(), "spec.scaleTargetRef.name")};
            Problem problem{.type = AutoscalerInactive, .culprit = autoscaler.ref, .related = target};
            return problem.quoteMessage(autoscaler, u"status.conditions[%1]"_s.arg(QLatin1String(type)),
                                        failed);
        }
    }
    return std::nullopt;
}

std::optional<Problem> namespaceProblem(const Object &space)
{
    Problem problem{NamespaceStuck, space.ref};
    for (const char *type : {"NamespaceDeletionDiscoveryFailure", "NamespaceFinalizersRemaining",
                             "NamespaceDeletionContentFailure", "NamespaceContentRemaining"}) {
        problem.quoteMessage(space, u"status.conditions[%1]"_s.arg(QLatin1String(type)),
                             conditionOf(space.json(), type, "True"));
    }
    // Only the namespace controller writes this, and only with names that the API server has validated.
    static const QRegularExpression finalizer(uR"(finalizers remaining: ([\w./-]+) in \d)"_s);
    problem.actual = finalizer.match(problem.message).captured(1);
    return problem.quotes.isEmpty() ? std::nullopt : std::optional(problem);
}

} // namespace gordian::kube
