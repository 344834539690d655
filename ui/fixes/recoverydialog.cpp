// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/recoverydialog.h"

#include "core/lists.h"

#include <QComboBox>

namespace gordian::ui {

RecoveryDialog::RecoveryDialog(QVector<RecoveryRule> rules, const QString &language, QWidget *parent)
    : QuestionDialog(tr("Back up or recover"), language, parent),
      m_rules(std::move(rules)),
      m_language(language),
      m_choice(new QComboBox(this))
{
    m_choice->setAccessibleName(windowTitle());
    for (const RecoveryRule &each : std::as_const(m_rules)) {
        m_choice->addItem(each.title.in(m_language), each.id);
    }
    addAtTop(m_choice);
    connect(m_choice, &QComboBox::currentIndexChanged, this, &RecoveryDialog::showOptions);
    showOptions();
}

const RecoveryRule &RecoveryDialog::rule() const
{
    return m_rules.at(m_choice->currentIndex());
}

void RecoveryDialog::select(const QString &id, const QVector<FixOption> &known)
{
    const int index = std::max(0, m_choice->findData(id));
    for (FixOption &option : m_rules[index].options) {
        if (const FixOption *found = findBy(known, option.id, &FixOption::id)) {
            const LocalizedText title = found->title.isEmpty() ? option.title : found->title;
            option = *found;
            option.title = title;
        }
    }
    m_choice->setCurrentIndex(index);
    showOptions();
}

void RecoveryDialog::showOptions()
{
    setQuestions(rule().effect.in(m_language), rule().options);
}

} // namespace gordian::ui
