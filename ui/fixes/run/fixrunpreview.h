// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A plan as display text, for the user to review before anything runs. Pure functions; any thread.

#include "core/diagnosis.h"
#include "fix/rollbackplan.h"
#include "report/phrases.h"

namespace gordian::ui {

struct FixRunAction {
    QString text;
    QString change; ///< the exact command, or the unified diff; empty: nothing will be done
    QString undo; ///< the rollback command, if any
    bool isDiff = false;
    QStringList kept; ///< paths backed up first
    QString risk;
    bool isIrreversible = false;
    bool isDone = false;
    bool isChore = false; ///< a long command that changes nothing by itself, and would hide those that do
    friend bool operator==(const FixRunAction &, const FixRunAction &) = default;
};

struct FixRunPreview {
    QString title;
    QString effect;
    QString node; ///< its name
    QStringList refusals;
    QVector<std::pair<QString, QString>> roles; ///< of a recovery, by node
    QStringList warnings;
    int pointOfNoReturn = -1; ///< the first action after it
    QString consequence;
    QString script;
    QVector<FixRunAction> actions;
    int toDo = 0; ///< actions that will do something
    QString verification;
    QStringList clears;
    QStringList stays;
};

FixRunPreview sheetOf(const Plan &plan, const Phrases &phrases);
FixRunPreview rollbackSheetOf(const Plan &plan, const QVector<RollbackStep> &steps, const Phrases &phrases);
/// The nodes that the plan changes; a long list is shortened.
QString nodeNamesOf(const Plan &plan);
QString fixFacts(const Fix &fix, const Phrases &phrases);
/// How many findings predicted to clear have cleared.
QString comparisonText(const Plan &plan, const Diagnosis &after);
/// Why Gordian will not fix this node; empty: it may.
QString unfixableReason(const Node &node);

} // namespace gordian::ui
