// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A node's first message: our user there and its clock reading. Pure functions, any thread.

#include "core/connection.h"

#include <QByteArray>
#include <QDateTime>

#include <optional>

namespace gordian {

struct Hello {
    std::optional<qint64> clockMs; ///< since 1970, the node's clock
    bool clockHasFractions = false; ///< old busybox has only whole seconds
    int uid = -1;
    int pace = 1; ///< timeout multiplier requested by a busy node; untrusted
    QString user;
    QString host; ///< hostile
    QString boot; ///< unique to the system and constant while it runs; untrusted, may be empty
    QString sudoer; ///< user that invoked sudo; empty: none
    QString distribution; ///< Kubernetes distro ID
};

struct ClockReading {
    std::optional<qint64> offsetMs; ///< node's clock minus the workstation's
    int uncertaintyMs = 0;
};

Hello readHello(const QByteArray &body);
Privilege privilegeOf(const Hello &hello, bool passwordGiven);
/// See NodeProgress::system.
QString systemOf(const Hello &hello, const ConnectionInfo &connection);

/// The clock was read within `spanMs` before `received` (workstation clock); the reply took half a round
/// trip.
ClockReading readClock(const Hello &hello, const QDateTime &received, qint64 spanMs, int roundTripMs);

} // namespace gordian
