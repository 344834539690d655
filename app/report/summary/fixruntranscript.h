// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A fix's transcript as text, for all report formats and the terminal: user, time, action, before and after
// state, prediction and outcome. Pure functions; any thread. Text from a node is untrusted.

#include "core/diagnosis.h"
#include "core/fixing/fix.h"
#include "core/fixing/fixrunrecord.h"
#include "remedy/effect.h"
#include "report/phrases.h"

#include <utility>

namespace gordian {

struct TranscriptStep {
    QString title; ///< "3. Restart the kubelet: done"
    QString when; ///< empty: not started
    QString change; ///< the command, or the diff
    bool isDiff = false;
    QString undo;
    QStringList notes; ///< rollback notes and errors
    QVector<ChangedPath> places; ///< actual state, or "not known" if unavailable
};

struct Transcript {
    QString title; ///< "cp-1: Switch containerd ...: <state>"
    QVector<std::pair<QString, QString>> facts; ///< user, node, time, plan
    QVector<TranscriptStep> steps;
    QString verification;
    QString verificationCommand;
    QString outcome; ///< "5 of 7 symptoms that were predicted to clear have cleared"; empty: not applied
    QStringList cleared;
    QStringList notCleared; ///< before applying: symptoms due to clear
    QStringList stays;
    QVector<std::pair<QString, QString>> events; ///< time, text
};

Transcript transcriptText(const FixRunRecord &record, const Diagnosis &now, const Phrases &phrases);

/// Empty for events that are only bookkeeping.
QString eventText(const FixRunEvent &event, const Phrases &phrases);
/// An error, not the user, kept the fix from being applied.
bool hasFailed(const FixRunRecord &record);

/// What happens after a fix on trial is applied.
QString trialText(Trial trial, const Phrases &phrases);
/// What came of it.
QString effectText(FixOutcome outcome, bool isKept, const Phrases &phrases);

/// For the preview of a fix that has no current result from the lab; otherwise empty.
QString untestedNotice(const Fix &fix, const Phrases &phrases);

} // namespace gordian
