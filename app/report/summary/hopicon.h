// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "network/networkresults.h"

namespace gordian {

/// A name in resources/icons.
inline QString hopIcon(NetworkHop::Kind kind)
{
    using enum NetworkHop::Kind;
    switch (kind) {
    case Pod:
        return QStringLiteral("cube");
    case Veth:
        return QStringLiteral("link");
    case Route:
        return QStringLiteral("scheduler");
    case Tunnel:
        return QStringLiteral("tunnel");
    case Interface:
        return QStringLiteral("interface");
    case Firewall:
        return QStringLiteral("firewall");
    default:
        return QStringLiteral("network");
    }
}

} // namespace gordian
