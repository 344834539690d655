// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/commandbox.h"

#include "shared/commandtext.h"
#include "shared/labels.h"
#include "shared/style/metrics.h"

#include <QHBoxLayout>
#include <QPushButton>

namespace gordian::ui {

CommandBox::CommandBox(QWidget *parent)
    : QFrame(parent),
      m_text(new CommandText(this)),
      m_copy(new QPushButton(this))
{
    setProperty("command", true);
    makeFlat(m_copy);
    m_copy->setObjectName(QStringLiteral("copyCommand"));
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(kSpaceSm, kSpaceXs, kSpaceXs, kSpaceXs);
    row->addWidget(m_text, 1, Qt::AlignVCenter);
    row->addWidget(m_copy, 0, Qt::AlignTop);
    connect(m_copy, &QPushButton::clicked, this, &CommandBox::copy);
    setCommand({});
}

void CommandBox::setCommand(const QString &command)
{
    m_text->setCommand(command);
    m_text->setAccessibleName(tr("Command: %1").arg(m_text->text()));
    m_copy->setText(tr("Copy"));
    m_copy->setAccessibleName(tr("Copy command %1").arg(m_text->text()));
}

void CommandBox::copy()
{
    m_text->copyAll();
    m_copy->setText(tr("Copied"));
}

} // namespace gordian::ui
