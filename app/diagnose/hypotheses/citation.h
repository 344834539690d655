// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Whether an error message names a change. It knows no program's wording, only that an error tends to repeat
// the name or the value that it is about. Pure; any thread; both are untrusted.

#include "core/statechange.h"

namespace gordian {

enum class Mention {
    None,
    Weak, ///< an ordinary word of the name or the value, or the old value
    Strong, ///< a compound name in any spelling, or a distinctive new value
};

Mention mentionOf(const ObjectChange &change, const QString &message);

/// Whether the message clearly names a setting in a file that was added as a whole.
bool namesContentOf(const AssessedChange &change, const QString &message);

} // namespace gordian
