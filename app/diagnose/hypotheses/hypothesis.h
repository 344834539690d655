// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A candidate for the root cause. Known causes and symptoms propose them; only grading.h decides their
// confidence and order. Values that refer to the FactStore and the LogIndex; the RuleEvaluator's thread.

#include "core/diagnosis.h"
#include "diagnose/grading/impact.h"

namespace gordian {

/// A condition in `supports` that holds now.
struct Sign {
    double weight = 0;
    EvidenceSet evidenceSet;
};

struct Hypothesis {
    /// From the most specific to the least.
    enum class Source { ProofOfCause, Dependency, IndicatorsOfCause, Symptom };

    CauseVerdict verdict; ///< without confidence, chain and what it explains
    Source source = Source::Symptom;
    QStringList broken; ///< vertices that the fault breaks directly
    const Symptom *symptom = nullptr; ///< that it was derived from
    const CauseRule *rule = nullptr;
    Basis basis = Basis::Logged; ///< of the fault itself, not of its symptoms or its context
    bool isCircumstantial = false; ///< only weak signs support it
    QVector<Sign> signs;
    bool isStale = false; ///< the log lines in its proof have stopped; only facts remain
    bool hasOwnError = false; ///< its evidence includes a current error, which is a symptom by itself
    bool isApiObject = false; ///< `verdict.node` only reported the fault, or runs a pod that it affects
    QString object; ///< that its error names: two errors about one object are one fault
    QString objectComponent; ///< that owns `verdict.fault.object`, if not the one whose failure it explains
    QVector<Evidence> objectEvidence; ///< for a sentence that says more than the proof
    QString setting; ///< the setting or object that it was traced to
    QVector<Evidence> settingEvidence;
    QVector<LogEvidence> logged; ///< the signatures that speak for a known cause
    bool isOnlyLogged = false; ///< nothing else does

    bool isObserved() const { return basis == Basis::Observed; }
};

inline Basis observedOrLogged(bool isObserved)
{
    return isObserved ? Basis::Observed : Basis::Logged;
}

struct Hypotheses {
    QVector<Hypothesis> candidates;
    QVector<DismissedCause> dismissed;
    QVector<CauseVerdict> leads; ///< once graded: see Graded
    PendingOutputs undecided; ///< missing outputs that could confirm or exclude a cause
    QMultiHash<QString, const CauseRule *> settling; ///< by node, the proven causes that have `settles`

    /// The ID of the cause that rules out `cause` on the node; empty if none does. Without `cause`, the one
    /// that fully explains the node's state.
    QString settledBy(const QString &node, const QString &cause = {}) const;
};

/// Evaluates every cause of the packs on every node.
Hypotheses proposeKnownCauses(RuleEvaluator &eval, const Impact &impact);

/// The pattern's texts, object, steps and fixes, with the line as proof.
Hypothesis hypothesisFromLine(RuleEvaluator &eval, const QString &node, const QString &component,
                              const ErrorMatch &line);

/// Follows each failure to an unmet dependency or an error that names what to change.
QVector<Hypothesis> proposeFromSymptoms(RuleEvaluator &eval, const ErrorCatalog &catalog,
                                        const Impact &impact, const QVector<Symptom> &symptoms);

/// Leaves one hypothesis for each failing workload. On a live cluster a known cause only gives the kind of
/// failure ("unschedulable"); the object, the node and the confidence come from tracing the symptom.
void mergeByWorkload(const FactStore &facts, const QVector<Symptom> &symptoms, QVector<Hypothesis> &all);

} // namespace gordian
