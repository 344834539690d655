// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads a condition from a pack. A pure function of the JSON, except that it adds problems and references.

#include "knowledge/packloader.h"

namespace gordian {

/// Null if it cannot be read; `problems` of the cursor then says why.
ExpressionPtr readExpression(const Cursor &at, QVector<Reference> &references);

/// Reads an ID and records it for the linter.
QString readReference(const Cursor &at, const char *key, Reference::Kind kind, QVector<Reference> &references,
                      Presence presence = Presence::Required);
/// The same for a list.
QStringList readReferences(const Cursor &at, const char *key, Reference::Kind kind,
                           QVector<Reference> &references);

} // namespace gordian
