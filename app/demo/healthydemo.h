// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The demo of a healthy cluster: a built-in case that was recorded on five nodes (resources/demo/README.md).
// Available on all platforms; any thread.

#include "core/case.h"
#include "core/clustersnapshot.h"

namespace gordian {

/// A path to open like any other case file.
QString healthyDemoCase();
bool isHealthyDemo(const Case &opened);
/// An earlier check of the same cluster.
ClusterSnapshot healthyDemoBaseline();

} // namespace gordian
