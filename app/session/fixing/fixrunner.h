// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Runs one fix at a time, from preview to completion: plans, applies, resumes and rolls back on the nodes of
// an investigation, over dedicated connections. Owned by the window or the command; on its thread; the
// investigation outlives it.

#include "core/fixing/recovery.h"
#include "core/workdirectory.h"
#include "fix/transaction.h"
#include "session/investigation.h"

#include <QObject>

#include <memory>
#include <optional>

namespace gordian {

class FixRunner : public QObject {
    Q_OBJECT

public:
    /// `journals` is a workstation directory. Demo nodes never use it: their journals go with their case.
    FixRunner(Investigation &investigation, QString journals, QObject *parent = nullptr);
    ~FixRunner() override;

    /// All fixes journaled on this workstation, newest first.
    QVector<FixRun> knownRuns() const;
    /// The fix with this ID; nullopt if unknown locally.
    std::optional<FixRun> knownRun(const QString &id) const;
    bool isBusy() const { return !m_shells.isEmpty(); }
    /// A fix is being applied or rolled back on a node.
    bool isChanging() const { return m_transaction != nullptr; }
    const QString &currentNode() const { return m_node; } ///< its ID, while isBusy()
    /// The node's directory for backups and journals; override only for a node that is not a real machine.
    void setNodeDirectory(const QString &directory) { m_nodeDirectory = directory; }
    /// Where the node keeps the backups of this fix.
    QString backupDirectory(const QString &id) const;

    /// Inspects the nodes of `fix` and of its later parts; changes nothing. Emits planned() or lost().
    /// Errors: NothingToDo (busy, no such node, or see Investigation::checkEvidenceIsFresh()), after which
    /// the caller must discard `fix`; those of answered().
    Result<void> plan(const CauseVerdict &cause, const Fix &fix, const Labels &answers = {});
    /// Like plan(), with all nodes of the case. Those that could not be diagnosed count as unreachable.
    Result<void> planRecovery(const RecoveryRule &rule, const Labels &options);
    /// Cancels plan() or adopt(); planned() and adopted() are not emitted.
    void cancelPreview();
    /// Applies the plan from planned(); `hash` confirms it is the reviewed one. Errors: NothingToDo
    /// (different or refused plan), FileNotWritable, DiskFull. Emits finished() or lost().
    Result<void> apply(const Plan &plan, const QString &hash);
    enum class Way { Proceed, Undo };
    /// Completes the journal of a fix from its nodes, then continues in its current direction or rolls it
    /// back. Errors: FileNotFound, FileNotReadable, Malformed, FileNotWritable (with "inUse": held by another
    /// process), NothingToDo (already finished, or a rollback after the point of no return). `confirmation`:
    /// see Transaction::apply().
    Result<void> resume(const QString &id, Way way, const QString &confirmation = {});
    /// Abandons the fix without touching the node, even if its plan is lost. Errors: as resume().
    Result<void> leave(const QString &id);
    /// Whether `plan` is blocked by a fix that another workstation started and that is unknown here.
    bool belongsToOther(const Plan &plan) const;
    /// Imports the node's journals of fixes unknown here: another workstation, possibly lost, started them,
    /// or their plan is lost here.
    /// Changes nothing else. Emits adopted(), finished() (no privileges on the node) or lost().
    void adopt(const QString &node);
    /// After the current step.
    void stop();

signals:
    void planned(const gordian::Plan &plan);
    void stateChanged(gordian::FixRunState state);
    void actionChanged(int action, gordian::ActionState state);
    void printed(const QByteArray &bytes); ///< hostile
    void verified(int seconds, int wanted);
    void finished(const gordian::FixRunResult &end);
    void adopted(const QVector<gordian::FixRun> &fixRuns); ///< the newest first
    /// Before adopted(): the node has another fix, with an invalid plan.
    void adoptionFailed(const gordian::Error &why);
    /// Connection lost: resume() determines the fix's state.
    void lost(const gordian::ConnectFailure &failure);

private:
    QString journalsFor(const Node &node);
    QString journalsWith(const QString &id) const;
    QString placeOf(const Node &node);
    std::optional<Refusal> otherNodeRefusal(const QVector<Node> &nodes) const;
    void keepTranscript();
    void storeRun(const FixRun &fixRun, const QString &node);
    void open(const QStringList &nodes);
    void whenConnected(QObject *context, const std::function<void()> &start);
    void handleLoss(const QString &node, ConnectFailure failure);
    /// Calls `then` with the checked plan, unless a connection is lost.
    void checkPreconditions(const Plan &plan, const QString &kind, const QStringList &nodes,
                            const std::function<void(const Plan &)> &then);
    void planPart(QVector<Plan> parts, qsizetype index);
    void finishPlanning(const Plan &plan);
    bool refuseUnapproved(Plan draft);
    void prepareRun(Journal journal);
    void proceed(Way wanted, const QString &confirmation);
    void fetchFixRuns(const Node &place);
    QVector<FixRun> keepUnknown(const QVector<FixRun> &held);
    void note(const QString &what, const QString &outcome);
    void end();

    Investigation &m_investigation;
    QString m_journals;
    std::unique_ptr<WorkDirectory> m_demoJournals;
    QString m_nodeDirectory = QStringLiteral("/var/lib/gordian/fixes");
    QVector<NodeShell *> m_shells; ///< children, in the order of Plan::nodes()
    std::unique_ptr<QObject> m_planner;
    std::unique_ptr<QObject> m_preconditions;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<Transaction> m_transaction;
    QString m_node;
    QHash<QString, Incident> m_incidents; ///< by plan id, for the plans of the current case
};

} // namespace gordian
