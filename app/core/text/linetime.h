// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Parses a log line's timestamp: journald's short formats, klog, logfmt, zap JSON, the CRI prefix. Plain
// functions, any thread. Lines are untrusted: any bytes, any length.

#include <QByteArrayView>
#include <QDateTime>

#include <optional>

namespace gordian {

/// A line's timestamp, before the node's year and time zone are known.
struct RawTime {
    int year = 0; ///< 0: the format has none
    int month = 0;
    int day = 0;
    qint64 msOfDay = 0;
    std::optional<int> zone; ///< seconds east of UTC; unset: the node's local time
};

std::optional<RawTime> lineTime(QByteArrayView line);

/// Milliseconds since the epoch. `reference` (collection time, on the node's clock) supplies a missing year:
/// the latest that puts the time at most a day after it. `nodeZone`: seconds east of UTC.
std::optional<qint64> resolveTime(const RawTime &raw, qint64 reference, int nodeZone);

/// A timestamp from a tool or a pack: ISO 8601 in any zone, or systemd's "Sat 2024-03-16 01:48:44 UTC".
std::optional<qint64> parseTimestamp(const QString &text);

} // namespace gordian
