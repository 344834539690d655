// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds where the packets of failed tests were lost. Private to this module.

#include "network/plan/testplan.h"

namespace gordian::network {

/// Sets `drop` where a setting or a counter shows it, and marks the tests that a NetworkPolicy denies.
void locateDrops(QVector<PlannedTest> &tests, const QVector<NodeNetwork> &nodes);

/// The hops of a test between pods, after locateDrops().
QVector<NetworkHop> pathOf(const PlannedTest &test);

} // namespace gordian::network
