// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/risks.h"

#include "core/json.h"
#include "kube/placement.h"
#include "kube/replacement.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

/// A host port is a resource that each node has once.
Resources needsOf(const Object &pod)
{
    Resources needs = requestsOf(pod.json());
    for (const QString &port : hostPortsOf(pod.json())) {
        needs.insert(u"hostPort "_s + port.section(u'/', 0, 0), 1);
    }
    return needs;
}

double capacityOf(const Object &node, const QString &resource)
{
    return resource.startsWith(u"hostPort ") ? 1 : quantityOf(allocatable(node, resource));
}

/// The clients of an add-on, such as Typha, find it through the API.
QStringList publishedPortsOf(const Object &pod)
{
    static const QRegularExpression addOn(u"-(system|operator)$|ceph|cilium|cert-manager"_s);
    return isReplica(pod) && !pod.ref.space.contains(addOn) ? hostPortsOf(pod.json()) : QStringList();
}

/// Drains one node at a time, and places each pod on the first node that takes it.
class Drain {
public:
    Drain(const Store &store, const QVector<StrictWebhook> &webhooks, Risks &risks);
    void addNode(const Object &node);

private:
    void add(const char *key, const Object &pod, const QStringList &reasons);
    void indexAntiAffinity(const Object &pod);
    void addEviction(const Object &pod, bool staysPending);
    bool addReplacement(const Object &pod, const Object &node);
    QString oversizedResource(const Resources &needs) const;
    QString place(const Object &pod, const Objects &nodes);

    const Store &m_store;
    Risks &m_risks;
    const Objects m_nodes;
    const QVector<StrictWebhook> m_webhooks;
    QHash<QString, Resources> m_used; ///< by node
    QHash<const Object *, Objects> m_budgets; ///< by pod
    QHash<const Object *, QSet<QString>> m_avoidedNodes; ///< by pod
    QHash<QString, int> m_publishers; ///< of a host port
    // During the drain of one node:
    QHash<QString, Resources> m_usedNow;
    QHash<const Object *, int> m_spent; ///< of a budget
};

Drain::Drain(const Store &store, const QVector<StrictWebhook> &webhooks, Risks &risks)
    : m_store(store),
      m_risks(risks),
      m_nodes(store.all(u"Node"_s)),
      m_webhooks(webhooks)
{
    for (const Object *pod : store.all(u"Pod"_s)) {
        if (!isRunning(*pod)) {
            continue;
        }
        const Resources needs = needsOf(*pod);
        for (const auto &[resource, amount] : needs.asKeyValueRange()) {
            m_used[pod->nodeName][resource] += amount;
        }
        for (const QString &port : publishedPortsOf(*pod)) {
            ++m_publishers[port];
        }
        indexAntiAffinity(*pod);
    }
    for (const Object *budget : store.all(u"PodDisruptionBudget"_s)) {
        const bool coversPods = at(budget->json(), "status.expectedPods") != 0;
        const Selector selector = Selector::of(at(budget->json(), "spec.selector"));
        for (const Object *pod : coversPods ? store.podsMatching(budget->ref.space, selector) : Objects()) {
            m_budgets[pod].append(budget);
        }
    }
}

/// It applies in both directions. Each topology domain includes the node of the pod.
void Drain::indexAntiAffinity(const Object &pod)
{
    for (const Json &term :
         listOf(pod.json(), "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution")) {
        if (!term.contains("labelSelector") || term.contains("namespaces")
            || !valueAt(term, "namespaceSelector").empty()) {
            continue;
        }
        const Selector selector = Selector::of(valueAt(term, "labelSelector"));
        const Objects others = term.contains("namespaceSelector")
            ? m_store.all(u"Pod"_s)
            : m_store.podsMatching(pod.ref.space, selector);
        for (const Object *other : others) {
            if (isRunning(*other) && selector.matches(other->labels)) {
                m_avoidedNodes[other].insert(pod.nodeName);
                m_avoidedNodes[&pod].insert(other->nodeName);
            }
        }
    }
}

/// One pod of a namespace stands for all that have the same reason.
void Drain::add(const char *key, const Object &pod, const QStringList &reasons)
{
    for (const QString &reason : reasons) {
        if (!reason.isEmpty()) {
            m_risks.add(key, pod.nodeName, u"%1 (%2)"_s.arg(pod.ref.path(), reason), pod,
                        pod.ref.space + u' ' + reason);
        }
    }
}

/// The eviction API also rejects a pod that has two budgets. The share of a pod whose replacement stays
/// Pending does not return.
void Drain::addEviction(const Object &pod, bool staysPending)
{
    const Objects budgets = m_budgets.value(&pod);
    for (const Object *budget : budgets) {
        const Json &allowed = at(budget->json(), "status.disruptionsAllowed");
        if (budgets.size() > 1 || allowed == 0 || (staysPending && ++m_spent[budget] > integerOr(allowed))) {
            m_risks.add("preflight.budget", pod.nodeName, budget->ref.path(), *budget);
        }
    }
}

QString Drain::oversizedResource(const Resources &needs) const
{
    for (auto need = needs.cbegin(); need != needs.cend(); ++need) {
        const auto hasIt = [&](const Object *node) { return capacityOf(*node, need.key()) >= *need; };
        const auto reportsIt = [&](const Object *node) { return !allocatable(*node, need.key()).is_null(); };
        if (std::ranges::none_of(m_nodes, hasIt) && std::ranges::any_of(m_nodes, reportsIt)) {
            return need.key();
        }
    }
    return {};
}

/// What is short if none of the nodes takes it.
QString Drain::place(const Object &pod, const Objects &nodes)
{
    const Resources needs = needsOf(pod);
    QString lacking;
    for (const Object *node : nodes) {
        Resources &used = m_usedNow[node->ref.name];
        lacking = m_avoidedNodes.value(&pod).contains(node->ref.name) ? u"podAntiAffinity"_s : QString();
        for (const auto &[resource, amount] : needs.asKeyValueRange()) {
            if (amount > 0 && used.value(resource) + amount > capacityOf(*node, resource) + kRounding) {
                lacking = resource;
            }
        }
        if (lacking.isEmpty()) {
            for (const auto &[resource, amount] : needs.asKeyValueRange()) {
                used[resource] += amount;
            }
            break;
        }
    }
    return lacking;
}

/// Whether the replacement has to wait for this node.
bool Drain::addReplacement(const Object &pod, const Object &node)
{
    add("preflight.irreplaceable", pod, replacementObstacles(m_store, pod, m_webhooks));
    add("preflight.left-behind", pod, manualEdits(m_store, pod));
    for (const QString &finalizer : textsAt(valueAt(pod.json(), "metadata"), "finalizers")) {
        add("preflight.unverified", pod, {u"finalizer "_s + finalizer});
    }
    for (const Json &gate : listOf(pod.json(), "spec.readinessGates")) {
        add("preflight.unverified", pod, {u"readinessGate "_s + textAt(gate, "conditionType")});
    }
    if (const QString resource = oversizedResource(requestsOf(pod.json())); !resource.isEmpty()) {
        add("preflight.irreplaceable", pod, {u"no node has enough "_s + resource});
        return false;
    }
    if (isPinned(pod)) {
        return false;
    }
    Objects others = m_nodes;
    others.removeIf(
        [&](const Object *each) { return each == &node || !unmetConstraint(m_store, pod, *each).isEmpty(); });
    if (others.isEmpty()) {
        add("preflight.irreplaceable", pod, {unmetConstraint(m_store, pod, node)});
        return true;
    }
    add("preflight.left-behind", pod, localState(m_store, pod));
    for (const QString &port : publishedPortsOf(pod)) {
        if (m_publishers.value(port) == 1) { // with several replicas, clients probably use a load balancer
            add("preflight.left-behind", pod, {u"hostPort "_s + port.section(u'/', 0, 0)});
        }
    }
    add("preflight.unverified", pod, {nodeFileOf(pod)});
    add("preflight.no-capacity", pod, {place(pod, others)});
    return false;
}

void Drain::addNode(const Object &node)
{
    m_usedNow = m_used;
    m_spent.clear();
    for (const Object *pod : m_store.podsOn(node.ref.name)) {
        if (pod->owner.isNull() && !pod->hasEnded()) {
            m_risks.add("preflight.unmanaged", node.ref.name, pod->ref.path(), *pod);
        }
        if (!isRunning(*pod) || staysOnNode(*pod)) {
            continue;
        }
        const QString &owner = pod->owner.kind;
        if (!owner.isEmpty() && !isReplica(*pod) && owner != u"Job" && owner != u"ReplicationController") {
            add("preflight.unverified", *pod, {u"controller of "_s + owner});
        }
        addEviction(*pod, isReplica(*pod) && addReplacement(*pod, node));
    }
}

void addLastReplicas(const Store &store, Risks &risks)
{
    QMap<QString, Objects> ready; // by controller
    for (const Object *pod : store.all(u"Pod"_s)) {
        if (pod->isReady && pod->owner.kind.endsWith(u"Set") && !staysOnNode(*pod)) {
            ready[pod->owner.text()].append(pod);
        }
    }
    for (const Objects &pods : std::as_const(ready)) {
        const Object &first = *pods.first();
        if (std::ranges::all_of(pods, [&](const Object *each) { return each->nodeName == first.nodeName; })) {
            risks.add("preflight.last-replica", first.nodeName, first.owner.path(), first);
        }
    }
}

void addServices(const Store &store, const QVector<StrictWebhook> &webhooks, Risks &risks)
{
    for (const Object *service : store.all(u"Service"_s)) {
        const Json &spec = valueAt(service->json(), "spec");
        if (textAt(spec, "internalTrafficPolicy") != u"Local" || valueAt(spec, "selector").empty()) {
            continue;
        }
        QMap<QString, const Object *> served; // by node
        for (const Object *pod :
             store.podsMatching(service->ref.space, Selector::ofMap(valueAt(spec, "selector")))) {
            if (isRunning(*pod)) {
                served.insert(pod->nodeName, pod);
            }
        }
        const auto isOpenAndUnserved = [&](const Object *node) {
            return !served.contains(node->ref.name) && lastingTaint(*node, {}).isEmpty();
        };
        for (const QString &node :
             std::ranges::any_of(store.all(u"Node"_s), isOpenAndUnserved) ? served.keys() : QStringList()) {
            risks.add("preflight.local-service", node, service->ref.path(), *service);
        }
    }
    for (const StrictWebhook &each : webhooks) {
        const Object *service = store.find(each.service);
        const bool isExternal = service && !textOf(service->json(), "spec.externalName").isEmpty();
        if (each.backends.isEmpty() && !isExternal
            && (each.guards(u"pods/eviction"_s) || each.guards(u"pods/binding"_s))) {
            risks.add("preflight.dead-webhook", {}, textAt(*each.spec, "name"), *each.configuration);
        }
    }
}

/// With OrderedReady, a pod is created only after all its predecessors are Ready. Null if none is in the way.
const Object *unreadyPredecessor(const Store &store, const Object &set)
{
    QMap<int, const Object *> pods; // by ordinal
    for (const Object *pod : store.all(u"Pod"_s, set.ref.space)) {
        if (pod->owner == set.ref) {
            pods.insert(pod->ref.name.section(u'-', -1).toInt(), pod);
        }
    }
    const auto isReady = [](const Object *pod) { return pod->isReady; };
    const auto unready = std::find_if_not(pods.cbegin(), pods.cend(), isReady);
    return std::any_of(unready, pods.cend(), isReady) ? *unready : nullptr;
}

void addControllers(const Store &store, Risks &risks)
{
    for (const Object *job : store.all(u"Job"_s)) {
        const Json &json = job->json();
        if (integerOr(at(json, "status.active")) > 0 && at(json, "spec.podFailurePolicy").is_null()
            && at(json, "spec.backoffLimit") == integerOr(at(json, "status.failed"))) {
            risks.add("preflight.last-attempt", {}, job->ref.path(), *job);
        }
    }
    for (const Object *set : store.all(u"StatefulSet"_s)) {
        const Json &json = set->json();
        if (textOf(json, "spec.updateStrategy.type") == u"OnDelete"
            && integerOr(at(json, "status.replicas")) > 0
            && integerOr(at(json, "status.updatedReplicas")) == 0) {
            risks.add("preflight.pending-revision", {}, set->ref.path(), *set);
        }
        if (const Object *pod = textOf(json, "spec.podManagementPolicy") == u"OrderedReady"
                ? unreadyPredecessor(store, *set)
                : nullptr) {
            risks.add("preflight.waits-for-pod", {}, pod->ref.path(), *pod);
        }
    }
    for (const Object *pod : store.all(u"Pod"_s)) {
        if (pod->phase == u"Running"
            && std::ranges::any_of(listOf(pod->json(), "spec.volumes"),
                                   [](const Json &each) { return each.contains("gitRepo"); })) {
            risks.add("preflight.git-volume", {}, pod->ref.path(), *pod);
        }
    }
}

} // namespace

void addDrainRisks(const Store &store, Risks &risks)
{
    const QVector<StrictWebhook> webhooks = strictWebhooks(store);
    Drain drain(store, webhooks, risks);
    for (const Object *node : store.all(u"Node"_s)) {
        drain.addNode(*node);
    }
    addLastReplicas(store, risks);
    addServices(store, webhooks, risks);
    addControllers(store, risks);
}

} // namespace gordian::kube
