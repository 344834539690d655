// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Keeps a fix within the paths and settings that it declares, whatever the evidence says. Pure functions, any
// thread.

#include "core/fixing/fix.h"

#include <optional>

namespace gordian {

/// The files and directories that the action names.
QStringList pathsNamedBy(const Action &action);

/// Whether `path` is absolute, normalized and matches one of the fix's globs. A `*` does not match a slash;
/// a final `**` matches everything below a directory.
bool declaresPath(const Fix &fix, const QString &path);

/// Whether `path` was chosen by evidence and is a symlink to an undeclared file of another name. Linked
/// parent directories are common, and only root can have made them.
bool linksOutside(const Fix &fix, const QString &path, const QString &resolved);

/// The first path that the fix uses without declaring it.
std::optional<QString> undeclaredPath(const Fix &fix);

/// Null if no table protects the flag or key `name`. Points into `tables`.
const SettingTable *tableProtecting(const QString &name, const QVector<SettingTable> &tables);

} // namespace gordian
