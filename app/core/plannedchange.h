// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The maintenance that a preflight check is about. Plain values, any thread.

#include <QString>

namespace gordian {

inline constexpr QLatin1String kUpgrade("upgrade");
inline constexpr QLatin1String kReboot("reboot");
inline constexpr QLatin1String kExpiry("certificates"); ///< the change is the passing of time
/// Probes of this wave run with wave 2, and only for a preflight check.
inline constexpr int kPreflightWave = 4;

struct PlannedChange {
    QString kind; ///< kUpgrade, kReboot or kExpiry; empty: an ordinary diagnosis
    QString version; ///< the target of an upgrade: "1.35" or "1.35.2"

    bool isValid() const;
    friend bool operator==(const PlannedChange &, const PlannedChange &) = default;
};

} // namespace gordian
