// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/fixing/offercheck.h"

#include "core/fixing/workaround.h"
#include "core/lists.h"
#include "core/vertexstate.h"
#include "demo/demonode.h"

namespace gordian {

namespace {

/// Empty for an option that needs a choice. An only candidate must still be confirmed, but the plan will be
/// the same.
Labels evidentAnswers(const QVector<FixOption> &options)
{
    Labels answers;
    for (const FixOption &option : options) {
        const bool isOnlyCandidate = option.candidates.size() == 1 && option.pattern.isEmpty();
        answers[option.id] =
            option.value.isEmpty() && isOnlyCandidate ? option.candidates.first() : option.value;
    }
    return answers;
}

} // namespace

OfferCheck::OfferCheck(Investigation &investigation, const QString &journals, QObject *parent)
    : QObject(parent),
      m_investigation(investigation),
      m_runner(investigation, journals)
{
    connect(&m_runner, &FixRunner::lost, this, &OfferCheck::checked);
    connect(&m_runner, &FixRunner::planned, this, &OfferCheck::take);
}

void OfferCheck::take(const Plan &plan)
{
    const CauseVerdict cause = m_investigation.diagnosis().causes.value(0);
    const bool isFirst = plan.fix.id == cause.firstOffer();
    if (isFirst || plan.isAllowed()) {
        m_refusals = plan.refusals;
    }
    const int position = indexWhere(cause.fixes, [&](const Fix &each) { return each.id == plan.fix.id; });
    for (const Fix &next :
         plan.isAllowed() || position < 0 ? QVector<Fix>() : cause.fixes.mid(position + 1)) {
        if (!isWorkaround(next) && next.options.isEmpty() && m_runner.plan(cause, next)) {
            return;
        }
    }
    if (!isFirst || !plan.isAllowed()) {
        m_investigation.withholdOffer(cause.firstOffer(), plan.isAllowed() ? plan.fix.id : QString());
    }
    emit checked();
}

bool OfferCheck::start()
{
    m_refusals.clear();
    const CauseVerdict cause = m_investigation.diagnosis().causes.value(0);
    const Labels answers =
        evidentAnswers(cause.isRecoveryNext ? cause.recoveryOptions : cause.fixes.value(0).options);
    if (!isStatedCause(cause) || cause.firstOffer().isEmpty()
        || std::ranges::any_of(answers, &QString::isEmpty)) {
        return false;
    }
    if (!cause.isRecoveryNext) {
        return m_runner.plan(cause, cause.fixes.first(), answers).has_value();
    }
    const RecoveryRule *rule =
        findBy(m_investigation.knowledge().recoveries(), cause.recovery, &RecoveryRule::id);
    return m_runner.planRecovery(*rule, answers).has_value();
}

void OfferCheck::cancel()
{
    if (m_runner.isBusy()) {
        m_runner.cancelPreview();
        emit checked();
    }
}

void OfferCheck::follow(const FixRunner &operators)
{
    // The last diagnosis and the end of the collection arrive in either order. Each diagnosis gets one login.
    const auto startOnce = [this, &operators] {
        const auto isReal = [](const NodeRecord &each) {
            return each.node.via != Via::Offline && !isDemo(each.node);
        };
        if (m_isDue && !m_investigation.isBusy() && !operators.isBusy()
            && std::ranges::all_of(m_investigation.currentCase().nodes, isReal)) {
            m_isDue = false;
            start();
        }
    };
    connect(&m_investigation, &Investigation::diagnosisChanged, this, [this, startOnce] {
        cancel();
        m_isDue = true;
        startOnce();
    });
    connect(&m_investigation, &Investigation::collectingChanged, this,
            [this, startOnce](bool isCollecting) { isCollecting ? cancel() : startOnce(); });
    connect(&m_investigation, &Investigation::caseReplaced, this, &OfferCheck::cancel);
    connect(&operators, &FixRunner::planned, this, &OfferCheck::cancel);
    connect(&operators, &FixRunner::stateChanged, this, &OfferCheck::cancel);
    m_investigation.questions().whenAsked(this, [this] { cancel(); });
}

} // namespace gordian
