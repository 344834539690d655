// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The path from a root cause to its symptoms. Pure; the Impact's thread.

#include "diagnose/hypotheses/hypothesis.h"

namespace gordian {

/// The cause first, then the longest path of failing components among the symptoms that it explains.
QVector<ChainLink> causalChain(const Hypothesis &cause, const QVector<const Symptom *> &explained,
                               const Impact &impact);

} // namespace gordian
