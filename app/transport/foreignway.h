// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// An inventory or a case may be anybody's: what a way that comes from one may not make Gordian do. Any
// thread.

#include "transport/hopplan.h"

namespace gordian {

/// Two slashes begin it. To Windows that is another machine, which a mere look at the file signs in to.
bool isOnAShare(const QString &path);

/// Why this hop is not gone; empty: it may be, and then `plan` writes to no file of the stranger's choice.
QString distrust(const Node &node, const SshSettings &settings, HopPlan &plan);

} // namespace gordian
