// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/exitcode.h"

#include "core/overallhealth.h"
#include "report/summary/preflightsummary.h"

namespace gordian {

ExitCode exitCodeFor(const Diagnosis &diagnosis, FailOn failOn)
{
    switch (overallResult(diagnosis)) {
    case Overall::NothingDiagnosed:
        return ExitCode::NothingDiagnosed;
    case Overall::NoProblems:
        return ExitCode::NoProblems;
    case Overall::PartlyDiagnosedNoProblems:
        return ExitCode::PartlyDiagnosed;
    case Overall::Failures:
        return ExitCode::Failures;
    case Overall::Warnings:
        break;
    }
    switch (failOn) {
    case FailOn::Warn:
        return ExitCode::Failures;
    case FailOn::Fail:
        // Warnings pass; incomplete coverage does not.
        return hasRelevantGaps(diagnosis.coverage) ? ExitCode::PartlyDiagnosed : ExitCode::NoProblems;
    case FailOn::AsFound:
        break;
    }
    // "Only warnings" would claim that nothing fails.
    return hasIncompleteOutput(diagnosis.coverage) ? ExitCode::PartlyDiagnosed : ExitCode::Warnings;
}

} // namespace gordian
