// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads the settings that packs declare for comparison, and compares them between nodes. Pure functions, any
// thread.

#include "overview/nodefacts.h"
#include "overview/overview.h"

namespace gordian {

struct NodeSettings {
    NodeSnapshot snapshot; ///< without its health
    NodeRole role = NodeRole::Unknown;
    QHash<QString, SourceRef> sources; ///< by setting
    QSet<QString> perRole; ///< the settings that may differ between roles
};

QVector<NodeSettings> readNodeSettings(const QVector<NodeFacts> &nodes, const KnowledgeBase &knowledge);

Drift driftBetween(const QVector<NodeSettings> &nodes);

} // namespace gordian
