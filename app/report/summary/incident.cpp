// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/summary/incident.h"

#include "core/lists.h"
#include "report/document/documentparts.h"
#include "report/summary/componentstate.h"
#include "report/summary/failurechain.h"

namespace gordian {

namespace {

/// `input` has one cause. If there were others, the outage as a whole is not attributed to it.
void describeIncident(Incident &incident, const ReportInput &input, const QString &language,
                      const QVector<CauseVerdict> &others)
{
    const Phrases phrases(language);
    const Narrative narrative = narrate(input, phrases);
    const ReportedCause cause = narrative.causes.value(0);
    const CaseFormatter words(input, phrases);
    QStringList affected = mapped(cause.follows, &Remark::place);
    affected.removeDuplicates();
    incident.impact.byLanguage[language] = others.isEmpty() ? narrative.headline.what : words.list(affected);

    // Not truncated: anonymization runs later and would miss half of a name.
    const QVector<Quote> &quotes = cause.proof;
    incident.evidence.resize(quotes.size());
    for (qsizetype i = 0; i < quotes.size(); ++i) {
        incident.evidence[i].title.byLanguage[language] = quotes.at(i).what;
        incident.evidence[i].location.byLanguage[language] = quotes.at(i).place;
        incident.evidence[i].lines = quotes.at(i).lines;
    }
    Diagnosis withOthers = input.diagnosis;
    withOthers.causes += others;
    const QVector<ChainStep> steps = chainSteps(withOthers, phrases);
    incident.chain.resize(steps.size());
    for (qsizetype i = 0; i < steps.size(); ++i) {
        incident.chain[i].byLanguage[language] = steps.at(i).text;
    }
}

} // namespace

Incident incidentOf(const ReportInput &input, const CauseVerdict &cause)
{
    Diagnosis alone = input.diagnosis;
    alone.causes.removeIf(std::not_fn(isStatedCause));
    QVector<CauseVerdict> others = alone.causes;
    others.removeIf([&](const CauseVerdict &each) { return each.id == cause.id; });
    alone.causes.removeIf(
        [&](const CauseVerdict &each) { return each.id != cause.id || each.node != cause.node; });
    if (alone.causes.isEmpty()) {
        return {};
    }
    Incident incident;
    incident.isConfirmed = alone.causes.first().confidence == Confidence::Confirmed;
    incident.explanation = cause.why;
    incident.diagnosedAt = reportTime(input.investigated);
    for (const TimelineEvent &event : input.diagnosis.timeline) {
        if (event.kind == TimelineKind::FirstError
            && cause.silences.contains(event.node + u'/' + event.subject)) {
            incident.firstErrorAt = event.time;
            break;
        }
    }
    for (const QString &language : {QStringLiteral("en"), QStringLiteral("ru")}) {
        describeIncident(incident, {input.investigated, alone, input.knowledge}, language, others);
    }
    return incident;
}

} // namespace gordian
