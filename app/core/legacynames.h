// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Names that changed in 0.5.0. Old scripts, case files and user packs still use them. Pure; any thread.

#include <QMap>
#include <QString>

namespace gordian {

// Stored in case files, in journals and on nodes, which versions before 0.5.0 share. They do not change.
inline constexpr char kStoredFixTable[] = "mending";
inline constexpr char kStoredFixTag[] = "MEND";
inline constexpr char kStoredFixField[] = "remedy";
inline constexpr char kStoredFixDirectory[] = "mendings";
inline constexpr char kStoredAnonymizedRun[] = "anonymised";

/// A command, a verb of `gordianctl fix`, or an option with or without "=VALUE". Anything else is unchanged.
QString currentCliWord(const QString &word);

/// A key in a pack.
QString currentPackKey(const QString &key);

/// The current IDs of the built-in probes, facts, checks, signatures and fixes, by former ID.
const QMap<QString, QString> &renamedIds();
/// Anything but a whole former ID is unchanged.
QString currentId(const QString &id);

} // namespace gordian
