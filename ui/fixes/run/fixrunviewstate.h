// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Status of the current fix. A plain value: FixRunPresenter holds it, FixRunTexts formats it.

#include "core/connection.h"
#include "fix/rollbackplan.h"
#include "remedy/effect.h"

#include <algorithm>

namespace gordian::ui {

struct FixRunViewState {
    enum class Phase {
        None, ///< no fix is shown
        Inspecting,
        Preview, ///< or refused
        RollbackPreview,
        Working, ///< apply, verify or rollback
        Ended,
        Lost, ///< the connection broke
    };
    struct Progress {
        int done = 0;
        int wanted = 0; ///< 0: duration unknown
    };

    bool isBusy() const { return phase == Phase::Inspecting || phase == Phase::Working; }
    /// Its own verification may have proven nothing.
    bool lacksOutcome() const { return trialOf(plan.fix) != Trial::None && !outcome; }
    /// A step that started but did not finish is requested again on resume.
    void nothingRuns() { std::ranges::replace(states, ActionState::Running, ActionState::Waiting); }
    Progress stepsDone() const
    {
        const auto skipped = std::count(states.cbegin(), states.cend(), ActionState::Skipped);
        return {int(std::count(states.cbegin(), states.cend(), ActionState::Done)),
                int(states.size() - skipped)};
    }

    Phase phase = Phase::None;
    Plan plan; ///< while Inspecting: only the fix
    QVector<ActionState> states;
    QVector<RollbackStep> rollback; ///< in RollbackPreview
    FixRunState state = FixRunState::Planned;
    FixRunResult end;
    ConnectFailure failure;
    QString error; ///< failure to start
    int healthySeconds = 0;
    int requiredHealthySeconds = 0;
    bool isStopping = false;
    bool isPastRollback = false;
    bool isCompared = false;
    bool isTakingOver = false;
    bool isOnTrial = false; ///< applied, and the diagnosis has yet to show whether it stays
    std::optional<FixOutcome> outcome; ///< of the trial, if that came to an end
    bool hasFailedTrial = false; ///< and it is rolled back for that reason
};

} // namespace gordian::ui
