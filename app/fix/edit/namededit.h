// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The edits of a change (core/fixing/change.h), which name a setting as state/configfile.h does, whatever the
// format. Each result parses, and differs only in that setting. Pure functions, any thread.

#include "core/fixing/fix.h"
#include "core/result.h"

namespace gordian {

/// Whether it is one of those edits, so that the text tells its format.
inline bool isNamedEdit(const TextChange &change)
{
    return change.kind >= TextChange::Kind::SetSetting;
}

/// A pack states the format of its edits. That of a change is told by the name and the text of the file.
TextFormat formatFor(const Action &action, const QString &name, const QByteArray &text);

/// Errors: NothingToDo, Malformed, CannotEdit.
Result<QByteArray> editedByName(const QByteArray &before, TextFormat format, const TextChange &change);

/// SetSetting and RemoveSetting, in YAML, JSON and TOML.
Result<QByteArray> withTreeSetting(const QByteArray &before, TextFormat format, const TextChange &change);
/// The same in a unit, an environment file, a Corefile or any other file of lines.
Result<QByteArray> withLineSetting(const QByteArray &before, const TextChange &change);

/// An error unless its reader could parse `text`. An empty file counts as invalid.
Result<void> checkSyntax(const QByteArray &text, TextFormat format);

} // namespace gordian
