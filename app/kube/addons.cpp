// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/relations.h"

#include "core/json.h"
#include "kube/corefile.h"

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1String kSystem("kube-system");
constexpr QLatin1String kAccount("system:serviceaccount:kube-system:");

struct DefaultBinding {
    QString name;
    QString role;
    QString subject;
    QString user = subject; ///< as errors name it
};

/// https://kubernetes.io/docs/reference/access-authn-authz/rbac/#core-component-roles
QVector<DefaultBinding> defaultBindings(const QSet<QString> &roles)
{
    const auto requests = u"system:certificates.k8s.io:certificatesigningrequests:"_s;
    QVector<DefaultBinding> all{
        {u"kubeadm:cluster-admins"_s, u"cluster-admin"_s, u"kubeadm:cluster-admins"_s, u"kubernetes-admin"_s},
        {u"kubeadm:node-proxier"_s, u"system:node-proxier"_s, kAccount + u"kube-proxy"_s},
        {u"system:coredns"_s, u"system:coredns"_s, kAccount + u"coredns"_s},
        {u"system:volume-scheduler"_s, u"system:volume-scheduler"_s, u"system:kube-scheduler"_s},
        {u"kubeadm:node-autoapprove-bootstrap"_s, requests + u"nodeclient"_s,
         u"system:bootstrappers:kubeadm:default-node-token"_s, u"system:bootstrappers"_s},
        {u"kubeadm:node-autoapprove-certificate-rotation"_s, requests + u"selfnodeclient"_s,
         u"system:nodes"_s}};
    for (const QString &role : roles) {
        if (role == u"system:kube-scheduler" || role == u"system:kube-controller-manager") {
            all.append({role, role, role});
        } else if (role.startsWith(u"system:controller:")) {
            all.append({role, role, kAccount + role.section(u':', 2)});
        }
    }
    std::ranges::sort(all, {}, &DefaultBinding::name);
    return all;
}

bool hasEditedRules(const Object &role)
{
    return std::ranges::any_of(listOf(role.json(), "metadata.managedFields"), [](const Json &each) {
        return textAt(each, "manager") != u"kube-apiserver" && textAt(each, "manager") != u"kubeadm"
            && valueAt(each, "fieldsV1").contains("f:rules");
    });
}

/// None is a fault by itself: not every cluster has every component.
void addPermissions(const Store &store, QVector<Relation> &found)
{
    const Object *bindings = store.completeList(u"ClusterRoleBinding"_s);
    const Object *roles = store.completeList(u"ClusterRole"_s);
    QSet<QString> known;
    QSet<std::pair<QString, QString>> bound;
    for (const Object *each : store.all(u"ClusterRoleBinding"_s) + store.all(u"ClusterRole"_s)) {
        const QString role =
            each->ref.kind == u"ClusterRole" ? each->ref.name : textOf(each->json(), "roleRef.name");
        known.insert(role);
        for (const Json &subject : itemsAt(each->json(), "subjects")) {
            bound.insert(
                {role,
                 (textAt(subject, "namespace") == kSystem ? kAccount : QString()) + textAt(subject, "name")});
        }
    }
    for (const DefaultBinding &each : bindings &&roles ? defaultBindings(known) : QVector<DefaultBinding>()) {
        const Ref binding{u"ClusterRoleBinding"_s, {}, each.name};
        const Ref role{u"ClusterRole"_s, {}, each.role};
        if (const Object *own = store.find(binding); !bound.contains({each.role, each.subject})) {
            found.append(
                {"workloads.unbound-user", binding.text(), each.user, own ? own : bindings, "subjects"});
        } else if (const Object *rules = store.find(role); !rules || hasEditedRules(*rules)) {
            found.append({"workloads.altered-role", role.text(), each.user, rules ? rules : roles,
                          "metadata.managedFields"});
        }
    }
}

/// Numbers and names, without the port for metrics.
QStringList portsOf(const Object &workload)
{
    QStringList ports;
    for (const Json &container : listOf(workload.json(), "spec.template.spec.containers")) {
        for (const Json &port : itemsAt(container, "ports")) {
            if (textAt(port, "name") != u"metrics") {
                ports << textOf(port, "containerPort") << textAt(port, "name");
            }
        }
    }
    return ports;
}

LabelSet podLabelsOf(const Object &workload)
{
    return labelsOf(at(workload.json(), "spec.template.metadata.labels"));
}

/// The target of port 53/UDP; empty if the Service has no such port.
QString dnsTargetOf(const Object &service)
{
    for (const Json &port : listOf(service.json(), "spec.ports")) {
        if (valueAt(port, "port") == 53 && textAt(port, "protocol") == u"UDP") {
            return textOf(port, "targetPort");
        }
    }
    return {};
}

void addDnsMistakes(const Object &service, const Object *coredns, const Objects &workloads,
                    QVector<Relation> &found)
{
    const auto add = [&](const QString &mistake, const char *field) {
        found.append({"coredns.service-mistake", {}, mistake, &service, field});
    };
    const QString target = dnsTargetOf(service);
    if (target.isEmpty()) {
        add(u"ports: no 53/UDP"_s, "spec.ports");
    }
    if (!coredns) {
        return;
    }
    const Selector selector = Selector::ofMap(at(service.json(), "spec.selector"));
    for (const Requirement &each : selector.requirements) {
        if (!each.matches(podLabelsOf(*coredns))) {
            add(u"selector "_s + each.text(), "spec.selector");
        }
    }
    if (const auto label = u"service.kubernetes.io/service-proxy-name"_s; service.labels.contains(label)) {
        add(u"label "_s + label, "metadata.labels");
    }
    if (!target.isEmpty() && !portsOf(*coredns).contains(target)) {
        add(u"targetPort "_s + target, "spec.ports");
        return;
    }
    // With a numeric targetPort, every selected pod becomes an endpoint.
    for (const Object *each :
         target.toInt() > 0 && !selector.requirements.isEmpty() ? workloads : Objects()) {
        if (integerOr(at(each->json(), "status.readyReplicas"))
                    + integerOr(at(each->json(), "status.numberReady"))
                > 0
            && selector.matches(podLabelsOf(*each)) && !portsOf(*each).contains(target)) {
            add(u"selector also matches "_s + each->ref.text(), "spec.selector");
        }
    }
}

void addDns(const Store &store, const Objects &workloads, QVector<Relation> &found)
{
    const Object *coredns = store.find({u"Deployment"_s, kSystem, u"coredns"_s});
    const Object *configMap = store.find({u"ConfigMap"_s, kSystem, u"coredns"_s});
    const Object *services = store.completeList(u"Service"_s);
    Objects resolvers = store.all(u"Service"_s);
    resolvers.removeIf([](const Object *each) { return dnsTargetOf(*each).isEmpty(); });
    const Object *resolver = services && resolvers.size() == 1 ? resolvers.first() : nullptr;
    if (const Object *service = store.find({u"Service"_s, kSystem, u"kube-dns"_s})) {
        addDnsMistakes(*service, coredns, resolver ? workloads : Objects(), found);
        if (const QString policy = textOf(service->json(), "spec.internalTrafficPolicy"); !policy.isEmpty()) {
            found.append({"coredns.traffic-policy", {}, policy, service, "spec.internalTrafficPolicy"});
        }
    } else if (coredns && configMap && services && resolvers.isEmpty()) {
        found.append({"coredns.service-mistake", {}, u"the Service does not exist"_s, services});
    }
    // With a cache on each node, the kubelets are given its address instead.
    const bool isCached = std::ranges::any_of(
        store.all(u"DaemonSet"_s), [](const Object *each) { return each->ref.name.contains(u"dns"); });
    if (const QString address = resolver ? textOf(resolver->json(), "spec.clusterIP") : QString();
        address.contains(u'.') && !isCached && store.completeList(u"DaemonSet"_s)) {
        found.append({"coredns.address", {}, address, resolver, "spec.clusterIP"});
    }
    if (coredns && configMap) {
        const QString target = resolver ? dnsTargetOf(*resolver) : QString();
        found += corefileRelations(
            *configMap, target.toInt() > 0 && portsOf(*coredns).contains(target) ? target : QString());
    }
}

} // namespace

QVector<Relation> addOnRelations(const Store &store)
{
    QVector<Relation> found;
    addPermissions(store, found);
    const Objects workloads = store.all(u"Deployment"_s) + store.all(u"DaemonSet"_s);
    for (const Object *each : store.completeList(u"ServiceAccount"_s) ? workloads : Objects()) {
        constexpr auto kField = "spec.template.spec.serviceAccountName";
        const Ref account{u"ServiceAccount"_s, kSystem, textOf(each->json(), kField)};
        if (!account.isNull() && !store.find(account)) {
            found.append({"workloads.missing-account", account.text(), each->ref.path(), each, kField});
        }
    }
    addDns(store, workloads, found);
    return found;
}

} // namespace gordian::kube
