// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The data a fix needs to roll back a config difference. Pure function; any thread.

#include "diagnose/hypotheses/configchanges.h"

namespace gordian {

/// Values of the `{difference.NAME}` placeholders, by NAME (resources/docs/reference/packs.md, "Fixes"). Only
/// certain values are set: "file" if there are few differences; for a single setting, "added-flag" or
/// "added-key" for tuning the installer omits, "changed-flag" or "changed-key" with "usual" if it always
/// writes the same value. Empty if a pack says to keep such a line.
QMap<QString, QString> revertParameters(const ErrorCatalog &catalog, const ConfigChange &changed);

} // namespace gordian
