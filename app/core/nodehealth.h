// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The health of nodes, from that of their components. Pure; any thread.

#include "core/overallhealth.h"

#include <QHash>

namespace gordian {

/// The worst health on each node; unknown if it is only partly evaluated and healthy so far.
inline QHash<QString, Health> nodeHealths(const Diagnosis &diagnosis)
{
    QHash<QString, Health> worst;
    for (const GraphVertex &vertex : diagnosis.vertices) {
        if (vertex.health == Health::Unknown && vertex.reason == UnknownReason::NotApplicable) {
            continue; // nothing to diagnose
        }
        const auto known = worst.find(vertex.node);
        if (known == worst.end()) {
            worst.insert(vertex.node, vertex.health);
        } else if (urgencyOf(vertex.health) > urgencyOf(*known)) {
            *known = vertex.health;
        }
    }
    return worst;
}

} // namespace gordian
