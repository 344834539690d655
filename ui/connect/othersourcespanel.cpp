// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "connect/othersourcespanel.h"

#include "connect/choicecard.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/healthstyle.h"
#include "shared/style/metrics.h"

#include <QMenu>

namespace gordian::ui {

OtherSourcesPanel::OtherSourcesPanel(QWidget *parent)
    : QWidget(parent),
      m_paste(new ChoiceCard(QStringLiteral("paste"), this)),
      m_open(new ChoiceCard(QStringLiteral("open"), this)),
      m_demo(new ChoiceCard(QStringLiteral("demo"), this))
{
    m_paste->setObjectName(QStringLiteral("pasteCard"));
    m_open->setObjectName(QStringLiteral("openCard"));
    m_demo->setObjectName(QStringLiteral("demoCard"));
    m_paste->setKeyHint(Qt::CTRL | Qt::Key_V);
    m_open->setKeyHint(Qt::CTRL | Qt::Key_O);
    auto *row = rowLayout(this, kSpaceMd);
    for (ChoiceCard *card : {m_paste, m_open, m_demo}) {
        row->addWidget(card, 1);
    }
    connect(m_open, &ChoiceCard::clicked, this, &OtherSourcesPanel::openRequested);
    connect(m_paste, &ChoiceCard::clicked, this, &OtherSourcesPanel::pasteRequested);
    connect(m_demo, &ChoiceCard::clicked, this, &OtherSourcesPanel::offerDemos);
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void OtherSourcesPanel::offerDemos()
{
    auto *menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("demoMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setMinimumWidth(m_demo->width());
    menu->addAction(healthIcon(Health::Failed, {}), tr("&Broken control plane"), this,
                    &OtherSourcesPanel::demoRequested);
    menu->addAction(healthIcon(Health::Healthy, {}), tr("&Healthy multi-node cluster"), this,
                    &OtherSourcesPanel::healthyDemoRequested);
    menu->popup(m_demo->mapToGlobal(QPoint(0, m_demo->height() + kSpaceXs)));
    menu->setActiveAction(menu->actions().constFirst());
}

void OtherSourcesPanel::retranslate()
{
    m_paste->setTexts(tr("&Paste logs"), tr("crictl, journalctl, a ticket or a forum post"));
    m_open->setTexts(tr("Ope&n bundle"), tr("Saved case, sos report or support bundle"));
    m_demo->setTexts(tr("&Try the demo"), tr("A broken control plane or a healthy cluster"));
}

} // namespace gordian::ui
