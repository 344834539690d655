// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/kinds.h"

#include "core/case.h"
#include "core/json.h"
#include "guard/secretfilter.h"
#include "kube/fields.h"

#include <QHash>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <array>
#include <map>
#include <sstream>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

#define GORDIAN_CONDITIONS "conditions{type status reason message lastTransitionTime}"
#define GORDIAN_PROBE                                                                                        \
    "{httpGet{port} tcpSocket{port} grpc{port} exec{} initialDelaySeconds periodSeconds timeoutSeconds "     \
    "failureThreshold}"
#define GORDIAN_CONTAINER                                                                                    \
    "{name image restartPolicy ports{name containerPort hostPort protocol} resources{requests limits} "      \
    "env{valueFrom{configMapKeyRef secretKeyRef}} envFrom{configMapRef secretRef} "                          \
    "readinessProbe" GORDIAN_PROBE " livenessProbe" GORDIAN_PROBE " startupProbe" GORDIAN_PROBE "}"
#define GORDIAN_STATE                                                                                        \
    "{waiting{reason message} running{startedAt} terminated{reason message exitCode startedAt finishedAt}}"
#define GORDIAN_STATUS "{name ready restartCount state" GORDIAN_STATE " lastState" GORDIAN_STATE "}"
#define GORDIAN_REQUIRED "{requiredDuringSchedulingIgnoredDuringExecution}"
#define GORDIAN_TEMPLATE                                                                                     \
    "spec{replicas paused updateStrategy{rollingUpdate{partition}} template{metadata{labels} "               \
    "spec{nodeName nodeSelector serviceAccountName dnsPolicy hostNetwork containers{name image "             \
    "resources{requests limits} "                                                                            \
    "readinessProbe" GORDIAN_PROBE " livenessProbe" GORDIAN_PROBE "}}}}"
#define GORDIAN_ROLLOUT "observedGeneration replicas readyReplicas updatedReplicas"

constexpr auto kMetadata =
    "metadata{namespace name uid labels creationTimestamp deletionTimestamp finalizers "
    "ownerReferences{kind name controller} "
    "annotations{storageclass.kubernetes.io/is-default-class volume.kubernetes.io/selected-node}} ";

constexpr auto kPodFields =
    "spec{nodeName hostNetwork nodeSelector schedulerName schedulingGates readinessGates restartPolicy "
    "overhead dnsPolicy hostAliases{ip hostnames} "
    "imagePullSecrets tolerations{key operator value effect} topologySpreadConstraints "
    "affinity{nodeAffinity" GORDIAN_REQUIRED " podAffinity" GORDIAN_REQUIRED
    " podAntiAffinity" GORDIAN_REQUIRED "} "
    "volumes{name persistentVolumeClaim{claimName} ephemeral{} configMap{name} secret{secretName} "
    "projected{sources{configMap{name} secret{name}}}} "
    "containers" GORDIAN_CONTAINER " initContainers" GORDIAN_CONTAINER "} "
    "status{phase reason message podIP " GORDIAN_CONDITIONS " containerStatuses" GORDIAN_STATUS
    " initContainerStatuses" GORDIAN_STATUS "}";

constexpr auto kKinds = std::to_array<Kind>({
    {"Node", "v1", "nodes", "no", false,
     "spec{podCIDRs unschedulable taints{key value effect}} status{allocatable addresses "
     "conditions{type status reason message lastTransitionTime lastHeartbeatTime}}"},
    {"Pod", "v1", "pods", "po", true, kPodFields},
    {"Namespace", "v1", "namespaces", "ns", false, "status{phase " GORDIAN_CONDITIONS "}"},
    {"Service", "v1", "services", "svc", true,
     "spec{type clusterIP selector externalIPs internalTrafficPolicy externalTrafficPolicy "
     "ports{name port targetPort protocol}} status{loadBalancer}"},
    {"PersistentVolumeClaim", "v1", "persistentvolumeclaims", "pvc", true,
     "spec{accessModes resources selector storageClassName volumeMode volumeName} status{phase}"},
    {"PersistentVolume", "v1", "persistentvolumes", "pv", false,
     "spec{accessModes capacity claimRef{namespace name} nodeAffinity storageClassName volumeMode} "
     "status{phase}"},
    {"StorageClass", "storage.k8s.io/v1", "storageclasses", "sc", false, "provisioner volumeBindingMode"},
    {"VolumeAttachment", "storage.k8s.io/v1", "volumeattachments", "", false,
     "spec{nodeName source{persistentVolumeName}} status{attached}"},
    {"Deployment", "apps/v1", "deployments", "deploy", true,
     GORDIAN_TEMPLATE " status{" GORDIAN_ROLLOUT " " GORDIAN_CONDITIONS "}"},
    {"StatefulSet", "apps/v1", "statefulsets", "sts", true, GORDIAN_TEMPLATE " status{" GORDIAN_ROLLOUT "}"},
    {"DaemonSet", "apps/v1", "daemonsets", "ds", true,
     GORDIAN_TEMPLATE
     " status{observedGeneration desiredNumberScheduled currentNumberScheduled numberReady}"},
    {"Job", "batch/v1", "jobs", "", true,
     "spec{activeDeadlineSeconds suspend} status{active succeeded failed " GORDIAN_CONDITIONS "}"},
    {"PodDisruptionBudget", "policy/v1", "poddisruptionbudgets", "pdb", true,
     "spec{selector minAvailable maxUnavailable} status{disruptionsAllowed desiredHealthy expectedPods}"},
    {"HorizontalPodAutoscaler", "autoscaling/v2", "horizontalpodautoscalers", "hpa", true,
     "spec{scaleTargetRef} status{" GORDIAN_CONDITIONS "}"},
    {"NetworkPolicy", "networking.k8s.io/v1", "networkpolicies", "netpol", true,
     "spec{podSelector ingress{ports}}"},
    // The slices of the controller only repeat the pods.
    {"EndpointSlice", "discovery.k8s.io/v1", "endpointslices", "", true,
     "endpoints{addresses conditions{ready}}",
     "&labelSelector=endpointslice.kubernetes.io/managed-by!=endpointslice-controller.k8s.io"},
    {"ResourceQuota", "v1", "resourcequotas", "", true, "spec{hard}", "", false},
    {"LimitRange", "v1", "limitranges", "", true, "spec{limits}", "", false},
    // The API server rejects the documented field selector status.replicas.
    {"ReplicaSet", "apps/v1", "replicasets", "", true, GORDIAN_TEMPLATE " status{replicas readyReplicas}", "",
     false},
    // Last, so that they are newer than the status that they explain, and the first to be cut off.
    {"Event", "v1", "events", "ev", true,
     "involvedObject{kind namespace name uid fieldPath} type reason message count lastTimestamp eventTime "
     "series",
     // Most events report progress, and the server can leave those out.
     "&fieldSelector=reason!=Scheduled,reason!=Pulled,reason!=Created,reason!=Started,"
     "reason!=SuccessfulCreate,reason!=SuccessfulDelete,reason!=ScalingReplicaSet,reason!=Completed"},
});

#define GORDIAN_NEEDS                                                                                        \
    "name image imagePullPolicy restartPolicy ports{hostPort protocol} resources{requests} "                 \
    "env{valueFrom{configMapKeyRef secretKeyRef}} envFrom{configMapRef secretRef} "                          \
    "volumeMounts{name readOnly subPath} securityContext{seccompProfile{localhostProfile}}"

// In place of a command and its arguments, the node sends the names of the Services that they wait for.
constexpr auto kRunningPodFields =
    "metadata{managedFields{manager "
    "fieldsV1{f:metadata{f:labels} f:spec{f:containers{} f:tolerations{} f:nodeName}}}} "
    "spec{nodeName hostNetwork nodeSelector schedulerName readinessGates overhead priorityClassName "
    "runtimeClassName serviceAccountName tolerations{key operator value effect} "
    "topologySpreadConstraints{topologyKey whenUnsatisfiable} securityContext{seccompProfile} "
    "affinity{nodeAffinity" GORDIAN_REQUIRED " podAffinity" GORDIAN_REQUIRED
    " podAntiAffinity" GORDIAN_REQUIRED "} "
    "volumes{name emptyDir{} gitRepo{} hostPath persistentVolumeClaim{claimName} "
    "ephemeral{volumeClaimTemplate{spec{storageClassName}}} configMap{name optional items{key}} "
    "secret{secretName optional} projected{sources{configMap{name optional} secret{name optional}}}} "
    "containers{" GORDIAN_NEEDS "} initContainers{waitsFor alsoWaitsFor " GORDIAN_NEEDS "}} "
    "status{phase podIP conditions{type status} containerStatuses{name image imageID state{running}}}";

constexpr auto kWebhookFields =
    "webhooks{name failurePolicy matchConditions{} namespaceSelector objectSelector "
    "clientConfig{service{namespace name}} rules{resources operations}}";

constexpr auto kPreflightKinds = std::to_array<Kind>({
    {"Node", "v1", "nodes", "", false,
     "spec{taints{key value effect}} status{allocatable addresses images{names}}"},
    {"Pod", "v1", "pods", "", true, kRunningPodFields},
    {"Namespace", "v1", "namespaces", "", false, ""},
    {"Service", "v1", "services", "", true,
     "spec{selector externalName externalIPs internalTrafficPolicy externalTrafficPolicy}"},
    {"Endpoints", "v1", "endpoints", "", true,
     "metadata{managedFields{manager}} subsets{addresses{ip targetRef{name}}}"},
    {"PersistentVolumeClaim", "v1", "persistentvolumeclaims", "", true, "spec{volumeName} status{phase}"},
    {"PersistentVolume", "v1", "persistentvolumes", "", false,
     "spec{accessModes claimRef{} hostPath{} nodeAffinity storageClassName}"},
    {"StorageClass", "storage.k8s.io/v1", "storageclasses", "", false, ""},
    {"PriorityClass", "scheduling.k8s.io/v1", "priorityclasses", "", false, ""},
    {"RuntimeClass", "node.k8s.io/v1", "runtimeclasses", "", false, ""},
    {"StatefulSet", "apps/v1", "statefulsets", "", true,
     "spec{podManagementPolicy updateStrategy{type}} status{replicas updatedReplicas}"},
    {"Job", "batch/v1", "jobs", "", true, "spec{backoffLimit podFailurePolicy{}} status{active failed}"},
    {"PodDisruptionBudget", "policy/v1", "poddisruptionbudgets", "", true,
     "spec{selector} status{disruptionsAllowed expectedPods}"},
    {"ResourceQuota", "v1", "resourcequotas", "", true, "spec{scopes scopeSelector{}} status{hard used}"},
    {"ValidatingWebhookConfiguration", "admissionregistration.k8s.io/v1", "validatingwebhookconfigurations",
     "", false, kWebhookFields},
    {"MutatingWebhookConfiguration", "admissionregistration.k8s.io/v1", "mutatingwebhookconfigurations", "",
     false, kWebhookFields},
    {"ServiceAccount", "v1", "serviceaccounts", "", true, ""},
    {"ConfigMap", "v1", "configmaps", "", true,
     "metadata{managedFields{time fieldsV1{f:data{}}}} data{*{}} binaryData{*{}}"},
    {"Secret", "", "secrets", "", true, ""},
    {"Event", "v1", "events", "", true, "involvedObject{kind namespace name uid} message lastTimestamp",
     "&fieldSelector=reason=FailedMount"},
});

#define GORDIAN_KUBE_SYSTEM "&fieldSelector=metadata.namespace=kube-system"

constexpr auto kAddOnFields =
    "spec{template{metadata{labels} spec{serviceAccountName containers{ports{name containerPort}}}}} "
    "status{readyReplicas numberReady}";

constexpr auto kAddOnKinds = std::to_array<Kind>({
    {"ClusterRoleBinding", "rbac.authorization.k8s.io/v1", "clusterrolebindings", "", false,
     "roleRef{name} subjects{namespace name}"},
    {"ClusterRole", "rbac.authorization.k8s.io/v1", "clusterroles", "", false,
     "metadata{managedFields{manager fieldsV1{f:rules{}}}}"},
    {"ServiceAccount", "v1", "serviceaccounts", "", true, "", GORDIAN_KUBE_SYSTEM},
    {"Service", "v1", "services", "", true,
     "spec{clusterIP selector internalTrafficPolicy ports{port protocol targetPort}}", GORDIAN_KUBE_SYSTEM},
    {"Deployment", "apps/v1", "deployments", "", true, kAddOnFields, GORDIAN_KUBE_SYSTEM},
    {"DaemonSet", "apps/v1", "daemonsets", "", true, kAddOnFields, GORDIAN_KUBE_SYSTEM},
    {"ValidatingWebhookConfiguration", "admissionregistration.k8s.io/v1", "validatingwebhookconfigurations",
     "", false, kWebhookFields, "", false},
    {"MutatingWebhookConfiguration", "admissionregistration.k8s.io/v1", "mutatingwebhookconfigurations", "",
     false, kWebhookFields, "", false},
    // The node leaves out the arguments of the plugins that can take credentials.
    {"ConfigMap", "v1", "configmaps", "", true, "data{Corefile}",
     GORDIAN_KUBE_SYSTEM ",metadata.name=coredns"},
});

constexpr auto kCalicoGroup = "crd.projectcalico.org/v1";
constexpr auto kTyphaOnly = "&fieldSelector=metadata.name=calico-typha";

constexpr auto kCalicoKinds = std::to_array<Kind>({
    {"Node", "v1", "nodes", "", false,
     "metadata{annotations{projectcalico.org/IPv4Address}} status{addresses}"},
    {"IPPool", kCalicoGroup, "ippools", "", false,
     "spec{cidr vxlanMode ipipMode natOutgoing disabled assignmentMode allowedUses nodeSelector}"},
    {"IPAMBlock", kCalicoGroup, "ipamblocks", "", false,
     "spec{cidr unallocated attributes{secondary{pod{}}}}"},
    {"IPReservation", kCalicoGroup, "ipreservations", "", false, "spec{reservedCIDRs}"},
    {"BGPPeer", kCalicoGroup, "bgppeers", "", false, "spec{nodeSelector peerSelector}"},
    {"BGPConfiguration", kCalicoGroup, "bgpconfigurations", "", false, "spec{nodeToNodeMeshEnabled}"},
    {"FelixConfiguration", kCalicoGroup, "felixconfigurations", "", false, "spec{vxlanEnabled ipipEnabled}"},
    {"ClusterInformation", kCalicoGroup, "clusterinformations", "", false, "spec{datastoreReady}"},
    {"Installation", "operator.tigera.io/v1", "installations", "", false, ""},
    {"TigeraStatus", "operator.tigera.io/v1", "tigerastatuses", "", false, "status{" GORDIAN_CONDITIONS "}"},
    {"DaemonSet", "apps/v1", "daemonsets", "", true, "status{numberReady desiredNumberScheduled}",
     "&fieldSelector=metadata.name=calico-node"},
    {"Deployment", "apps/v1", "deployments", "", true,
     "spec{replicas template{metadata{labels}}} status{readyReplicas}", kTyphaOnly},
    {"Service", "v1", "services", "", true, "spec{selector ports{name}}", kTyphaOnly},
    {"ConfigMap", "v1", "configmaps", "", true, "data{typha_service_name}",
     "&fieldSelector=metadata.name=calico-config"},
    {"Pod", "v1", "pods", "", true, "spec{nodeName}", "&labelSelector=k8s-app=calico-node"},
    // Last, since its age counts.
    {"Lease", "coordination.k8s.io/v1", "leases", "", true, "spec{renewTime}",
     GORDIAN_KUBE_SYSTEM ",metadata.name=kube-controller-manager"},
});

// In the order of Purpose.
constexpr auto kCollections = std::to_array<Collection>({
    {Purpose::Diagnosis, kObjectsProbe, "api-lists", kKinds},
    {Purpose::Preflight, QLatin1String("preflight.api-objects"), "preflight-lists", kPreflightKinds},
    {Purpose::AddOns, QLatin1String("workloads.add-ons"), "add-on-lists", kAddOnKinds},
    {Purpose::Calico, QLatin1String("calico.resources"), "calico-lists", kCalicoKinds},
});

struct Field {
    std::string name;
    bool isWhole = true;
    std::vector<Field> below;
};

/// Up to the closing brace, or the end. A field may be named twice.
void readFields(std::istream &words, std::vector<Field> &fields)
{
    Field *last = nullptr;
    for (std::string word; words >> word && word != "}";) {
        if (word == "{") {
            last->isWhole = false;
            readFields(words, last->below);
        } else {
            const auto known = std::ranges::find(fields, word, &Field::name);
            last = known == fields.end() ? &fields.emplace_back(Field{word, true, {}}) : &*known;
        }
    }
}

/// With spaces around the braces.
QByteArray fieldWords(const Kind &kind)
{
    return QByteArray(kMetadata).append(kind.fields).replace('{', " { ").replace('}', " } ").simplified();
}

const std::vector<Field> &fieldsOf(const Kind &kind)
{
    static const auto all = [] {
        std::map<const Kind *, std::vector<Field>> trees;
        for (const Collection &collection : kCollections) {
            for (const Kind &each : collection.kinds) {
                std::istringstream words(fieldWords(each).toStdString());
                readFields(words, trees[&each]);
            }
        }
        return trees;
    }();
    return all.at(&kind);
}

Json allowed(const Json &value, const std::vector<Field> &fields)
{
    if (value.is_array()) {
        return jsonArray(jsonItems(value), [&](const Json &item) { return allowed(item, fields); });
    }
    Json kept = Json::object();
    for (const Field &field : fields) {
        if (field.name == "*") {
            for (const auto &[key, member] : jsonMembers(value)) {
                kept[key] = allowed(member, field.below);
            }
        } else if (const Json &member = valueAt(value, field.name); !member.is_null()) {
            kept[field.name] = field.isWhole ? member : allowed(member, field.below);
        }
    }
    return kept;
}

/// Events of the type Normal also report a probe that restarts a container, a claim that waits, and progress.
bool isRoutineEvent(const Json &event)
{
    static const QStringList telling{u"Killing"_s, u"ExternalProvisioning"_s, u"FailedBinding"_s,
                                     u"Pulling"_s};
    return textAt(event, "type") == u"Normal" && !telling.contains(textAt(event, "reason"));
}

/// They outnumber the pods of many clusters.
bool isRevisionWithoutPods(const Json &object, const Kind &kind)
{
    return QByteArrayView(kind.name) == QByteArrayView("ReplicaSet") && at(object, "status.replicas") == 0;
}

/// The secret filter withholds the rest of a line, or the next lines, if it cannot tell where a value ends.
bool survivesRedaction(const QByteArray &line)
{
    const QByteArray next = "{\"kind\":\"Pod\"}\n";
    const QByteArray shown = withoutSecrets(QByteArray(line + next));
    return shown.endsWith('\n' + next) && parseJson(shown.chopped(next.size()));
}

void withholdMessages(Json &value)
{
    for (auto each = value.begin(); value.is_structured() && each != value.end(); ++each) {
        if (value.is_object() && each.key() == "message"
            && !survivesRedaction(compactJson({{"message", *each}, {"reason", ""}}) + '\n')) {
            *each = "withheld";
        }
        withholdMessages(*each);
    }
}

/// The rules trust the objects of add-ons, so those that a tenant can write are left out. So are the names of
/// people, and the roles that were made for them.
Json ofSystem(Json object)
{
    const auto isSystem = [](const Json &named) {
        const QString name = textAt(named, "name");
        return isSystemNamespace(textAt(named, "namespace")) || name.startsWith(u"system:")
            || name.startsWith(u"kubeadm:") || name == u"cluster-admin";
    };
    const QString kind = textAt(object, "kind");
    if (kind == u"ClusterRoleBinding") {
        Json::array_t subjects = itemsAt(object, "subjects");
        std::erase_if(subjects, std::not_fn(isSystem));
        object["subjects"] = subjects;
        return subjects.empty() ? Json() : object;
    }
    const QString space = textOf(object, "metadata.namespace");
    const bool isKept = kind == u"ClusterRole" ? isSystem(valueAt(object, "metadata"))
                                               : space.isEmpty() || isSystemNamespace(space);
    return isKept ? object : Json();
}

/// The numbered parts in the output of a node, which could use them to describe objects of any size.
class ObjectParts {
public:
    /// `value` is null if the line cannot be used. Each page numbers its parts from 1, so that too must
    /// replace its predecessor.
    void add(const QByteArray &line, const Json &value, qsizetype size)
    {
        m_parts.insert(line.mid(kPrefix.size()).split(',').first().toInt(), {value, size});
    }
    void clear() { m_parts.clear(); }
    qsizetype restoredBytes() const { return m_restoredBytes; }

    /// Replaces each {"part": N}. False if one is lost, other than a message.
    bool restore(Json &value)
    {
        constexpr qsizetype kMaxBytes = 128 * 1024 * 1024;
        bool isWhole = true;
        for (auto each = value.begin(); value.is_structured() && each != value.end(); ++each) {
            if (!value.is_object() || !valueAt(*each, "part").is_number()) {
                isWhole = restore(*each) && isWhole;
                continue;
            }
            const auto &[part, size] = m_parts[integerAt(*each, "part")];
            const bool isKnown = part.contains(each.key()) && m_restoredBytes + size < kMaxBytes;
            m_restoredBytes += isKnown ? size : 0;
            *each = isKnown ? part[each.key()] : Json("withheld");
            isWhole = isWhole && (isKnown || each.key() == "message");
        }
        return isWhole;
    }

    static constexpr QByteArrayView kPrefix = R"({"part":)";

private:
    QHash<int, std::pair<Json, qsizetype>> m_parts;
    qsizetype m_restoredBytes = 0;
};

} // namespace

QString Kind::listPath(const QString &space) const
{
    constexpr int kPageSize = 500; // as in kubectl
    const QString version = QString::fromLatin1(groupVersion);
    return (version.contains(u'/') ? u"/apis/"_s : u"/api/"_s) + version
        + (space.isEmpty() ? QString() : QString(u"/namespaces/"_s + space)) + u'/' + QLatin1String(resource)
        + u"?limit="_s + QString::number(kPageSize) + QLatin1String(query);
}

std::span<const Collection> collections()
{
    return kCollections;
}

std::optional<Purpose> purposeOf(const QString &probe)
{
    const auto found =
        std::ranges::find_if(kCollections, [&](const Collection &each) { return each.probe == probe; });
    return found == kCollections.cend() ? std::nullopt : std::optional(found->purpose);
}

std::span<const Kind> kinds(Purpose purpose)
{
    return kCollections.at(std::size_t(purpose)).kinds;
}

const Kind *keptKindNamed(const QString &name, Purpose purpose)
{
    const auto isIt = [&](const char *each) {
        return name.compare(QLatin1String(each), Qt::CaseInsensitive) == 0;
    };
    const std::span all = kinds(purpose);
    const auto found = std::ranges::find_if(all, [&](const Kind &each) {
        return isIt(each.name) || isIt(each.resource) || isIt(each.shortName);
    });
    return name.isEmpty() || found == all.end() ? nullptr : &*found;
}

const Kind *kindNamed(const QString &name, Purpose purpose)
{
    const Kind *kind = keptKindNamed(name, purpose);
    return kind && kind->isAnalyzed ? kind : nullptr;
}

bool isObjectName(const QString &name)
{
    constexpr qsizetype kMaxLength = 300; // 253, and the suffix of an event
    const auto isAlphanumeric = [](QChar each) { return each.unicode() < 0x80 && each.isLetterOrNumber(); };
    return !name.isEmpty() && name.size() <= kMaxLength && isAlphanumeric(name.front())
        && std::ranges::all_of(
            name, [&](QChar each) { return isAlphanumeric(each) || QStringView(u"-._:").contains(each); });
}

bool hasValidNames(const Json &object)
{
    const Json &metadata = valueAt(object, "metadata");
    const QString space = textAt(metadata, "namespace");
    return isObjectName(textAt(metadata, "name")) && (space.isEmpty() || isObjectName(space));
}

QByteArray storedLine(const Json &object, const Kind &kind)
{
    if (!isInGroup(object, kind) || !hasValidNames(object) || isRoutineEvent(object)
        || isRevisionWithoutPods(object, kind)) {
        return {};
    }
    Json kept = allowed(object, fieldsOf(kind));
    const auto line = [&] {
        return QByteArray(R"({"kind":")" + QByteArray(kind.name) + "\"," + compactJson(kept).mid(1) + '\n');
    };
    QByteArray result = line();
    if (result.contains(R"("message":)") && !survivesRedaction(result)) {
        withholdMessages(kept);
        result = line();
    }
    return result;
}

QByteArray listLine(const Kind &kind, const QString &space, bool isComplete, const ListError &error)
{
    Json ending{{"namespace", space}, {"complete", isComplete}};
    if (!error.message.isEmpty() || error.isUnexpectedReply) {
        ending["error"] = {{"message", error.message}, {"unexpectedReply", error.isUnexpectedReply}};
        withholdMessages(ending);
    }
    return R"({"kind":")" + QByteArray(kind.name) + "List\"," + compactJson(ending).mid(1) + '\n';
}

QString errorIn(const QString &messages)
{
    constexpr qsizetype kMaxReadLength = 64 * 1024;
    constexpr qsizetype kMaxLength = 240;
    // Warnings and log lines come first. An error that quotes a page continues on the next lines.
    static const QRegularExpression start(u"^(?:error: |Error from server|Unable to connect|\\s*+<)"_s,
                                          QRegularExpression::MultilineOption);
    static const QRegularExpression markup(uR"(<(style|script)\b.*?(?:</\1>|$)|<[^<>]*+>|\\[rn])"_s,
                                           QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression frame(uR"(^error: |[.?]$)"_s);
    const QString all = withoutSecrets(messages.left(kMaxReadLength)).trimmed();
    const qsizetype first = all.indexOf(start);
    QString error = first < 0 ? all.section(u'\n', -1) : all.mid(first);
    error = error.replace(markup, u" "_s).simplified().remove(frame);
    return error.size() > kMaxLength ? QString(error.left(kMaxLength) + u'…') : error;
}

QByteArray uncheckedLine(const QString &kind, int count)
{
    return R"({"kind":")" + QByteArray(kUncheckedKind.latin1()) + "\","
        + compactJson({{"of", kind}, {"count", count}}).mid(1) + '\n';
}

bool isInGroup(const Json &object, const Kind &kind)
{
    const QString version = textAt(object, "apiVersion");
    return version.isEmpty()
        || version.section(u'/', -2, -2) == QString::fromLatin1(kind.groupVersion).section(u'/', -2, -2);
}

StoredList storedList(const QByteArray &lines, const QString &kind, qsizetype limit)
{
    const QByteArray prefix = R"({"kind":")" + kind.toLatin1();
    StoredList list;
    int number = 1;
    for (qsizetype at = 0, end = 0; (end = lines.indexOf('\n', at)) >= 0; at = end + 1, ++number) {
        const QByteArrayView line = QByteArrayView(lines).sliced(at, end - at);
        const QByteArrayView rest = line.startsWith(prefix) ? line.sliced(prefix.size()) : QByteArrayView();
        if (rest.startsWith('"') && list.lines.size() < limit) {
            list.lines.append({number, line.toByteArray()});
        } else if (rest.startsWith('"')) {
            list.isCut = true;
        } else if (rest.startsWith("List\"")) {
            const Json ending = parseJson(line.toByteArray()).value_or(Json());
            list.isComplete = isTrueAt(ending, "complete") && textAt(ending, "namespace").isEmpty();
        }
    }
    list.isComplete = list.isComplete && !list.isCut;
    return list;
}

QString listCommands(Purpose purpose)
{
    QString commands;
    for (const Kind &kind : kinds(purpose)) {
        const QLatin1String name(kind.name);
        commands += *kind.groupVersion
            ? u"list %1 '%2' '%3'\n"_s.arg(name, kind.listPath({}), QLatin1String(fieldWords(kind)))
            : u"names %1 %2\n"_s.arg(name, QLatin1String(kind.resource));
    }
    return commands;
}

QByteArray linesFromNode(const QByteArray &output, Purpose purpose)
{
    constexpr QByteArrayView kFailed = "list failed:";
    QByteArray lines;
    ObjectParts parts;
    QSet<const Kind *> finished;
    QHash<const Kind *, ListError> errors;
    ListError error; // of the current list
    bool hasLoss = false; // in the current list
    for (const QByteArray &line : output.split('\n')) {
        Json value = parseJson(line).value_or(Json());
        const QString name = textAt(value, "kind");
        const qsizetype restored = parts.restoredBytes();
        const bool isWhole = parts.restore(value);
        if (line.startsWith(ObjectParts::kPrefix)) {
            parts.add(line, isWhole ? value : Json(), line.size() + parts.restoredBytes() - restored);
        } else if (const Kind *kind = keptKindNamed(name, purpose); kind && isWhole) {
            lines += storedLine(purpose < Purpose::AddOns ? value : ofSystem(value), *kind);
        } else if (name.endsWith(u"List")) {
            const bool isComplete = !std::exchange(hasLoss, false) && isTrueAt(value, "complete");
            finished.insert(isComplete ? keptKindNamed(name.chopped(4), purpose) : nullptr);
            errors.insert(keptKindNamed(name.chopped(4), purpose), std::exchange(error, {}));
        } else if (line.startsWith(kFailed)) {
            const QString said = errorIn(QString::fromUtf8(line.sliced(kFailed.size())));
            error = {said, said.isEmpty()};
        } else if (!line.isEmpty()) {
            parts.clear();
            hasLoss = true;
        }
    }
    for (const Kind &kind : kinds(purpose)) {
        lines += listLine(kind, {}, finished.contains(&kind), errors.value(&kind));
    }
    return lines;
}

} // namespace gordian::kube
