// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// A part of a node's state that a pack wants compared between checks and between nodes ("State" in
// resources/docs/reference/packs.md). Owned by KnowledgeBase, immutable after loading; any thread.

#include "core/fault.h"

#include <QMap>
#include <QStringList>

namespace gordian {

/// It has a `fact`, or a `probe` and a `pattern`, a `probe` and an `object`, or a `probe` whose output
/// is files.
struct StateItem {
    QString id;
    ObjectKind kind = ObjectKind::File;
    QString name; ///< of the value of a fact without subjects; otherwise ObjectGroup::owner
    QString fact;
    QStringList subjects; ///< globs with named paths; empty: the fact has one value
    QString probe;
    QString section; ///< of the output that `pattern` reads; empty if it has none
    QString pattern; ///< RE2 for a line; its groups are the name and, optionally, the value
    QString unless; ///< RE2 for lines that come and go with pods, or for the parts of a file to ignore
    bool perRole = false; ///< control plane nodes may differ from workers
    QStringList perNode; ///< globs of the names that are not compared between nodes
    QStringList upgradeChanges; ///< globs of the names that an upgrade is expected to change
    bool isClusterWide = false; ///< it belongs to no node
    bool isEmptyIfAbsent = false; ///< the probe leaves out `section` if there is nothing in it
    QStringList heading; ///< for each level, an RE2 for a line and what it puts before the names: "-t \1 "
    QString atBoot; ///< the section with the values that the next boot loads
    QString object; ///< the kind of API objects
    QStringList fields; ///< of those objects; for a setting, the one field that holds a file
    QMap<QString, QString> copies; ///< its files are earlier versions: RE2 for their path -> the original's
    QStringList earlierOf; ///< the items whose earlier values its lines or objects have
    bool hasTimes = false; ///< it only says what was modified lately, which is a reference and not state

    // By a glob of the file: "NAME=VALUE", with named paths. See state/defaults.h.
    QMap<QString, QStringList> defaults; ///< what the installer always writes; the value may be a glob
    QMap<QString, QStringList> usual; ///< globs of what else it may write
    QString unusualIn; ///< a probe that prints the lines of a file that its reader does not have by default

    // The globs of these are matched by describesChange() in state/diff.h.
    QMap<QString, QStringList> readBy; ///< by component
    bool isReadAtStart = false; ///< a change takes effect when its reader starts
    QStringList keep; ///< never reverted
    QStringList tuning; ///< may be removed without a copy that shows how the file was before
    QStringList effects; ///< brought about by failures
    QStringList routine;
    QStringList minor; ///< logging, profiling and throughput: a cause only if an error names it
};

} // namespace gordian
