// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What reading ssh_config(5) asks of the file system. Any thread.

#include <QStringList>

#include <optional>

namespace gordian {

/// The files that an Include names, in order. nullopt: too many folders to look through.
std::optional<QStringList> expandGlob(const QString &pattern);

/// ssh_config(5), FILES: whoever may write such a file decides which keys are trusted.
bool isOnlyOurs(const QString &path);

} // namespace gordian
