// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The route to a node, for the user to review before connecting. Only reads files.

#include "transport/config/hopplan.h"

namespace gordian {

NodeRoute routeTo(const Node &node, HopPlanner &planner);

/// Equal for two routes to the same host, regardless of accounts; empty for a rejected route.
QString placeOf(const NodeRoute &way);
/// Disallowed settings from the sources of `nodes`, deduplicated. Untrusted text.
QStringList ignoredSettings(const QVector<Node> &nodes, HopPlanner &planner);

} // namespace gordian
