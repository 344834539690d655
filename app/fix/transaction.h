// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Applies or rolls back a plan on its nodes, one recipe instruction at a time, journaling each on the
// workstation and the node before it runs. After any interruption, another Transaction with the same journal
// can resume or roll back: every step is idempotent. Owned by the caller; on its thread; the shell and the
// journal outlive it.

#include "fix/nodeshell.h"
#include "fix/recipe.h"
#include "fix/stabilitywindow.h"

#include <QObject>
#include <QTimer>

#include <optional>

namespace gordian {

class Transaction : public QObject {
    Q_OBJECT

public:
    /// One shell for each of Plan::nodes().
    Transaction(QVector<NodeShell *> shells, Journal &journal, QObject *parent = nullptr);

    /// Adds to the journal what only the nodes still know. Emits caughtUp(), or finished() with the error.
    void catchUp();
    /// Starts, or resumes after an interruption. On failure, a fix rolls back and a recovery pauses. A
    /// recovery also pauses at its point of no return, unless `confirmation` matches.
    void apply(const QString &confirmation = {});
    void undo();
    /// Stops cleanly after the current step; apply() resumes, undo() rolls back.
    void stop() { m_stopRequested = true; }

signals:
    void caughtUp();
    void stateChanged(gordian::FixRunState state);
    void actionChanged(int action, gordian::ActionState state);
    /// Seconds healthy so far, and seconds required.
    void verified(int seconds, int wanted);
    void finished(const gordian::FixRunResult &end);

private:
    void next();
    void perform(const Instruction &instruction);
    /// Writes the local journal before calling the node. False: the write failed and work must stop.
    bool prepare(const Instruction &instruction);
    /// These may change the rest of the recipe. nullopt: continue.
    std::optional<FixRunError> eval(const Instruction &instruction, const AgentReply &reply);
    std::optional<FixRunError> evaluateRollback(const Instruction &instruction, const AgentReply &reply);
    std::optional<FixRunError> evaluateRestore(const Instruction &instruction, const AgentReply &reply);
    void completeJournal();
    void transfer(bool isUpload);
    void handleVerification(const Instruction &instruction, const AgentReply &reply);
    void fail(const FixRunError &trouble);
    void runRollback();
    bool enter(FixRunState state);
    bool write(JournalEvent what, int action, const QString &detail = {});
    void show(int action, ActionState state);
    void end(bool awaitsConfirmation = false);

    const FixRun &fixRun() const { return m_journal.fixRun(); }
    const PlannedAction &at(int action) const { return fixRun().plan.actions.at(action); }

    QVector<NodeShell *> m_shells;
    QString m_confirmation;
    QByteArray m_outbox;
    QByteArrayList m_notes; ///< by node
    Journal &m_journal;
    Recipe m_recipe; ///< remaining steps
    QVector<ActionState> m_states;
    QTimer m_pause;
    StabilityWindow m_window;
    std::optional<FixRunError> m_applyError;
    std::optional<FixRunError> m_rollbackError;
    QStringList m_notRestored;
    bool m_stopRequested = false;
    bool m_isRollingBack = false;
};

} // namespace gordian
