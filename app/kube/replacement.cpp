// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/replacement.h"

#include "core/json.h"
#include "core/lists.h"
#include "kube/volumes.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

Ref claimIn(const Object &pod, const Json &volume)
{
    return {u"PersistentVolumeClaim"_s, pod.ref.space, textOf(volume, "persistentVolumeClaim.claimName")};
}

bool selects(const Object &service, const Object &pod)
{
    const Json &selector = at(service.json(), "spec.selector");
    return !selector.empty() && Selector::ofMap(selector).matches(pod.labels);
}

Json::array_t addressesIn(const Object *endpoints)
{
    Json::array_t all;
    for (const Json &subset : endpoints ? itemsAt(endpoints->json(), "subsets") : Json::array_t()) {
        std::ranges::copy(itemsAt(subset, "addresses"), std::back_inserter(all));
    }
    return all;
}

/// The hostPath volumes that its containers mount, and whether each is mounted read-only.
QVector<std::pair<QString, bool>> hostMountsOf(const Object &pod)
{
    QVector<std::pair<QString, bool>> found;
    for (const Json &volume : listOf(pod.json(), "spec.volumes")) {
        const QString path = textOf(volume, "hostPath.path");
        for (const Json &container : listOf(pod.json(), "spec.containers")) {
            for (const Json &mount : itemsAt(container, "volumeMounts")) {
                if (!path.isEmpty() && valueAt(mount, "name") == valueAt(volume, "name")) {
                    found.append({path, isTrueAt(mount, "readOnly")});
                }
            }
        }
    }
    return found;
}

QStringList volumeObstacles(const Store &store, const Object &pod)
{
    QStringList found;
    for (const Json &volume : listOf(pod.json(), "spec.volumes")) {
        if (const Object *claim = store.find(claimIn(pod, volume));
            claim && (claim->isTerminating || claim->phase == u"Lost")) {
            found << u"persistentvolumeclaim/%1 %2"_s.arg(
                claim->ref.name, claim->isTerminating ? u"Terminating"_s : claim->phase);
        }
        const QString wanted = textOf(volume, "ephemeral.volumeClaimTemplate.spec.storageClassName");
        const auto isFree = [&](const Object *each) {
            return at(each->json(), "spec.claimRef").is_null()
                && textOf(each->json(), "spec.storageClassName") == wanted;
        };
        if (!wanted.isEmpty() && !store.find({u"StorageClass"_s, {}, wanted})
            && std::ranges::none_of(store.all(u"PersistentVolume"_s), isFree)) {
            found << u"ephemeral volume, storageclass/%1 not found"_s.arg(wanted);
        }
    }
    return found;
}

QString exceededQuota(const Store &store, const QString &space)
{
    static const QRegularExpression ofPods(u"(pods|cpu|memory|ephemeral-storage)$"_s);
    for (const Object *quota : store.all(u"ResourceQuota"_s, space)) {
        const bool isScoped =
            !at(quota->json(), "spec.scopes").is_null() || !at(quota->json(), "spec.scopeSelector").is_null();
        for (const auto &[key, hard] : jsonMembers(at(quota->json(), "status.hard"))) {
            const QString resource = QString::fromStdString(key);
            const Json &used = valueAt(at(quota->json(), "status.used"), key);
            if (!isScoped && resource.contains(ofPods) && quantityOf(used) > quantityOf(hard)) {
                return u"resourcequota/%1 %2 %3 > %4"_s.arg(quota->ref.name, resource, jsonText(used),
                                                            jsonText(hard));
            }
        }
    }
    return {};
}

/// A configuration file of kube-scheduler can define further names, and is one more volume of its pod.
bool lacksScheduler(const Store &store, const QString &name)
{
    bool hasPlainScheduler = false;
    for (const Object *pod : store.all(u"Pod"_s)) {
        const bool isDefault = pod->ref.path().startsWith(u"kube-system/kube-scheduler-");
        const bool mayServe = pod->ref.path().contains(name.section(u'-', 0, 0))
            || (isDefault ? listOf(pod->json(), "spec.volumes").size() > 1
                          : pod->ref.path().contains(u"scheduler"));
        if (mayServe && isRunning(*pod)) {
            return false;
        }
        hasPlainScheduler = hasPlainScheduler || isDefault;
    }
    return hasPlainScheduler;
}

/// A webhook that must admit its own pods cannot return once the drain has stopped all of them.
bool blocksItself(const Store &store, const StrictWebhook &webhook, const Object &pod)
{
    const auto isDrained = [&](const QString &name) {
        const Object *backend = store.find({u"Pod"_s, pod.ref.space, name});
        return backend && isReplica(*backend) && backend->nodeName == pod.nodeName;
    };
    const Object *space = store.find({u"Namespace"_s, {}, pod.ref.space});
    return space && webhook.service.space == pod.ref.space && webhook.backends.contains(pod.ref.name)
        && webhook.guards(u"pods"_s) && itemsAt(*webhook.spec, "matchConditions").empty()
        && std::ranges::all_of(webhook.backends, isDrained)
        && Selector::of(valueAt(*webhook.spec, "namespaceSelector")).matches(space->labels)
        && Selector::of(valueAt(*webhook.spec, "objectSelector")).matches(pod.labels);
}

/// A sidecar may add its labels again.
QStringList addedLabels(const Store &store, const Object &pod, const Json &fields)
{
    QStringList found;
    const bool isAlone = listOf(pod.json(), "spec.containers").size() == 1;
    for (const Object *service : isAlone ? store.all(u"Service"_s, pod.ref.space) : Objects()) {
        for (const auto &[key, value] : jsonMembers(at(service->json(), "spec.selector"))) {
            if (at(fields, "f:metadata.f:labels").contains("f:" + key) && selects(*service, pod)) {
                found << u"label %1=%2, service/%3"_s.arg(QString::fromStdString(key), jsonText(value),
                                                          service->ref.name);
            }
        }
    }
    return found;
}

} // namespace

bool StrictWebhook::guards(const QString &resource) const
{
    return std::ranges::any_of(itemsAt(*spec, "rules"), [&](const Json &rule) {
        const QStringList operations = textsAt(rule, "operations");
        return textsAt(rule, "resources").contains(resource)
            && (operations.contains(u"CREATE") || operations.contains(u"*"));
    });
}

QVector<StrictWebhook> strictWebhooks(const Store &store)
{
    QVector<StrictWebhook> found;
    for (const Object *each :
         store.all(u"ValidatingWebhookConfiguration"_s) + store.all(u"MutatingWebhookConfiguration"_s)) {
        for (const Json &spec : itemsAt(each->json(), "webhooks")) {
            const Json &target = at(spec, "clientConfig.service");
            const Ref service{u"Service"_s, textAt(target, "namespace"), textAt(target, "name")};
            if (textAt(spec, "failurePolicy") == u"Fail" && !service.isNull()) {
                const auto nameOf = [](const Json &address) { return textOf(address, "targetRef.name"); };
                found.append(
                    {each, &spec, service,
                     mapped(addressesIn(store.find({u"Endpoints"_s, service.space, service.name})), nameOf)});
            }
        }
    }
    return found;
}

QStringList replacementObstacles(const Store &store, const Object &pod,
                                 const QVector<StrictWebhook> &webhooks)
{
    QStringList found = volumeObstacles(store, pod) << exceededQuota(store, pod.ref.space);
    for (const StrictWebhook &each : webhooks) {
        found << (blocksItself(store, each, pod) ? QString(u"webhook "_s + textAt(*each.spec, "name"))
                                                 : QString());
    }
    const QString scheduler = textOf(pod.json(), "spec.schedulerName");
    if (!scheduler.isEmpty() && scheduler != u"default-scheduler" && !isPinned(pod)
        && lacksScheduler(store, scheduler)) {
        found << u"schedulerName %1, no such scheduler pod"_s.arg(scheduler);
    }
    for (const Json &term :
         listOf(pod.json(), "spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution")) {
        const Selector wanted = Selector::of(valueAt(term, "labelSelector"));
        const auto isPeer = [&](const Object *each) {
            return isRunning(*each) && wanted.matches(each->labels);
        };
        if (!wanted.requirements.isEmpty() && std::ranges::none_of(store.all(u"Pod"_s), isPeer)) {
            found << u"podAffinity "_s + wanted.requirements.first().key;
        }
    }
    found.removeAll(QString());
    return found;
}

bool isPinned(const Object &pod)
{
    return std::ranges::any_of(listOf(pod.json(), "metadata.managedFields"), [](const Json &entry) {
        return !at(entry, "fieldsV1.f:spec.f:nodeName").is_null();
    });
}

QStringList manualEdits(const Store &store, const Object &pod)
{
    QStringList found;
    for (const Json &entry : listOf(pod.json(), "metadata.managedFields")) {
        if (textAt(entry, "manager").startsWith(u"kubectl")) {
            for (const char *field : {"containers", "tolerations"}) {
                if (at(entry, "fieldsV1.f:spec").contains(std::string("f:") + field)) {
                    found << u"spec."_s + QLatin1String(field);
                }
            }
            found += addedLabels(store, pod, valueAt(entry, "fieldsV1"));
        }
    }
    // A controller or an operator updates its addresses by itself.
    for (const Object *endpoints :
         pod.address.isEmpty() ? Objects() : store.all(u"Endpoints"_s, pod.ref.space)) {
        const Json::array_t &writers = listOf(endpoints->json(), "metadata.managedFields");
        const QString writer = writers.empty() ? QString() : textAt(writers.back(), "manager");
        const auto isThisPod = [&](const Json &each) {
            return !each.contains("targetRef") && textAt(each, "ip") == pod.address;
        };
        if ((writer.startsWith(u"kubectl") || writer.startsWith(u"helm"))
            && std::ranges::any_of(addressesIn(endpoints), isThisPod)) {
            found << u"%1, endpoints/%2"_s.arg(pod.address, endpoints->ref.name);
        }
    }
    return found;
}

QStringList localState(const Store &store, const Object &pod)
{
    // The node's own files, sockets, logs, caches and shared file systems.
    static const QRegularExpression notData(
        uR"(^/($|(proc|sys|dev|run|tmp|etc|usr|lib|var/(run|log|tmp|lib/(docker|containerd|calico|rook)))(/|$)))"
        R"(|kubelet|plugins|cni|sock|/logs?(/|$)|cache|nfs|ceph|gluster|share)"_s);
    QStringList found;
    for (const auto &[path, isReadOnly] : hostMountsOf(pod)) {
        if (!isReadOnly && !path.contains(notData)) {
            found << u"hostPath "_s + path;
        }
    }
    for (const Json &each : listOf(pod.json(), "spec.volumes")) {
        const Object *volume = volumeOf(store, claimIn(pod, each));
        const Json spec = volume ? valueAt(volume->json(), "spec") : Json();
        // A hostPath for many nodes is usually a shared file system.
        if (spec.contains("hostPath") && !spec.contains("nodeAffinity")
            && !textsAt(spec, "accessModes").join(u' ').contains(u"Many")) {
            found << u"hostPath persistentvolumeclaim/"_s + claimIn(pod, each).name;
        }
    }
    // The address of a node serves such a Service only while its pod stays there.
    const Object *node = store.find({u"Node"_s, {}, pod.nodeName});
    for (const Object *service : node ? store.all(u"Service"_s, pod.ref.space) : Objects()) {
        const Json &spec = valueAt(service->json(), "spec");
        const auto isPublished = [&](const Json &each) {
            return textsAt(spec, "externalIPs").contains(textAt(each, "address"));
        };
        if (textAt(spec, "externalTrafficPolicy") == u"Local" && selects(*service, pod)
            && std::ranges::any_of(listOf(node->json(), "status.addresses"), isPublished)) {
            found << u"externalTrafficPolicy Local, service/"_s + service->ref.name;
        }
    }
    return found;
}

QString nodeFileOf(const Object &pod)
{
    static const QRegularExpression onEveryNode(
        uR"(^/($|proc|sys|dev|run|usr/share|lib|tmp|var/(run|log|lib/kubelet))"
        R"(|etc/(ssl|pki|localtime|machine-id|os-release|kubernetes)))"_s);
    QStringList files{textOf(pod.json(), "spec.securityContext.seccompProfile.localhostProfile")};
    for (const Json &container : listOf(pod.json(), "spec.containers")) {
        files << textOf(container, "securityContext.seccompProfile.localhostProfile");
    }
    files += mapped(hostMountsOf(pod), &std::pair<QString, bool>::first);
    files.removeIf([](const QString &each) { return each.isEmpty() || each.contains(onEveryNode); });
    return files.value(files.size() - 1);
}

} // namespace gordian::kube
