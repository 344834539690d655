// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/pastepanel.h"

#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"
#include "shared/textbox.h"

#include <QPlainTextEdit>
#include <QPushButton>

namespace gordian::ui {

PastePanel::PastePanel(QWidget *parent)
    : QFrame(parent),
      m_title(new TextLabel(FontRole::Title, this)),
      m_hint(makeMutedLabel(FontRole::Body, this)),
      m_text(new TextBox(this)),
      m_read(new QPushButton(this)),
      m_cancel(new QPushButton(this))
{
    makeCard(this);
    makePrimary(m_read);
    m_text->setObjectName(QStringLiteral("pastedText"));
    m_read->setObjectName(QStringLiteral("readPasted"));
    m_text->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_text->setTabChangesFocus(true);
    useFont(m_text, FontRole::Mono);
    auto *buttons = rowLayout(kSpaceSm);
    buttons->addWidget(m_read);
    buttons->addWidget(m_cancel);
    buttons->addStretch();
    auto *column = columnLayout(this, kSpaceSm, {kSpaceLg, kSpaceLg, kSpaceLg, kSpaceLg});
    column->addWidget(m_title);
    column->addWidget(m_hint);
    column->addWidget(m_text, 1);
    column->addLayout(buttons);
    connect(m_text, &QPlainTextEdit::textChanged, this,
            [this] { m_read->setEnabled(!m_text->document()->isEmpty()); });
    connect(m_read, &QPushButton::clicked, this, [this] { emit pasted(m_text->toPlainText()); });
    connect(m_cancel, &QPushButton::clicked, this, &PastePanel::cancelled);
    m_read->setEnabled(false);
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void PastePanel::focusText()
{
    m_text->setFocus();
}

void PastePanel::setText(const QString &text)
{
    m_text->setPlainText(text);
}

void PastePanel::retranslate()
{
    m_title->setText(tr("Paste output or logs"));
    m_hint->setText(tr("Any mix of crictl, journalctl or kubectl output, logs and YAML, or an entire forum "
                       "post. Formats are detected automatically."));
    m_text->setAccessibleName(tr("Text to analyze"));
    m_read->setText(tr("Analy&ze"));
    m_read->setAccessibleName(tr("Analyze the pasted text"));
    m_cancel->setText(tr("Back"));
    m_cancel->setAccessibleName(tr("Back without analyzing"));
}

} // namespace gordian::ui
