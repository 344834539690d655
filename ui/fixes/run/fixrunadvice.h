// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Next steps for the user when a fix is refused or fails. Pure functions; any thread.

#include "core/fixing/fixrun.h"

namespace gordian::ui {

/// Empty if the refusal message already covers it.
QString adviceFor(const Refusal &refusal);
QString adviceFor(const FixRunError &trouble);

} // namespace gordian::ui
