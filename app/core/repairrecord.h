// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The transcript of one repair as a case keeps it and a report tells it: who did what, when, with what hash
// before and after, what was predicted and how it ended. Plain values, any thread; texts from a node are
// hostile.

#include "core/localtext.h"
#include "core/repair.h"

#include <QDateTime>
#include <QVector>

namespace gordian {

/// What a step changed: contents, mode and owner in one word, before and after.
struct ChangedPlace {
    QString path;
    QString before; ///< "absent" where nothing was
    QString after; ///< empty: not known, or not changed
    friend bool operator==(const ChangedPlace &, const ChangedPlace &) = default;
};

struct RepairStep {
    LocalText text;
    QString change; ///< the exact command, or the unified diff; empty: nothing was to be done
    bool isDiff = false;
    QString undo; ///< the command that takes it back, where there is one
    bool isIrreversible = false;
    QVector<ChangedPlace> places;
    ActionState state = ActionState::Waiting;
    QDateTime began; ///< UTC; invalid: it was not begun
    QDateTime ended;
    QDateTime undone;
    QString trouble; ///< last words, if it failed
    friend bool operator==(const RepairStep &, const RepairStep &) = default;
};

struct RepairEvent {
    QDateTime at; ///< UTC
    JournalEvent what = JournalEvent::Unknown;
    int step = -1;
    QString detail;
    friend bool operator==(const RepairEvent &, const RepairEvent &) = default;
};

/// A finding ("node/check"), and what it said before.
struct Prediction {
    QString finding;
    LocalText says;
    friend bool operator==(const Prediction &, const Prediction &) = default;
};

struct RepairRecord {
    QString id;
    QString node; ///< its id in the case
    QString nodeName;
    QString address;
    QString by; ///< the workstation's account and name: "anna@desk-7"
    QString account; ///< who it was done as on the node
    QString cause;
    LocalText causeSentence;
    QString remedy;
    LocalText title;
    LocalText effect;
    QString planHash;
    RepairState state = RepairState::Planned;
    QDateTime plannedAt; ///< UTC
    QVector<RepairStep> steps;
    LocalText verification;
    QString verificationCommand;
    QVector<Prediction> clears;
    QVector<Prediction> stays;
    QVector<RepairEvent> events; ///< by time
    friend bool operator==(const RepairRecord &, const RepairRecord &) = default;
};

} // namespace gordian
