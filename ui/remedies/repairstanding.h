// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Where the repair at hand stands. A plain value: RepairPresenter keeps it, RepairWords tells it.

#include "core/connection.h"
#include "remedy/plan.h"

#include <algorithm>

namespace gordian::ui {

struct RepairStanding {
    enum class Phase {
        None, ///< no repair is shown
        Looking,
        Preview, ///< or refused
        Working, ///< applying, verifying or undoing
        Ended,
        Lost, ///< the connection broke
    };
    struct Progress {
        int done = 0;
        int wanted = 0; ///< 0: nobody knows how long it takes
    };

    bool isBusy() const { return phase == Phase::Looking || phase == Phase::Working; }
    Progress stepsDone() const
    {
        const auto skipped = std::count(states.cbegin(), states.cend(), ActionState::Skipped);
        return {int(std::count(states.cbegin(), states.cend(), ActionState::Done)),
                int(states.size() - skipped)};
    }

    Phase phase = Phase::None;
    Plan plan; ///< while looking: the remedy alone
    QVector<ActionState> states;
    RepairState state = RepairState::Planned;
    RepairEnd end;
    ConnectFailure failure;
    QString error; ///< it could not begin
    int wellFor = 0;
    int wellWanted = 0;
    bool isStopping = false;
    bool isCompared = false;
    bool isTakingOver = false;
};

} // namespace gordian::ui
