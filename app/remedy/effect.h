// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The one answer to "did it help?", for the window, the command line and the reports. Pure; any thread.

#include "core/fixing/fixrunrecord.h"

namespace gordian {

/// Which symptoms have cleared as predicted.
struct PredictionResults {
    QVector<Prediction> cleared;
    QVector<Prediction> left;
    QVector<Prediction> unchecked; ///< their checks have no result now
};
PredictionResults checkPredictions(const QVector<Prediction> &predicted, const Diagnosis &now);

/// What a fix is measured against, taken from the diagnosis before it.
struct FixGoal {
    QString cause;
    QStringList otherNodes; ///< IDs of those that it leaves alone: the same cause there needs its own fix
    QVector<Prediction> awaited;
    QStringList failures; ///< all that were there, as "node/check"
    QStringList errors; ///< the kinds of messages behind `awaited`
    QVector<Change> changes;
};

/// Without `clears`, a fix that is on trial awaits all failures. One that must help, and has neither a
/// failure nor a cause to end, awaits the warnings.
FixGoal goalOfFix(const Fix &fix, const QString &cause, const QStringList &clears, const Diagnosis &before);

enum class FixOutcome {
    Resolved, ///< its cause is gone, and nothing that it awaited still fails
    Progress, ///< something has cleared, or its error has given way to the next one
    NoEffect,
    Worse, ///< nothing has cleared, and something new fails
};

struct FixEffect {
    FixOutcome outcome = FixOutcome::NoEffect;
    PredictionResults symptoms;
    QVector<Prediction> appeared; ///< new failures
    bool isCauseGone = false;
    bool hasNextError = false; ///< the errors behind what is left are all new
};

FixEffect effectOf(const FixGoal &goal, const Diagnosis &now);

/// Whether a fix with that outcome stays.
inline bool passes(Trial trial, FixOutcome outcome)
{
    return trial == Trial::None
        || outcome <= (trial == Trial::MustHelp ? FixOutcome::Progress : FixOutcome::NoEffect);
}

/// A revert from a pack, or in a journal of 1.0.0, says so only by what it reverts.
inline Trial trialOf(const Fix &fix)
{
    return fix.reverts.isEmpty() ? fix.trial : Trial::MustHelp;
}

} // namespace gordian
