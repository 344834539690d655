// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Runs the network tests as steps that all nodes take together, and passes their results to the packs
// (ADR 28). Pure functions, any thread.

#include "core/case.h"
#include "core/probe.h"

#include <QHash>

namespace gordian {

/// The first step needs no other node, so it can run along with a wave.
QVector<Probe> firstNetworkStep(const QVector<Probe> &probes);
/// The node has completed the first step.
bool takesNetworkSteps(const Case &investigated, const QString &node);

/// The probe that each node runs next, with its arguments. Empty: the tests are complete.
QHash<QString, Probe> nextNetworkStep(const Case &investigated, const QVector<Probe> &probes);

/// The results as text, one artifact per tested node, from which the packs extract facts.
QVector<Artifact> networkSummaries(const Case &investigated);

bool isNetworkTestOutput(const Artifact &artifact);

} // namespace gordian
