// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Decides what a fix may do about a setting that a binary rejects. Pure function, any thread.

#include "core/fixing/fix.h"

namespace gordian {

/// The values of `{difference.NAME}` for the setting that the log `probe` rejects, without leading dashes:
/// "obsolete" if the packs list it as such; "rejected" and "corrected" if it was renamed or is a near miss of
/// exactly one name; otherwise none, so that no fix is offered.
QMap<QString, QString> classifyRejected(const QVector<SettingTable> &tables, const QString &probe,
                                        QString name);

} // namespace gordian
