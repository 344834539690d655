// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/fixing/fixsession.h"

#include "report/summary/headline.h"

#include <algorithm>

namespace gordian {

using namespace std::chrono_literals;

FixSession::FixSession(Investigation &investigation, FixRunner &runner, QObject *parent)
    : QObject(parent),
      m_investigation(investigation),
      m_runner(runner)
{
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &FixSession::diagnosisRequested);
    connect(&runner, &FixRunner::finished, this, &FixSession::start);
    // The last diagnosis and the end of the collection arrive in either order.
    connect(&investigation, &Investigation::collectingChanged, this, [this](bool isCollecting) {
        m_hasCollected = m_hasCollected || isCollecting;
        judge();
    });
    connect(&investigation, &Investigation::diagnosisChanged, this, &FixSession::judge);
    connect(&investigation, &Investigation::caseReplaced, this, &FixSession::stop);
}

Result<void> FixSession::apply(const Plan &plan, const QString &hash)
{
    follow(plan);
    return m_runner.apply(plan, hash);
}

void FixSession::follow(const Plan &plan)
{
    stop();
    m_plan = plan;
    m_goal = goalOfFix(plan.fix, plan.cause, plan.clears, m_investigation.diagnosis());
    for (const NodeRecord &record : m_investigation.currentCase().nodes) {
        if (!std::ranges::contains(plan.nodes(), record.node.id, &Node::id)) {
            m_goal.otherNodes << record.node.id;
        }
    }
}

void FixSession::stop()
{
    m_plan.reset();
    m_deadline.reset();
    m_pause.stop();
}

int FixSession::secondsLeft() const
{
    return m_deadline ? int((m_deadline->remainingTime() + 999) / 1000) : 0;
}

void FixSession::start(const FixRunResult &end)
{
    constexpr int kMaxBackOffSeconds = 300; // symptoms that outlast it need further action
    if (!m_plan || end.state != FixRunState::Applied || m_plan->isRecovery()) {
        stop();
        return;
    }
    m_deadline = QDeadlineTimer(
        std::chrono::seconds(std::min(m_plan->fix.verification.withinSeconds, kMaxBackOffSeconds)));
    m_previous.reset();
    m_hasCollected = false;
    m_pause.start(0ms);
}

/// The verification of a fix on trial may have proven nothing, and a restart alone clears some symptoms for a
/// moment. So its success must show twice, and anything less counts only at the end.
bool FixSession::isDecided(const FixEffect &effect)
{
    if (m_deadline->hasExpired()) {
        return true;
    }
    if (trialOf(m_plan->fix) == Trial::None) {
        return effect.isCauseGone && effect.symptoms.unchecked.isEmpty();
    }
    const bool isEnough = effect.outcome == FixOutcome::Resolved
        || (effect.outcome == FixOutcome::Progress && effect.hasNextError);
    return std::exchange(m_previous, isEnough ? std::optional(effect.outcome) : std::nullopt)
        == effect.outcome
        && isEnough;
}

void FixSession::judge()
{
    if (!isJudging() || m_investigation.isBusy() || !std::exchange(m_hasCollected, false)) {
        return;
    }
    if (wasStopped(m_investigation.currentCase())) {
        stop();
        return;
    }
    const FixEffect effect = effectOf(m_goal, m_investigation.diagnosis());
    if (!isDecided(effect)) {
        m_pause.start(m_previous ? 2s : 5s);
        emit undecided();
        return;
    }
    const Plan plan = *m_plan;
    const bool isKept = passes(trialOf(plan.fix), effect.outcome);
    stop();
    if (!isKept) {
        ruleOut(m_investigation, plan.fix);
    }
    emit judged(effect, isKept);
    if (const auto begun = isKept ? Result<void>() : m_runner.resume(plan.id, FixRunner::Way::Undo); !begun) {
        emit rollbackFailed(begun.error());
    }
}

void ruleOut(Investigation &investigation, const Fix &revert)
{
    if (!revert.reverts.isEmpty()) {
        ChangeMarks marks = investigation.currentCase().baseline.marks;
        marks.ruledOut += revert.reverts;
        investigation.setChangeMarks(marks);
    }
}

} // namespace gordian
