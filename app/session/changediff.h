// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Shows one change in its file. Pure; any thread.

#include "core/statechange.h"

namespace gordian {

/// The hunks of a unified diff from the reference to now, of this change alone if it can be told from the
/// others. Without the text of a file, it has only the two values. Untrusted.
QString diffOf(const AssessedChange &change);

} // namespace gordian
