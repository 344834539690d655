// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// How Gordian knows something. Only the grader turns this into confidence (ADR 34). Plain values, any thread.

#include "core/fact.h"

#include <QVector>

namespace gordian {

/// From the weakest to the strongest.
enum class Basis {
    Inferred, ///< Gordian's model of the node implies it; the node was not asked
    Logged, ///< a program reported it at some time
    Observed, ///< the current state, a counter or the kernel's own answer shows it
};

/// What a line that the workstation composed rests on.
struct Derivation {
    Basis basis = Basis::Observed;
    QVector<SourceRef> sources; ///< lines that a node printed; may be empty
};

} // namespace gordian
