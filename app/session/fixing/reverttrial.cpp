// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/fixing/reverttrial.h"

#include "core/lists.h"
#include "report/summary/headline.h"

#include <algorithm>

namespace gordian {

RevertTrial::RevertTrial(Investigation &investigation, QObject *parent)
    : QObject(parent),
      m_investigation(investigation)
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(std::chrono::seconds(5));
    connect(&m_pause, &QTimer::timeout, this, &RevertTrial::diagnosisRequested);
    connect(&investigation, &Investigation::collectingChanged, this,
            [this](bool isCollecting) { m_hasCollected = m_hasCollected || isCollecting; });
    connect(&investigation, &Investigation::diagnosisChanged, this, &RevertTrial::judge);
    connect(&investigation, &Investigation::caseReplaced, this, &RevertTrial::stop);
}

void RevertTrial::start(const Plan &applied)
{
    m_plan = applied;
    m_deadline = QDeadlineTimer(std::chrono::seconds(applied.fix.verification.withinSeconds));
    m_hasCollected = false;
    emit diagnosisRequested();
}

void RevertTrial::stop()
{
    m_deadline.reset();
    m_pause.stop();
}

void RevertTrial::judge()
{
    if (!isRunning() || m_investigation.isBusy() || !std::exchange(m_hasCollected, false)) {
        return;
    }
    // A finding about an error exists only while that is logged.
    const auto isCleared = [this](const QString &id) {
        const Finding *finding = findBy(m_investigation.diagnosis().findings, id, findingKey);
        const NodeRecord *record = m_investigation.currentCase().node(id.section(u'/', 0, -2));
        return finding ? finding->health == Health::Healthy : !record || !record->failure;
    };
    const bool hasHelped = m_plan.clears.isEmpty() || std::ranges::any_of(m_plan.clears, isCleared);
    // A restart alone clears some symptoms for a moment, so a partial success counts only at the end.
    const bool isDecided = m_deadline->hasExpired() || std::ranges::all_of(m_plan.clears, isCleared);
    if (wasStopped(m_investigation.currentCase())) {
        stop();
    } else if (!isDecided) {
        m_pause.start();
    } else {
        stop();
        if (!hasHelped) {
            ruleOut(m_investigation, m_plan.fix);
        }
        emit ended(hasHelped);
    }
}

void ruleOut(Investigation &investigation, const Fix &revert)
{
    ChangeMarks marks = investigation.currentCase().baseline.marks;
    marks.ruledOut += revert.reverts;
    investigation.setChangeMarks(marks);
}

} // namespace gordian
