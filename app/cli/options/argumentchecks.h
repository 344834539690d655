// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Checks combinations of individually valid arguments. Pure, except for resolving paths; any thread.

#include "cli/options/arguments.h"

namespace gordian {

std::unexpected<Error> usageError(const QString &sentence);
/// A usage error unless `isValid`.
Result<void> usageCheck(bool isValid, const QString &sentence);

/// Rejects missing operands, options that would be ignored, and outputs that would overwrite an input or each
/// other. `command` is its name; `options` are the names given.
Result<void> checkArguments(const Arguments &arguments, const QString &command, const QStringList &options);

/// It names no nodes, or an API object, or has an option for a kubeconfig.
bool asksForApi(const Arguments &arguments);

} // namespace gordian
