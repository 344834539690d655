// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Carries a plan out on its node and takes it back, one instruction of its recipe after another, each written
// down on the workstation and on the node before it is taken. Whatever breaks in between, another Transaction
// with the same journal goes on or undoes: every step may be asked for twice. Owned by whoever mends; on its
// thread; the shell and the journal outlive it.

#include "remedy/nodeshell.h"
#include "remedy/recipe.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <optional>

namespace gordian {

class Transaction : public QObject {
    Q_OBJECT

public:
    Transaction(NodeShell &shell, Journal &journal, QObject *parent = nullptr);

    /// Begins, or goes on where it was interrupted. What goes wrong is undone by itself.
    void apply();
    void undo();
    /// Ends after the step under way, with nothing half done; apply() goes on, undo() takes back.
    void stop() { m_stopWanted = true; }

signals:
    void stateChanged(gordian::RepairState state);
    void actionChanged(int action, gordian::ActionState state);
    /// Seconds that it has been well, and has to be.
    void verified(int seconds, int wanted);
    void finished(const gordian::RepairEnd &end);

private:
    void next();
    void perform(const Instruction &instruction);
    /// What the workstation notes before the node is asked. False: it cannot, and nothing more may be done.
    bool prepare(const Instruction &instruction);
    /// These may change what is left of the recipe. Nothing: it goes on.
    std::optional<RepairTrouble> judge(const Instruction &instruction, const AgentReply &reply);
    std::optional<RepairTrouble> judgeUndoing(const Instruction &instruction, const AgentReply &reply);
    std::optional<RepairTrouble> judgeRestoring(const Instruction &instruction, const AgentReply &reply);
    void takeVerification(const AgentReply &reply);
    void fail(const RepairTrouble &trouble);
    void takeBack();
    bool enter(RepairState state);
    bool write(JournalEvent what, int action, const QString &detail = {});
    void show(int action, ActionState state);
    void end();

    const Repair &repair() const { return m_journal.repair(); }
    const PlannedAction &at(int action) const { return repair().plan.actions.at(action); }

    NodeShell &m_shell;
    Journal &m_journal;
    Recipe m_recipe; ///< what is left of it
    QVector<ActionState> m_states;
    QTimer m_pause;
    QElapsedTimer m_wellFor; ///< invalid: it is not well
    QDeadlineTimer m_verifyUntil;
    std::optional<RepairTrouble> m_trouble;
    std::optional<RepairTrouble> m_undoTrouble;
    QStringList m_leftAlone;
    bool m_stopWanted = false;
    bool m_isUndoing = false;
};

} // namespace gordian
