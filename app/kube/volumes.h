// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Follows a pod's volumes to the claim, the class, the provisioner or the attachment that is at fault.
// https://kubernetes.io/docs/concepts/storage/persistent-volumes/. The Store's thread.

#include "kube/problem.h"

namespace gordian::kube {

QVector<Ref> claimsOf(const Object &pod);
/// Null unless the claim names a volume that is in the store.
const Object *volumeOf(const Store &store, const Ref &claim);

/// Why the claim is not bound. nullopt if it is, or only waits as it should. `hasPod`: a pod needs it now.
std::optional<Problem> claimProblem(const Store &store, const Object &claim, bool hasPod);
/// The first claim of an unscheduled pod that is missing or cannot be bound.
std::optional<Problem> unboundClaimProblem(const Store &store, const Object &pod);
/// `event` reports that a volume of the pod was not attached or mounted.
Problem mountProblem(const Store &store, const Object &pod, const Object &event);

/// The pod of a StatefulSet is not replaced until its node confirms that it has ended. nullopt for any other.
std::optional<Problem> deadNodeProblem(const Object &pod, const Object &node);

} // namespace gordian::kube
