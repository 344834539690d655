// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/recoverydialog.h"

#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QLineEdit>
#include <QPushButton>

namespace gordian::ui {

RecoveryDialog::RecoveryDialog(QVector<RecoveryRule> rules, QString language, QWidget *parent)
    : QDialog(parent),
      m_rules(std::move(rules)),
      m_language(std::move(language)),
      m_choice(new QComboBox(this)),
      m_fields(new QVBoxLayout)
{
    constexpr QSize kSize(560, 420);
    setWindowTitle(tr("Back up or recover"));
    m_choice->setAccessibleName(windowTitle());
    for (const RecoveryRule &each : std::as_const(m_rules)) {
        m_choice->addItem(each.title.in(m_language), each.id);
    }
    auto *buttons = new QDialogButtonBox(this);
    buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    m_preview = new QPushButton(tr("Preview"), this);
    m_preview->setObjectName(QStringLiteral("previewRecovery"));
    makePrimary(m_preview);
    buttons->addButton(m_preview, QDialogButtonBox::AcceptRole);
    auto *column = columnLayout(this, kSpaceSm, {kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg});
    column->addWidget(m_choice);
    column->addLayout(m_fields);
    column->addStretch();
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_choice, &QComboBox::currentIndexChanged, this, &RecoveryDialog::showOptions);
    showOptions();
    resize(kSize);
}

const RecoveryRule &RecoveryDialog::rule() const
{
    return m_rules.at(m_choice->currentIndex());
}

void RecoveryDialog::select(const QString &id)
{
    m_choice->setCurrentIndex(std::max(0, m_choice->findData(id)));
}

void RecoveryDialog::showOptions()
{
    discardWidgets(*m_fields);
    m_options.clear();
    const auto addLabel = [this](FontRole role, const LocalizedText &text) {
        auto *label = new TextLabel(role, this);
        label->setText(text.in(m_language));
        m_fields->addWidget(label);
    };
    addLabel(FontRole::Body, rule().effect);
    for (const RecoveryOption &option : rule().options) {
        addLabel(FontRole::Medium, option.title);
        auto *field = new QLineEdit(this);
        field->setAccessibleName(option.title.in(m_language));
        field->setPlaceholderText(option.isRequired ? option.id : tr("%1 (optional)").arg(option.id));
        m_fields->addWidget(field);
        connect(field, &QLineEdit::textChanged, this, [this, id = option.id](const QString &text) {
            m_options.insert(id, text.trimmed());
            validate();
        });
    }
    orderTabsByLayout(*this);
    validate();
}

void RecoveryDialog::validate()
{
    m_preview->setEnabled(std::ranges::none_of(rule().options, [this](const RecoveryOption &option) {
        return option.isRequired && m_options.value(option.id).isEmpty();
    }));
}

} // namespace gordian::ui
