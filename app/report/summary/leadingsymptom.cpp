// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/leadingsymptom.h"

#include "report/summary/verticesdown.h"

#include <algorithm>

namespace gordian {

QString sentenceOf(const Remark &remark)
{
    return QStringLiteral("%1: %2").arg(remark.place, remark.says);
}

QString quotedError(const CaseFormatter &words)
{
    for (const Health health : {Health::Failed, Health::Degraded}) {
        for (const Finding &finding : words.input().diagnosis.findings) {
            if (finding.health == health && finding.id.startsWith(u"derived.")) {
                return words.in(finding.says);
            }
        }
        if (std::ranges::contains(words.input().diagnosis.findings, health, &Finding::health)) {
            break;
        }
    }
    return {};
}

QString leadingSymptom(const Narrative &reportedInfo, const CaseFormatter &words)
{
    if (const QString failing = outageSummary(verticesDown(words.input()), words); !failing.isEmpty()) {
        return failing;
    }
    if (const QString error = quotedError(words); !error.isEmpty()) {
        return error;
    }
    const QVector<Remark> &symptoms = reportedInfo.unexplained;
    const auto worst =
        std::ranges::max_element(symptoms, {}, [](const Remark &r) { return r.health != Health::Degraded; });
    if (worst == symptoms.end()) {
        return {};
    }
    return worst->health != Health::Degraded
        ? sentenceOf(*worst)
        : words.say(QT_TRANSLATE_NOOP("report", "Warning: %1")).arg(sentenceOf(*worst));
}

} // namespace gordian
