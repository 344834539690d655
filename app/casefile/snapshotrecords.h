// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Snapshots and baselines as JSON, for cases and saved clusters. A group that several nodes share is written
// once. The input is untrusted: reading never fails, and what is missing stays empty. Pure; any thread.

#include "core/clustersnapshot.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

nlohmann::json snapshotToJson(const ClusterSnapshot &snapshot);
/// Without a time, and without groups, if it refers to more values than any cluster has.
ClusterSnapshot snapshotFromJson(const nlohmann::json &json);

nlohmann::json baselineToJson(const Baseline &baseline);
Baseline baselineFromJson(const nlohmann::json &json);

} // namespace gordian
