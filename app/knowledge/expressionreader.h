// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads a condition from a pack. A pure function of the JSON, except that it adds problems and references.

#include "knowledge/packloader.h"

namespace gordian {

/// Null if it cannot be read; `problems` of the cursor then says why.
ExpressionPtr readExpression(const Cursor &at, QVector<Reference> &references);

/// Reads an ID and records it for the linter. The former ID of a built-in record gives its current one.
QString readReference(const Cursor &at, const char *key, Reference::Kind kind, QVector<Reference> &references,
                      Presence presence = Presence::Required);
/// The same for a list. A glob still selects the records that it matched before they were renamed.
QStringList readReferences(const Cursor &at, const char *key, Reference::Kind kind,
                           QVector<Reference> &references);
/// The same for globs that need not match anything.
QStringList readIdGlobs(const Cursor &at, const char *key);

} // namespace gordian
