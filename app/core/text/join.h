// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Joins texts of which some may be missing. Pure; any thread.

#include <QStringList>

namespace gordian {

inline QString joinedNonEmpty(QStringList parts, QStringView separator)
{
    parts.removeAll(QString());
    return parts.join(separator);
}

/// Joins the parts that are not empty with a middle dot.
inline QString dotSeparated(const QStringList &parts)
{
    return joinedNonEmpty(parts, u" · ");
}

} // namespace gordian
