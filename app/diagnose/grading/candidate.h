// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A hypothesis with the symptoms that it explains. A value, local to one call of gradeHypotheses() and its
// thread.

#include "diagnose/hypotheses/hypothesis.h"
#include "diagnose/hypotheses/symptoms.h"
#include "diagnose/vertices.h"

namespace gordian {

struct Candidate : Hypothesis {
    QVector<const Symptom *> explained;
    bool isLinked = false; ///< to something that fails now
    bool explainsOutage = false;
    bool isConsequence = false; ///< of a component that is down
    bool isDownstream = false; ///< of a traced error
    bool isAlternative = false; ///< a better candidate, not confirmed, explains the same

    QVector<Evidence> evidence() const { return verdict.proof + verdict.supports + settingEvidence; }
    bool isPossible() const { return isAlternative || isCircumstantial; }
    QString vertex() const { return vertexId(verdict.node, verdict.component); }
};

Confidence grade(const Candidate &candidate);

/// The component exits for its own reason, long after the last log line that supports the hypothesis.
bool hasNewerReason(const Symptom &symptom, const Candidate &candidate);

/// A broken path is a consequence if an error in what maintains it explains the same failures, and more.
bool isDownstreamOf(const Candidate &path, const Candidate &error);

} // namespace gordian
