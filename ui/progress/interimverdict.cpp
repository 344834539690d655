// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "progress/interimverdict.h"

#include "session/log.h"
#include "shared/currentnarrative.h"
#include "shared/healthbadge.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include "report/summary/leadingsymptom.h"
#include "report/visibletext.h"
#include "session/investigation.h"

#include <QAccessible>
#include <QPushButton>

namespace gordian::ui {

namespace {

/// The worst ones, until there is a verdict.
QString symptomsSoFar(const Narrative &narrative)
{
    constexpr qsizetype kMaxSymptoms = 4;
    constexpr qsizetype kMaxLength = 200;
    if (narrative.situation != Situation::Collecting || narrative.unexplained.isEmpty()) {
        return {};
    }
    QStringList lines{InterimVerdict::tr("Symptoms so far: %1").arg(narrative.unexplained.size())};
    for (const Remark &symptom : narrative.unexplained.mid(0, kMaxSymptoms)) {
        lines << QStringLiteral("• ") + visibleLine(sentenceOf(symptom), kMaxLength);
    }
    return lines.join(u'\n');
}

} // namespace

InterimVerdict::InterimVerdict(const Investigation &investigation, Language &language, QWidget *parent)
    : QFrame(parent),
      m_investigation(investigation),
      m_language(language),
      m_badge(new HealthBadge(22, this)),
      m_caveat(new TextLabel(FontRole::Strong, this)),
      m_what(new TextLabel(FontRole::Title, this)),
      m_why(makeMutedLabel(FontRole::Body, this)),
      m_symptoms(new TextLabel(FontRole::Body, this)),
      m_findings(new QPushButton(this)),
      m_retry(new QPushButton(this))
{
    setObjectName(QStringLiteral("firstVerdict"));
    makePrimary(m_findings);
    m_findings->setObjectName(QStringLiteral("showFindings"));
    m_retry->setObjectName(QStringLiteral("retryAll"));
    m_findings->setProperty("firstFocus", true); // not "Stop": the Enter used to log in may repeat
    m_caveat->setHealthTone(Health::Degraded);
    m_symptoms->setObjectName(QStringLiteral("symptomsSoFar"));
    m_symptoms->setMinimumWidth(1); // a long path must not widen the window
    auto *texts = columnLayout(2);
    for (TextLabel *label : {m_caveat, m_what, m_why, m_symptoms}) {
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        texts->addWidget(label);
    }
    texts->addStretch();
    // Top-aligned: the card grows with its text, and a button must stay under the pointer.
    auto *buttons = columnLayout(kSpaceSm);
    buttons->addWidget(m_findings);
    buttons->addWidget(m_retry);
    buttons->addStretch();
    auto *row = rowLayout(this, kSpaceMd, {kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg});
    row->addWidget(m_badge, 0, Qt::AlignTop);
    row->addLayout(texts, 1);
    row->addLayout(buttons);
    connect(m_findings, &QPushButton::clicked, this, &InterimVerdict::findingsRequested);
    connect(m_retry, &QPushButton::clicked, this,
            [this] { emit retryRequested(QStringList(m_unreachable)); });
}

void InterimVerdict::refresh()
{
    const Narrative reportedInfo = currentNarrative(m_investigation, m_language);
    const Headline &headline = reportedInfo.headline;
    const auto fill = [](TextLabel *label, const QString &text) {
        label->setText(safeText(text));
        label->setVisible(!text.isEmpty());
    };
    const bool whyIsCoverage = headline.why == reportedInfo.coverage;
    m_badge->setHealth(headline.health);
    fill(m_caveat, headline.caveat);
    fill(m_what, headline.title());
    fill(m_why,
         ((whyIsCoverage ? headline.confidenceText : headline.subtitle()) + u'\n' + headline.also).trimmed());
    fill(m_symptoms, symptomsSoFar(reportedInfo));
    announce(safeText(QStringList{headline.caveat, m_what->text(), m_why->text()}.join(u'\n').trimmed()));
    const bool showsFailure =
        reportedInfo.situation == Situation::Cause || !reportedInfo.unexplained.isEmpty();
    if (std::exchange(m_showsFailure, showsFailure) != showsFailure && showsFailure) {
        qCInfo(sessionLog, "the first symptom is on screen");
    }
    m_unreachable.clear();
    for (const UnreachableNode &node : reportedInfo.unreached) {
        m_unreachable << node.node;
    }
    m_findings->setText(tr("View d&iagnosis"));
    m_findings->setAccessibleName(tr("View diagnosis"));
    m_retry->setText(tr("Re&try all"));
    m_retry->setAccessibleName(tr("Retry all nodes that could not be diagnosed"));
    m_retry->setVisible(m_unreachable.size() > 1); // a single node has a button in its row
}

void InterimVerdict::announce(const QString &headline)
{
    if (headline != accessibleName()) {
        setAccessibleName(headline);
        QAccessibleEvent said(this, QAccessible::Alert);
        QAccessible::updateAccessibility(&said);
    }
}

} // namespace gordian::ui
