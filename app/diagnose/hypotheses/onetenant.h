// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Keeps a known cause of workloads from joining the lines of several namespaces. One thread.

#include "diagnose/facts/ruleevaluator.h"

#include <memory>

namespace gordian {

/// If the lines that speak for `rule` are about several namespaces: an evaluator that takes them only from
/// the namespace that speaks for it most. Otherwise null, and the usual evaluator serves.
std::unique_ptr<Evaluator> evaluatorOfOneTenant(RuleEvaluator &eval, const CauseRule &rule,
                                                const QString &node);

} // namespace gordian
