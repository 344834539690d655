// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Gives the failures of API objects (kube/analysis.h) the words of the packs, and groups them by the object
// at fault. It alone decides what remains of the symptoms and guesses that text gave for the same workloads.
// Made for one diagnosis; the RuleEvaluator must outlive it, and shares its thread.

#include "diagnose/hypotheses/hypothesis.h"
#include "kube/analysis.h"

namespace gordian {

class ObjectCauses {
public:
    ObjectCauses(RuleEvaluator &eval, const ErrorCatalog &catalog);

    /// Appends a symptom for each group, unless a component of the cluster reports it. Call once, before any
    /// of the others.
    void addSymptoms(QVector<Symptom> &symptoms);
    /// Adds the groups that have a cause to `all`, in place of what was guessed about them from text.
    void propose(const QVector<Symptom> &symptoms, QVector<Hypothesis> &all) const;
    /// For the groups without a cause: the log to read, or the node to connect to.
    QVector<NextProbe> nextChecks() const;
    /// nullopt if the case has no API objects.
    std::optional<WorkloadCoverage> coverage() const;

private:
    struct Group {
        Hypothesis hypothesis;
        ErrorMatch match;
        QVector<kube::Failure> failures;
        QString machine; ///< the address of the node to which it leads
        bool isOnKnownNode = false;
        bool isGraded = true;
        qsizetype symptom = -1;

        qsizetype pods() const;
        bool hasCause() const { return !match.errorPattern->quotes; }
        bool isAbout(const QString &workload) const; ///< "shop/web"
    };

    std::optional<ErrorMatch> wordsFor(const kube::Failure &failure, const QVector<Evidence> &proof) const;
    std::optional<Group> groupOf(const kube::Failure &failure) const;
    LocalizedText impactOf(const Group &group) const;
    Symptom symptomOf(const Group &group) const;

    RuleEvaluator &m_eval;
    const ErrorCatalog &m_catalog;
    const kube::Store *m_store;
    QString m_source; ///< the node that has the objects
    QString m_component; ///< that stands for workloads
    WorkloadCoverage m_coverage;
    QVector<Group> m_groups; ///< the most important first
};

} // namespace gordian
