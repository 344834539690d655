// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Gives the failures of API objects (kube/analysis.h) the words of the packs, and groups them by the object
// at fault. Made for one diagnosis; the RuleEvaluator must outlive it, and shares its thread.

#include "diagnose/hypotheses/hypothesis.h"
#include "kube/analysis.h"

namespace gordian {

class ObjectCauses {
public:
    ObjectCauses(RuleEvaluator &eval, const ErrorCatalog &catalog);

    /// Appends one symptom for each group, in place of those from the text of events. Call once, before
    /// propose().
    void addSymptoms(QVector<Symptom> &symptoms);
    /// Adds the groups that have a cause to `all`, and removes what was guessed about workloads from text.
    void propose(const QVector<Symptom> &symptoms, QVector<Hypothesis> &all) const;
    /// For the groups without a cause: the log to read, or the node to connect to.
    QVector<NextProbe> nextChecks() const;
    const std::optional<WorkloadCoverage> &coverage() const { return m_coverage; }

private:
    struct Group {
        QString source; ///< the node that has the objects
        Hypothesis hypothesis;
        ErrorMatch match;
        QVector<kube::Failure> failures;
        qsizetype symptom = -1;

        qsizetype pods() const;
        bool hasCause() const { return !match.errorPattern->quotes; }
    };

    void addFailures(const QString &source, const kube::Store &store);
    std::optional<Group> groupOf(const QString &source, const kube::Failure &failure) const;
    LocalizedText impactOf(const Group &group) const;

    RuleEvaluator &m_eval;
    const ErrorCatalog &m_catalog;
    QString m_component; ///< that stands for workloads
    QVector<Group> m_groups; ///< the most important first
    std::optional<WorkloadCoverage> m_coverage;
};

} // namespace gordian
