// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/run/fixrunpresenter.h"

#include "core/lists.h"
#include "demo/demonode.h"
#include "fix/transcript.h"
#include "session/fixing/sametarget.h"
#include "shared/labels.h"
#include "shared/language.h"

#include <algorithm>

namespace gordian::ui {

FixRunPresenter::FixRunPresenter(FixRunner &fixRunner, Investigation &investigation, const Language &language,
                                 QObject *parent)
    : QObject(parent),
      m_fixRunner(fixRunner),
      m_investigation(investigation),
      m_language(language),
      m_log(fixRunner, language),
      m_session(investigation, fixRunner),
      m_proposals(ProposalStore(), fixRunner, m_session)
{
    connect(&m_session, &FixSession::diagnosisRequested, this, &FixRunPresenter::clusterChanged);
    connect(&m_session, &FixSession::judged, this, &FixRunPresenter::onJudged);
    connect(&m_session, &FixSession::rollbackFailed, this, [this](const Error &why) {
        m_now.error = m_language.phrases().error(why);
        enter(Phase::Ended);
    });
    // A stopped collection ends the trial without an outcome.
    const auto followTrial = [this] {
        if (m_now.isOnTrial && !m_session.isJudging()) {
            enter(m_now.phase);
        }
    };
    connect(&investigation, &Investigation::collectingChanged, this, followTrial);
    connect(&investigation, &Investigation::diagnosisChanged, this, followTrial);
    follow();
}

void FixRunPresenter::follow()
{
    connect(&m_fixRunner, &FixRunner::planned, this, &FixRunPresenter::onPlanReady);
    connect(&m_fixRunner, &FixRunner::adopted, this, &FixRunPresenter::onAdopted);
    connect(&m_fixRunner, &FixRunner::adoptionFailed, this,
            [this](const Error &why) { m_now.error = m_language.phrases().error(why); });
    connect(&m_fixRunner, &FixRunner::finished, this, &FixRunPresenter::onFixRunFinished);
    connect(&m_fixRunner, &FixRunner::lost, this, &FixRunPresenter::onConnectionLost);
    connect(&m_fixRunner, &FixRunner::stateChanged, this, [this](FixRunState state) {
        m_now.state = state;
        emit changed();
    });
    connect(&m_fixRunner, &FixRunner::actionChanged, this, [this](int action, ActionState state) {
        if (action >= 0 && action < m_now.states.size()) {
            m_now.states[action] = state;
            emit actionChanged(action);
            if (state == ActionState::Running
                && (m_now.state == FixRunState::Planned || m_now.state == FixRunState::Claimed)) {
                m_now.state =
                    FixRunState::Applying; // a resumed fix is already in that state and emits no signal
                emit changed();
            }
        }
    });
    connect(&m_fixRunner, &FixRunner::verified, this, [this](int seconds, int wanted) {
        m_now.healthySeconds = seconds;
        m_now.requiredHealthySeconds = wanted;
        emit changed();
    });
    connect(&m_investigation.questions().secrets, &SecretQueue::frontChanged, this,
            &FixRunPresenter::changed);
    connect(&m_investigation.questions().hostKeys, &HostKeyQueue::pendingChanged, this,
            &FixRunPresenter::changed);
    connect(&m_investigation, &Investigation::diagnosisChanged, this, [this] {
        FixRunViewState &shown = m_now.phase == Phase::RollbackPreview ? m_suspended : m_now;
        shown.isCompared =
            shown.phase == Phase::Ended && (shown.isCompared || !m_investigation.isCollecting());
        emit changed();
    });
    connect(&m_investigation, &Investigation::caseReplaced, this, [this] {
        // A preview is only valid for its own case.
        m_suspended = {};
        if (m_now.phase != Phase::Working) {
            close();
        }
        emit unfinishedChanged(); // demo fixes go with the demo
    });
}

void FixRunPresenter::enter(Phase phase)
{
    if (phase != Phase::Ended && phase != Phase::None) {
        m_session.stop(); // the user has taken over
    }
    m_now.phase = phase;
    m_now.isOnTrial = m_session.isJudging() && trialOf(m_now.plan.fix) != Trial::None;
    m_now.isPastRollback =
        m_now.plan.isRecovery() && m_fixRunner.knownRun(m_now.plan.id).value_or(FixRun()).isPastRollback();
    emit changed();
    emit unfinishedChanged();
}

void FixRunPresenter::look(const CauseVerdict &cause, const Fix &fix, const Labels &answers)
{
    const NodeRecord *record = m_investigation.currentCase().node(fix.node);
    if (m_fixRunner.isBusy() || record == nullptr || !unfixableReason(record->node).isEmpty()) {
        return;
    }
    m_cause = cause;
    m_fix = fix;
    m_answers = answers;
    m_now.plan = {};
    m_now.plan.fix = fix;
    m_now.plan.node = record->node;
    forget();
    m_now.states.clear();
    enter(Phase::Inspecting);
    if (const auto begun = m_fixRunner.plan(cause, fix, answers); !begun) {
        m_cause = {}; // diagnoseAgain() must not resubmit this fix once the node is diagnosed
        m_now.error = m_language.phrases().error(begun.error());
        enter(Phase::Ended);
    }
}

bool FixRunPresenter::canRecover() const
{
    return std::ranges::any_of(m_investigation.currentCase().nodes, [](const NodeRecord &record) {
        return !isDemo(record.node) && unfixableReason(record.node).isEmpty();
    });
}

void FixRunPresenter::previewRecovery(const RecoveryRule &rule, const Labels &options)
{
    if (m_fixRunner.isBusy() || !canRecover()) {
        return;
    }
    m_cause = {};
    m_now.plan = {};
    m_now.plan.fix.title = rule.title;
    m_now.plan.recovery.confirmation = rule.id;
    std::ranges::transform(m_investigation.currentCase().nodes, std::back_inserter(m_now.plan.peers),
                           &NodeRecord::node);
    m_now.plan.node = m_now.plan.peers.takeFirst();
    forget();
    enter(Phase::Inspecting);
    if (const auto begun = m_fixRunner.planRecovery(rule, options); !begun) {
        m_now.error = m_language.phrases().error(begun.error());
        enter(Phase::Ended);
    }
}

void FixRunPresenter::diagnoseAgain()
{
    if (canRecheck()) {
        const CauseVerdict cause = m_cause;
        Fix fix = m_fix;
        fix.node = fix.node == m_now.plan.fix.node ? currentNodeId() : fix.node;
        look(cause, fix, Labels(m_answers));
    }
}

bool FixRunPresenter::canRecheck() const
{
    return !m_cause.id.isEmpty() && !currentNodeId().isEmpty();
}

void FixRunPresenter::takeOver()
{
    if (choices().testFlag(TakeOver) && !m_fixRunner.isBusy()) {
        m_toAdopt.clear();
        adoptFrom(m_investigation.currentCase().node(currentNodeId())->node);
    }
}

void FixRunPresenter::recoverJournals()
{
    if (m_fixRunner.isBusy()) {
        return;
    }
    m_toAdopt.clear();
    for (const NodeRecord &record : m_investigation.currentCase().nodes) {
        if (!record.failure && !isDemo(record.node) && unfixableReason(record.node).isEmpty()) {
            m_toAdopt.append(record.node);
        }
    }
    if (!m_toAdopt.isEmpty()) {
        m_cause = {};
        m_now.plan = {};
        adoptFrom(m_toAdopt.takeFirst());
    }
}

void FixRunPresenter::adoptFrom(const Node &node)
{
    Plan asked; // the refused plan is over; a lost connection must not offer to resume it
    asked.fix = m_now.plan.fix;
    asked.node = node;
    m_now.plan = asked;
    forget();
    m_now.isTakingOver = true;
    enter(Phase::Inspecting);
    m_fixRunner.adopt(node.id);
}

void FixRunPresenter::onAdopted(const QVector<FixRun> &fixRuns)
{
    const bool isStillLost = std::ranges::any_of(unfinished(), &UnfinishedRun::isPlanLost);
    if (isStillLost && !m_toAdopt.isEmpty() && m_now.error.isEmpty()) {
        adoptFrom(m_toAdopt.takeFirst());
        return;
    }
    const bool isWaiting =
        std::ranges::any_of(fixRuns, [](const FixRun &fixRun) { return fixRun.isUnfinished(); });
    enter(isWaiting && m_now.error.isEmpty() ? Phase::None : Phase::Ended);
}

void FixRunPresenter::onPlanReady(const Plan &plan)
{
    m_now.plan = plan;
    forget();
    enter(Phase::Preview);
}

/// No-op actions are not pending.
void FixRunPresenter::forget()
{
    m_now.states.clear();
    for (const PlannedAction &planned : m_now.plan.actions) {
        m_now.states.append(planned.isDone ? ActionState::Skipped : ActionState::Waiting);
    }
    m_now.state = FixRunState::Planned;
    m_now.end = {};
    m_now.requiredHealthySeconds = 0;
    m_now.isStopping = false;
    m_now.isCompared = false;
    m_now.isTakingOver = false;
    m_now.outcome.reset();
    m_now.hasFailedTrial = false;
    m_log.setPlan(m_now.plan);
    m_now.error.clear();
}

void FixRunPresenter::apply()
{
    if (m_now.phase != Phase::Preview || !m_now.plan.isAllowed()) {
        return;
    }
    const Plan shown = m_now.plan;
    forget();
    enter(Phase::Working);
    if (const auto begun = m_session.apply(shown, hashOf(shown)); !begun) {
        m_now.error = m_language.phrases().error(begun.error());
        enter(Phase::Ended);
    }
}

void FixRunPresenter::resume(const QString &id, const QString &confirmation)
{
    const std::optional<FixRun> known = m_fixRunner.knownRun(id);
    if (!known || m_fixRunner.isBusy()) {
        return;
    }
    if (known->state == FixRunState::RollingBack || known->state == FixRunState::Stuck) {
        previewRollback(id);
    } else {
        run(*known, FixRunner::Way::Proceed, confirmation);
    }
}

void FixRunPresenter::show(const FixRun &fixRun, FixRunner::Way way)
{
    if (m_now.plan.id != fixRun.plan.id) {
        m_cause = {};
    }
    m_now.plan = fixRun.plan;
    forget();
    m_log.setRollingBack(way == FixRunner::Way::Undo);
    const FixRunRecord so = transcriptOf(fixRun, {});
    for (qsizetype i = 0; i < std::min(m_now.states.size(), so.steps.size()); ++i) {
        m_now.states[i] = so.steps.at(i).state;
    }
    m_now.nothingRuns();
    enter(Phase::Working);
}

void FixRunPresenter::run(const FixRun &fixRun, FixRunner::Way way, const QString &confirmation)
{
    show(fixRun, way);
    if (way == FixRunner::Way::Proceed) {
        m_session.follow(fixRun.plan);
    }
    if (const auto begun = m_fixRunner.resume(fixRun.plan.id, way, confirmation); !begun) {
        m_now.error = m_language.phrases().error(begun.error());
        enter(Phase::Ended);
    }
}

void FixRunPresenter::leave(const QString &id)
{
    [[maybe_unused]] const auto left = m_fixRunner.leave(id); // on failure the fix stays in the bar
    emit unfinishedChanged();
}

void FixRunPresenter::stop()
{
    if (m_now.phase == Phase::Working) {
        m_now.isStopping = true;
        m_fixRunner.stop();
        emit changed();
    }
}

void FixRunPresenter::previewRollback(const QString &id)
{
    const std::optional<FixRun> known = m_fixRunner.knownRun(id);
    if (!known || m_fixRunner.isBusy()) {
        return;
    }
    if (m_now.phase != Phase::RollbackPreview) {
        m_suspended = std::exchange(m_now, {});
    }
    m_now.plan = known->plan;
    m_now.rollback = rollbackSteps(*known);
    enter(Phase::RollbackPreview);
}

void FixRunPresenter::confirmRollback()
{
    const std::optional<FixRun> known = m_fixRunner.knownRun(m_now.plan.id);
    if (m_now.phase != Phase::RollbackPreview || !known || m_fixRunner.isBusy()) {
        return;
    }
    if (rollbackSteps(*known) != m_now.rollback) { // another process has continued the fix
        previewRollback(known->plan.id);
        return;
    }
    m_now = m_suspended;
    run(*known, FixRunner::Way::Undo);
}

void FixRunPresenter::close()
{
    if (m_now.phase == Phase::Working || m_now.phase == Phase::None) {
        return;
    }
    if (m_now.phase == Phase::RollbackPreview) {
        m_now = m_suspended;
        enter(m_now.phase);
        return;
    }
    if (m_now.phase == Phase::Inspecting) {
        m_fixRunner.cancelPreview();
    }
    enter(Phase::None);
}

void FixRunPresenter::onFixRunFinished(const FixRunResult &end)
{
    m_now.end = end;
    m_now.state = end.state;
    m_now.nothingRuns();
    enter(Phase::Ended);
    if (m_session.isJudging()) {
        return;
    }
    if (end.state == FixRunState::Applied && !isCopy()) {
        emit applied(currentNodeId(), goalOf(m_now.plan, m_investigation.diagnosis()));
    }
    if (m_now.plan.isRecovery() || !m_now.plan.peers.isEmpty()) {
        if (end.state == FixRunState::Applied || end.state == FixRunState::RolledBack) {
            emit clusterChanged();
        }
        return;
    }
    if (end.state != FixRunState::Planned && !end.wasStopped) {
        emit rediagnoseRequested(currentNodeId());
    }
}

void FixRunPresenter::onJudged(const FixEffect &effect, bool isKept)
{
    const std::optional<FixRun> known = m_fixRunner.knownRun(m_now.plan.id);
    if (isKept || !known) {
        m_now.outcome = isKept ? std::optional(effect.outcome) : std::nullopt;
        enter(m_now.phase);
        if (isKept && trialOf(m_now.plan.fix) == Trial::None) {
            emit applied(currentNodeId(), goalOf(m_now.plan, m_investigation.diagnosis()));
        }
        return;
    }
    m_cause = {};
    show(*known, FixRunner::Way::Undo);
    m_now.outcome = effect.outcome;
    m_now.hasFailedTrial = true;
    emit changed();
}

void FixRunPresenter::onConnectionLost(const ConnectFailure &failure)
{
    m_now.failure = failure;
    m_now.nothingRuns();
    enter(Phase::Lost);
}

ActionState FixRunPresenter::verificationState() const
{
    if (m_now.end.trouble && m_now.end.trouble->trouble == FixErrorCode::VerificationFailed) {
        return ActionState::Failed;
    }
    if (m_now.isOnTrial || (m_now.state == FixRunState::Verifying && m_now.phase == Phase::Working)) {
        return ActionState::Running;
    }
    if (m_now.state == FixRunState::RolledBack && !m_now.end.trouble) {
        return ActionState::RolledBack;
    }
    return m_now.state == FixRunState::Applied && !m_now.lacksOutcome() ? ActionState::Done
                                                                        : ActionState::Waiting;
}

FixRunPresenter::Progress FixRunPresenter::progress() const
{
    if (m_now.phase != Phase::Working || m_now.isStopping) {
        return {};
    }
    if (m_now.state == FixRunState::Verifying) {
        return {m_now.healthySeconds, m_now.requiredHealthySeconds};
    }
    return m_now.state == FixRunState::Applying ? m_now.stepsDone() : Progress();
}

FixRunPresenter::Choices FixRunPresenter::choices() const
{
    const Choices again = canRecheck() ? Choices(Recheck) : Choices();
    const Choices undo = m_now.isPastRollback ? Choices() : Choices(Undo);
    switch (m_now.phase) {
    case Phase::None:
        return {};
    case Phase::Inspecting:
        return Cancel;
    case Phase::Preview:
        return m_now.plan.isAllowed() ? Apply | Cancel
                                      : again | Close
                | (!currentNodeId().isEmpty() && m_fixRunner.belongsToOther(m_now.plan) ? TakeOver
                                                                                        : Choices());
    case Phase::RollbackPreview:
        return ConfirmRollback | Cancel;
    case Phase::Working:
        return m_now.isStopping ? Choices() : Choices(Stop);
    case Phase::Lost:
        return m_now.plan.id.isEmpty() ? again | Close : undo | Proceed;
    case Phase::Ended:
        break;
    }
    switch (m_now.end.state) {
    case FixRunState::Planned:
    case FixRunState::RolledBack:
        return again | Close;
    case FixRunState::Applied:
        return isCopy() ? Choices(Close) : undo | Close;
    case FixRunState::Stuck:
    case FixRunState::RollingBack:
        return undo | Close;
    default:
        return undo | (m_now.end.awaitsConfirmation ? Confirm : Proceed) | Close;
    }
}

FixRunPreview FixRunPresenter::sheet() const
{
    return m_now.phase == Phase::RollbackPreview
        ? rollbackSheetOf(m_now.plan, m_now.rollback, m_language.phrases())
        : sheetOf(m_now.plan, m_language.phrases());
}

bool FixRunPresenter::isQueried() const
{
    return isBusy() && !m_investigation.questions().isEmpty();
}

bool FixRunPresenter::isCopy() const
{
    const RecoveryRule *rule =
        findBy(m_investigation.knowledge().recoveries(), m_now.plan.fix.id, &RecoveryRule::id);
    return rule && onlyCopies(*rule);
}

// In a case that was opened since, the machine may have another id.
QString FixRunPresenter::currentNodeId() const
{
    const NodeRecord *found = findIf(m_investigation.currentCase().nodes, [&](const NodeRecord &record) {
        return record.node.via == m_now.plan.node.via && record.node.endpoint == m_now.plan.node.endpoint;
    });
    return found ? found->node.id : QString();
}

QVector<FixRunPresenter::UnfinishedRun> FixRunPresenter::unfinished() const
{
    QVector<UnfinishedRun> found;
    const QVector<FixRun> all = m_fixRunner.knownRuns();
    for (const FixRun &fixRun : all) {
        const Plan &plan = fixRun.plan;
        if (!fixRun.isUnfinished() || (m_now.phase != Phase::None && plan.id == m_now.plan.id)) {
            continue;
        }
        const QString node = plan.node.name.isEmpty() ? plan.node.endpoint.host : plan.node.name;
        const QString title = safeText(plan.fix.title.in(m_language.code()));
        const QString text = fixRun.isPlanLost
            ? tr("Unfinished fix %1: its journal is damaged. Diagnose its node to recover it from there.")
                  .arg(safeText(plan.id))
            : tr("Unfinished fix on %1 (%2): %3")
                  .arg(safeText(node),
                       fixRun.isDamaged() ? tr("journal damaged")
                                          : m_language.phrases().fixRunState(fixRun.state),
                       title);
        found.append({plan.id, text,
                      fixRun.state == FixRunState::RollingBack || fixRun.state == FixRunState::Stuck,
                      fixRun.isPastRollback(), fixRun.isPlanLost});
    }
    return found;
}

QVector<FixRunPresenter::AppliedRun> FixRunPresenter::appliedRuns() const
{
    QVector<AppliedRun> found;
    for (const FixRun &fixRun : m_fixRunner.knownRuns()) {
        const Plan &result = fixRun.plan;
        const auto isTarget = [&](const NodeRecord &record) {
            return isSameTarget(record.node, result.node);
        };
        const bool isReversible =
            !result.isRecovery() || (result.recovery.pointOfNoReturn < 0 && !rollbackSteps(fixRun).isEmpty());
        if ((fixRun.state == FixRunState::Applied || fixRun.state == FixRunState::Left) && isReversible
            && std::ranges::any_of(m_investigation.currentCase().nodes, isTarget)) {
            const QStringList parts{result.fix.title.in(m_language.code()),
                                    result.node.name.isEmpty() ? result.node.endpoint.host : result.node.name,
                                    result.at.toUTC().toString(QStringLiteral("yyyy-MM-dd HH:mm 'UTC'"))};
            found.append({result.id, safeText(parts.join(QStringLiteral(" · ")))});
        }
    }
    return found;
}

} // namespace gordian::ui
