// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/rollbackbar.h"

#include "fixes/run/fixrunpresenter.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/style/metrics.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>

namespace gordian::ui {

RollbackBar::RollbackBar(FixRunPresenter &presenter, QWidget *parent)
    : QWidget(parent),
      m_presenter(presenter),
      m_button(new QPushButton(this)),
      m_recover(new QPushButton(this))
{
    m_button->setObjectName(QStringLiteral("rollBackApplied"));
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, kSpaceSm, 0, 0);
    row->addWidget(m_button);
    row->addWidget(m_recover);
    row->addStretch();
    m_recover->setObjectName(QStringLiteral("recover"));
    connect(m_recover, &QPushButton::clicked, this, &RollbackBar::recoveryRequested);
    connect(m_button, &QPushButton::clicked, this, &RollbackBar::showMenu);
    connect(&presenter, &FixRunPresenter::unfinishedChanged, this, &RollbackBar::refresh);
    onLanguageChange(this, [this] { refresh(); });
    refresh();
}

void RollbackBar::refresh()
{
    setTextAndName(m_button, tr("Roll back a fix…"));
    setTextAndName(m_recover, tr("Back up or recover…"));
    const bool isIdle = m_presenter.phase() == FixRunPresenter::Phase::None;
    m_button->setVisible(isIdle && !m_presenter.appliedRuns().isEmpty());
    m_recover->setVisible(isIdle && m_presenter.canRecover());
    setVisible(!m_button->isHidden() || !m_recover->isHidden());
}

void RollbackBar::showMenu()
{
    auto *menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("appliedFixes"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const FixRunPresenter::AppliedRun &run : m_presenter.appliedRuns()) {
        menu->addAction(QString(run.text).replace(u'&', QStringLiteral("&&")), this,
                        [this, id = run.id] { m_presenter.previewRollback(id); });
    }
    menu->popup(m_button->mapToGlobal(m_button->rect().bottomLeft()));
}

} // namespace gordian::ui
