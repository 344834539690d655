// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/fixing/offercheck.h"

#include "core/lists.h"
#include "core/vertexstate.h"
#include "fix/answers.h"

namespace gordian {

OfferCheck::OfferCheck(Investigation &investigation, const QString &journals, QObject *parent)
    : QObject(parent),
      m_investigation(investigation),
      m_runner(investigation, journals)
{
    connect(&m_runner, &FixRunner::lost, this, &OfferCheck::checked);
    connect(&m_runner, &FixRunner::planned, this, [this](const Plan &plan) {
        m_refusals = plan.refusals;
        emit checked();
    });
}

bool OfferCheck::start()
{
    const CauseVerdict cause = m_investigation.diagnosis().causes.value(0);
    const QVector<FixOption> options =
        cause.isRecoveryNext ? cause.recoveryOptions : cause.fixes.value(0).options;
    if (!isStatedCause(cause) || cause.firstOffer().isEmpty()
        || std::ranges::any_of(options, &QString::isEmpty, &FixOption::value)) {
        return false;
    }
    if (!cause.isRecoveryNext) {
        return m_runner.plan(cause, cause.fixes.first()).has_value();
    }
    const RecoveryRule *rule =
        findBy(m_investigation.knowledge().recoveries(), cause.recovery, &RecoveryRule::id);
    return m_runner.planRecovery(*rule, withKnownValues(options, {})).has_value();
}

void OfferCheck::cancel()
{
    if (m_runner.isBusy()) {
        m_runner.cancelPreview();
        emit checked();
    }
}

Diagnosis OfferCheck::diagnosis() const
{
    Diagnosis result = m_investigation.diagnosis();
    const QString refused = m_refusals.isEmpty() ? QString() : result.causes.first().firstOffer();
    for (CauseVerdict &cause : result.causes) {
        cause.isRecoveryNext = cause.isRecoveryNext && cause.recovery != refused;
        cause.fixes.removeIf([&](const Fix &fix) { return fix.id == refused; });
    }
    return result;
}

} // namespace gordian
