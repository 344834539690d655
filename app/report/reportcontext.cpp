// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/reportcontext.h"

#include "casefile/casestore.h"
#include "core/overallhealth.h"

#include <QSet>

#include <algorithm>

namespace gordian {

QDateTime reportTime(const Case &investigated)
{
    QDateTime latest = investigated.createdAt;
    for (const Artifact &artifact : investigated.artifacts) {
        latest = std::max(latest, artifact.collectedAt);
    }
    return latest;
}

QString ReportContext::asked(const QString &probe, const QString &command) const
{
    constexpr qsizetype kLengthLimit = 120;
    const bool plain = std::none_of(command.cbegin(), command.cend(), [](QChar letter) {
        return QStringView(u"|;&$`{}\n\\").contains(letter);
    });
    return plain && !command.isEmpty() && command.size() <= kLengthLimit ? command : probeTitle(probe);
}

QVector<const Finding *> ReportContext::unexplained() const
{
    QSet<QString> references;
    for (const CauseVerdict &cause : diagnosis().causes) {
        references += QSet<QString>(cause.explains.cbegin(), cause.explains.cend());
    }
    QVector<const Finding *> left;
    for (const Finding &finding : diagnosis().findings) {
        if (isFaulty(finding.health) && !references.contains(findingKey(finding))) {
            left.append(&finding);
        }
    }
    return left;
}

QStringList ReportContext::requiredSudoers() const
{
    const auto &gaps = diagnosis().coverage.gaps;
    const bool wanting = std::any_of(gaps.cbegin(), gaps.cend(), [](const CoverageGap &gap) {
        return gap.reason == UnknownReason::NotPermitted;
    });
    QStringList accounts;
    QString lines;
    for (const NodeRecord &record : investigated().nodes) {
        const bool inspected =
            !record.failure && !record.account.isEmpty() && record.node.via != Via::Offline;
        if (wanting && inspected && record.privilege == Privilege::None
            && !accounts.contains(record.account)) {
            accounts << record.account;
            lines += phrases.sudoersLines(record.account);
        }
    }
    return lines.split(QLatin1Char('\n'), Qt::SkipEmptyParts);
}

QByteArray ReportContext::embeddedCase() const
{
    return (input.packed.isEmpty() ? packCase(investigated()) : input.packed).toBase64();
}

} // namespace gordian
