// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/run/fixruntexts.h"

#include "demo/demonode.h"
#include "fixes/run/fixrunadvice.h"
#include "report/summary/fixruntranscript.h"
#include "shared/labels.h"
#include "shared/language.h"

namespace gordian::ui {

QString FixRunTexts::headline() const
{
    switch (m_now.phase) {
    case Phase::None:
        return {};
    case Phase::Inspecting:
        return m_now.isTakingOver
            ? tr("Checking %1 for a fix started by another workstation. No changes are made.").arg(nodeName())
            : tr("Inspecting %1. No changes are made.").arg(nodeName());
    case Phase::Preview:
        return m_now.plan.isAllowed()
            ? tr("Planned changes on %1. Nothing has been changed yet.").arg(nodeName())
            : m_now.plan.isRecovery()
            ? tr("The recovery cannot start. Nothing was changed.")
            : tr("The fix cannot be applied. Nothing was changed on %1.").arg(nodeName());
    case Phase::RollbackPreview:
        return tr("Planned rollback on %1. It starts only after you confirm.").arg(nodeName());
    case Phase::Working:
        return workingText();
    case Phase::Lost:
        return m_now.plan.id.isEmpty() ? tr("Could not inspect %1. Nothing was changed.").arg(nodeName())
                                       : tr("Connection to %1 lost. Progress is saved.").arg(nodeName());
    case Phase::Ended:
        break;
    }
    return endText();
}

QString FixRunTexts::workingText() const
{
    if (m_now.isStopping) {
        return tr("Stopping after this step…");
    }
    switch (m_now.state) {
    case FixRunState::Verifying:
        return m_now.requiredHealthySeconds > 0 ? tr("Verifying on %1: stable for %2 of %3 s")
                                                      .arg(nodeName())
                                                      .arg(m_now.healthySeconds)
                                                      .arg(m_now.requiredHealthySeconds)
                                                : tr("Verifying on %1…").arg(nodeName());
    case FixRunState::RollingBack:
        return tr("Rolling back on %1…").arg(nodeName());
    case FixRunState::Planned:
    case FixRunState::Claimed:
        return tr("Connecting to %1…").arg(nodeName());
    default:
        return tr("Applying the fix on %1…").arg(nodeName());
    }
}

/// Empty unless the fix is on trial, or its trial is why it has ended.
QString FixRunTexts::trialHeadline() const
{
    if (m_now.hasFailedTrial && m_now.end.state == FixRunState::RolledBack && !isIrreversible()) {
        return (m_now.outcome == FixOutcome::Worse
                    ? tr("Something new failed after the change, so it was rolled back.")
                    : tr("The change did not help and was rolled back."))
            + (m_now.plan.fix.reverts.isEmpty() ? QString()
                                                : u' ' + tr("The diagnosis now turns to other changes."));
    }
    if (m_now.end.state != FixRunState::Applied || trialOf(m_now.plan.fix) == Trial::None) {
        return {};
    }
    return tr("Applied on %1.").arg(nodeName()) + u' '
        + (m_now.outcome         ? effectText(*m_now.outcome, true, m_language.phrases())
               : m_now.isOnTrial ? tr("Checking the result…")
                                 : tr("The result was not checked. Diagnose again, or roll back."));
}

QString FixRunTexts::endText() const
{
    if (!m_now.error.isEmpty()) {
        return tr("Could not start the fix.");
    }
    if (m_now.end.awaitsConfirmation) {
        return tr(
            "Paused at the point of no return. What was stopped stays down until you continue or roll back.");
    }
    if (m_now.isPastRollback && m_now.end.state != FixRunState::Applied) {
        return tr("The recovery is incomplete and cannot be rolled back. Resume it.");
    }
    if (const QString trial = trialHeadline(); !trial.isEmpty()) {
        return trial;
    }
    switch (m_now.end.state) {
    case FixRunState::Applied:
        return tr("Applied and verified on %1.").arg(nodeName())
            + (m_now.plan.recovery.download.isEmpty()
                   ? QString()
                   : u' ' + tr("Downloaded to %1").arg(safeText(m_now.plan.recovery.download)));
    case FixRunState::RolledBack:
        if (isIrreversible()) {
            return tr("Rolled back on %1, except for irreversible steps. The backup was kept.")
                .arg(nodeName());
        }
        return m_now.end.trouble ? tr("The fix was rolled back: %1 is in its previous state.").arg(nodeName())
                                 : tr("Rolled back: %1 is in its previous state.").arg(nodeName());
    case FixRunState::Stuck:
        return m_now.end.notRestored.isEmpty() && m_now.end.rollbackError
            ? tr("The rollback on %1 could not be verified.").arg(nodeName())
            : tr("Partially rolled back: files to be restored were modified externally.");
    case FixRunState::Planned:
        return tr("Nothing was changed on %1.").arg(nodeName());
    case FixRunState::RollingBack:
        return m_now.end.wasStopped
            ? tr("Rollback on %1 stopped between steps.").arg(nodeName())
            : tr("Rollback on %1 is incomplete. Resolve the error and roll back again.").arg(nodeName());
    case FixRunState::Verifying:
        return tr("All steps were applied on %1 but not verified. Resume or roll back.").arg(nodeName());
    default:
        return tr("The fix on %1 stopped between steps. Resume or roll back.").arg(nodeName());
    }
}

/// An action ran that cannot be rolled back.
bool FixRunTexts::isIrreversible() const
{
    for (int i = 0; i < m_now.plan.actions.size(); ++i) {
        if (m_now.plan.actions.at(i).action.isIrreversible && m_now.states.value(i) != ActionState::Waiting
            && m_now.states.value(i) != ActionState::Skipped) {
            return true;
        }
    }
    return false;
}

QString FixRunTexts::runErrorText(const FixRunError &trouble) const
{
    const QString said = safeText(m_language.phrases().trouble(trouble));
    return trouble.action < 0 ? said : tr("Step %1: %2").arg(trouble.action + 1).arg(said);
}

QString FixRunTexts::risks() const
{
    if (m_now.phase != Phase::RollbackPreview) {
        return fixFacts(m_now.plan.fix, m_language.phrases());
    }
    QStringList units;
    for (const RollbackStep &step : m_now.rollback) {
        if (step.kind == RollbackStep::Kind::Unit && !units.contains(step.target)) {
            units << step.target;
        }
    }
    if (m_now.plan.isRecovery()) {
        return {};
    }
    QStringList lines{tr("Files that were modified after the fix are left as is.")};
    if (!units.isEmpty()) {
        lines.prepend(tr("Services affected: %1").arg(safeText(units.join(u", "))));
    }
    if (!m_now.rollback.isEmpty() && !m_now.plan.fix.interrupts.isEmpty()) {
        lines.prepend(tr("May be interrupted: %1").arg(safeText(m_now.plan.fix.interrupts.join(u", "))));
    }
    return lines.join(u'\n');
}

QString FixRunTexts::checkText() const
{
    if (m_now.plan.isRecovery()) {
        return tr("If a step or the verification fails, the recovery pauses. Resume repeats that step.");
    }
    if (m_now.phase == Phase::RollbackPreview || m_now.state == FixRunState::RolledBack) {
        return tr("Gordian diagnoses the node again after the rollback.");
    }
    const Trial trial = trialOf(m_now.plan.fix);
    return trial != Trial::None
        ? trialText(trial, m_language.phrases())
        : tr("Gordian verifies the fix on the node and rolls it back if verification fails. It then collects "
             "data again and compares the results.");
}

QString FixRunTexts::backupText() const
{
    if (m_now.plan.id.isEmpty()) {
        return {};
    }
    if (m_now.plan.isRecovery()) {
        return tr("On each node in %1. Backups and old etcd data are never deleted.")
            .arg(safeText(m_fixRunner.backupDirectory(m_now.plan.id)));
    }
    if (m_now.state == FixRunState::RolledBack && !isIrreversible()) {
        return tr("The files were restored, and the backup was then removed from %1.").arg(nodeName());
    }
    return tr("On %1 in %2. Files are backed up before each change, and the copies are verified by checksum.")
        .arg(nodeName(), safeText(m_fixRunner.backupDirectory(m_now.plan.id)));
}

QString FixRunTexts::rollbackText() const
{
    if (m_now.plan.id.isEmpty() || m_now.phase == Phase::RollbackPreview
        || (m_now.state == FixRunState::RolledBack && m_now.phase == Phase::Ended)) {
        return {};
    }
    if (m_now.plan.recovery.pointOfNoReturn >= 0) {
        return tr("Possible only before step %1. The recovery pauses there for your confirmation.")
            .arg(m_now.plan.recovery.pointOfNoReturn + 1);
    }
    if (isDemo(m_now.plan.node)) {
        return tr("Click Roll back. The demo node runs in a temporary directory; nothing else on this "
                  "computer is changed.");
    }
    return tr(
        "Click Roll back. Later, also after restarting Gordian, use “Roll back a fix” on the Fix page.");
}

QString FixRunTexts::detail() const
{
    const Phrases &phrases = m_language.phrases();
    if (m_now.isBusy() && !m_investigation.questions().isEmpty()) {
        return tr("The node is waiting for input. Respond on the Connect page.");
    }
    if (m_now.phase == Phase::Preview && !m_now.plan.isAllowed()) {
        QStringList advice;
        for (const Refusal &refusal : m_now.plan.refusals) {
            advice.append(refusal.text.isEmpty() ? adviceFor(refusal) : QString());
        }
        if (m_fixRunner.belongsToOther(m_now.plan)) {
            advice.append(tr("If the computer that started the fix is no longer available, take over the "
                             "fix, then resume or roll it back from the bar above."));
        }
        advice.removeAll(QString());
        advice.removeDuplicates();
        return advice.join(QLatin1Char('\n'));
    }
    if (m_now.phase == Phase::RollbackPreview && !m_now.plan.causeSentence.isEmpty()) {
        return tr("The original problem may return: %1")
            .arg(safeText(m_now.plan.causeSentence.in(m_language.code())));
    }
    if (m_now.phase == Phase::Lost) {
        const Phrases::Explanation why = phrases.failure(m_now.failure);
        const QString next = m_now.plan.id.isEmpty()
            ? why.advice
            : tr("Gordian can check the status of the fix on the node, then resume or roll it back.");
        return m_now.failure.layer == ConnectLayer::LinkLost && !m_now.plan.id.isEmpty()
            ? next // already in the headline
            : safeText(why.title + QLatin1Char('\n') + next);
    }
    if (m_now.phase == Phase::Working && m_now.hasFailedTrial && m_now.outcome) {
        return effectText(*m_now.outcome, false, phrases);
    }
    return m_now.phase == Phase::Ended ? endDetail() : QString();
}

QString FixRunTexts::endDetail() const
{
    QStringList lines;
    if (!m_now.error.isEmpty()) {
        lines.append(safeText(m_now.error));
    }
    for (const auto &trouble : {m_now.end.trouble, m_now.end.rollbackError}) {
        if (trouble) {
            lines.append(runErrorText(*trouble));
        }
    }
    const auto &last = m_now.end.rollbackError ? m_now.end.rollbackError : m_now.end.trouble;
    if (m_now.end.awaitsConfirmation) {
        const FixRunPreview sheet = sheetOf(m_now.plan, m_language.phrases());
        lines << sheet.consequence << sheet.warnings;
    }
    if (last && !m_now.plan.isRecovery()) {
        lines.append(adviceFor(*last));
    }
    if (m_now.isTakingOver && !m_now.end.trouble) {
        lines.append(
            tr("The node no longer has an active fix started from another computer. Refresh the preview."));
    }
    if (m_now.end.state == FixRunState::Applying) {
        const auto steps = m_now.stepsDone();
        lines.append(tr("%1 of %2 steps completed.").arg(steps.done).arg(steps.wanted));
    }
    for (const QString &path : m_now.end.notRestored) {
        lines.append(tr("Skipped %1: modified outside this fix.").arg(safeText(path)));
    }
    if (!m_now.end.notRestored.isEmpty()) {
        lines.append(tr("Compare the modified files with the backup, correct them manually and click "
                        "Dismiss. Alternatively, move these files elsewhere and roll back again."));
    }
    if (m_now.isOnTrial) {
        lines.append(trialText(trialOf(m_now.plan.fix), m_language.phrases()));
    } else if (m_now.end.state == FixRunState::Applied && !m_now.plan.clears.isEmpty()
               && !m_now.lacksOutcome()) {
        lines.append(m_now.isCompared
                         ? comparisonText(m_now.plan, m_investigation.diagnosis())
                         : tr("Collecting data from the node again to check what was resolved."));
    }
    return lines.join(QLatin1Char('\n'));
}

Health FixRunTexts::tone() const
{
    switch (m_now.phase) {
    case Phase::RollbackPreview:
        return Health::Degraded;
    case Phase::Lost:
        return Health::Failed;
    case Phase::Preview:
        return m_now.plan.isAllowed() ? Health::Unknown : Health::Failed;
    case Phase::Ended:
        break;
    default:
        return Health::Unknown;
    }
    if (!m_now.error.isEmpty() || m_now.end.trouble) {
        return Health::Failed;
    }
    // After a rollback it is broken again.
    const bool isResolved = m_now.outcome ? m_now.outcome == FixOutcome::Resolved : !m_now.lacksOutcome();
    return m_now.end.state == FixRunState::Applied && isResolved ? Health::Healthy : Health::Degraded;
}

QString FixRunTexts::stateText(int action) const
{
    const bool isOver = m_now.phase == Phase::Ended
        && (m_now.end.state == FixRunState::RolledBack || m_now.end.state == FixRunState::Planned);
    return isOver && m_now.states.value(action) == ActionState::Waiting
        ? QString() // it will no longer run
        : m_language.phrases().actionState(m_now.states.value(action));
}

QString FixRunTexts::nodeName() const
{
    return nodeNamesOf(m_now.plan);
}

} // namespace gordian::ui
