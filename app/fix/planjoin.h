// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Makes one plan of the plans for the parts of a fix. A pure function, any thread.

#include "fix/plan.h"

namespace gordian {

/// `parts` is not empty, and in the order in which they run. The result has the identity and the prediction
/// of the first. A part with nothing to do is left out; any other refusal refuses the whole plan. Its impacts
/// are those of the parts, by node.
Plan joinedPlan(QVector<Plan> parts);

} // namespace gordian
