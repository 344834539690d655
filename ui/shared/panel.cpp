// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "shared/panel.h"

#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

namespace gordian::ui {

Panel::Panel(QWidget *parent)
    : QFrame(parent),
      m_header(new QWidget(this)),
      m_separator(makeSeparator(this)),
      m_title(new TextLabel(FontRole::Title, m_header)),
      m_detail(new ElidedLabel(m_header)),
      m_body(new QVBoxLayout)
{
    setProperty("panel", true);
    m_title->setWordWrap(false);
    m_detail->setForegroundRole(QPalette::PlaceholderText);
    useFont(m_detail, FontRole::Small);
    auto *header = rowLayout(m_header, kSpaceSm, {kSpaceLg, kSpaceXs, kSpaceLg, kSpaceXs});
    header->addStrut(36);
    header->addWidget(m_title);
    header->addWidget(m_detail, 1);
    m_header->hide();
    m_separator->hide();
    auto *column = columnLayout(this, 0);
    column->addWidget(m_header);
    column->addWidget(m_separator);
    column->addLayout(m_body, 1);
}

void Panel::setTitle(const QString &title, const QString &detail)
{
    m_title->setText(safeText(title));
    m_detail->setText(detail);
    setAccessibleName(title);
    m_header->show();
    m_separator->show();
}

void Panel::addTool(QWidget *tool)
{
    m_header->layout()->addWidget(tool);
}

} // namespace gordian::ui
