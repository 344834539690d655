// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Makes one fix for one incident: of faults that would fail each other's verification, and of the same fault
// on several nodes. Pure functions; any thread.

#include "core/diagnosis.h"

#include <functional>

namespace gordian {

/// The symptoms of the components that a cause keeps down.
using OutagesOfCause = std::function<QStringList(const CauseVerdict &)>;

/// Where several root causes keep the same component on one node down, offers one fix for all of them, ahead
/// of their own: every edit first, then the restarts, verified once. Fixes that do anything after a restart
/// are not combined.
void offerCombinedFixes(QVector<CauseVerdict> &causes, const OutagesOfCause &outagesOf);

/// Gives each cause the parts of its fixes for every node on which that cause, or another with the same
/// object, has them: by stage, and control plane nodes first, since the others depend on them. Moves all but
/// the first part of each fix to CauseVerdict::laterParts.
void joinFixes(QVector<CauseVerdict> &causes, const std::function<bool(const QString &node)> &isControlPlane);

/// The IDs ("node/check") of the findings that `fix`, offered for `cause`, should clear: also those of every
/// other cause whose own fix it includes.
QStringList findingsClearedBy(const Fix &fix, const CauseVerdict &cause, const QVector<CauseVerdict> &causes);

} // namespace gordian
