// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A preflight result in words, for the window and every report format. Texts are untrusted. Pure; any thread.

#include "report/summary/caseformatter.h"

namespace gordian {

/// One result, for all nodes that share it. The evidence comes from the first.
struct PreflightEntry {
    QString id;
    Health health = Health::Unknown;
    QStringList nodes; ///< IDs
    QString title; ///< with the node names
    QString message;
    QString impact;
    QVector<Quote> quotes;
    QVector<ReportedStep> steps;
    QStringList sources;
    QString recovery; ///< the ID of one that resolves it; may be empty
};

struct PreflightSummary {
    Situation situation = Situation::Inconclusive; ///< a blocker counts as a cause
    Headline headline;
    QVector<PreflightEntry> entries; ///< blockers, connection errors, then in the order of Preflight::items
};

PreflightSummary summarizePreflight(const Preflight &preflight, const CaseFormatter &words);
/// The result for pipelines: that of the preflight check if the diagnosis has one.
Overall overallResult(const Diagnosis &diagnosis);
/// "Blockers", "Warnings", ...
QString preflightGroupTitle(Health health, const Phrases &phrases);

} // namespace gordian
