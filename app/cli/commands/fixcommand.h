// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// `fix list|plan|apply|resume|rollback|status|decline`, `recover` and `change`: diagnoses the nodes, shows
// available fixes, and applies one once its plan is confirmed, or by its hash. Owned by main(); lives on the
// main thread; finished() carries the exit code.

#include "cli/commands/nodecommand.h"
#include "cli/options/arguments.h"
#include "cli/terminal.h"
#include "report/phrases.h"
#include "session/fixing/proposals.h"

#include <QDeadlineTimer>
#include <QObject>

#include <optional>

namespace gordian {

class FixCommand : public NodeCommand {
    Q_OBJECT

public:
    FixCommand(const Arguments &arguments, Investigation &investigation, Terminal &terminal,
               const Phrases &phrases);
    ~FixCommand() override;

    void start(const QVector<Node> &nodes) override;
    /// Stops after the current step; a second call stops at once and leaves it running on the node.
    void interrupt() override;

private:
    struct Offer {
        const CauseVerdict *cause = nullptr;
        const Fix *fix = nullptr;
    };
    void connectFixRunner();
    void judged();
    QVector<Offer> offers() const;
    void printOffers();
    void makePlan();
    void planChanges();
    void printCause(const CauseVerdict &cause);
    void planRecovery(const QString &id, const Labels &answers);
    void reportPlanning(const Result<void> &begun);
    void askToPassPointOfNoReturn();
    bool printIfPastRollback();
    bool causeMayStillAppear();
    void onPlanReady(const Plan &plan);
    void onFixRunFinished(const FixRunResult &end);
    void resume(FixRunner::Way way);
    void adoptNext();
    void onAdopted(const QVector<FixRun> &fixRuns);
    void abandon();
    void printUnknown();
    std::optional<FixRun> named() const;
    void printFixRuns(const QVector<FixRun> &all);
    void printTranscript();
    bool printsJson() const { return m_arguments.outputs.jsonToStandardOutput; }
    void printJson(const QByteArray &json);
    ExitCode withReports(ExitCode code);
    void takeOutput(const QByteArray &bytes);
    void showOutput(const QByteArray &lines);
    void showAction(int action, ActionState state);
    void onEffectKnown(const FixEffect &effect, bool isKept);
    void printNextCandidate();
    void diagnoseAgain();
    void end(ExitCode code);

    FixRunner m_fixRunner;
    FixSession m_session;
    ProposalRecorder m_proposalRecorder{ProposalStore(), m_fixRunner, m_session};
    QVector<Change> m_changes;
    QStringList m_toAdopt; ///< nodes not yet queried
    QVector<FixRun> m_adopted;
    Plan m_plan;
    QString m_typedAnswers; ///< as options, for the command that repeats the plan
    QByteArray m_output; ///< current step's output, from the last line start; untrusted
    std::optional<int> m_silentAction; ///< the running step, until it prints something
    std::optional<QDeadlineTimer> m_causeDeadline; ///< to show
    bool m_recheckAnnounced = false;
    bool m_awaitsReport = false; ///< of a recovery: it shows the cluster as it is afterward
    bool m_isRevertRejected = false; ///< it has not helped, and is rolled back
    bool m_wasUnhelpful = false;
    bool m_hasAdoptionFailed = false;
    bool m_done = false;
};

} // namespace gordian
