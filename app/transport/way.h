// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// How a node would be reached, for a person to look at before anything is. Reads files, and asks nobody.

#include "transport/hopplan.h"

namespace gordian {

NodeWay wayTo(const Node &node, HopPlanner &planner);

/// Equal for two ways to one machine, whichever accounts they take; empty for one that is refused.
QString placeOf(const NodeWay &way);
/// What the sources of `nodes` asked for and may not decide, each once. Untrusted text.
QStringList ignoredSettings(const QVector<Node> &nodes, HopPlanner &planner);

} // namespace gordian
