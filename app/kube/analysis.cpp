// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/analysis.h"

#include "core/json.h"
#include "kube/containers.h"
#include "kube/controllers.h"
#include "kube/described.h"
#include "kube/kinds.h"
#include "kube/placement.h"
#include "kube/services.h"
#include "kube/volumes.h"

#include <QSet>

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

using enum ProblemType;

constexpr int kStartSeconds = 2 * kSettleSeconds; // includes the pull
constexpr int kRecentSeconds = 60 * 60; // ended pods and Jobs stay for days

/// Without swap, a node that is out of memory keeps rereading its programs from disk, and can stall for many
/// minutes before the kernel kills a process: https://github.com/kubernetes/kubernetes/issues/18975
const Object *newestUnlimitedPod(const Store &store, const QString &node)
{
    Objects pods = store.podsOn(node);
    pods.removeIf([&](const Object *pod) {
        const auto hasLimit = [](const Json &each) { return !at(each, "resources.limits.memory").is_null(); };
        return pod->hasEnded() || isSystemNamespace(pod->ref.space)
            || !store.isWithin(pod->created, kRecentSeconds)
            || std::ranges::all_of(listOf(pod->json(), "spec.containers"), hasLimit);
    });
    // A pod that was created after the stall began has not started.
    const auto rank = [](const Object *pod) { return std::pair(pod->phase == u"Running", pod->created); };
    return pods.isEmpty() ? nullptr : *std::ranges::max_element(pods, {}, rank);
}

class Analyzer {
public:
    Analyzer(const Store &store, Ref focus)
        : m_store(store),
          m_focus(std::move(focus)),
          m_placement(store),
          m_services(store)
    {
    }
    Analysis run();

private:
    bool isInFocus(const Object &object) const;
    void add(const Ref &subject, const std::optional<Problem> &problem, const Object *pod = nullptr);
    std::optional<Problem> schedulingProblem(const Object &pod);
    std::optional<Problem> endedPodProblem(const Object &pod) const;
    std::optional<Problem> podProblem(const Object &pod);
    std::optional<Problem> givenUpProblem(const Object &controller) const;
    std::optional<Problem> controllerProblem(const Object &controller) const;
    std::optional<Problem> budgetProblem(const Object &budget) const;
    std::optional<Problem> deletionProblem(const Object &object) const;
    std::optional<Problem> problemOf(const Object &object);
    void addNameResolution(const Object &pod);
    void addPods();

    const Store &m_store;
    Ref m_focus;
    QSet<const Object *> m_backends; ///< of a Service in focus
    Placement m_placement;
    Services m_services;
    QHash<QString, Problem> m_rejections; ///< by controller and message: replicas are rejected alike
    QHash<QString, QString> m_newest; ///< by workload: when its latest pod or Job was created
    QSet<QString> m_serving; ///< workloads with a Ready pod
    QSet<QString> m_failing; ///< workloads with a failing pod
    QHash<QString, qsizetype> m_places; ///< in m_result.failures
    Analysis m_result;
};

bool Analyzer::isInFocus(const Object &object) const
{
    return m_focus.isNull() || m_focus == object.ref || m_focus == object.owner
        || m_focus == m_store.workloadOf(object)
        || (m_focus.kind == u"Namespace" && m_focus.name == object.ref.space)
        || (m_focus.kind == u"Node" && m_focus.name == object.nodeName) || m_backends.contains(&object)
        || (m_focus.kind == u"PersistentVolumeClaim" && m_focus.space == object.ref.space
            && claimsOf(object).contains(m_focus));
}

void Analyzer::add(const Ref &subject, const std::optional<Problem> &problem, const Object *pod)
{
    if (!problem) {
        return;
    }
    const QString key = QStringList{subject.text(), QString::number(int(problem->type)),
                                    problem->culprit.text(), problem->field}
                            .join(u'\n');
    if (!m_places.contains(key)) {
        m_places.insert(key, m_result.failures.size());
        m_result.failures.append({subject, {}, *problem});
    }
    Failure &failure = m_result.failures[m_places.value(key)];
    // A replica that is backing off may no longer say why. The first pod is the one that the problem is
    // about.
    if (failure.problem.message.size() < problem->message.size() && pod) {
        failure.problem = *problem;
        failure.pods.prepend(pod);
    } else if (pod) {
        failure.pods.append(pod);
    }
}

std::optional<Problem> Analyzer::schedulingProblem(const Object &pod)
{
    const Json &rejection = conditionOf(pod.json(), "PodScheduled", "False");
    const bool isGated = !listOf(pod.json(), "spec.schedulingGates").empty();
    if (!m_store.isOlderThan(pod.created, isGated ? kSettleSeconds : kRetrySeconds)
        && (m_focus.isNull() || rejection.is_null())) {
        return std::nullopt;
    }
    if (isGated) {
        Problem problem = specProblem(SchedulingGated, m_store, pod, u"schedulingGates"_s);
        problem.actual = textAt(listOf(pod.json(), "spec.schedulingGates").front(), "name");
        return problem.quote(pod, "spec.schedulingGates");
    }
    // The scheduler reports nothing while it waits for a volume on the node that it chose.
    if (auto problem = unboundClaimProblem(m_store, pod)) {
        return problem;
    }
    if (rejection.is_null()) {
        const QString scheduler = textOf(pod.json(), "spec.schedulerName");
        const bool isDefault = scheduler.isEmpty() || scheduler == u"default-scheduler";
        Problem problem = specProblem(isDefault ? NotScheduled : SchedulerUnknown, m_store, pod,
                                      isDefault ? QString() : u"schedulerName"_s);
        problem.actual = isDefault ? QString() : scheduler;
        problem.basis = Basis::Inferred;
        return problem.quote(pod, "spec.schedulerName").quote(pod, "status");
    }
    const bool isLikeOthers =
        !pod.owner.isNull() && pod.owner.kind != u"DaemonSet" && claimsOf(pod).isEmpty();
    const QString key = (isLikeOthers ? pod.owner : pod.ref).text() + textAt(rejection, "message");
    if (!m_rejections.contains(key)) {
        m_rejections.insert(key, m_placement.explain(pod, rejection));
    }
    return m_rejections.value(key);
}

/// A pod that has been replaced, or ended long ago, is history.
std::optional<Problem> Analyzer::endedPodProblem(const Object &pod) const
{
    const Ref workload = m_store.workloadOf(pod);
    const QString ended =
        std::max(pod.created, textAt(conditionOf(pod.json(), "Ready", "False"), "lastTransitionTime"));
    const Object *job = m_store.find(pod.owner);
    const bool isReplaced = m_newest.value(workload.text()) > pod.created
        || m_serving.contains(workload.text())
        || (job && !conditionOf(job->json(), "Complete", "True").is_null());
    if (m_focus != pod.ref
        && (isReplaced || (m_focus != workload && !m_store.isWithin(ended, kRecentSeconds)))) {
        return std::nullopt;
    }
    if (const auto exited =
            textOf(pod.json(), "status.reason").isEmpty() ? containerProblem(m_store, pod) : std::nullopt) {
        return exited;
    }
    Problem problem = specProblem(PodFailed, m_store, pod);
    problem.detail = statusOf(pod);
    problem.message = textOf(pod.json(), "status.message");
    return problem.quote(pod, "status.message").quote(pod, "status.phase");
}

std::optional<Problem> Analyzer::podProblem(const Object &pod)
{
    if (pod.hasEnded() && !pod.isTerminating) {
        return pod.phase == u"Failed" ? endedPodProblem(pod) : std::nullopt;
    }
    const Object *node = m_store.find({u"Node"_s, {}, pod.nodeName});
    const auto lost = node && (!pod.isReady || pod.isTerminating) ? nodeProblem(*node) : std::nullopt;
    // A kubelet that still reports can be NotReady because of this very pod, as with a network add-on.
    if (lost && !conditionOf(node->json(), "Ready", "Unknown").is_null()) {
        return deadNodeProblem(pod, *node).value_or(*lost);
    }
    if (pod.isTerminating || (pod.isReady && pod.restarts == 0)) {
        return pod.isTerminating ? deletionProblem(pod) : std::nullopt;
    }
    const Json &unready = conditionOf(pod.json(), "Ready", "False");
    std::optional<Problem> problem = textAt(unready, "reason") == kListedReason ? std::nullopt
        : pod.nodeName.isEmpty()                                                ? schedulingProblem(pod)
                                 : containerProblem(m_store, pod);
    if (lost && (!problem || problem->type == SandboxFailed)) {
        return lost;
    }
    if (!problem && textAt(unready, "reason") == u"ReadinessGatesNotReady"
        && m_store.isOlderThan(pod.created, kSettleSeconds)) {
        problem = specProblem(ReadinessGate, m_store, pod, u"readinessGates"_s)
                      .quoteMessage(pod, u"status.conditions[Ready]"_s, unready)
                      .quote(pod, "spec.readinessGates");
    }
    if (!problem && !unready.is_null()
        && m_store.isOlderThan(textAt(unready, "lastTransitionTime"), kStartSeconds)) {
        problem = specProblem(NotReady, m_store, pod)
                      .quoteEvent(m_store.lastEvent(pod, [](const Json &) { return true; }))
                      .quoteMessage(pod, u"status.conditions[Ready]"_s, unready);
    }
    // Its manifest is a file on the node, which the API cannot change.
    if (problem && pod.owner.kind == u"Node") {
        problem->type = StaticPodFailing;
    }
    return problem;
}

/// The controller says that it has failed. A pod that fails says more.
std::optional<Problem> Analyzer::givenUpProblem(const Object &controller) const
{
    const bool isJob = controller.ref.kind == u"Job";
    const Json &failed = isJob ? conditionOf(controller.json(), "Failed", "True")
                               : conditionOf(controller.json(), "Progressing", "False");
    const QString workload = m_store.workloadOf(controller).text();
    const bool isHistory = isJob && m_focus != controller.ref
        && (m_newest.value(workload) > controller.created
            || !m_store.isWithin(textAt(failed, "lastTransitionTime"), kRecentSeconds));
    if (failed.is_null() || isHistory || m_failing.contains(workload)) {
        return std::nullopt;
    }
    Problem problem{.type = ControllerFailed, .culprit = controller.ref, .detail = textAt(failed, "reason")};
    if (problem.detail == u"DeadlineExceeded") {
        problem.type = JobDeadline;
        problem.field = u"spec.activeDeadlineSeconds"_s;
        problem.actual = textOf(controller.json(), "spec.activeDeadlineSeconds");
    }
    return problem.quoteMessage(controller, u"status.conditions[%1]"_s.arg(textAt(failed, "type")), failed)
        .quote(controller, "spec.activeDeadlineSeconds");
}

std::optional<Problem> Analyzer::controllerProblem(const Object &controller) const
{
    const Json &json = controller.json();
    Problem problem{PodsRefused, controller.ref};
    if (const Json &refusal = conditionOf(json, "ReplicaFailure", "True"); !refusal.is_null()) {
        return problem.quoteMessage(controller, u"status.conditions[ReplicaFailure]"_s, refusal);
    }
    // Pods that are assigned to a missing node are deleted, so the controller finds no better reason.
    for (const auto &found : {rolloutProblem(m_store, controller), givenUpProblem(controller)}) {
        if (found) {
            return found;
        }
    }
    const auto count = [&](const char *path) { return integerOr(at(json, path)); };
    const bool lacksPods = controller.ref.kind == u"Job"
        ? count("status.active") + count("status.succeeded") == 0
            && conditionOf(json, "Failed", "True").is_null() && at(json, "spec.suspend") != true
        : count("status.replicas") < count("spec.replicas")
            || count("status.currentNumberScheduled") < count("status.desiredNumberScheduled");
    const Object *event = lacksPods ? lastEvent(m_store, controller, {u"FailedCreate"_s}) : nullptr;
    problem.basis = Basis::Logged;
    if (event) {
        return problem.quoteEvent(event);
    }
    const bool lacksReady = count("status.readyReplicas") < count("spec.replicas")
        || count("status.numberReady") < count("status.desiredNumberScheduled");
    return lacksReady && m_store.listing(u"Pod"_s, controller.ref.space) == Listing::Unknown
            && m_store.all(u"Pod"_s, controller.ref.space).isEmpty()
        ? std::optional(Problem{PodsUnknown, controller.ref}.quote(controller, "status"))
        : std::nullopt;
}

/// Only a budget that allows no eviction even when all its pods are Ready. Any other clears by itself.
std::optional<Problem> Analyzer::budgetProblem(const Object &budget) const
{
    const Json &status = valueAt(budget.json(), "status");
    const Json &selector = at(budget.json(), "spec.selector");
    if (selector.is_null() || integerAt(status, "disruptionsAllowed") > 0
        || integerAt(status, "desiredHealthy") < integerAt(status, "expectedPods")) {
        return std::nullopt;
    }
    for (const Object *pod : m_store.podsMatching(budget.ref.space, Selector::of(selector))) {
        const Object *node = m_store.find({u"Node"_s, {}, pod->nodeName});
        if (pod->isReady && node && at(node->json(), "spec.unschedulable") == true
            && (isInFocus(budget) || isInFocus(*pod))) {
            const char *field = at(budget.json(), "spec.minAvailable").is_null() ? "spec.maxUnavailable"
                                                                                 : "spec.minAvailable";
            const int spared = integerAt(status, "expectedPods") - 1;
            Problem problem{.type = BudgetBlocksDrain,
                            .culprit = budget.ref,
                            .field = QLatin1String(field),
                            .actual = textOf(budget.json(), field),
                            .replacement =
                                QString::number(field == std::string_view("spec.minAvailable") ? spared : 1),
                            .related = m_store.workloadOf(*pod),
                            .node = pod->nodeName,
                            .basis = Basis::Inferred};
            return problem.quote(budget, field).quote(budget, "status").quote(*node, "spec.unschedulable");
        }
    }
    return std::nullopt;
}

std::optional<Problem> Analyzer::deletionProblem(const Object &object) const
{
    if (!m_store.isOlderThan(textOf(object.json(), "metadata.deletionTimestamp"), kSettleSeconds)) {
        return std::nullopt;
    }
    QStringList finalizers = textsAt(valueAt(object.json(), "metadata"), "finalizers");
    Problem problem{.type = FinalizerStuck, .culprit = object.ref, .field = u"metadata.finalizers"_s};
    problem.quote(object, "metadata.finalizers").quote(object, "metadata.deletionTimestamp");
    // These protect data that is in use, and go away with its last user.
    if (finalizers.removeAll(u"kubernetes.io/pvc-protection"_s) > 0) {
        for (const Object *pod : m_store.all(u"Pod"_s, object.ref.space)) {
            if (claimsOf(*pod).contains(object.ref)) {
                problem.type = ClaimInUse;
                problem.related = pod->ref;
                return problem;
            }
        }
    }
    if (object.ref.kind == u"PersistentVolume" && object.phase == u"Bound") {
        return std::nullopt;
    }
    problem.actual = finalizers.join(u',');
    if (!finalizers.isEmpty()) {
        return problem;
    }
    if (object.ref.kind == u"Pod") {
        problem = {.type = PodNotStopped, .culprit = object.ref, .node = object.nodeName};
        return problem.quoteEvent(lastEvent(m_store, object, {u"FailedKillPod"_s}))
            .quote(object, "metadata.deletionTimestamp");
    }
    return namespaceProblem(object);
}

/// Of any kind but a pod.
std::optional<Problem> Analyzer::problemOf(const Object &object)
{
    const QString &kind = object.ref.kind;
    if (object.isTerminating) {
        return deletionProblem(object);
    }
    if (kind == u"Service") {
        return m_services.problemOf(object, m_focus == object.ref);
    }
    if (kind == u"PersistentVolumeClaim") {
        return m_focus == object.ref || m_store.isOlderThan(object.created, kRetrySeconds)
            ? claimProblem(m_store, object, false)
            : std::nullopt;
    }
    if (kind == u"PodDisruptionBudget") {
        return budgetProblem(object);
    }
    if (kind == u"HorizontalPodAutoscaler") {
        return autoscalerProblem(m_store, object);
    }
    if (kind != u"Node") {
        return controllerProblem(object);
    }
    for (const char *type : {"DiskPressure", "MemoryPressure", "PIDPressure"}) {
        if (const Json &pressure = conditionOf(object.json(), type, "True"); !pressure.is_null()) {
            Problem problem{.type = NodePressure,
                            .culprit = object.ref,
                            .detail = QLatin1String(type),
                            .node = object.ref.name};
            return nodeProblem(object).value_or(
                problem.quoteMessage(object, u"status.conditions[%1]"_s.arg(problem.detail), pressure));
        }
    }
    return nodeProblem(object);
}

/// A pod stays Ready whatever its names resolve to.
void Analyzer::addNameResolution(const Object &pod)
{
    const Ref workload = m_store.workloadOf(pod);
    add(workload, m_services.aliasProblem(pod));
    // The cluster's own pods must work before its DNS does, and most agents on the host network need none.
    const bool hasOwnResolver =
        pod.text().contains(R"("dnsPolicy":"Default")") || pod.text().contains(R"("dnsPolicy":"None")");
    if (hasOwnResolver && !isSystemNamespace(pod.ref.space) && at(pod.json(), "spec.hostNetwork") != true) {
        m_result.ownResolvers.append(workload.path());
    }
}

void Analyzer::addPods()
{
    for (const Object *each : m_store.all(u"Pod"_s) + m_store.all(u"Job"_s)) {
        const QString workload = m_store.workloadOf(*each).text();
        if (each->isReady) {
            m_serving.insert(workload);
        }
        QString &newest = m_newest[workload];
        // The pod of a Job is newer than the Job, and no replacement for it.
        newest = each->ref.kind == u"Pod" && each->owner.kind == u"Job" && each->hasEnded()
                && each->phase != u"Succeeded"
            ? newest
            : std::max(newest, each->created);
    }
    for (const Object *pod : m_store.all(u"Pod"_s)) {
        if (isInFocus(*pod)) {
            const auto problem = podProblem(*pod);
            add(m_store.workloadOf(*pod), problem, pod);
            if (problem) {
                m_failing.insert(m_store.workloadOf(*pod).text());
            }
            if (!problem && pod->isReady && !pod->isTerminating) {
                addNameResolution(*pod);
            }
            ++m_result.pods;
            m_result.startingPods += !problem && !pod->isReady && !pod->hasEnded() && !pod->isTerminating;
        }
    }
}

Analysis Analyzer::run()
{
    if (const Object *service = m_focus.kind == u"Service" ? m_store.find(m_focus) : nullptr) {
        const Objects pods = m_services.podsOf(*service);
        m_backends = {pods.cbegin(), pods.cend()};
    }
    addPods();
    for (const Kind &kind : kinds()) {
        const QString name = QLatin1String(kind.name);
        const bool isSkipped = !kind.isAnalyzed || name == u"Pod" || name == u"Event";
        for (const Object *object : isSkipped ? Objects() : m_store.all(name)) {
            // A budget also concerns the node that it holds.
            const bool isExamined = isInFocus(*object) || name == u"PodDisruptionBudget";
            const auto problem = isExamined ? problemOf(*object) : std::nullopt;
            add(object->ref, problem);
            if (isExamined && !problem && name == u"Service" && m_services.lacksPods(*object)) {
                m_result.idleServices.append(object->ref.path());
            }
        }
    }
    m_result.ownResolvers.removeDuplicates();
    return m_result;
}

} // namespace

Analysis analyze(const Store &store, const Ref &focus, const QStringList &stalledNodes)
{
    Analysis result = Analyzer(store, focus).run();
    for (const QString &node : stalledNodes) {
        if (const Object *pod = newestUnlimitedPod(store, node)) {
            Problem problem = specProblem(NodeStalled, store, *pod);
            problem.basis = Basis::Inferred;
            problem.quote(*pod, "spec.containers").quote(*pod, "metadata.creationTimestamp");
            result.failures.append({store.workloadOf(*pod), {pod}, problem});
        }
    }
    return result;
}

} // namespace gordian::kube
