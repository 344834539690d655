// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Node status for the rail, banners and rows, derived from a case and its diagnosis. Pure functions; any
// thread.

#include "core/case.h"
#include "core/vertexstate.h"

#include <QSet>

namespace gordian::ui {

/// The worst known health of a node; unknown if not evaluated, or only partly evaluated and healthy so far.
Health nodeHealth(const Diagnosis &diagnosis, const QString &node);

/// Nodes diagnosed over SSH with a non-root account: sudo would allow reading more.
QStringList nodesWithoutRoot(const Case &shown);

/// Its probe never ran because the user stopped the collection.
bool wasCancelled(const Artifact &artifact);
QSet<QString> stoppedNodes(const Case &shown);
bool isNodeBusy(const NodeRecord &record);
/// Its account or address can be changed now.
bool canEditRoute(const NodeRecord &record);
/// At least one host has responded or was tried.
bool hasBegun(const Case &shown);

QString nodeName(const Case &shown, const QString &node);

} // namespace gordian::ui
