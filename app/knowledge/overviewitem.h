// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a pack contributes to the cluster overview ("Overview" in resources/docs/reference/packs.md). Owned by
// KnowledgeBase, immutable after loading; any thread.

#include "core/text/localizedtext.h"

#include <QStringList>

namespace gordian {

/// In the order of their names in packoverview.cpp.
enum class OverviewField {
    Component,
    Datastore,
    ClusterVersion,
    ControlPlane,
    Ready,
    Address,
    Os,
    Version,
    Runtime,
    RuntimeVersion,
    Load,
    MemoryTotal,
    MemoryAvailable,
    DiskPercent,
    Pods,
    Uptime,
    MemberName,
    Members,
    Leader,
    Learner,
    RaftIndex,
    DatabaseSize,
    Quota,
    FsyncMs,
    Alarms,
    Certificates,
    SnapshotDirectories,
    SnapshotTime,
    SnapshotSize,
    SnapshotVerified,
};

struct OverviewItem {
    QString id;
    OverviewField shows = OverviewField::Component;
    int order = 0;
    QString component; ///< of Component and Datastore
    QString fact; ///< of all others
    QStringList subjects; ///< globs with named paths; empty: all
    QString value; ///< of Pods: the facts to count
    LocalizedText title; ///< of Certificates
    bool optional = false; ///< of Certificates: the cluster usually works after they expire
    LocalizedText renewal; ///< of Certificates: who renews them
};

} // namespace gordian
