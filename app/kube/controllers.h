// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Why a controller does not do its work, although no pod fails. Pure functions; results point into the Store.

#include "kube/problem.h"

namespace gordian::kube {

/// Of a Deployment, StatefulSet or DaemonSet whose template cannot become pods.
std::optional<Problem> rolloutProblem(const Store &store, const Object &workload);
std::optional<Problem> autoscalerProblem(const Store &store, const Object &autoscaler);
/// What the conditions of a namespace in Terminating report.
std::optional<Problem> namespaceProblem(const Object &space);

} // namespace gordian::kube
