// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/unfinishedbar.h"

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
        addLine(each);
    }
    setAccessibleName(tr("Unfinished fixes"));
    setVisible(!all.isEmpty());
}

QPushButton *UnfinishedBar::addButton(QLayout &row, const QString &name, const QString &objectName,
                                      const QString &text)
{
    auto *button = new QPushButton(name, row.parentWidget());
    button->setObjectName(objectName);
    button->setAccessibleName(name + QStringLiteral(": ") + text);
    button->setEnabled(!m_presenter.isBusy());
    row.addWidget(button);
    return button;
}

void UnfinishedBar::addLine(const FixRunPresenter::UnfinishedRun &run)
{
    constexpr int kBadgeSize = 14;
    auto *line = new QWidget(this);
    auto *row = rowLayout(line, kSpaceSm);
    auto *badge = new HealthBadge(kBadgeSize, line);
    badge->setHealth(Health::Degraded);
    auto *label = new TextLabel(FontRole::Body, line);
    label->setText(run.text);
    row->addWidget(badge);
    row->addWidget(label, 1);
    const auto offer = [&](const QString &name, const QString &objectName, const auto &act) {
        connect(addButton(*row, name, objectName, run.text), &QPushButton::clicked, &m_presenter,
                [this, act] {
                    emit runResumed();
                    act();
                });
    };
    const QString id = run.id;
    if (run.isPlanLost && m_presenter.canRecover()) {
        offer(tr("Recover from the nodes"), QStringLiteral("recoverRemembered"),
              [this] { m_presenter.recoverJournals(); });
    }
    if (!run.isPlanLost && !run.isRollbackOnly) {
        offer(tr("Resume"), QStringLiteral("goOnRemembered"), [this, id] { m_presenter.resume(id); });
    }
    if (!run.isPlanLost && !run.isPastRollback) {
        offer(tr("Roll back…"), QStringLiteral("undoRemembered"),
              [this, id] { m_presenter.previewRollback(id); });
    }
    QPushButton *leave = addButton(*row, tr("Dismiss…"), QStringLiteral("leaveRemembered"), run.text);
    makeFlat(leave);
    connect(leave, &QPushButton::clicked, this, [this, run] { confirmDismissal(run.id, run.text); });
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
