// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/transaction.h"

#include "casefile/fixrunrecords.h"
#include "fix/agentcall.h"
#include "fix/download.h"
#include "fix/log.h"
#include "fix/nodefixruns.h"
#include "fix/upload.h"
#include "guard/secretfilter.h"

#include <chrono>

namespace gordian {

namespace {

using Do = Instruction::Kind;

constexpr qsizetype kTailLength = 2'000;

QString replyTail(const AgentReply &reply)
{
    return QString::fromUtf8(withoutSecrets(reply.output).trimmed().right(kTailLength));
}

FixErrorCode errorForExitCode(int exitCode)
{
    switch (exitCode) {
    case AgentExit::kConcurrentChange:
        return FixErrorCode::ChangedSincePlan;
    case AgentExit::kNoDiskSpace:
        return FixErrorCode::NoDiskSpace;
    case AgentExit::kBusy:
        return FixErrorCode::Busy;
    case AgentExit::kBackupBad:
        return FixErrorCode::BackupInvalid;
    case AgentExit::kInsecurePath:
        return FixErrorCode::Exposed;
    case AgentExit::kTimedOut:
        return FixErrorCode::CommandTimedOut;
    case AgentExit::kCallInterrupted:
        return FixErrorCode::CommandKilled;
    default:
        return FixErrorCode::CommandFailed;
    }
}

std::optional<FixRunError> errorInReply(const AgentReply &reply, int action)
{
    if (reply.exitCode == 0) {
        return {};
    }
    return FixRunError{errorForExitCode(reply.exitCode), action, reply.exitCode, replyTail(reply)};
}

std::optional<FixRunError> errorForMissing(const QString &missing)
{
    if (missing.isEmpty()) {
        return {};
    }
    return missing.endsWith(QLatin1String("root"))
        ? FixRunError{FixErrorCode::NotRoot, -1, 0, {}}
        : FixRunError{FixErrorCode::MissingProgram, -1, 0, missing};
}

/// A stop before it would leave something half done.
bool completesPrevious(Do kind)
{
    return kind == Do::CheckPaths || kind == Do::Claim || kind == Do::StorePlan || kind == Do::WriteFile
        || kind == Do::Disarm || kind == Do::ResetRollback || kind == Do::RunRollback
        || kind == Do::WriteBack;
}

bool isVerification(Do kind)
{
    return kind == Do::Verify || kind == Do::Await || kind == Do::VerifyRollback;
}

void skipTo(Recipe &recipe, Do kind)
{
    while (!recipe.isEmpty() && recipe.first().kind != kind) {
        recipe.removeFirst();
    }
}

void keepBackups(Recipe &recipe)
{
    for (Instruction &each : recipe) {
        each.kind = each.kind == Do::EndDeleteBackups ? Do::EndKeepBackups : each.kind;
    }
}

/// The fix itself did not fail, and a rollback would hit the same problem, so it pauses until resumed.
bool skipsRollback(FixErrorCode trouble)
{
    return trouble == FixErrorCode::Busy || trouble == FixErrorCode::NotRoot
        || trouble == FixErrorCode::MissingProgram || trouble == FixErrorCode::JournalFailed;
}

} // namespace

Transaction::Transaction(QVector<NodeShell *> shells, Journal &journal, QObject *parent)
    : QObject(parent),
      m_shells(std::move(shells)),
      m_journal(journal),
      m_states(journal.fixRun().plan.actions.size())
{
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &Transaction::next);
    for (int i = 0; i < m_states.size(); ++i) {
        m_states[i] = at(i).isDone                ? ActionState::Skipped
            : fixRun().has(JournalEvent::Done, i) ? ActionState::Done
                                                  : ActionState::Waiting;
    }
}

void Transaction::catchUp()
{
    m_notes.clear();
    m_recipe = recipeToCatchUp(fixRun());
    next();
}

void Transaction::completeJournal()
{
    const FixRun completed = completedFixRun(fixRun(), m_notes);
    const bool isWhole = !fixRun().isDamaged() && completed.entries.size() == fixRun().entries.size();
    if (!isWhole && !m_journal.rewrite(completed)) {
        m_applyError = FixRunError{FixErrorCode::JournalFailed, -1, 0, {}};
        end();
        return;
    }
    for (int i = 0; i < m_states.size(); ++i) {
        if (m_states.at(i) == ActionState::Waiting && fixRun().has(JournalEvent::Done, i)) {
            show(i, ActionState::Done);
        }
    }
    emit caughtUp();
}

void Transaction::apply(const QString &confirmation)
{
    m_confirmation = confirmation;
    m_isRollingBack = false;
    m_applyError.reset();
    m_rollbackError.reset();
    m_recipe = recipeToApply(fixRun());
    next();
}

void Transaction::undo()
{
    m_applyError.reset();
    m_rollbackError.reset();
    m_notRestored.clear();
    runRollback();
}

void Transaction::runRollback()
{
    m_isRollingBack = true;
    m_recipe = recipeToRollBack(fixRun());
    next();
}

void Transaction::next()
{
    if (m_recipe.isEmpty() || (m_stopRequested && !completesPrevious(m_recipe.first().kind))) {
        end();
    } else {
        perform(m_recipe.takeFirst());
    }
}

void Transaction::perform(const Instruction &instruction)
{
    qCInfo(fixLog, "%s: %s", qUtf8Printable(fixRun().plan.id), qUtf8Printable(textOf(instruction)));
    if (instruction.kind == Do::Confirm && m_confirmation != fixRun().plan.recovery.confirmation) {
        end(true);
        return;
    }
    if (instruction.kind == Do::CompleteJournal) {
        completeJournal();
        return;
    }
    if (instruction.kind == Do::Download || instruction.kind == Do::Upload) {
        transfer(instruction.kind == Do::Upload);
        return;
    }
    const AgentCall call = prepare(instruction) ? callFor(instruction, fixRun(), m_outbox) : AgentCall();
    if (call.function.isEmpty()) {
        next();
        return;
    }
    m_shells.at(instruction.node)
        ->ask(this, call.function, call.arguments, call.seconds,
              [this, instruction](const AgentReply &reply) {
                  if (isVerification(instruction.kind) && reply.exitCode != AgentExit::kInsecurePath) {
                      handleVerification(instruction, reply);
                  } else if (const auto trouble = eval(instruction, reply)) {
                      fail(*trouble);
                  } else {
                      next();
                  }
              });
}

void Transaction::transfer(bool isUpload)
{
    const FixErrorCode code = isUpload ? FixErrorCode::UploadFailed : FixErrorCode::DownloadFailed;
    const auto done = [this, code](const QString &error) {
        error.isEmpty() ? next() : fail({code, -1, 0, error});
    };
    const Plan &plan = fixRun().plan;
    if (isUpload) {
        new Upload(*m_shells.first(), plan.id, plan.recovery.upload, done, this);
    } else {
        new Download(*m_shells.first(), plan.id, plan.recovery.download, done, this);
    }
}

bool Transaction::prepare(const Instruction &instruction)
{
    const auto note = [this, action = instruction.action](JournalEvent what, ActionState state) {
        const bool isWritten = write(what, action);
        if (isWritten) {
            show(action, state);
        }
        return isWritten;
    };
    switch (instruction.kind) {
    case Do::Confirm:
        return write(JournalEvent::Confirmed, -1);
    case Do::RecordStart:
        return write(JournalEvent::Opening, -1);
    case Do::Begin:
        return note(JournalEvent::Begin, ActionState::Running);
    case Do::RecordBackup:
        return write(JournalEvent::BackedUp, instruction.action);
    case Do::RecordDone:
        return note(JournalEvent::Done, ActionState::Done);
    case Do::BeginAwaiting:
    case Do::BeginVerifying:
    case Do::BeginVerifyingRollback:
        m_window = {fixRun().plan.fix.verification.stableSeconds,
                    fixRun().plan.fix.verification.withinSeconds};
        return instruction.kind != Do::BeginVerifying || enter(FixRunState::Verifying);
    case Do::EndApplied:
        return enter(FixRunState::Applied);
    case Do::RecordRollingBack:
        return enter(FixRunState::RollingBack);
    case Do::BeginRollback:
        return note(JournalEvent::RollingBack, ActionState::Running);
    case Do::RecordRolledBack:
        return m_states.at(instruction.action) == ActionState::NotRestored
            || note(JournalEvent::RolledBack, ActionState::RolledBack);
    default:
        return true;
    }
}

std::optional<FixRunError> Transaction::eval(const Instruction &instruction, const AgentReply &reply)
{
    auto trouble = errorInReply(reply, instruction.action);
    const QString said = QString::fromUtf8(reply.output).trimmed();
    switch (instruction.kind) {
    case Do::CheckPrivileges:
        return errorForMissing(said);
    case Do::ReadNotes:
        m_notes.append(reply.output);
        return trouble;
    case Do::Claim:
        if (trouble && trouble->trouble == FixErrorCode::CommandFailed) {
            trouble->trouble = FixErrorCode::NoDiskSpace;
        }
        return trouble;
    case Do::StorePlan:
        if (!trouble) {
            enter(FixRunState::Applying);
        }
        return trouble;
    case Do::Check:
        if (trouble && trouble->trouble != FixErrorCode::Exposed) {
            trouble->trouble = FixErrorCode::CheckFailed;
            trouble->detail =
                trouble->detail.isEmpty() ? at(instruction.action).action.check : trouble->detail;
        }
        return trouble;
    case Do::InspectFile:
        if (said.section(QLatin1Char('\t'), 0, 0) == digestAfter(at(instruction.action))) {
            skipTo(m_recipe, Do::RecordDone);
        }
        return trouble;
    case Do::ReadAfter:
        write(JournalEvent::After, instruction.action,
              QStringLiteral("%1 %2").arg(instruction.place).arg(said));
        return {};
    case Do::ReadOutbox:
        m_outbox = reply.output;
        return trouble;
    case Do::GiveUp:
        if (m_recipe.isEmpty()) {
            write(JournalEvent::Abandoned, -1);
        }
        return {};
    default:
        return m_isRollingBack ? evaluateRollback(instruction, reply) : trouble;
    }
}

std::optional<FixRunError> Transaction::evaluateRollback(const Instruction &instruction,
                                                         const AgentReply &reply)
{
    const int action = instruction.action;
    switch (instruction.kind) {
    case Do::RecordRollingBack: // for another workstation; the rollback proceeds even if the disk is full
    case Do::Disarm:
    case Do::ResetRollback:
        return {};
    case Do::CheckIfRan:
        // Without the node's record, treat backed-up paths as changed: better stuck than falsely rolled back.
        if (reply.exitCode != 0
            && !(reply.exitCode == AgentExit::kBackupBad && fixRun().has(JournalEvent::BackedUp, action))) {
            skipTo(m_recipe, Do::RecordRolledBack);
        }
        return {};
    case Do::Restore:
        return evaluateRestore(instruction, reply);
    case Do::WriteBack:
        if (const BackedUpPath &file = at(action).kept.first();
            reply.exitCode == 0 && reply.output.trimmed() != file.digest.toUtf8()) {
            return FixRunError{FixErrorCode::BackupInvalid, action, AgentExit::kBackupBad, file.path};
        }
        return errorInReply(reply, action);
    case Do::RestoreUnit:
        return at(action).unitState.startsWith(QLatin1String("active")) ? errorInReply(reply, -1)
                                                                        : std::nullopt;
    case Do::EndKeepBackups:
    case Do::EndDeleteBackups:
        // Only after cleanup on the node: a fix marked finished here is never revisited.
        if (m_recipe.isEmpty()) {
            enter(m_notRestored.isEmpty() && !m_rollbackError ? FixRunState::RolledBack : FixRunState::Stuck);
        }
        return {};
    default:
        return errorInReply(reply, action);
    }
}

/// A path that others changed since, or can change, is left as is and reported.
std::optional<FixRunError> Transaction::evaluateRestore(const Instruction &instruction,
                                                        const AgentReply &reply)
{
    const PlannedAction &planned = at(instruction.action);
    const bool isStoredInPlan = planned.action.kind == Action::Kind::Edit && planned.patch.isEmpty();
    if (reply.exitCode == AgentExit::kBackupBad && isStoredInPlan) {
        m_recipe.prepend({Do::WriteBack, instruction.action, 0});
        return {};
    }
    if (reply.exitCode == AgentExit::kInsecurePath) {
        m_rollbackError = errorInReply(reply, instruction.action);
    } else if (reply.exitCode != AgentExit::kConcurrentChange) {
        return errorInReply(reply, instruction.action);
    }
    keepBackups(m_recipe);
    m_notRestored.append(planned.kept.at(instruction.place).path);
    show(instruction.action, ActionState::NotRestored);
    write(JournalEvent::NotRestored, instruction.action, m_notRestored.last());
    return {};
}

/// A rollback brings the fault back, so it is held to the services that were up before the fix.
void Transaction::handleVerification(const Instruction &instruction, const AgentReply &reply)
{
    const auto continuesRound = [this] { return !m_recipe.isEmpty() && m_recipe.first().kind == Do::Verify; };
    if (reply.exitCode == 0 && continuesRound()) {
        next();
        return;
    }
    while (continuesRound()) {
        m_recipe.removeFirst();
    }
    QStringList down = m_isRollingBack ? fixRun().plan.impactOn(instruction.node).services : QStringList();
    down.removeIf([up = servicesIn(reply.output)](const QString &service) { return up.contains(service); });
    const auto state = m_window.add(m_isRollingBack ? down.isEmpty() : reply.exitCode == 0);
    emit verified(m_window.seconds(), m_window.wantedSeconds());
    if (state == StabilityWindow::State::Waiting) {
        m_recipe =
            (instruction.kind == Do::Verify ? recipeToVerify(fixRun().plan) : Recipe{instruction}) + m_recipe;
        m_pause.start(std::chrono::seconds(1));
    } else if (state == StabilityWindow::State::Stable) {
        next();
    } else if (m_isRollingBack) {
        const QString node = fixRun().plan.nodes().at(instruction.node).name;
        m_rollbackError = {FixErrorCode::NotRunningAgain, -1, 0,
                           QStringLiteral("%1 (%2)").arg(down.join(QLatin1String(", ")), node)};
        write(JournalEvent::Failed, -1, m_rollbackError->detail);
        m_recipe.removeIf([](const Instruction &each) { return isVerification(each.kind); });
        keepBackups(m_recipe);
        next();
    } else {
        fail({FixErrorCode::VerificationFailed, -1, reply.exitCode, replyTail(reply)});
    }
}

/// Rolls back immediately if an action started; otherwise no rollback is needed.
void Transaction::fail(const FixRunError &trouble)
{
    (m_isRollingBack && m_applyError ? m_rollbackError : m_applyError) = trouble;
    // Nothing may be decided from a journal that is possibly incomplete.
    if (!m_recipe.isEmpty() && m_recipe.last().kind == Do::CompleteJournal) {
        end();
        return;
    }
    write(JournalEvent::Failed, trouble.action, trouble.detail);
    if (trouble.action >= 0) {
        show(trouble.action, ActionState::Failed);
    }
    m_recipe.clear();
    const bool isHeldByOther = trouble.trouble == FixErrorCode::Busy && trouble.detail != fixRun().plan.id;
    const bool isRecovery = fixRun().plan.isRecovery();
    const bool pauses = m_isRollingBack || skipsRollback(trouble.trouble);
    if (fixRun().hasChangedNothing() && (isRecovery || isHeldByOther || !pauses)) {
        m_recipe = recipeToGiveUp(fixRun());
        m_stopRequested = false;
        next();
    } else if (isRecovery || pauses) {
        end(); // of a recovery, the user decides: a rollback would only bring the outage back
    } else {
        m_stopRequested = false;
        runRollback();
    }
}

bool Transaction::enter(FixRunState state)
{
    if (fixRun().state != state && write(JournalEvent::State, -1, nameOf(state))) {
        emit stateChanged(state);
    }
    return fixRun().state == state;
}

bool Transaction::write(JournalEvent what, int action, const QString &detail)
{
    if (m_journal.write(what, action, detail)) {
        return true;
    }
    // No more changes without a journal; completed steps are in the node's own journal.
    m_applyError = FixRunError{FixErrorCode::JournalFailed, action, 0, {}};
    m_recipe.clear();
    return false;
}

void Transaction::show(int action, ActionState state)
{
    m_states[action] = state;
    emit actionChanged(action, state);
}

void Transaction::end(bool awaitsConfirmation)
{
    const bool wasStopped = m_stopRequested;
    m_stopRequested = false;
    emit finished({m_journal.fixRun().state, m_applyError, m_rollbackError, m_notRestored, wasStopped,
                   awaitsConfirmation});
}

} // namespace gordian
