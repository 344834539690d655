// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A line patch for a file that the workstation has only in redacted form (guard/secretfilter.h): which lines
// to keep and which to replace. The node applies it to the real file (script/patch.awk). Pure function, any
// thread.

#include "core/result.h"

#include <QByteArray>

namespace gordian {

/// `before` and `after` hold the word `withheld` where secrets are. Errors: CannotEdit (a secret would have
/// to be moved to another line).
Result<QByteArray> linePatch(const QByteArray &before, const QByteArray &after);

} // namespace gordian
