// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "overview/tablepanel.h"

#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

namespace gordian::ui {

TablePanel::TablePanel(const QString &name, int visibleRows, QWidget *parent)
    : Panel(parent),
      m_table(new OverviewTable(visibleRows, this)),
      m_placeholder(makeMutedLabel(FontRole::Body, this))
{
    setObjectName(name + QStringLiteral("Panel"));
    m_table->setObjectName(name);
    m_placeholder->setObjectName(name + QStringLiteral("Placeholder"));
    m_placeholder->setAlignment(Qt::AlignCenter);
    m_placeholder->setMargin(kSpaceXl);
    body()->setContentsMargins(0, 0, 0, kSpaceSm); // rows would cover the rounded corners
    body()->addWidget(m_table, 1);
    body()->addWidget(m_placeholder, 1);
}

void TablePanel::setContent(const TableContent &content)
{
    setTitle(content.title, content.detail);
    m_table->setContent(content);
    m_table->setVisible(!content.rows.isEmpty());
    m_placeholder->setText(content.placeholder);
    m_placeholder->setVisible(content.rows.isEmpty());
}

QWidget *TablePanel::addFooter(QLayout *content)
{
    auto *footer = new QWidget(this);
    auto *column = columnLayout(footer, kSpaceSm);
    column->addWidget(makeSeparator(footer));
    column->addLayout(content);
    body()->addWidget(footer);
    return footer;
}

} // namespace gordian::ui
