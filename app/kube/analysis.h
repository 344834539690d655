// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds what fails among the API objects, and follows its references to the object that is at fault. The
// result points into the Store, and shares its thread.

#include "kube/problem.h"

namespace gordian::kube {

/// One problem, as it affects one workload, Service, claim or node.
struct Failure {
    Ref subject;
    Objects pods; ///< those that fail for this reason; may be empty
    Problem problem;
};

struct Analysis {
    QVector<Failure> failures; ///< in the order of the objects
    int pods = 0; ///< within the focus, like the next
    int startingPods = 0; ///< not Ready yet, and not known to fail
    QStringList idleServices; ///< "shop/web": without pods, but not known to need any
    QStringList ownResolvers; ///< "shop/web": workloads that bypass the cluster's DNS
};

/// `focus`, unless null, is the object or namespace that the operator asks about: only the failures that
/// affect it are returned. Takes linear time, apart from the nodes that each unschedulable workload is
/// compared with. `stalledNodes` are the names of those whose kernel accepts connections that no process
/// answers.
Analysis analyze(const Store &store, const Ref &focus = {}, const QStringList &stalledNodes = {});

} // namespace gordian::kube
