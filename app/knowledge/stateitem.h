// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// A part of a node's state that a pack wants compared between checks and between nodes ("State" in
// resources/docs/reference/packs.md). Owned by KnowledgeBase, immutable after loading; any thread.

#include "core/fault.h"

#include <QStringList>

namespace gordian {

/// It has a `fact`, or a `probe` and a `pattern`, or a `probe` whose output is files.
struct StateItem {
    QString id;
    ObjectKind kind = ObjectKind::File;
    QString name; ///< of the value of a fact without subjects; otherwise ObjectGroup::owner
    QString fact;
    QStringList subjects; ///< globs with named paths; empty: the fact has one value
    QString probe;
    QString section; ///< of the output that `pattern` reads; empty if it has none
    QString pattern; ///< RE2 for a line; its groups are the name and, optionally, the value
    QString unless; ///< RE2 for lines that come and go with pods
    bool perRole = false; ///< control plane nodes may differ from workers
    QStringList perNode; ///< globs of the names that are not compared between nodes
    QStringList upgradeChanges; ///< globs of the names that an upgrade is expected to change
};

} // namespace gordian
