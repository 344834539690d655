// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A component as every view and report shows it. Plain values; any thread.

#include "core/vertexstate.h"

namespace gordian {

struct ComponentCard {
    QString id; ///< of the vertex
    QString node; ///< empty: the cluster, or several nodes
    QString component;
    QString name;
    QString icon; ///< a name in resources/icons
    QString version; ///< may be empty
    ComponentState state = ComponentState::NotChecked;
    QString status; ///< "CrashLoopBackOff · 7 restarts", or else the name of the state
    int step = 0; ///< its number in the chain; 0: not in the chain
    friend bool operator==(const ComponentCard &, const ComponentCard &) = default;
};

} // namespace gordian
