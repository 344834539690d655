// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// What a failure of API objects gives to the packs, the evidence and the Workloads view. Pure functions over
// the facts of one diagnosis, which must have API objects. All text is untrusted.

#include "core/diagnosis.h"
#include "diagnose/facts/ruleevaluator.h"
#include "kube/analysis.h"

namespace gordian {

/// The placeholders of "Problems of API objects" in reference/packs.md. They are names and fields of objects,
/// never part of a message, and none begins like an option.
QMap<QString, QString> operandsOf(const kube::Store &store, const kube::Failure &failure);

/// The change of its field, if that has a single value.
KnownRepair repairOf(const kube::Store &store, const kube::Failure &failure);

QVector<Evidence> proofOf(const FactStore &facts, const kube::Problem &problem);

/// The last lines that the failing container wrote; nullopt if its log was not collected.
std::optional<Evidence> logOf(const RuleEvaluator &eval, const kube::Failure &failure);

AffectedWorkload affectedBy(const kube::Store &store, const kube::Failure &failure);

} // namespace gordian
