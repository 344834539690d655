// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/fixing/plandraft.h"

#include "core/overallhealth.h"
#include "core/system.h"
#include "fix/quorum.h"

#include <QRandomGenerator>
#include <QSysInfo>

namespace gordian {

namespace {

/// Sorts by time and is unique across workstations.
QString freshId()
{
    const QString chance =
        QString::number(QRandomGenerator::system()->generate(), 16).rightJustified(8, u'0');
    return QDateTime::currentDateTimeUtc().toString(QStringLiteral("yyyyMMdd-HHmmss-")) + chance;
}

/// Local user: "anna@desk-7".
QString operatorIdentity()
{
    return localAccount() + QLatin1Char('@') + QSysInfo::machineHostName();
}

} // namespace

void predictOutcome(Plan &plan, const QStringList &cleared, const Diagnosis &diagnosis)
{
    plan.clears = cleared;
    for (const Finding &finding : diagnosis.findings) {
        const QString id = findingKey(finding);
        if (isFaulty(finding.health) && !plan.clears.contains(id)) {
            plan.stays.append(id);
        }
        if (isFaulty(finding.health) || plan.clears.contains(id)) {
            plan.says.insert(id, finding.says);
        }
    }
}

Plan draftOf(const CauseVerdict &cause, const Fix &fix, const NodeRecord &record, const Diagnosis &diagnosis)
{
    Plan result;
    result.id = freshId();
    result.cause = cause.id;
    result.causeSentence = cause.sentence;
    result.by = operatorIdentity();
    result.account = record.account;
    result.fix = fix;
    result.node = record.node;
    result.at = QDateTime::currentDateTimeUtc();
    for (const auto &refusal : {quorumRefusal(fix, diagnosis), lastControlPlaneRefusal(fix, diagnosis)}) {
        if (refusal) {
            result.refusals.append(*refusal);
        }
    }
    return result;
}

} // namespace gordian
