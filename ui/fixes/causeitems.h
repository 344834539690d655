// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Entries of the Fix page, from the narrator: each cause once regardless of node count, with known facts and
// next probes ahead of guesses. Pure function; any thread.

#include "report/summary/narrative.h"

namespace gordian::ui {

struct CauseItem {
    QString id; ///< cause id; empty: no known cause, and steps are read-only
    QString title;
    QString sentence;
    QString where; ///< confidence and node names
    Confidence confidence = Confidence::Possible;
    QVector<CauseVerdict> verdicts; ///< one per node, with its steps and fixes filled in; never empty

    bool isGuess() const { return !id.isEmpty() && confidence == Confidence::Possible; }
};

QVector<CauseItem> causeItems(const ReportInput &input, const Phrases &phrases);

} // namespace gordian::ui
