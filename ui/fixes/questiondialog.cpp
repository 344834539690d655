// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/questiondialog.h"

#include "fixes/optionfields.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QDialogButtonBox>
#include <QPushButton>

namespace gordian::ui {

QuestionDialog::QuestionDialog(const QString &title, const QString &language, QWidget *parent)
    : QDialog(parent),
      m_column(columnLayout(this, kSpaceSm, {kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg})),
      m_effect(new TextLabel(FontRole::Body, this)),
      m_fields(new OptionFields(language, this))
{
    constexpr QSize kSize(560, 420);
    setWindowTitle(title);
    auto *buttons = new QDialogButtonBox(this);
    buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    auto *preview = new QPushButton(tr("Preview"), this);
    preview->setObjectName(QStringLiteral("previewAnswers"));
    makePrimary(preview);
    buttons->addButton(preview, QDialogButtonBox::AcceptRole);
    m_column->addWidget(m_effect);
    m_column->addWidget(m_fields);
    m_column->addStretch();
    m_column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_fields, &OptionFields::changed, preview,
            [this, preview] { preview->setEnabled(m_fields->isComplete()); });
    resize(kSize);
}

void QuestionDialog::setQuestions(const QString &effect, const QVector<FixOption> &options)
{
    m_effect->setText(effect);
    m_fields->setOptions(options);
    orderTabsByLayout(*this);
}

const Labels &QuestionDialog::answers() const
{
    return m_fields->answers();
}

void QuestionDialog::addAtTop(QWidget *widget)
{
    m_column->insertWidget(0, widget);
}

} // namespace gordian::ui
