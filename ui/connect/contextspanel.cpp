// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/contextspanel.h"

#include "connect/choicecard.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/onworker.h"
#include "shared/style/metrics.h"

#include <QGridLayout>

namespace gordian::ui {

constexpr int kContextColumns = 3;

ContextsPanel::ContextsPanel(QWidget *parent)
    : QWidget(parent),
      m_title(new TextLabel(FontRole::Title, this)),
      m_cards(new QGridLayout)
{
    m_cards->setSpacing(kSpaceMd);
    for (int at = 0; at < kContextColumns; ++at) {
        m_cards->setColumnStretch(at, 1);
    }
    auto *column = columnLayout(this, kSpaceSm);
    column->addWidget(m_title);
    column->addLayout(m_cards);
    hide();
    onLanguageChange(this, [this] { refresh(); });
    onWorker(this, ownContexts, [this](const QVector<KubeconfigContext> &contexts) {
        m_contexts = contexts;
        refresh();
    });
}

void ContextsPanel::refresh()
{
    discardWidgets(*m_cards);
    m_title->setText(tr("From your kubeconfig"));
    for (const KubeconfigContext &context : std::as_const(m_contexts)) {
        auto *card = new ChoiceCard(QStringLiteral("api"), this);
        card->setObjectName(QStringLiteral("contextCard"));
        card->setTexts(safeText(context.name).replace(u'&', QLatin1String("&&")),
                       tr("Check the workloads at %1").arg(safeText(context.server)));
        m_cards->addWidget(card, m_cards->count() / kContextColumns, m_cards->count() % kContextColumns);
        connect(card, &ChoiceCard::clicked, this, [this, name = context.name] { emit chosen(name); });
    }
    setVisible(!m_contexts.isEmpty());
}

} // namespace gordian::ui
