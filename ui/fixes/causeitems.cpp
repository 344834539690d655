// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/causeitems.h"

#include "shared/summary.h"

#include <QCoreApplication>

namespace gordian::ui {

namespace {

struct CauseItemTexts {
    Q_DECLARE_TR_FUNCTIONS(CauseItems)
};

CauseItem makeCauseItem(const ReportedCause &reportedInfo, const ReportInput &input)
{
    CauseItem result{reportedInfo.id,         reportedInfo.title,
                     reportedInfo.sentence,   reportedInfo.confidenceText,
                     reportedInfo.confidence, {}};
    QStringList names;
    for (const CauseVerdict &cause : input.diagnosis.causes) {
        if (cause.id == reportedInfo.id && reportedInfo.nodes.contains(cause.node)) {
            result.verdicts.append(cause);
            names.append(nodeName(input.investigated, cause.node));
        }
    }
    names.removeAll(QString());
    if (!names.isEmpty()) {
        result.where += QStringLiteral(" · ") + names.join(QStringLiteral(", "));
    }
    return result;
}

CauseItem summaryItem(const Narrative &narrative)
{
    const auto said = [](const QString &text) { return LocalizedText{{{QStringLiteral("en"), text}}, {}}; };
    const Headline &headline = narrative.headline;
    CauseVerdict looking;
    looking.sentence = said(headline.what);
    looking.why = said(headline.reason());
    for (const NextStep &step : narrative.questions.isEmpty() ? QList{headline.next} : narrative.questions) {
        if (!step.text.isEmpty()) {
            looking.steps.append({said(step.text), step.command, {}});
        }
    }
    return {{},       headline.what, headline.what, CauseItemTexts::tr("next checks"), Confidence::Possible,
            {looking}};
}

} // namespace

QVector<CauseItem> causeItems(const ReportInput &input, const Phrases &phrases)
{
    if (input.diagnosis.causes.isEmpty()) {
        return {};
    }
    const Narrative narrative = narrate(input, phrases);
    QVector<CauseItem> offers;
    if (narrative.causes.isEmpty() && !narrative.possibleCauses.isEmpty()) {
        offers.append(summaryItem(narrative));
    }
    for (const ReportedCause &reportedInfo :
         narrative.causes + narrative.otherIssues + narrative.possibleCauses) {
        offers.append(makeCauseItem(reportedInfo, input));
    }
    offers.removeIf([](const CauseItem &offer) { return offer.verdicts.isEmpty(); });
    return offers;
}

} // namespace gordian::ui
