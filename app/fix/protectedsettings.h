// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds the protected settings that differ between two versions of a file. It compares the contents, so the
// result does not depend on how a fix describes its edit. Pure functions, any thread.

#include "core/fixing/fix.h"

namespace gordian {

struct ProtectedChange {
    QString name; ///< "--data-dir", "authentication.anonymous.enabled"; untrusted, like the values
    LocalizedText area; ///< "storage"
    QStringList before; ///< empty: the setting is added
    QStringList after; ///< empty: the setting is removed
};

/// Understands command-line flags, NAME=VALUE lines (systemd, TOML, environment files), YAML and JSON.
QVector<ProtectedChange> protectedChanges(const QByteArray &before, const QByteArray &after,
                                          const QVector<SettingTable> &tables);

/// `risk`, followed by a sentence that names the setting and its values.
LocalizedText withDisclosure(const LocalizedText &risk, const ProtectedChange &change);

} // namespace gordian
