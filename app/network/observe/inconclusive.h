// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Turns failed tests that say nothing about the network into "not checked". Private to this module.

#include "network/plan/testplan.h"

namespace gordian::network {

void discount(PlannedTest &test, NetworkTest::Reason reason);

/// Before the resend, which they would only delay: the other end is gone, or was never there.
void discountAbsentTargets(QVector<PlannedTest> &tests, const QVector<NodeNetwork> &nodes);

/// Applications depend on the paths inside the cluster, so their failures count only while those work.
void discountDependentFailures(QVector<PlannedTest> &tests);

/// After the drops are located: the packets may have been filtered on purpose.
void discountFiltered(QVector<PlannedTest> &tests);

} // namespace gordian::network
