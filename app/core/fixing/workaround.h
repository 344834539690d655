// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What tells a workaround from a repair. Pure functions, any thread.

#include "core/fixing/fix.h"

namespace gordian {

/// The check that reports a workaround for as long as it is in place.
inline constexpr QLatin1String kWorkaroundCheck("host.workarounds");

inline bool isWorkaround(const Fix &fix)
{
    return !fix.workaround.isEmpty();
}

/// A workaround says so in its title, and begins its effect with what it leaves. Those two texts reach every
/// output, including journals and cases. A repair is returned as it is.
Fix labeled(Fix fix);

/// Whether changing the setting `name` gives up some security. An empty value is not set.
bool weakensSecurity(const QString &name, const QString &from, const QString &to,
                     const QVector<SettingTable> &tables);

} // namespace gordian
