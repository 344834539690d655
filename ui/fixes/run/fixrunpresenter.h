// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// State of the current fix for the Fix page: status, text and available actions. A node is only changed by
// apply() of a previewed plan, resume(), confirmRollback() and the rollback of a change that fails its trial.
// Owned by the Fix page; GUI thread; its arguments outlive it.

#include "fixes/run/fixrunlog.h"
#include "fixes/run/fixrunpreview.h"
#include "fixes/run/fixruntexts.h"
#include "session/fixing/fixsession.h"
#include "session/fixing/nodewatch.h"
#include "session/fixing/proposals.h"

#include <QObject>

namespace gordian::ui {

class Language;

class FixRunPresenter : public QObject {
    Q_OBJECT

public:
    using Phase = FixRunViewState::Phase;
    using Progress = FixRunViewState::Progress;
    enum Choice {
        Apply = 1,
        Cancel = 2,
        Stop = 4,
        Proceed = 8,
        Undo = 16,
        Close = 32,
        Recheck = 64,
        TakeOver = 128,
        ConfirmRollback = 256,
        Confirm = 512 ///< the point of no return
    };
    Q_DECLARE_FLAGS(Choices, Choice)

    FixRunPresenter(FixRunner &fixRunner, Investigation &investigation, const Language &language,
                    QObject *parent = nullptr);

    Phase phase() const { return m_now.phase; }
    bool isBusy() const { return m_now.isBusy(); }
    Choices choices() const;
    const Plan &plan() const { return m_now.plan; }
    FixRunPreview sheet() const;
    FixRunTexts words() const { return {m_now, m_fixRunner, m_investigation, m_language}; }
    ActionState stateOf(int action) const { return m_now.states.value(action); }
    const FixRunLog &log() const { return m_log; }
    ActionState verificationState() const;
    /// In steps; while verifying, in seconds that it must stay healthy.
    Progress progress() const;
    /// A password prompt or unknown host key is pending on Connect.
    bool isQueried() const;

    struct UnfinishedRun {
        QString id;
        QString text;
        bool isRollbackOnly = false; ///< rollback only
        bool isPastRollback = false;
        bool isPlanLost = false; ///< it must be taken over from its node first
    };
    /// Unfinished fixes, except the one shown.
    QVector<UnfinishedRun> unfinished() const;

    struct AppliedRun {
        QString id;
        QString text;
    };
    /// Fixes that were applied or dismissed on the nodes of this case, also in earlier cases; newest first.
    QVector<AppliedRun> appliedRuns() const;
    /// The case has a real node.
    bool canRecover() const;

public slots:
    void look(const gordian::CauseVerdict &cause, const gordian::Fix &fix,
              const gordian::Labels &answers = {});
    void previewRecovery(const gordian::RecoveryRule &rule, const gordian::Labels &options);
    /// Previews the same fix again: the node may have changed since.
    void diagnoseAgain();
    /// Adopts fixes that another workstation started on the node and lists them as unfinished.
    void takeOver();
    /// Like takeOver(), from each node of the case: a journal without its plan does not name its node.
    void recoverJournals();
    void apply();
    void stop();
    /// Shows what a rollback would do. Changes nothing.
    void previewRollback(const QString &id);
    void confirmRollback();
    /// Closes the preview or finished fix.
    void close();
    /// A fix that can only be rolled back gets the rollback preview instead.
    void resume(const QString &id, const QString &confirmation = {});
    /// Abandons the fix.
    void leave(const QString &id);

signals:
    void changed();
    void actionChanged(int action);
    void unfinishedChanged();
    /// A fix that is not on trial has been judged, or a recovery has ended. Its warnings may take longer.
    void applied(const QString &node, const gordian::WatchGoal &goal);
    /// The node was changed: the displayed data is stale.
    void rediagnoseRequested(const QString &node);
    /// The same for all nodes.
    void clusterChanged();

private:
    void follow();
    void enter(Phase phase);
    void onPlanReady(const Plan &plan);
    void adoptFrom(const Node &node);
    void onAdopted(const QVector<FixRun> &fixRuns);
    void onFixRunFinished(const FixRunResult &end);
    void onJudged(const FixEffect &effect, bool isKept);
    void onConnectionLost(const ConnectFailure &failure);
    void show(const FixRun &fixRun, FixRunner::Way way);
    void run(const FixRun &fixRun, FixRunner::Way way, const QString &confirmation = {});
    bool canRecheck() const;
    bool isCopy() const; ///< of a backup: there is nothing to watch or roll back
    void forget();
    QString currentNodeId() const;

    FixRunner &m_fixRunner;
    Investigation &m_investigation;
    const Language &m_language;
    FixRunViewState m_now;
    CauseVerdict m_cause; ///< from the last preview; empty for a resumed fix
    Fix m_fix; ///< and its fix, before `m_answers` were put into it
    Labels m_answers;
    QVector<Node> m_toAdopt; ///< the nodes that recoverJournals() has yet to ask
    FixRunViewState m_suspended; ///< shown again if the rollback preview is canceled
    FixRunLog m_log;
    FixSession m_session;
    ProposalRecorder m_proposals;
};

Q_DECLARE_OPERATORS_FOR_FLAGS(FixRunPresenter::Choices)

} // namespace gordian::ui
