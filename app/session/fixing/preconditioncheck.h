// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Runs the preflight checks for what a plan disrupts, on fresh output from its nodes. Every fix and recovery
// passes through it when it is planned, resumed or rolled back (ADR 32). Owned by the FixRunner; on its
// thread; the investigation outlives it.

#include "fix/plan.h"
#include "session/casetransportfactory.h"
#include "session/diagnosisrunner.h"

namespace gordian {

class PreconditionCheck : public QObject {
    Q_OBJECT

public:
    /// `kind`: kPlanning or kResume. `nodes`: the IDs in the open case of Plan::nodes().
    PreconditionCheck(Investigation &investigation, Plan plan, const QString &kind, QStringList nodes);

    /// Emits checked() or lost(). The plan must have an impact.
    void start();

signals:
    /// The plan with the services that are up, and a refusal for each check that failed or could not be
    /// evaluated. A recovery also gets the warnings.
    void checked(const gordian::Plan &plan);
    void lost(const gordian::ConnectFailure &failure);

private:
    PlannedChange changeOn(const QString &node) const;
    void handleCollected();
    void conclude(const Diagnosis &diagnosis);

    Investigation &m_investigation;
    Plan m_plan;
    QString m_kind;
    QStringList m_nodes;
    Case m_collected;
    CaseTransportFactory m_transports;
    DiagnosisEngine m_engine;
    DiagnosisRunner m_runner;
    Collector m_collector;
};

} // namespace gordian
