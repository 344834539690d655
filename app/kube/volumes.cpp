// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/volumes.h"

#include "core/json.h"
#include "core/lists.h"
#include "core/text/editdistance.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

using enum ProblemType;

QString classOf(const Object &object)
{
    return textOf(object.json(), "spec.storageClassName");
}

/// Each way in which the volume does not fit the claim.
QVector<Problem> mismatches(const Object &claim, const Object &volume)
{
    QVector<Problem> found;
    const auto add = [&](std::string_view field, std::string_view wanted) {
        Problem problem{.type = VolumeMismatch,
                        .culprit = volume.ref,
                        .field = QString::fromLatin1(QByteArrayView(field)),
                        .related = claim.ref};
        problem.actual = textOf(volume.json(), field);
        problem.expected = textOf(claim.json(), wanted);
        found.append(problem.quote(volume, field).quote(claim, wanted));
    };
    const Json &has = valueAt(volume.json(), "spec");
    const Json &wants = valueAt(claim.json(), "spec");
    const Ref reserved{claim.ref.kind, textOf(has, "claimRef.namespace"), textOf(has, "claimRef.name")};
    if (!reserved.isNull() && (reserved != claim.ref || volume.phase == u"Released")) {
        add("spec.claimRef", "");
    }
    if (quantityOf(at(has, "capacity.storage")) < quantityOf(at(wants, "resources.requests.storage"))) {
        add("spec.capacity.storage", "spec.resources.requests.storage");
    }
    const QStringList modes = textsAt(has, "accessModes");
    if (!std::ranges::all_of(textsAt(wants, "accessModes"),
                             [&](const QString &each) { return modes.contains(each); })) {
        add("spec.accessModes", "spec.accessModes");
    }
    if ((textAt(has, "volumeMode") == u"Block") != (textAt(wants, "volumeMode") == u"Block")) {
        add("spec.volumeMode", "spec.volumeMode");
    }
    if (!Selector::of(valueAt(wants, "selector")).matches(volume.labels)) {
        add("metadata.labels", "spec.selector");
    }
    if (classOf(volume) != classOf(claim)) {
        add("spec.storageClassName", "spec.storageClassName");
    }
    return found;
}

/// The volumes that were probably made for this claim.
Objects candidatesFor(const Store &store, const Object &claim)
{
    const QString named = textOf(claim.json(), "spec.volumeName");
    Objects volumes = store.all(u"PersistentVolume"_s);
    volumes.removeIf([&](const Object *each) {
        return named.isEmpty() ? each->phase == u"Bound" || classOf(*each) != classOf(claim)
                               : each->ref.name != named;
    });
    return volumes;
}

std::optional<Problem> staticBindingProblem(const Store &store, const Object &claim)
{
    const Listing listing = store.listing(u"PersistentVolume"_s);
    if (listing == Listing::Unknown) {
        return Problem{ClaimPending, claim.ref};
    }
    std::optional<QVector<Problem>> fewest;
    for (const Object *volume : candidatesFor(store, claim)) {
        const QVector<Problem> found = mismatches(claim, *volume);
        fewest = fewest && fewest->size() <= found.size() ? fewest : found;
    }
    if (!fewest) {
        return Problem{.type = NoVolume, .culprit = claim.ref, .related = claim.ref}
            .quote(claim, "spec")
            .restOn(listing);
    }
    return fewest->isEmpty() ? std::nullopt : std::optional(fewest->first().restOn(listing));
}

/// No object links a provisioner to its pods, so this goes by the words of its name, as "nfs" in
/// nfs.csi.k8s.io.
const Object *controllerOf(const Store &store, const QString &provisioner)
{
    static const QRegularExpression separator(u"[./-]"_s);
    static const QRegularExpression role(u"provisioner|csi|controller"_s);
    static const QStringList common =
        u"io com org net k8s sigs kubernetes csi storage provisioner cluster"_s.split(u' ');
    QStringList words = provisioner.split(separator, Qt::SkipEmptyParts);
    words.removeIf([](const QString &word) { return common.contains(word); });
    const Object *best = nullptr;
    qsizetype most = 0;
    for (const Object *each : store.all(u"Deployment"_s) + store.all(u"StatefulSet"_s)) {
        const QStringList own = each->ref.name.split(separator);
        const qsizetype shared =
            std::ranges::count_if(words, [&](const QString &word) { return own.contains(word); });
        if (shared > most && each->ref.name.contains(role)) {
            best = each;
            most = shared;
        }
    }
    return best;
}

std::optional<Problem> provisioningProblem(const Store &store, const Object &claim,
                                           const Object &storageClass)
{
    const QString provisioner = textAt(storageClass.json(), "provisioner");
    Problem problem{
        .type = ProvisioningFailed, .culprit = storageClass.ref, .detail = provisioner, .related = claim.ref};
    const Object *controller = controllerOf(store, provisioner);
    if (controller && at(controller->json(), "spec.replicas") == 0) {
        problem = {.type = ProvisionerStopped,
                   .culprit = controller->ref,
                   .field = u"spec.replicas"_s,
                   .actual = u"0"_s,
                   .expected = u"1"_s,
                   .detail = provisioner,
                   .replacement = u"1"_s,
                   .related = claim.ref,
                   .basis = Basis::Inferred};
        return problem.quote(*controller, "spec.replicas")
            .quoteEvent(lastEvent(store, claim, {u"ExternalProvisioning"_s}));
    }
    if (const Object *failed = lastEvent(store, claim, {u"ProvisioningFailed"_s})) {
        problem.basis = Basis::Logged;
        return problem.quoteEvent(failed);
    }
    if (!store.isOlderThan(claim.created, kSettleSeconds)) { // a provisioner may be at work
        return std::nullopt;
    }
    problem.type = ProvisionerSilent;
    problem.field = u"provisioner"_s;
    problem.actual = provisioner;
    problem.basis = Basis::Inferred;
    return problem.quoteEvent(lastEvent(store, claim, {u"ExternalProvisioning"_s}))
        .quote(storageClass, "provisioner");
}

/// The claim has no class, or one that is not in the store.
std::optional<Problem> classProblem(const Store &store, const Object &claim)
{
    const Object *event = lastEvent(store, claim, {u"ProvisioningFailed"_s, u"FailedBinding"_s});
    const QString said = event ? textAt(event->json(), "message") : QString();
    const bool isReported =
        said.contains(u'"' + classOf(claim) + u"\" not found"_s) || said.contains(u"no storage class is set");
    const Listing listing = store.listing(u"StorageClass"_s);
    const Objects classes = store.all(u"StorageClass"_s);
    const Object *const *byDefault = findIf(classes, [](const Object *each) {
        return textAt(at(each->json(), "metadata.annotations"), "storageclass.kubernetes.io/is-default-class")
            == u"true";
    });
    if ((listing == Listing::Unknown && !isReported) || (classOf(claim).isEmpty() && byDefault)) {
        return Problem{ClaimPending, claim.ref}.quoteEvent(event);
    }
    Problem problem{.type = classOf(claim).isEmpty() ? NoDefaultClass : ClassMissing,
                    .culprit = {u"StorageClass"_s, {}, classOf(claim)},
                    .related = claim.ref};
    problem.culprit = problem.culprit.isNull() ? claim.ref : problem.culprit;
    problem.detail = classes.size() == 1 ? classes.first()->ref.name : QString();
    if (problem.type == ClassMissing && !classes.isEmpty()) {
        const QString meant =
            nearestName(classOf(claim), mapped(classes, [](const Object *each) { return each->ref.name; }));
        problem.replacement = !meant.isEmpty() ? meant : (byDefault ? *byDefault : classes.first())->ref.name;
    }
    return problem.quote(claim, "spec.storageClassName")
        .quoteEvent(event)
        // The claim may have been meant for a volume that the source does not have.
        .restOn(store.listing(u"PersistentVolume"_s) != Listing::Complete ? Listing::Partial
                    : isReported                                          ? Listing::Complete
                                                                          : listing);
}

std::optional<Problem> bindingProblem(const Store &store, const Object &claim, bool hasPod)
{
    const Object *storageClass = store.find({u"StorageClass"_s, {}, classOf(claim)});
    const bool namesVolume = !textOf(claim.json(), "spec.volumeName").isEmpty();
    if (!storageClass) {
        // A class name may also just pair a claim with a volume, and an empty one turns provisioning off.
        const bool isStatic = namesVolume || !candidatesFor(store, claim).isEmpty()
            || at(claim.json(), "spec.storageClassName") == "";
        return isStatic ? staticBindingProblem(store, claim) : classProblem(store, claim);
    }
    const bool isDelayed =
        !namesVolume && textAt(storageClass->json(), "volumeBindingMode") == u"WaitForFirstConsumer";
    if (namesVolume || textAt(storageClass->json(), "provisioner") == u"kubernetes.io/no-provisioner") {
        return isDelayed && !hasPod ? std::nullopt : staticBindingProblem(store, claim);
    }
    const bool hasNode =
        at(claim.json(), "metadata.annotations").contains("volume.kubernetes.io/selected-node");
    return isDelayed && !hasNode ? std::nullopt : provisioningProblem(store, claim, *storageClass);
}

} // namespace

QVector<Ref> claimsOf(const Object &pod)
{
    QVector<Ref> claims;
    for (const Json &volume : listOf(pod.json(), "spec.volumes")) {
        const QString name = volume.contains("ephemeral")
            ? QString(pod.ref.name + u'-' + textAt(volume, "name"))
            : textOf(volume, "persistentVolumeClaim.claimName");
        if (!name.isEmpty()) {
            claims.append({u"PersistentVolumeClaim"_s, pod.ref.space, name});
        }
    }
    return claims;
}

const Object *volumeOf(const Store &store, const Ref &claim)
{
    const Object *found = store.find(claim);
    return found ? store.find({u"PersistentVolume"_s, {}, textOf(found->json(), "spec.volumeName")})
                 : nullptr;
}

std::optional<Problem> claimProblem(const Store &store, const Object &claim, bool hasPod)
{
    auto problem =
        claim.phase == u"Bound" || claim.isTerminating ? std::nullopt : bindingProblem(store, claim, hasPod);
    return problem ? std::optional(problem->quote(claim, "status.phase")) : std::nullopt;
}

std::optional<Problem> unboundClaimProblem(const Store &store, const Object &pod)
{
    const Json &rejection = conditionOf(pod.json(), "PodScheduled", "False");
    for (const Ref &ref : claimsOf(pod)) {
        const Object *claim = store.find(ref);
        std::optional<Problem> problem = claim ? claimProblem(store, *claim, true) : std::nullopt;
        if (!claim && textAt(rejection, "message").contains(u'"' + ref.name + u"\" not found"_s)) {
            problem = Problem{ClaimMissing, ref};
        } else if (!claim && textAt(rejection, "message").contains(u"unbound")) {
            problem = Problem{ClaimPending, ref};
        }
        if (problem) {
            return problem->quoteMessage(pod, u"status.conditions[PodScheduled]"_s, rejection);
        }
    }
    return std::nullopt;
}

std::optional<Problem> deadNodeProblem(const Object &pod, const Object &node)
{
    const Json &silence = conditionOf(node.json(), "Ready", "Unknown");
    if (!pod.isTerminating || pod.owner.kind != u"StatefulSet" || silence.is_null()) {
        return std::nullopt;
    }
    Problem problem{
        .type = PodOnDeadNode, .culprit = node.ref, .field = u"spec.taints"_s, .node = node.ref.name};
    return problem.quote(pod, "metadata.deletionTimestamp")
        .quoteMessage(node, u"status.conditions[Ready]"_s, silence);
}

Problem mountProblem(const Store &store, const Object &pod, const Object &event)
{
    for (const Ref &claim : claimsOf(pod)) {
        const Object *volume = volumeOf(store, claim);
        const bool isShared =
            !volume || textsAt(valueAt(volume->json(), "spec"), "accessModes").join(u' ').contains(u"Many");
        const bool isHeld = !isShared
            && textAt(event.json(), "message")
                   .contains(u"Multi-Attach error for volume \"%1\""_s.arg(volume->ref.name));
        for (const Object *attachment : isHeld ? store.all(u"VolumeAttachment"_s) : Objects()) {
            const Object *node = store.find({u"Node"_s, {}, attachment->nodeName});
            // A kubelet that reports at all may still write to the volume.
            if (node && !conditionOf(node->json(), "Ready", "Unknown").is_null()
                && node->ref.name != pod.nodeName && at(attachment->json(), "status.attached") == true
                && textOf(attachment->json(), "spec.source.persistentVolumeName") == volume->ref.name) {
                Problem problem{.type = VolumeHeldByDeadNode,
                                .culprit = attachment->ref,
                                .field = u"spec.nodeName"_s,
                                .actual = node->ref.name,
                                .related = claim,
                                .node = node->ref.name};
                return problem.quote(*attachment, "spec").quoteEvent(&event);
            }
        }
    }
    Problem problem = specProblem(MountFailed, store, pod);
    problem.basis = Basis::Logged;
    return problem.quoteEvent(&event);
}

} // namespace gordian::kube
