// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads from a pack who can write a probe's output ("Provenance" in resources/docs/reference/packs.md).
// Errors are reported through the cursor. Plain functions, on the loader's thread.

#include "knowledge/cursor.h"
#include "knowledge/rules.h"

namespace gordian {

/// The record's `writer`; Undeclared if it has none.
Provenance readWriter(const Cursor &record);
/// The document's `provenance` list, in its order.
QVector<ProvenanceRule> readProvenanceRules(const Cursor &pack);

} // namespace gordian
