// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/placement.h"

#include "core/json.h"
#include "kube/volumes.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kNodeAffinity = "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution";

// A cordon ends; a full node was open to the pod; a taint reserves a node for others.
enum Distance { Cordoned = 2, Full = 3, Unhealthy = 4, Reserved = 5, ControlPlane = 20 };

/// Those that keep a pod with these tolerations off the node, other than that of a cordon.
Json::array_t untoleratedTaints(const Object &node, const Json::array_t &tolerations)
{
    Json::array_t taints = listOf(node.json(), "spec.taints");
    std::erase_if(taints, [&](const Json &each) {
        return textAt(each, "effect") == u"PreferNoSchedule"
            || textAt(each, "key") == u"node.kubernetes.io/unschedulable" || tolerates(tolerations, each);
    });
    return taints;
}

/// Of the container that asks for the most.
Problem requestProblem(ProblemType type, const Store &store, const Object &pod, const QString &resource)
{
    const auto request = [&](const Json &container) -> const Json & {
        return valueAt(at(container, "resources.requests"), resource.toStdString());
    };
    const Json::array_t &containers = listOf(pod.json(), "spec.containers");
    const auto largest =
        std::ranges::max_element(containers, {}, [&](const Json &each) { return quantityOf(request(each)); });
    const QString path =
        u"containers[%1].resources.requests.%2"_s.arg(largest - containers.cbegin()).arg(resource);
    Problem problem = specProblem(type, store, pod, path);
    problem.detail = resource;
    if (largest != containers.cend()) {
        problem.container = textAt(*largest, "name");
        problem.actual = jsonText(request(*largest));
        problem.quote(pod, QString(u"spec."_s + path), request(*largest));
    }
    return problem;
}

} // namespace

const Json &allocatable(const Object &node, const QString &resource)
{
    return valueAt(at(node.json(), "status.allocatable"), resource.toStdString());
}

/// https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/#resource-sharing-within-containers
Resources requestsOf(const Json &pod)
{
    Resources running{{u"pods"_s, 1}};
    Resources starting;
    for (const char *list : {"spec.initContainers", "spec.containers"}) {
        for (const Json &container : listOf(pod, list)) {
            const bool keepsRunning = list == std::string_view("spec.containers")
                || textAt(container, "restartPolicy") == u"Always";
            for (const auto &[name, value] : jsonMembers(at(container, "resources.requests"))) {
                const QString resource = QString::fromStdString(name);
                starting[resource] = std::max(starting[resource], running[resource] + quantityOf(value));
                running[resource] += keepsRunning ? quantityOf(value) : 0;
            }
        }
    }
    for (auto each = running.begin(); each != running.end(); ++each) {
        *each = std::max(*each, starting.value(each.key()))
            + quantityOf(valueAt(at(pod, "spec.overhead"), each.key().toStdString()));
    }
    return running;
}

QStringList hostPortsOf(const Json &pod)
{
    QStringList ports;
    for (const Json &container : listOf(pod, "spec.containers")) {
        for (const Json &port : itemsAt(container, "ports")) {
            if (const int number = integerAt(port, "hostPort"); number > 0) {
                const QString protocol = textAt(port, "protocol");
                ports.append(u"%1/%2"_s.arg(number).arg(protocol.isEmpty() ? u"TCP"_s : protocol));
            }
        }
    }
    return ports;
}

QString lastingTaint(const Object &node, const Json::array_t &tolerations)
{
    for (const Json &taint : untoleratedTaints(node, tolerations)) {
        if (const QString key = textAt(taint, "key"); key != u"ToBeDeletedByClusterAutoscaler") {
            return key;
        }
    }
    return {};
}

QString unmetConstraint(const Store &store, const Object &pod, const Object &node)
{
    if (const QString taint = lastingTaint(node, listOf(pod.json(), "spec.tolerations")); !taint.isEmpty()) {
        return u"taint "_s + taint;
    }
    Selector wanted = Selector::ofMap(at(pod.json(), "spec.nodeSelector"));
    for (const Json &spread : listOf(pod.json(), "spec.topologySpreadConstraints")) {
        if (textAt(spread, "whenUnsatisfiable") == u"DoNotSchedule") {
            wanted.requirements.append({textAt(spread, "topologyKey"), u"Exists"_s, {}});
        }
    }
    const auto unmetKey = [&](const Selector &selector) {
        const auto unmet = std::ranges::find_if_not(
            selector.requirements, [&](const Requirement &each) { return each.matches(node.labels); });
        return unmet == selector.requirements.cend() ? QString() : QString(u' ' + unmet->key);
    };
    if (!wanted.matches(node.labels)) {
        return u"nodeSelector"_s + unmetKey(wanted);
    }
    QVector<std::pair<QString, const Json *>> affinities{{u"nodeAffinity"_s, &at(pod.json(), kNodeAffinity)}};
    for (const Json &each : listOf(pod.json(), "spec.volumes")) { // an ephemeral volume is created again
        const Ref claim{u"PersistentVolumeClaim"_s, pod.ref.space,
                        textOf(each, "persistentVolumeClaim.claimName")};
        if (const Object *volume = claim.isNull() ? nullptr : volumeOf(store, claim)) {
            affinities.append(
                {u"persistentvolume nodeAffinity"_s, &at(volume->json(), "spec.nodeAffinity.required")});
        }
    }
    for (const auto &[name, affinity] : std::as_const(affinities)) {
        if (!matchesNode(*affinity, node.ref.name, node.labels)) {
            const Json::array_t &terms = itemsAt(*affinity, "nodeSelectorTerms");
            return name + (terms.empty() ? QString() : unmetKey(Selector::of(terms.front())));
        }
    }
    return {};
}

const Placement::Usage &Placement::usageOf(const Object &node)
{
    if (const auto known = m_usage.constFind(&node); known != m_usage.cend()) {
        return *known;
    }
    Usage &usage = m_usage[&node];
    for (const Object *pod : m_store.podsOn(node.ref.name)) {
        if (pod->hasEnded()) {
            continue;
        }
        const Json json = pod->parsed();
        const Resources requests = requestsOf(json);
        for (const auto &[resource, amount] : requests.asKeyValueRange()) {
            usage.requested[resource] += amount;
        }
        for (const QString &port : hostPortsOf(json)) {
            usage.hostPorts.insert(port, pod);
        }
    }
    return usage;
}

/// No node matches. Names the requirement that none meets, or else the combination.
Placement::Obstacle Placement::unmatchedLabels(const Object &pod) const
{
    const Objects nodes = m_store.all(u"Node"_s);
    const auto isMet = [&](const Requirement &each) {
        return std::ranges::any_of(nodes, [&](const Object *node) { return each.matches(node->labels); });
    };
    QVector<Requirement> wanted = Selector::ofMap(at(pod.json(), "spec.nodeSelector")).requirements;
    const Json::array_t &terms = itemsAt(at(pod.json(), kNodeAffinity), "nodeSelectorTerms");
    const bool isAffinity = !terms.empty() && std::ranges::all_of(wanted, isMet);
    wanted += isAffinity ? Selector::of(terms.front()).requirements : QVector<Requirement>();
    const auto unmet = std::ranges::find_if_not(wanted, isMet);
    QStringList texts;
    for (const Requirement &each : unmet == wanted.end() ? wanted : QList{*unmet}) {
        texts.append(each.text());
    }
    Problem problem = specProblem(ProblemType::NodeLabelMissing, m_store, pod,
                                  isAffinity ? u"affinity.nodeAffinity"_s : u"nodeSelector"_s);
    problem.actual = texts.join(u',');
    return {problem.quote(pod, isAffinity ? kNodeAffinity : "spec.nodeSelector"), u"selector"_s};
}

std::optional<Placement::Obstacle> Placement::oversizedRequest(const Object &pod, const Objects &nodes) const
{
    const Resources requests = requestsOf(pod.json());
    for (auto request = requests.cbegin(); request != requests.cend(); ++request) {
        const QString &resource = request.key();
        const auto size = [&](const Object *node) { return quantityOf(allocatable(*node, resource)); };
        const Object &largest = **std::ranges::max_element(nodes, {}, size);
        if (resource != u"pods" && *request > size(&largest)) {
            Problem problem = requestProblem(ProblemType::RequestTooLarge, m_store, pod, resource);
            problem.limit = quantityText(size(&largest), resource);
            problem.amount = quantityText(*request, resource);
            problem.quote(largest, QString(u"status.allocatable."_s + resource),
                          allocatable(largest, resource));
            return Obstacle{problem, u"Insufficient "_s + resource};
        }
    }
    return std::nullopt;
}

QVector<Placement::Obstacle> Placement::taintsOn(const Object &node, const Object &pod)
{
    using enum ProblemType;
    QVector<Obstacle> found;
    for (const Json &taint : untoleratedTaints(node, listOf(pod.json(), "spec.tolerations"))) {
        const QString key = textAt(taint, "key");
        const bool isControlPlane =
            key == u"node-role.kubernetes.io/control-plane" || key == u"node-role.kubernetes.io/master";
        // Kubernetes, a network add-on or an autoscaler sets these, and removes them when it is time.
        static const QRegularExpression managed(
            uR"(kubernetes\.io/|k8s\.io/|karpenter\.sh/|Autoscaler$|not-ready$)"_s);
        const bool isCondition = !isControlPlane && key.contains(managed);
        Problem problem{.type = isControlPlane ? ControlPlaneOnly
                            : isCondition      ? NodePressure
                                               : NodeTainted,
                        .culprit = node.ref,
                        .field = u"spec.taints"_s,
                        .detail = key,
                        .node = node.ref.name};
        const QString value = textAt(taint, "value");
        problem.actual =
            (value.isEmpty() ? key : QString(key + u'=' + value)) + u':' + textAt(taint, "effect");
        problem.quote(node, u"spec.taints[]"_s, taint);
        found.append({isCondition ? nodeProblem(node).value_or(problem) : problem, u"taint"_s,
                      isControlPlane    ? ControlPlane
                          : isCondition ? Unhealthy
                                        : Reserved});
    }
    const Json cordon{{"key", "node.kubernetes.io/unschedulable"}, {"effect", "NoSchedule"}};
    if (at(node.json(), "spec.unschedulable") == true
        && !tolerates(listOf(pod.json(), "spec.tolerations"), cordon)) {
        Problem problem{.type = NodeCordoned,
                        .culprit = node.ref,
                        .field = u"spec.unschedulable"_s,
                        .actual = u"true"_s,
                        .node = node.ref.name};
        found.append({problem.quote(node, "spec.unschedulable"), u"unschedulable"_s, Cordoned});
    }
    return found;
}

QVector<Placement::Obstacle> Placement::shortagesOn(const Object &node, const Object &pod)
{
    const Usage &usage = usageOf(node);
    QVector<Obstacle> found;
    for (const QString &port : hostPortsOf(pod.json())) {
        if (const Object *holder = usage.hostPorts.value(port)) {
            Problem problem =
                specProblem(ProblemType::HostPortTaken, m_store, pod, u"containers[].ports[].hostPort"_s);
            problem.actual = port;
            problem.related = holder->ref;
            problem.node = node.ref.name;
            found.append({problem.quote(*holder, "spec.nodeName"), u"free ports"_s, Full});
        }
    }
    const Resources requests = requestsOf(pod.json());
    for (const auto &[resource, amount] : requests.asKeyValueRange()) {
        const double free = quantityOf(allocatable(node, resource)) - usage.requested.value(resource);
        if (amount <= 0 || amount <= free + kRounding) {
            continue;
        }
        const bool isCount = resource == u"pods";
        Problem problem = isCount ? Problem{.type = ProblemType::PodLimitReached,
                                            .culprit = node.ref,
                                            .field = u"status.allocatable.pods"_s,
                                            .actual = jsonText(allocatable(node, resource))}
                                  : requestProblem(ProblemType::NodesFull, m_store, pod, resource);
        problem.node = node.ref.name;
        problem.amount = quantityText(amount, resource);
        problem.limit = quantityText(std::max(free, 0.0), resource);
        problem.quote(node, QString(u"status.allocatable."_s + resource), allocatable(node, resource));
        found.append({problem, isCount ? u"Too many pods"_s : QString(u"Insufficient "_s + resource), Full,
                      amount - free});
    }
    return found;
}

QVector<Placement::Obstacle> Placement::volumesOutside(const Object &node, const Object &pod) const
{
    QVector<Obstacle> found;
    for (const Ref &claim : claimsOf(pod)) {
        const Object *volume = volumeOf(m_store, claim);
        if (volume
            && !matchesNode(at(volume->json(), "spec.nodeAffinity.required"), node.ref.name, node.labels)) {
            Problem problem{.type = ProblemType::VolumeOnOtherNode,
                            .culprit = volume->ref,
                            .field = u"spec.nodeAffinity"_s,
                            .related = claim};
            // The volume's own node is the one that was meant, whatever keeps the pod off it.
            found.append({problem.quote(*volume, "spec.nodeAffinity"), u"node affinity"_s, 2 * ControlPlane});
        }
    }
    return found;
}

/// The worst obstacle on the node that comes closest to taking the pod.
std::optional<Placement::Obstacle> Placement::nearestObstacle(const Object &pod)
{
    Objects nodes = m_store.all(u"Node"_s);
    const Selector selector = Selector::ofMap(at(pod.json(), "spec.nodeSelector"));
    nodes.removeIf([&](const Object *node) {
        return !selector.matches(node->labels)
            || !matchesNode(at(pod.json(), kNodeAffinity), node->ref.name, node->labels);
    });
    if (nodes.isEmpty()) {
        return unmatchedLabels(pod);
    }
    if (auto oversized = oversizedRequest(pod, nodes)) {
        return oversized;
    }
    std::optional<Obstacle> nearest;
    std::pair<int, double> shortest;
    for (const Object *node : std::as_const(nodes)) {
        const QVector<Obstacle> obstacles =
            taintsOn(*node, pod) + shortagesOn(*node, pod) + volumesOutside(*node, pod);
        if (obstacles.isEmpty()) {
            return std::nullopt; // a constraint between pods, or one of a scheduler plugin
        }
        const Obstacle &worst = *std::ranges::max_element(obstacles, {}, &Obstacle::distance);
        std::pair total(0, worst.shortfall);
        for (const Obstacle &each : obstacles) {
            total.first += each.distance;
        }
        if (!nearest || total < shortest) {
            nearest = worst;
            shortest = total;
        }
    }
    return nearest;
}

Problem Placement::explain(const Object &pod, const Json &rejection)
{
    const auto obstacle =
        m_store.listing(u"Node"_s) == Listing::Unknown ? std::nullopt : nearestObstacle(pod);
    const bool isAgreed = obstacle && textAt(rejection, "message").contains(obstacle->reason);
    Problem problem = isAgreed ? obstacle->problem : specProblem(ProblemType::Unschedulable, m_store, pod);
    return problem.quoteMessage(pod, u"status.conditions[PodScheduled]"_s, rejection);
}

} // namespace gordian::kube
