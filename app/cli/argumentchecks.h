// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What is wrong with options that are right one by one. Pure, but for looking where paths lead.

#include "cli/arguments.h"

namespace gordian {

/// `options`: the names that were given. Of two that exclude each other one would be passed over in silence.
Result<void> checkAgreement(const Arguments &arguments, const QStringList &options);
/// Of two results in one place one would replace the other.
Result<void> checkPlaces(const Arguments &arguments);

/// It names what its command needs.
Result<void> checkTargets(const Arguments &arguments);

} // namespace gordian
