// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "overview/overviewheader.h"

#include "graph/componentstrip.h"
#include "shared/healthbadge.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/pill.h"
#include "shared/style/metrics.h"

#include <QPushButton>

namespace gordian::ui {

OverviewHeader::OverviewHeader(QWidget *parent)
    : Panel(parent),
      m_badge(new HealthBadge(30, this)),
      m_headline(new TextLabel(FontRole::Display, this)),
      m_summary(makeMutedLabel(FontRole::Body, this)),
      m_demo(new Pill(this)),
      m_export(new QPushButton(this)),
      m_strip(new ComponentStrip(ComponentStrip::Size::Full, this))
{
    m_badge->setObjectName(QStringLiteral("overviewHealth"));
    m_headline->setObjectName(QStringLiteral("overviewHeadline"));
    m_summary->setObjectName(QStringLiteral("overviewSummary"));
    m_demo->setObjectName(QStringLiteral("overviewDemo"));
    m_export->setObjectName(QStringLiteral("overviewExport"));
    useIcon(m_export, QStringLiteral("export"));

    auto *texts = columnLayout(2);
    texts->addWidget(m_headline);
    texts->addWidget(m_summary);
    auto *row = rowLayout(kSpaceMd);
    row->addWidget(m_badge);
    row->addLayout(texts, 1);
    row->addWidget(m_demo, 0, Qt::AlignVCenter);
    row->addWidget(m_export);
    body()->setContentsMargins(kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg);
    body()->setSpacing(kSpaceLg);
    body()->addLayout(row);
    body()->addWidget(m_strip);

    connect(m_export, &QPushButton::clicked, this, &OverviewHeader::exportRequested);
    connect(m_strip, &ComponentStrip::componentRequested, this, &OverviewHeader::componentRequested);
}

void OverviewHeader::setContent(const Narrative &narrative, const QVector<ComponentCard> &cards,
                                int unlinkedCards, bool isDemoCase)
{
    const Headline &headline = narrative.headline;
    // On a healthy cluster, the next step says what was not tested.
    QStringList summary{headline.caveat, headline.reason(), headline.also,
                        narrative.situation == Situation::Healthy ? headline.next.text : QString()};
    summary.removeAll(QString());
    m_badge->setHealth(headline.health);
    m_headline->setText(safeText(headline.what));
    m_summary->setText(safeText(summary.join(QStringLiteral(" · "))));
    m_demo->setContent(PillTone::Accent, tr("Demo recording"), QStringLiteral("demo"));
    m_demo->setVisible(isDemoCase);
    setTextAndName(m_export, tr("Export report"));
    m_export->setVisible(narrative.situation != Situation::NothingCollected);
    m_strip->setCards(cards, unlinkedCards);
    m_strip->setVisible(!cards.isEmpty());
}

} // namespace gordian::ui
