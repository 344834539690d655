// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/risks.h"

#include "core/json.h"
#include "kube/replacement.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t kMaxListedImages = 50; // the default of the kubelet's nodeStatusMaxImages
constexpr int kRecentMountSeconds = 600;

struct Dependency {
    Ref object;
    QString key = {}; ///< of a ConfigMap
    bool isReadOnce = false; ///< as a variable or through a subPath, so that the pod sees no edit
};

Json::array_t allContainers(const Object &pod)
{
    Json::array_t all = listOf(pod.json(), "spec.containers");
    std::ranges::copy(listOf(pod.json(), "spec.initContainers"), std::back_inserter(all));
    return all;
}

/// Without the optional ones. The keys of a Secret are never read.
QVector<Dependency> referencesOf(const Object &pod)
{
    QVector<Dependency> found;
    const auto add = [&](const char *kind, const Json &source, bool isReadOnce, const Json &item) {
        const QString name = textAt(source, source.contains("secretName") ? "secretName" : "name");
        if (!name.isEmpty() && !isTrueAt(source, "optional")) {
            found.append({{QLatin1String(kind), pod.ref.space, name}, textAt(item, "key"), isReadOnce});
        }
    };
    QSet<QString> withSubPath;
    for (const Json &container : allContainers(pod)) {
        for (const Json &mount : itemsAt(container, "volumeMounts")) {
            withSubPath.insert(textAt(mount, "subPath").isEmpty() ? QString() : textAt(mount, "name"));
        }
        for (const Json &each : itemsAt(container, "envFrom")) {
            add("ConfigMap", valueAt(each, "configMapRef"), true, {});
            add("Secret", valueAt(each, "secretRef"), true, {});
        }
        for (const Json &each : itemsAt(container, "env")) {
            const Json &map = at(each, "valueFrom.configMapKeyRef");
            add("ConfigMap", map, true, map);
            add("Secret", at(each, "valueFrom.secretKeyRef"), true, {});
        }
    }
    for (const Json &volume : listOf(pod.json(), "spec.volumes")) {
        Json::array_t sources = listOf(volume, "projected.sources");
        sources.push_back(volume);
        for (const Json &source : sources) {
            add("ConfigMap", valueAt(source, "configMap"), withSubPath.contains(textAt(volume, "name")), {});
            add("Secret", valueAt(source, "secret"), false, {});
        }
        for (const Json &item : listOf(volume, "configMap.items")) {
            add("ConfigMap", valueAt(volume, "configMap"), false, item);
        }
    }
    found.append(
        Dependency{{u"ServiceAccount"_s, pod.ref.space, textOf(pod.json(), "spec.serviceAccountName")}});
    found.append(Dependency{{u"PriorityClass"_s, {}, textOf(pod.json(), "spec.priorityClassName")}});
    found.append(Dependency{{u"RuntimeClass"_s, {}, textOf(pod.json(), "spec.runtimeClassName")}});
    // Init containers run again, and often wait for a Service.
    for (const Json &container : listOf(pod.json(), "spec.initContainers")) {
        const QString hosts =
            (textsAt(container, "waitsFor") + textsAt(container, "alsoWaitsFor")).join(u' ');
        for (const QString &host : hosts.split(u' ', Qt::SkipEmptyParts)) {
            found.append(Dependency{{u"Service"_s, host.section(u'.', 1, 1), host.section(u'.', 0, 0)}});
        }
    }
    // The secret filter may take a name for a secret, which does not make the object missing.
    found.removeIf([](const Dependency &each) {
        return each.object.isNull() || QString(each.object.name + each.key).contains(u"withheld");
    });
    return found;
}

/// When its data last changed; empty if that is not recorded.
QString editTimeOf(const Object &map)
{
    QString latest;
    for (const Json &entry : listOf(map.json(), "metadata.managedFields")) {
        latest = at(entry, "fieldsV1.f:data").is_null() ? latest : std::max(latest, textAt(entry, "time"));
    }
    return latest;
}

/// kube-proxy reads its kubeconfig only at startup, and CoreDNS keeps its old configuration if the new one is
/// invalid.
bool isAddOnConfiguration(const Ref &object)
{
    return object.kind == u"ConfigMap" && object.space == u"kube-system"
        && (object.name == u"kube-proxy" || object.name == u"coredns");
}

/// Runtimes expand short image names in different ways, so this leaves out the registry and the path.
QString shortTag(const QString &image)
{
    const QString name = image.section(u'/', -1);
    return name.contains(u':') ? name : QString(name + u":latest"_s);
}

class Restarts {
public:
    Restarts(const Store &store, Risks &risks);
    void addPod(const Object &pod, const Object &node);
    void addRuntimePaths();

private:
    void add(const char *key, const Object &pod, const QString &what);
    void addReferences(const Object &pod);
    void addImages(const Object &pod, const Object &node);
    void addVolumes(const Object &pod);

    const Store &m_store;
    Risks &m_risks;
    QHash<QString, QSet<QString>> m_holders; ///< the nodes with an image, by its name and by its short tag
    bool m_listsAllImages = true;
    QMap<QString, const Object *> m_requiredPaths; ///< under /run, which is empty after a boot
    QSet<QString> m_createdPaths;
};

Restarts::Restarts(const Store &store, Risks &risks) : m_store(store), m_risks(risks)
{
    for (const Object *node : store.all(u"Node"_s)) {
        const Json::array_t &images = listOf(node->json(), "status.images");
        m_listsAllImages = m_listsAllImages && images.size() < kMaxListedImages;
        for (const Json &image : images) {
            for (const QString &name : textsAt(image, "names")) {
                m_holders[name].insert(node->ref.name);
                m_holders[shortTag(name)].insert(node->ref.name);
            }
        }
    }
}

void Restarts::add(const char *key, const Object &pod, const QString &what)
{
    m_risks.add(key, pod.nodeName, u"%1 (%2)"_s.arg(what, pod.ref.path()), pod);
}

void Restarts::addReferences(const Object &pod)
{
    QString started;
    for (const Json &status : listOf(pod.json(), "status.containerStatuses")) {
        started = std::max(started, textOf(status, "state.running.startedAt"));
    }
    for (const Dependency &each : referencesOf(pod)) {
        const QString name = each.object.kind.toLower() + u'/' + each.object.name;
        const Object *object = m_store.find(each.object);
        const auto hasKey = [&](const char *field) {
            return valueAt(object->json(), field).contains(each.key.toStdString());
        };
        if (!object) {
            add("preflight.missing-object", pod, name);
        } else if (!each.key.isEmpty() && !hasKey("data") && !hasKey("binaryData")) {
            add("preflight.missing-object", pod, name + u'/' + each.key);
        } else if (each.isReadOnce && !started.isEmpty() && editTimeOf(*object) > started) {
            add("preflight.stale-configmap", pod, name);
        } else if (isAddOnConfiguration(each.object) && !started.isEmpty() && editTimeOf(*object) > started) {
            m_risks.add("preflight.addon-edited", name, each.object.name, *object);
        }
    }
    // The kubelet refreshes the volumes of running pods, so its events show a missing key of a Secret.
    const auto reportsKey = [&](const Json &event) {
        return textAt(event, "message").contains(u"non-existent") && timeOfEvent(event) > started
            && m_store.isWithin(timeOfEvent(event), kRecentMountSeconds);
    };
    if (const Object *event = started.isEmpty() ? nullptr : m_store.lastEvent(pod, reportsKey)) {
        m_risks.add("preflight.failed-mount", pod.nodeName, pod.ref.path(), *event);
    }
}

void Restarts::addImages(const Object &pod, const Object &node)
{
    const std::size_t listed = listOf(node.json(), "status.images").size();
    const bool mayMove = isReplica(pod) && at(pod.json(), "spec.nodeSelector").empty()
        && m_store.all(u"Node"_s).size() > 1 && m_listsAllImages;
    const auto needsCopy = [&](const QString &image) {
        const QSet<QString> holders = m_holders.value(image);
        if (holders.size() == qsizetype(holders.contains(pod.nodeName))) {
            m_risks.add("preflight.local-image", pod.nodeName, pod.ref.path(), pod);
        }
    };
    QSet<QString> imported; // containers whose image has no digest from a registry
    for (const Json &status : listOf(pod.json(), "status.containerStatuses")) {
        if (const QString id = textAt(status, "imageID");
            mayMove && (id.startsWith(u"sha256") || id.contains(u"import-"))) {
            imported.insert(textAt(status, "name"));
            needsCopy(textAt(status, "image"));
        }
    }
    for (const Json &container : pod.phase == u"Running" ? allContainers(pod) : Json::array_t()) {
        const QString image = textAt(container, "image");
        const QString tag = shortTag(image);
        const bool isTag = !image.contains(u'@') && !image.startsWith(u"sha256");
        if (isTag && listed > 0 && listed < kMaxListedImages
            && !m_holders.value(tag).contains(pod.nodeName)) {
            m_risks.add("preflight.absent-tag", pod.nodeName, tag, pod);
        }
        if (textAt(container, "imagePullPolicy") == u"Always") {
            m_risks.add("preflight.pull-always", pod.nodeName, tag, pod);
        }
        if (isTag && imported.contains(textAt(container, "name"))) { // the status may give another tag
            needsCopy(tag);
        }
    }
}

void Restarts::addVolumes(const Object &pod)
{
    static const QRegularExpression temporary(u"^/(tmp|dev/shm)/(?!.*sock)."_s);
    static const QRegularExpression runtime(u"^(?:/var)?(/run/[^/]*)"_s);
    for (const Json &volume : listOf(pod.json(), "spec.volumes")) {
        const QString path = textOf(volume, "hostPath.path");
        const QString type = textOf(volume, "hostPath.type");
        const QString directory = runtime.match(path).captured(1);
        if (volume.contains("emptyDir") && !staysOnNode(pod)) {
            m_risks.add("preflight.drained-pod", textOf(pod.json(), "metadata.uid"), pod.ref.path(), pod);
        }
        if (path.contains(temporary)) {
            add("preflight.temporary-volume", pod, path);
        }
        if (type.endsWith(u"Device")) {
            m_requiredPaths.insert(path, &pod);
        }
        if (!directory.isEmpty() && (type == u"Directory" || type == u"File")) {
            m_requiredPaths.insert(directory, &pod);
        } else {
            m_createdPaths.insert(directory);
        }
    }
}

void Restarts::addPod(const Object &pod, const Object &node)
{
    // The kubelet admits its pods again when it starts.
    for (const Requirement &each : Selector::ofMap(at(pod.json(), "spec.nodeSelector")).requirements) {
        if (!each.matches(node.labels)) {
            add("preflight.missing-object", pod, u"nodeSelector "_s + each.text());
        }
    }
    addReferences(pod);
    addImages(pod, node);
    addVolumes(pod);
}

void Restarts::addRuntimePaths()
{
    for (const auto &[path, pod] : m_requiredPaths.asKeyValueRange()) {
        if (!m_createdPaths.contains(path)) {
            m_risks.add("preflight.required-path", path, pod->ref.path(), *pod);
        }
    }
}

} // namespace

void addRestartRisks(const Store &store, Risks &risks)
{
    Restarts restarts(store, risks);
    for (const Object *node : store.all(u"Node"_s)) {
        for (const Object *pod : store.podsOn(node->ref.name)) {
            if (pod->phase == u"Running" || pod->phase == u"Pending") {
                restarts.addPod(*pod, *node);
            }
        }
    }
    restarts.addRuntimePaths();
}

} // namespace gordian::kube
