// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What the analysis of API objects finds. A problem has a type and values, but no words: those are in the
// workloads pack. Values that point into a Store, and share its thread.

#include "core/basis.h"
#include "kube/store.h"

#include <array>
#include <optional>

namespace gordian::kube {

enum class ProblemType {
    NodeNotReady,
    NodePressure,
    NodeStalled,
    StaticPodFailing,
    PodOnDeadNode,
    // Scheduling
    SchedulingGated,
    SchedulerUnknown,
    NotScheduled,
    Unschedulable,
    NodeLabelMissing,
    NodeCordoned,
    NodeTainted,
    ControlPlaneOnly,
    RequestTooLarge,
    NodesFull,
    PodLimitReached,
    HostPortTaken,
    VolumeOnOtherNode,
    // Volumes
    ClaimMissing,
    ClaimPending,
    ClassMissing,
    NoDefaultClass,
    NoVolume,
    VolumeMismatch,
    ProvisioningFailed,
    ProvisionerStopped,
    ProvisionerSilent,
    VolumeHeldByDeadNode,
    MountFailed,
    // Containers
    ConfigMissing,
    KeyMissing,
    ImagePull,
    StartFailed,
    SandboxFailed,
    OomKilled,
    OomWithoutLimit,
    ProbePortClosed,
    ProbeKills,
    ReadinessFailing,
    CommandCompletes,
    Crashing,
    RunFailed,
    PodFailed,
    InitNotFinished,
    ReadinessGate,
    NotReady,
    // Controllers and Services
    PodsRefused,
    ControllerFailed,
    ControllerSilent,
    PodsUnknown,
    RolloutPaused,
    RolloutPartitioned,
    NodeNameUnknown,
    AutoscalerInactive,
    JobDeadline,
    SelectorMismatch,
    SelectorMissing,
    EndpointsStale,
    TargetPortMismatch,
    ProtocolMismatch,
    AliasHidesService,
    NoBackends,
    ScaledToZero,
    NoLoadBalancer,
    BudgetBlocksDrain,
    FinalizerStuck,
    ClaimInUse,
    PodNotStopped,
    NamespaceStuck,
};

/// In packs, in the order of ProblemType.
inline constexpr std::array kProblemNames{"node-not-ready",
                                          "node-pressure",
                                          "node-stalled",
                                          "static-pod-failing",
                                          "pod-on-dead-node",
                                          "scheduling-gated",
                                          "scheduler-unknown",
                                          "not-scheduled",
                                          "unschedulable",
                                          "node-label-missing",
                                          "node-cordoned",
                                          "node-tainted",
                                          "control-plane-only",
                                          "request-too-large",
                                          "nodes-full",
                                          "pod-limit-reached",
                                          "host-port-taken",
                                          "volume-on-other-node",
                                          "claim-missing",
                                          "claim-pending",
                                          "class-missing",
                                          "no-default-class",
                                          "no-volume",
                                          "volume-mismatch",
                                          "provisioning-failed",
                                          "provisioner-stopped",
                                          "provisioner-silent",
                                          "volume-held-by-dead-node",
                                          "mount-failed",
                                          "config-missing",
                                          "key-missing",
                                          "image-pull",
                                          "start-failed",
                                          "sandbox-failed",
                                          "oom-killed",
                                          "oom-without-limit",
                                          "probe-port-closed",
                                          "probe-kills",
                                          "readiness-failing",
                                          "command-completes",
                                          "crashing",
                                          "run-failed",
                                          "pod-failed",
                                          "init-not-finished",
                                          "readiness-gate",
                                          "not-ready",
                                          "pods-refused",
                                          "controller-failed",
                                          "controller-silent",
                                          "pods-unknown",
                                          "rollout-paused",
                                          "rollout-partitioned",
                                          "node-name-unknown",
                                          "autoscaler-inactive",
                                          "job-deadline",
                                          "selector-mismatch",
                                          "selector-missing",
                                          "endpoints-stale",
                                          "target-port-mismatch",
                                          "protocol-mismatch",
                                          "alias-hides-service",
                                          "no-backends",
                                          "scaled-to-zero",
                                          "no-load-balancer",
                                          "budget-blocks-drain",
                                          "finalizer-stuck",
                                          "claim-in-use",
                                          "pod-not-stopped",
                                          "namespace-stuck"};
static_assert(kProblemNames.size() == std::size_t(ProblemType::NamespaceStuck) + 1);

/// Controllers and the kubelet normally finish their work within this time.
inline constexpr int kSettleSeconds = 60;
/// A new object that fails for a stated reason gets this long to recover, such as a pod that was created
/// before its Secret. A new leader takes over after 15 seconds.
inline constexpr int kRetrySeconds = 20;

/// Only the container's own output says why.
constexpr bool isExplainedByLog(ProblemType type)
{
    using enum ProblemType;
    return type == Crashing || type == RunFailed || type == InitNotFinished || type == ReadinessFailing;
}

/// One field of an object, or the message of an event.
struct Citation {
    const Object *object = nullptr;
    QString field; ///< empty for an event
    QString text; ///< as it occurs in the store
};

/// Every string may be empty.
struct Problem {
    ProblemType type = ProblemType::NotReady;
    Ref culprit; ///< what must change; a fault in a pod's spec is that of its workload
    QString field = {}; ///< of the culprit
    QString actual = {};
    QString expected = {};
    QString detail = {}; ///< what else the type is about: a key, a resource, an image
    QString amount = {}; ///< of a resource: what the whole pod requests
    QString limit = {}; ///< of a resource: what the best node can give
    QString replacement = {}; ///< the value that a fix gives to `field`, or to its key `detail`
    Ref related = {};
    QString container = {};
    QString node = {}; ///< where the trail leads
    QString message = {}; ///< of the kubelet, the scheduler or a controller
    Basis basis = Basis::Observed;
    QVector<Citation> quotes = {}; ///< the most telling first

    /// These skip what is missing.
    Problem &quote(const Object &object, const QString &path, const nlohmann::json &value);
    Problem &quote(const Object &object, std::string_view path);
    /// These also set `message`, unless there is one.
    Problem &quoteMessage(const Object &object, const QString &path, const nlohmann::json &status);
    Problem &quoteEvent(const Object *event);
    /// Sets the basis of a problem that rests on the absence of an object.
    Problem &restOn(Listing listing);
};

/// A problem with the field `path` of the pod's spec. The culprit is the workload, and its field is that of
/// the template.
Problem specProblem(ProblemType type, const Store &store, const Object &pod, const QString &path = {});

/// Why the node runs no pods; nullopt if it is Ready.
std::optional<Problem> nodeProblem(const Object &node);

/// The latest event of `about` with one of these reasons, or else the latest warning if there are none.
const Object *lastEvent(const Store &store, const Object &about, const QStringList &reasons = {});

} // namespace gordian::kube
