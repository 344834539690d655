// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Current failures: failed checks, repeating errors and failing API objects. First step of a diagnosis ("The
// verdict" in resources/docs/development/architecture.md). Values that refer to the FactStore and the
// LogIndex; the RuleEvaluator's thread.

#include "core/overallhealth.h"
#include "diagnose/facts/ruleevaluator.h"
#include "diagnose/logs/errorcatalog.h"

namespace gordian {

inline constexpr int kActiveTestWave = 3;

struct Symptom {
    Finding finding;
    const Check *check = nullptr; ///< null: it is `error`, which no check reports
    std::optional<ErrorMatch> error; ///< the failing instance's error
    bool isClusterWide = false; ///< an API object on no known node; `finding.node` only reported it
    std::optional<Finding> quotedError = {}; ///< of a component that is down: shown if no cause explains it
    std::optional<qint64> exitedAt = {}; ///< when the component last exited for a stated reason; UTC ms
    QString workload = {}; ///< of an error from the API; see workloadIn()
    bool isPath = false; ///< an active test, whose other end can be on any node

    QString id() const; ///< "node/finding"
    QString vertex() const; ///< "node/component"
    /// A health check of the component itself fails.
    bool isDown() const { return check && check->state && finding.health == Health::Failed; }
    /// An error in pasted text of which only the format is known.
    bool isUnrecognized() const
    {
        return error && error->errorPattern->kind == ErrorPattern::Kind::Failure && !error->isClassified();
    }
    /// It comes from the analysis of API objects, not from a line of text.
    bool isOfObjects() const { return error && error->line.text.isEmpty() && !workload.isEmpty(); }
    /// More than a warning about something that still works.
    bool isFailure() const { return !check || finding.health == Health::Failed; }
};

/// Tells apart workloads that fail in the same way: "id", "id-2". Names stay out of IDs, which every export
/// lists.
class WorkloadIds {
public:
    QString of(const QString &id, const QString &workload);

private:
    QHash<QString, QStringList> m_workloads;
};

/// Includes the warnings. In the order of nodes and layers, those of checks first.
QVector<Symptom> findSymptoms(RuleEvaluator &eval, const ErrorCatalog &catalog);

/// A text of the line's pattern, filled with its groups, {component} and {node}.
LocalizedText describe(const RuleEvaluator &eval, const LocalizedText &text, const QString &node,
                       const QString &component, const ErrorMatch &line);

} // namespace gordian
