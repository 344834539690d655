// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/services.h"

#include "core/addressrange.h"
#include "core/json.h"
#include "core/text/editdistance.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

using enum ProblemType;

/// The selector that the Service would need for this pod: the same keys, or else all that its author wrote.
LabelSet selectorFor(const Object &pod, const LabelSet &selector)
{
    static const QRegularExpression generated(u"-hash$|-generation$|pod-name$|pod-index$"_s);
    LabelSet sameKeys = pod.labels;
    LabelSet written = pod.labels;
    sameKeys.removeIf([&](LabelSet::iterator each) { return !selector.contains(each.key()); });
    written.removeIf([&](LabelSet::iterator each) { return each.key().contains(generated); });
    return sameKeys.isEmpty() ? written : sameKeys;
}

/// Siblings also differ by a letter: v1 and v2, pg-a and pg-b.
bool isTypo(const QString &one, const QString &other)
{
    constexpr qsizetype kMaxTypos = 2;
    static const QRegularExpression serial(uR"(\d+|\b[a-zA-Z]{1,2}\b)"_s);
    return QString(one).remove(serial) != QString(other).remove(serial)
        && editDistance(one, other) <= kMaxTypos;
}

/// No controller removes a deleted pod from a restored or handwritten slice. An address outside the pod
/// ranges can be a server of any kind.
bool isOfDeletedPod(const Store &store, const QString &address)
{
    const auto hasRange = [&](const Object *node) {
        return std::ranges::any_of(textsAt(valueAt(node->json(), "spec"), "podCIDRs"),
                                   [&](const QString &cidr) {
                                       return isInRange(address, cidr) && !address.endsWith(u".0")
                                           && !address.endsWith(u".1"); // the node's own
                                   });
    };
    return std::ranges::any_of(store.all(u"Node"_s), hasRange)
        && std::ranges::none_of(store.all(u"Pod"_s),
                                [&](const Object *pod) { return pod->address == address; });
}

struct Port {
    QString number;
    QString name;
    QString protocol; ///< empty if the source does not say
    bool isProbed = false;
};

QVector<Port> portsOf(const Json &pod)
{
    QVector<Port> ports;
    for (const char *list : {"spec.containers", "spec.initContainers"}) {
        for (const Json &container : listOf(pod, list)) {
            const QString probed = textOf(container, "readinessProbe.httpGet.port")
                + textOf(container, "readinessProbe.tcpSocket.port");
            for (const Json &each : itemsAt(container, "ports")) {
                Port &port = ports.emplace_back(
                    Port{textOf(each, "containerPort"), textAt(each, "name"), textAt(each, "protocol")});
                port.isProbed = !probed.isEmpty() && (probed == port.number || probed == port.name);
            }
        }
    }
    return ports;
}

/// A number need not be declared, so it takes a probe to show that the pod serves on another port.
bool servesElsewhere(const QVector<Port> &ports)
{
    static const QRegularExpression auxiliary(u"health|metric|admin|manage|probe|status"_s);
    return std::ranges::any_of(
        ports, [](const Port &each) { return each.isProbed && !each.name.contains(auxiliary); });
}

Problem quotePorts(Problem problem, const Object &pod)
{
    for (const Json &container : listOf(pod.json(), "spec.containers")) {
        problem.quote(pod, u"spec.containers[%1].ports"_s.arg(textAt(container, "name")),
                      valueAt(container, "ports"));
    }
    return problem;
}

QString targetOf(const Json &port)
{
    return textOf(port, port.contains("targetPort") ? "targetPort" : "port");
}

/// The Service that a pod in `space` reaches by this name: "web", "web.shop" or "web.shop.svc.DOMAIN".
Ref serviceNamed(const QString &host, const QString &space)
{
    const QStringList labels = host.split(u'.');
    return labels.size() <= 2 || labels.at(2) == u"svc"
        ? Ref{u"Service"_s, labels.value(1, space), labels.first()}
        : Ref();
}

} // namespace

Objects Services::podsOf(const Object &service) const
{
    const Selector selector = Selector::ofMap(at(service.json(), "spec.selector"));
    Objects pods =
        selector.requirements.isEmpty() ? Objects() : m_store.podsMatching(service.ref.space, selector);
    pods.removeIf([](const Object *pod) { return pod->hasEnded(); });
    return pods;
}

bool Services::lacksPods(const Object &service) const
{
    return !jsonMembers(at(service.json(), "spec.selector")).empty()
        && textOf(service.json(), "spec.type") != u"ExternalName" && podsOf(service).isEmpty();
}

/// Its pods may be about to start, or exist only at times: an operator or Jobs decide. Monitoring charts put
/// headless Services beside components that many clusters do not run as pods.
bool Services::mayBeIdle(const Object &service) const
{
    const Selector selector = Selector::ofMap(at(service.json(), "spec.selector"));
    return !m_store.isOlderThan(service.created, kSettleSeconds) || !service.owner.isNull()
        || (isSystemNamespace(service.ref.space) && textOf(service.json(), "spec.clusterIP") == u"None")
        || std::ranges::any_of(m_store.podsMatching(service.ref.space, selector),
                               [](const Object *pod) { return pod->owner.kind == u"Job"; });
}

/// `workloads` would create the pods of the Service. One that wants pods has a problem of its own.
std::optional<Problem> Services::stoppedProblem(const Object &service, const Objects &workloads,
                                                bool isFailing) const
{
    // An autoscaler that is driven by events starts the pods on demand.
    const auto isAutoscaled = [&](const Object *workload) {
        return std::ranges::any_of(
            m_store.all(u"HorizontalPodAutoscaler"_s, service.ref.space), [&](const Object *each) {
                return !each->owner.isNull()
                    && textOf(each->json(), "spec.scaleTargetRef.name") == workload->ref.name;
            });
    };
    const auto isStopped = [](const Object *each) { return at(each->json(), "spec.replicas") == 0; };
    if (!std::ranges::all_of(workloads, isStopped)
        || (!isFailing && (mayBeIdle(service) || std::ranges::any_of(workloads, isAutoscaled)))) {
        return std::nullopt;
    }
    Problem problem{.type = ScaledToZero,
                    .culprit = workloads.first()->ref,
                    .field = u"spec.replicas"_s,
                    .actual = u"0"_s,
                    .replacement = u"1"_s,
                    .related = service.ref,
                    .basis = isFailing ? Basis::Observed : Basis::Inferred};
    return problem.quote(*workloads.first(), "spec.replicas").quote(service, "spec.selector");
}

/// One Ready pod of each workload that no Service selects.
const Objects &Services::unselectedPods(const QString &space)
{
    constexpr qsizetype kMaxCandidates = 200; // each is compared with each Service that has no pods
    if (const auto known = m_unselected.constFind(space); known != m_unselected.cend()) {
        return *known;
    }
    QSet<QString> seen;
    for (const Object *service : m_store.all(u"Service"_s, space)) {
        for (const Object *pod : podsOf(*service)) {
            seen.insert(m_store.workloadOf(*pod).text());
        }
    }
    Objects &pods = m_unselected[space];
    for (const Object *pod : m_store.all(u"Pod"_s, space)) {
        const QString workload = m_store.workloadOf(*pod).text();
        if (pod->isReady && pods.size() < kMaxCandidates && !seen.contains(workload)) {
            seen.insert(workload);
            pods.append(pod);
        }
    }
    return pods;
}

std::optional<Problem> Services::selectorProblem(const Object &service, bool isFailing)
{
    const QString &space = service.ref.space;
    const LabelSet selector = labelsOf(at(service.json(), "spec.selector"));
    Objects workloads = m_store.all(u"Deployment"_s, space) + m_store.all(u"StatefulSet"_s, space)
        + m_store.all(u"DaemonSet"_s, space);
    workloads.removeIf([&](const Object *each) {
        return !Selector::ofMap(at(service.json(), "spec.selector"))
                    .matches(labelsOf(at(each->json(), "spec.template.metadata.labels")));
    });
    if (!workloads.isEmpty()) {
        return stoppedProblem(service, workloads, isFailing);
    }
    const Listing listing = m_store.listing(u"Pod"_s, space);
    if (listing == Listing::Unknown) {
        return std::nullopt;
    }
    Problem problem{.type = SelectorMismatch,
                    .culprit = service.ref,
                    .field = u"spec.selector"_s,
                    .actual = selectorText(selector)};
    problem.quote(service, "spec.selector").restOn(listing);
    for (const Object *pod : unselectedPods(space)) {
        problem.related = m_store.workloadOf(*pod);
        problem.expected = selectorText(selectorFor(*pod, selector));
        // The operator of a database labels its pods by role, and selects none during a failover.
        const bool isNamesake = problem.related.name == service.ref.name
            && QStringList{u"Deployment"_s, u"DaemonSet"_s, u"Pod"_s}.contains(problem.related.kind);
        if (!problem.expected.isEmpty() && (isNamesake || isTypo(problem.actual, problem.expected))) {
            problem.basis = isNamesake ? problem.basis : Basis::Inferred;
            LabelSet unmet = selector;
            unmet.removeIf([&](LabelSet::iterator each) { return pod->labels.value(each.key()) == *each; });
            // A fix changes one label, and never leaves the selector empty.
            if (unmet.size() == 1 && (selector.size() > 1 || pod->labels.contains(unmet.firstKey()))) {
                problem.detail = unmet.firstKey();
                problem.replacement = pod->labels.value(problem.detail);
            }
            return problem.quote(*pod, "metadata.labels");
        }
    }
    problem.type = NoBackends;
    problem.related = {};
    problem.expected.clear();
    problem.basis = isFailing ? problem.basis : Basis::Inferred;
    // A table has no creation time, and its pods have no labels unless they were asked for.
    return isFailing || (!service.created.isEmpty() && !mayBeIdle(service)) ? std::optional(problem)
                                                                            : std::nullopt;
}

std::optional<Problem> Services::manualEndpointsProblem(const Object &service)
{
    const QString &space = service.ref.space;
    Objects slices = m_store.all(u"EndpointSlice"_s, space);
    slices.removeIf([&](const Object *each) {
        return each->labels.value(u"kubernetes.io/service-name"_s) != service.ref.name;
    });
    for (const Object *slice : m_store.listing(u"Pod"_s) == Listing::Complete ? slices : Objects()) {
        for (const Json &endpoint : itemsAt(slice->json(), "endpoints")) {
            const QString address = textsAt(endpoint, "addresses").value(0);
            if (at(endpoint, "conditions.ready") != false
                && m_store.isOlderThan(slice->created, kSettleSeconds) && isOfDeletedPod(m_store, address)) {
                Problem problem{.type = EndpointsStale,
                                .culprit = slice->ref,
                                .field = u"endpoints"_s,
                                .actual = address,
                                .related = service.ref,
                                .basis = Basis::Inferred};
                return problem.quote(*slice, "endpoints");
            }
        }
    }
    const bool lacksEndpoints = slices.isEmpty()
        && m_store.listing(u"EndpointSlice"_s, space) == Listing::Complete
        && at(service.json(), "spec.selector").empty() && textOf(service.json(), "spec.clusterIP") != u"None";
    for (const Object *pod : lacksEndpoints ? unselectedPods(space) : Objects()) {
        if (const Ref workload = m_store.workloadOf(*pod); workload.name == service.ref.name) {
            Problem problem{.type = SelectorMissing,
                            .culprit = service.ref,
                            .field = u"spec.selector"_s,
                            .expected = selectorText(selectorFor(*pod, {})),
                            .related = workload,
                            .basis = Basis::Inferred};
            return problem.quote(service, "spec").quote(*pod, "metadata.labels");
        }
    }
    return std::nullopt;
}

std::optional<Problem> Services::portProblem(const Object &service, const Objects &pods, bool isFailing) const
{
    QVector<Port> declared;
    QSet<QString> owners;
    for (const Object *pod : pods) {
        if (const QString owner = pod->owner.isNull() ? pod->ref.text() : pod->owner.text();
            !owners.contains(owner)) {
            owners.insert(owner);
            declared += portsOf(pod->parsed());
        }
    }
    const Json::array_t &ports = listOf(service.json(), "spec.ports");
    // A chart's Service often has more ports than its pods are set to open.
    const bool fitsAny = std::ranges::any_of(ports, [&](const Json &port) {
        return std::ranges::any_of(declared, [&](const Port &each) {
            return each.number == targetOf(port) || each.name == targetOf(port);
        });
    });
    const bool areAllNamed =
        std::ranges::all_of(ports, [](const Json &port) { return valueAt(port, "targetPort").is_string(); });
    if (fitsAny || ports.empty()
        || !(areAllNamed || servesElsewhere(declared) || (isFailing && !declared.isEmpty()))) {
        return std::nullopt;
    }
    Problem problem{.type = TargetPortMismatch,
                    .culprit = service.ref,
                    .field = u"spec.ports[0].targetPort"_s,
                    .actual = targetOf(ports.front()),
                    .expected = declared.size() == 1 ? declared.first().number : QString(),
                    .related = m_store.workloadOf(*pods.first()),
                    .basis = areAllNamed ? Basis::Observed : Basis::Inferred};
    problem.replacement = problem.expected;
    return quotePorts(problem.quote(service, u"spec.ports[0]"_s, ports.front()), *pods.first());
}

/// Only if the pod declares the target, and the Service has no port with one of the declared protocols for
/// it.
std::optional<Problem> Services::protocolProblem(const Object &service, const Object &pod) const
{
    const Json::array_t &ports = listOf(service.json(), "spec.ports");
    const QVector<Port> all = portsOf(pod.parsed());
    for (std::size_t i = 0; i < ports.size(); ++i) {
        const QString target = targetOf(ports[i]);
        QVector<Port> declared = all;
        declared.removeIf([&](const Port &each) { return each.number != target && each.name != target; });
        const auto isServed = [&](const Port &port) {
            return port.protocol.isEmpty() || std::ranges::any_of(ports, [&](const Json &each) {
                       const QString protocol = textAt(each, "protocol");
                       return (targetOf(each) == port.number || targetOf(each) == port.name)
                           && (protocol.isEmpty() || protocol == port.protocol);
                   });
        };
        if (!declared.isEmpty() && std::ranges::none_of(declared, isServed)) {
            Problem problem{.type = ProtocolMismatch,
                            .culprit = service.ref,
                            .field = u"spec.ports[%1].protocol"_s.arg(i),
                            .actual = textAt(ports[i], "protocol"),
                            .expected = declared.first().protocol,
                            .detail = target,
                            .related = m_store.workloadOf(pod),
                            .basis = Basis::Inferred};
            return quotePorts(problem.quote(service, u"spec.ports[%1]"_s.arg(i), ports[i]), pod);
        }
    }
    return std::nullopt;
}

std::optional<Problem> Services::aliasProblem(const Object &pod) const
{
    if (!pod.text().contains("hostAliases")) { // spares parsing the many healthy pods
        return std::nullopt;
    }
    for (const Json &alias : listOf(pod.json(), "spec.hostAliases")) {
        const QString address = textAt(alias, "ip");
        // A sidecar or a local proxy answers on a loopback address.
        const bool isLocal = address.startsWith(u"127.") || address == u"::1";
        for (const QString &host : isLocal ? QStringList() : textsAt(alias, "hostnames")) {
            const Object *service = m_store.find(serviceNamed(host, pod.ref.space));
            const QString actual = service ? textOf(service->json(), "spec.clusterIP") : QString();
            if (!actual.isEmpty() && actual != u"None" && actual != address
                && actual.contains(u':') == address.contains(u':')) {
                Problem problem = specProblem(AliasHidesService, m_store, pod, u"hostAliases"_s);
                problem.actual = address;
                problem.expected = actual;
                problem.related = service->ref;
                problem.basis = Basis::Inferred;
                return problem.quote(pod, "spec.hostAliases").quote(*service, "spec.clusterIP");
            }
        }
    }
    return std::nullopt;
}

std::optional<Problem> Services::problemOf(const Object &service, bool isFailing)
{
    const Json &spec = valueAt(service.json(), "spec");
    if (!jsonMembers(valueAt(spec, "selector")).empty() && textAt(spec, "type") != u"ExternalName") {
        const Objects pods = podsOf(service);
        if (auto problem = pods.isEmpty() ? selectorProblem(service, isFailing)
                                          : portProblem(service, pods, isFailing)) {
            return problem;
        }
        if (auto problem = pods.isEmpty() ? std::nullopt : protocolProblem(service, *pods.first())) {
            return problem;
        }
    }
    if (auto problem =
            textAt(spec, "type") == u"ExternalName" ? std::nullopt : manualEndpointsProblem(service)) {
        return problem;
    }
    if (textAt(spec, "type") != u"LoadBalancer" || !itemsAt(spec, "externalIPs").empty()
        || !listOf(service.json(), "status.loadBalancer.ingress").empty()
        || !m_store.isOlderThan(service.created, kRetrySeconds)) {
        return std::nullopt;
    }
    Problem problem{.type = NoLoadBalancer,
                    .culprit = service.ref,
                    .field = u"status.loadBalancer"_s,
                    .basis = Basis::Inferred};
    return problem.quoteEvent(lastEvent(m_store, service))
        .quote(service, "spec.type")
        .quote(service, "status.loadBalancer");
}

} // namespace gordian::kube
