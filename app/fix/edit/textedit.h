// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Edits single values in a configuration file. A parser for the format locates the value and only that text
// changes, preserving comments and order. The result is parsed again and compared with the expected tree.
// Pure functions, any thread.

#include "core/fixing/fix.h"
#include "core/result.h"

namespace gordian {

/// `before` with all `changes` applied. Errors: Malformed (parse error; context "line"), NothingToDo (already
/// applied), CannotEdit (the formatting does not allow an isolated edit).
Result<QByteArray> edited(const QByteArray &before, TextFormat format, const QVector<TextChange> &changes);

Result<QByteArray> editedToml(const QByteArray &before, const TextChange &change);
Result<QByteArray> editedYaml(const QByteArray &before, const TextChange &change);
Result<QByteArray> editedJson(const QByteArray &before, const TextChange &change); ///< Set, Remove, AddItem
Result<QByteArray> editedLines(const QByteArray &before, const TextChange &change);

/// In the form of `diff -u`, with some lines around each change; empty if both are equal.
QByteArray unifiedDiff(const QByteArray &before, const QByteArray &after, const QString &path);

} // namespace gordian
