// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The demos that are built-in cases, recorded in the lab (resources/demo/README.md). Available on all
// platforms; any thread.

#include "core/case.h"
#include "core/clustersnapshot.h"

namespace gordian {

/// A path to open like any other case file. `name`: its directory in resources/demo.
QString recordedDemoCase(const QString &name);
bool isRecordedDemo(const Case &opened);

QString healthyDemoCase();
bool isHealthyDemo(const Case &opened);
/// An earlier check of the same cluster.
ClusterSnapshot healthyDemoBaseline();

} // namespace gordian
