// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Why a pod that has a node is not Ready. Its current status decides; an event only adds the reason for what
// the status shows. The Store's thread.

#include "kube/problem.h"

namespace gordian::kube {

/// nullopt if nothing is known to fail: the pod may be starting. A Ready pod has a problem only if a
/// container keeps restarting.
std::optional<Problem> containerProblem(const Store &store, const Object &pod);

/// Like the column STATUS of kubectl: "ImagePullBackOff", "Pending".
QString statusOf(const Object &pod);

} // namespace gordian::kube
