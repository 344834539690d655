// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "connect/othersourcespanel.h"

#include "connect/choicecard.h"
#include "connect/demomenu.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

namespace gordian::ui {

OtherSourcesPanel::OtherSourcesPanel(QWidget *parent)
    : QWidget(parent),
      m_paste(new ChoiceCard(QStringLiteral("paste"), this)),
      m_open(new ChoiceCard(QStringLiteral("open"), this)),
      m_maintenance(new ChoiceCard(QStringLiteral("wrench"), this)),
      m_demo(new ChoiceCard(QStringLiteral("demo"), this))
{
    m_paste->setObjectName(QStringLiteral("pasteCard"));
    m_open->setObjectName(QStringLiteral("openCard"));
    m_maintenance->setObjectName(QStringLiteral("maintenanceCard"));
    m_demo->setObjectName(QStringLiteral("demoCard"));
    m_paste->setKeyHint(Qt::CTRL | Qt::Key_V);
    m_open->setKeyHint(Qt::CTRL | Qt::Key_O);
    auto *row = rowLayout(this, kSpaceMd);
    for (ChoiceCard *card : {m_paste, m_open, m_maintenance, m_demo}) {
        row->addWidget(card, 1);
    }
    connect(m_open, &ChoiceCard::clicked, this, &OtherSourcesPanel::openRequested);
    connect(m_paste, &ChoiceCard::clicked, this, &OtherSourcesPanel::pasteRequested);
    connect(m_maintenance, &ChoiceCard::clicked, this, [this] {
        emit maintenanceMenuRequested(
            m_maintenance->mapToGlobal(QPoint(0, m_maintenance->height() + kSpaceXs)));
    });
    connect(m_demo, &ChoiceCard::clicked, this, &OtherSourcesPanel::offerDemos);
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void OtherSourcesPanel::offerDemos()
{
    auto *menu = new DemoMenu(this);
    menu->setObjectName(QStringLiteral("demoMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setMinimumWidth(m_demo->width());
    connect(menu, &DemoMenu::nodeRequested, this, &OtherSourcesPanel::demoRequested);
    connect(menu, &DemoMenu::caseRequested, this, &OtherSourcesPanel::demoCaseRequested);
    menu->popup(m_demo->mapToGlobal(QPoint(0, m_demo->height() + kSpaceXs)));
    menu->setActiveAction(menu->actions().constFirst());
}

void OtherSourcesPanel::retranslate()
{
    m_paste->setTexts(tr("&Paste logs"), tr("crictl, journalctl, a ticket or a forum post"));
    m_open->setTexts(tr("Ope&n bundle"), tr("Saved case, sos report or support bundle"));
    m_maintenance->setTexts(tr("&Maintenance"), tr("Upgrade check, snapshots, recovery"));
    m_demo->setTexts(tr("&Try the demo"), tr("Recordings of common incidents"));
}

} // namespace gordian::ui
