// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/recoverywidgets.h"

#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>

namespace gordian::ui {

QWidget *makeRecoveryHeader(const FixRunPreview &sheet, QWidget *parent)
{
    constexpr int kColumns = 3;
    auto *header = new QWidget(parent);
    auto *grid = new QGridLayout(header);
    grid->setContentsMargins(kSpaceSm, kSpaceSm, kSpaceSm, kSpaceSm);
    grid->setSpacing(kSpaceSm);
    const auto makeLabel = [header](FontRole role, const QString &text) {
        auto *label = new TextLabel(role, header);
        label->setText(text);
        return label;
    };
    for (int i = 0; i < sheet.roles.size(); ++i) {
        auto *card = new QFrame(header);
        card->setProperty("command", true);
        auto *column = new QVBoxLayout(card);
        column->addWidget(makeLabel(FontRole::Strong, sheet.roles.at(i).first));
        column->addWidget(makeLabel(FontRole::Small, sheet.roles.at(i).second), 1, Qt::AlignTop);
        grid->addWidget(card, i / kColumns, i % kColumns);
        grid->setColumnStretch(i % kColumns, 1);
    }
    for (const QString &warning : sheet.warnings) {
        TextLabel *label = makeLabel(FontRole::Body, warning);
        label->setHealthTone(Health::Degraded);
        grid->addWidget(label, grid->rowCount(), 0, 1, -1);
    }
    return header;
}

ConfirmationBar::ConfirmationBar(FixRunPresenter &presenter, QWidget *parent)
    : QWidget(parent),
      m_presenter(presenter),
      m_prompt(new TextLabel(FontRole::Body, this)),
      m_typed(new QLineEdit(this)),
      m_continue(new QPushButton(this))
{
    m_typed->setObjectName(QStringLiteral("typedConfirmation"));
    m_continue->setObjectName(QStringLiteral("passPointOfNoReturn"));
    m_prompt->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    makePrimary(m_continue);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->addWidget(m_prompt, 2);
    row->addWidget(m_typed, 1);
    row->addWidget(m_continue);
    connect(m_typed, &QLineEdit::textEdited, this, &ConfirmationBar::refresh);
    connect(m_typed, &QLineEdit::returnPressed, m_continue, &QPushButton::click);
    connect(m_continue, &QPushButton::clicked, this,
            [this] { m_presenter.resume(m_presenter.plan().id, m_typed->text()); });
}

void ConfirmationBar::refresh()
{
    const QString &wanted = m_presenter.plan().recovery.confirmation;
    setVisible(m_presenter.choices().testFlag(FixRunPresenter::Confirm));
    if (isHidden()) {
        m_typed->clear();
    }
    m_prompt->setText(tr("Type “%1” to pass the point of no return").arg(wanted));
    m_typed->setAccessibleName(m_prompt->text());
    m_continue->setText(tr("Continue"));
    m_continue->setEnabled(m_typed->text() == wanted);
}

} // namespace gordian::ui
