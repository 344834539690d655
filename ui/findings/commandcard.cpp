// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/commandcard.h"

#include "findings/paintedbutton.h"
#include "shared/commandtext.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QPushButton>
#include <QStyle>

namespace gordian::ui {

CommandCard::CommandCard(Emphasis emphasis, QWidget *parent)
    : QFrame(parent),
      m_emphasis(emphasis),
      m_text(new CommandText(this)),
      m_copy(namedButton(QStringLiteral("copyCommand"), this)),
      m_run(namedButton(QStringLiteral("runCommand"), this)),
      m_separator(makeSeparator(this)),
      m_meaning(new TextLabel(FontRole::Small, this))
{
    makeSunken(this);
    m_run->setProperty("primary", emphasis == Emphasis::Primary);
    useIcon(m_run, QStringLiteral("terminal"));
    m_meaning->setContentsMargins(kSpaceMd, kSpaceSm, kSpaceMd, kSpaceSm);
    auto *column = columnLayout(this, 0);
    auto *row = new QHBoxLayout;
    column->addLayout(row);
    row->setContentsMargins(kSpaceMd, kSpaceSm, kSpaceSm, kSpaceSm);
    row->setSpacing(kSpaceSm);
    row->addWidget(m_text, 1, Qt::AlignVCenter);
    row->addWidget(m_copy, 0, Qt::AlignTop);
    row->addWidget(m_run, 0, Qt::AlignTop);
    column->addWidget(m_separator);
    column->addWidget(m_meaning);
    connect(m_run, &QPushButton::clicked, this, [this] { emit activated(m_command.run); });
    connect(m_copy, &QPushButton::clicked, this, [this] {
        m_text->copyAll();
        m_copy->setText(tr("Copied"));
    });
    setCommand({});
}

void CommandCard::setCommand(const SuggestedCommand &command)
{
    m_command = command;
    m_text->setCommand(command.text);
    m_meaning->setText(safeText(command.meaning));
    m_meaning->setVisible(!command.meaning.isEmpty());
    m_separator->setVisible(!command.meaning.isEmpty());
    m_copy->setProperty("primary", m_emphasis == Emphasis::Primary && command.run.isNull());
    m_copy->style()->polish(m_copy);
    useIcon(m_copy, QStringLiteral("copy"));
    m_copy->setText(tr("Copy"));
    m_copy->setAccessibleName(tr("Copy command %1").arg(m_text->text()));
    showButton(m_run, command.run.isNull() ? QString() : tr("Run"));
    m_run->setToolTip(
        tr("Run the equivalent read-only probe and show its full output, with secrets redacted"));
    setVisible(!command.text.isEmpty());
}

} // namespace gordian::ui
