// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Restores single settings of a file from an earlier version of it. It knows no format's syntax: it undoes
// lines or words of the difference, and parses the result to see that only those settings have changed. Both
// texts are untrusted. Pure; any thread.

#include "core/fixing/fix.h"
#include "core/result.h"

namespace gordian {

/// `current`, in which the settings with these `names` (state/configfile.h) have their values in `reference`.
/// Without names, `current` is invalid, and as little is undone as makes it valid again.
/// Errors: NothingToDo; CannotEdit if those settings cannot be told from the others, or if the result would
/// have the placeholder of a secret where `current` has none.
Result<QByteArray> withSettingsReverted(const QByteArray &current, const QByteArray &reference,
                                        TextFormat format, const QStringList &names);

} // namespace gordian
