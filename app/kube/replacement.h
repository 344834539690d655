// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// How the replacement of a running pod would differ from it. Quotas, webhooks and affinities apply only to
// new pods, and a new pod lacks what was edited by hand or stored on its node. Refers to a Store of
// Purpose::Preflight, and shares its thread. Each function returns reasons in the notation of the API.

#include "kube/store.h"

namespace gordian::kube {

inline bool isRunning(const Object &pod)
{
    return pod.phase == u"Running" && !pod.isTerminating && !pod.nodeName.isEmpty();
}

/// Its controller replaces it, on any node.
inline bool isReplica(const Object &pod)
{
    return pod.owner.kind == u"ReplicaSet" || pod.owner.kind == u"StatefulSet";
}

/// Its template names its node, so no scheduler is involved.
bool isPinned(const Object &pod);

/// An admission webhook that rejects a request if its Service does not answer.
struct StrictWebhook {
    const Object *configuration = nullptr;
    const nlohmann::json *spec = nullptr;
    Ref service;
    QStringList backends; ///< the names of its pods; an empty one for any other address

    bool guards(const QString &resource) const; ///< its creation
};
QVector<StrictWebhook> strictWebhooks(const Store &store);

/// Why it would not be created, or not scheduled on any node.
QStringList replacementObstacles(const Store &store, const Object &pod,
                                 const QVector<StrictWebhook> &webhooks);
/// What it would lack wherever it runs.
QStringList manualEdits(const Store &store, const Object &pod);
/// What it would leave on its node, if it moves.
QStringList localState(const Store &store, const Object &pod);
/// A file that it would need on another node; empty if there is none.
QString nodeFileOf(const Object &pod);

} // namespace gordian::kube
