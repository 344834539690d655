// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/unfinishedbar.h"

#include "fixes/run/fixrunpresenter.h"
#include "shared/healthbadge.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QMessageBox>
#include <QPushButton>

namespace gordian::ui {

UnfinishedBar::UnfinishedBar(FixRunPresenter &presenter, QWidget *parent)
    : QFrame(parent),
      m_presenter(presenter),
      m_lines(new QVBoxLayout(this))
{
    makeStrip(this);
    setObjectName(QStringLiteral("unfinishedBar"));
    m_lines->setContentsMargins(kSpaceXl, kSpaceSm, kSpaceXl, kSpaceSm);
    connect(&presenter, &FixRunPresenter::unfinishedChanged, this, &UnfinishedBar::refresh);
}

void UnfinishedBar::refresh()
{
    discardWidgets(*m_lines);
    const QVector<FixRunPresenter::UnfinishedRun> all = m_presenter.unfinished();
    for (const FixRunPresenter::UnfinishedRun &each : all) {
        addLine(each.id, each.text, each.isRollbackOnly, each.isPastRollback);
    }
    setAccessibleName(tr("Unfinished fixes"));
    setVisible(!all.isEmpty());
}

void UnfinishedBar::addLine(const QString &id, const QString &text, bool isRollbackOnly, bool isPastRollback)
{
    constexpr int kBadgeSize = 14;
    auto *line = new QWidget(this);
    auto *row = rowLayout(line, kSpaceSm);
    auto *badge = new HealthBadge(kBadgeSize, line);
    badge->setHealth(Health::Degraded);
    auto *label = new TextLabel(FontRole::Body, line);
    label->setText(text);
    row->addWidget(badge);
    row->addWidget(label, 1);
    using Way = FixRunner::Way;
    for (const auto &[name, way] :
         {std::pair{tr("Resume"), Way::Proceed}, std::pair{tr("Roll back…"), Way::Undo}}) {
        if (way == Way::Proceed ? isRollbackOnly : isPastRollback) {
            continue;
        }
        auto *button = new QPushButton(name, line);
        button->setObjectName(way == Way::Proceed ? QStringLiteral("goOnRemembered")
                                                  : QStringLiteral("undoRemembered"));
        button->setAccessibleName(name + QStringLiteral(": ") + text);
        button->setEnabled(!m_presenter.isBusy());
        connect(button, &QPushButton::clicked, &m_presenter, [this, id, way = way] {
            emit runResumed();
            way == Way::Proceed ? m_presenter.resume(id) : m_presenter.previewRollback(id);
        });
        row->addWidget(button);
    }
    auto *leave = new QPushButton(tr("Dismiss…"), line);
    makeFlat(leave);
    leave->setObjectName(QStringLiteral("leaveRemembered"));
    leave->setAccessibleName(leave->text() + QStringLiteral(": ") + text);
    leave->setEnabled(!m_presenter.isBusy());
    connect(leave, &QPushButton::clicked, this, [this, id, text] { confirmDismissal(id, text); });
    row->addWidget(leave);
    m_lines->addWidget(line);
}

void UnfinishedBar::confirmDismissal(const QString &id, const QString &text)
{
    auto *box = new QMessageBox(QMessageBox::NoIcon, tr("Dismiss"), text, QMessageBox::NoButton, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    box->setInformativeText(
        tr("Once dismissed, it cannot be resumed. The completed steps stay in effect, and "
           "the backup stays on the node."));
    box->setDefaultButton(box->addButton(tr("Cancel"), QMessageBox::RejectRole));
    connect(box->addButton(tr("Dismiss"), QMessageBox::DestructiveRole), &QPushButton::clicked, &m_presenter,
            [this, id] { m_presenter.leave(id); });
    box->open();
}

} // namespace gordian::ui
