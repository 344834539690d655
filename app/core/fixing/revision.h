// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Ties the result of a live test to what a fix did at the time. Pure functions, any thread.

#include "core/fixing/fix.h"

namespace gordian {

/// "ID@DIGEST", for a fix as its pack has it. It changes with any action or the verification, but not with a
/// text.
QString revisionOf(const Fix &fix);
/// The same for the changes that repair a cause, as its pack has them.
QString revisionOf(const QString &cause, const QVector<Change> &changes);

/// Whether some part of it has not brought a lab cluster back to health in its current revision. False for a
/// plan that is no pack's fix, such as a recovery.
bool isUntested(const Fix &fix);

} // namespace gordian
