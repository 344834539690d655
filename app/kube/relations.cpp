// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/relations.h"

#include "core/json.h"
#include "kube/risks.h"
#include "kube/services.h"

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

/// A policy sees a packet after the Service has replaced its port. Null unless all the policies of `pod`
/// leave out the target, and one has the Service's own port.
const Object *policyWithServicePort(const Store &store, const Object &pod, const Json &port)
{
    const Object *mistaken = nullptr;
    for (const Object *policy : store.all(u"NetworkPolicy"_s, pod.ref.space)) {
        const bool applies = Selector::of(at(policy->json(), "spec.podSelector")).matches(pod.labels);
        for (const Json &rule : applies ? listOf(policy->json(), "spec.ingress") : Json::array_t()) {
            const Json::array_t &allowed = itemsAt(rule, "ports");
            // A name or a range may allow anything.
            const auto mayAllowTarget = [&](const Json &each) {
                return !valueAt(each, "port").is_number() || each.contains("endPort")
                    || valueAt(each, "port") == valueAt(port, "targetPort");
            };
            if (allowed.empty() || std::ranges::any_of(allowed, mayAllowTarget)) {
                return nullptr;
            }
            const auto numberOf = [](const Json &each) { return integerAt(each, "port"); };
            mistaken = std::ranges::contains(allowed, numberOf(port), numberOf) ? policy : mistaken;
        }
    }
    return mistaken;
}

/// The subject is the host name of the Service, as errors have it.
void addStoppedBackends(const Store &store, const Object &service, QVector<Relation> &found)
{
    const Selector selector = Selector::ofMap(at(service.json(), "spec.selector"));
    const QString &space = service.ref.space;
    for (const Object *each : store.all(u"Deployment"_s, space) + store.all(u"StatefulSet"_s, space)) {
        if (!selector.requirements.isEmpty() && at(each->json(), "spec.replicas") == 0
            && selector.matches(labelsOf(at(each->json(), "spec.template.metadata.labels")))) {
            const QString host = service.ref.name + u'.' + space;
            found.append({"workloads.stopped-service", host, host, each, "spec.replicas"});
            found.append({"workloads.stopped-namespace", host, space, each, "spec.replicas"});
            found.append({"workloads.stopped-kind", host, each->ref.kind.toLower(), each, "spec.replicas"});
            found.append({"workloads.stopped-name", host, each->ref.name, each, "spec.replicas"});
        }
    }
}

void addService(const Store &store, const Object &service, QVector<Relation> &found)
{
    const Json &spec = valueAt(service.json(), "spec");
    const Objects pods = textAt(spec, "clusterIP") == u"None" ? Objects() : Services(store).podsOf(service);
    const auto ready = std::ranges::find_if(pods, &Object::isReady);
    if (ready == pods.end() && !std::ranges::all_of(pods, &Object::isTerminating)) {
        found.append({"workloads.service-without-endpoints", {}, service.ref.path(), &service});
    }
    if (pods.isEmpty() && textAt(spec, "clusterIP") != u"None") {
        addStoppedBackends(store, service, found);
    }
    for (const Json &port : itemsAt(spec, "ports")) {
        const bool isMapped = ready != pods.end() && valueAt(port, "targetPort").is_number();
        if (const Object *policy = isMapped ? policyWithServicePort(store, **ready, port) : nullptr) {
            found.append({"connectivity.policy-port",
                          u"%1 service=%2 port=%3 targetPort=%4"_s.arg(policy->ref.path(), service.ref.name,
                                                                       textOf(port, "port"),
                                                                       textOf(port, "targetPort")),
                          policy->ref.path(), policy});
        }
        const bool isDns = valueAt(port, "port") == 53 && textAt(port, "protocol") == u"UDP";
        for (const QString &address : isDns ? textsAt(spec, "externalIPs") : QStringList()) {
            found.append({"connectivity.captured-resolver", service.ref.path(), address, &service});
        }
    }
    // kube-proxy leaves a labeled Service to the proxy that the label names.
    const QString proxy = service.labels.value(u"service.kubernetes.io/service-proxy-name"_s);
    const auto isProxy = [&](const Object *pod) { return pod->isReady && pod->ref.name.contains(proxy); };
    if (!proxy.isEmpty() && !pods.isEmpty() && store.listing(u"Pod"_s) == Listing::Complete
        && std::ranges::none_of(store.all(u"Pod"_s), isProxy)) {
        found.append(
            {"workloads.service-without-proxy", {}, service.ref.path(), &service, "metadata.labels"});
    }
}

QVector<Relation> workloadRelations(const Store &store, const QString &space)
{
    QVector<Relation> found;
    for (const Object *node : store.all(u"Node"_s)) {
        for (const char *status : {"True", "False", "Unknown"}) {
            if (!conditionOf(node->json(), "Ready", status).is_null()) {
                found.append(
                    {"node.ready", node->ref.name, QLatin1String(status), node, "status.conditions"});
            }
        }
    }
    QHash<QString, const Object *> holders;
    for (const Object *pod : store.all(u"Pod"_s)) {
        const bool isCurrent = pod->isReady && !pod->isTerminating && !pod->address.isEmpty();
        if (const Object *other = isCurrent ? std::exchange(holders[pod->address], pod) : nullptr) {
            found.append({"connectivity.duplicate-ip",
                          u"%1 (%2, %3)"_s.arg(pod->address, other->ref.path(), pod->ref.path()),
                          pod->nodeName, pod, "status.podIP"});
        }
    }
    for (const Object *service : store.all(u"Service"_s, space)) {
        // The checks of cluster DNS and of the API server know more about theirs.
        if (service->ref.space != u"kube-system" || service->ref.name != u"kube-dns") {
            addService(store, *service, found);
        }
    }
    return found;
}

} // namespace

QString Relation::quote() const
{
    if (!excerpt.isEmpty()) {
        return QString::fromUtf8(compactJson(excerpt).mid(1).chopped(1));
    }
    const QVector<Citation> quotes = Problem().quote(*object, field).quotes;
    return quotes.isEmpty() ? QString::fromUtf8(object->text()) : quotes.first().text;
}

QVector<Relation> relationsIn(const Store &store, Purpose purpose, const QString &space)
{
    return purpose == Purpose::Diagnosis ? workloadRelations(store, space)
        : purpose == Purpose::Preflight  ? risksIn(store)
        : purpose == Purpose::AddOns     ? addOnRelations(store)
                                         : calicoRelations(store);
}

} // namespace gordian::kube
