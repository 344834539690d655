// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/optionfields.h"

#include "core/fixing/recovery.h"
#include "fix/answers.h"
#include "shared/filedialogs.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>

namespace gordian::ui {

OptionFields::OptionFields(QString language, QWidget *parent)
    : QWidget(parent),
      m_language(std::move(language)),
      m_rows(columnLayout(this, kSpaceSm))
{
}

void OptionFields::setOptions(const QVector<FixOption> &options)
{
    discardWidgets(*m_rows);
    m_options = options;
    m_answers = withKnownValues(options, {});
    for (const FixOption &option : options) {
        auto *label = new TextLabel(FontRole::Medium, this);
        label->setText(safeText(option.title.in(m_language)));
        m_rows->addWidget(label);
        m_rows->addWidget(makeField(option));
    }
    emit changed();
}

QWidget *OptionFields::makeField(const FixOption &option)
{
    auto *field = new QWidget(this);
    auto *column = columnLayout(field, kSpaceXs);
    auto *text = new QLineEdit(option.value, field);
    text->setObjectName(QStringLiteral("answer"));
    text->setAccessibleName(safeText(option.title.in(m_language)));
    text->setPlaceholderText(option.isRequired ? QString() : tr("Optional"));
    text->setEchoMode(option.isSecret ? QLineEdit::Password : QLineEdit::Normal);
    connect(text, &QLineEdit::textChanged, this, [this, option](const QString &typed) {
        setAnswer(option.id, option.isSecret ? typed : typed.trimmed());
    });
    for (const QString &candidate : option.candidates) {
        const QString title =
            safeText(QStringLiteral("%1  %2").arg(candidate, option.notes.value(candidate)).trimmed());
        auto *choice = new QRadioButton(QString(title).replace(u'&', QStringLiteral("&&")), field);
        connect(choice, &QRadioButton::clicked, text, [text, candidate] { text->setText(candidate); });
        column->addWidget(choice);
    }
    column->addWidget(text);
    text->setVisible(option.candidates.isEmpty() || !option.pattern.isEmpty());
    if (const bool isSource = option.isFile || option.id == kUploadOption;
        isSource || option.id == kDownloadOption) {
        auto *browse = new QPushButton(tr("&Browse…"), field);
        connect(browse, &QPushButton::clicked, text, [text, isSource] {
            const auto use = [text](const QString &path) { text->setText(path); };
            isSource ? chooseFile(text, text->accessibleName(), {}, use)
                     : chooseTarget(text, text->accessibleName(), QStringLiteral("etcd.db"), {}, use);
        });
        column->addWidget(browse, 0, Qt::AlignLeft);
    }
    return field;
}

void OptionFields::setAnswer(const QString &id, const QString &text)
{
    m_answers.insert(id, text);
    emit changed();
}

bool OptionFields::isComplete() const
{
    return std::ranges::all_of(m_options, [this](const FixOption &option) {
        const QString answer = m_answers.value(option.id);
        return option.isFile ? valueOfAnswer(option, answer).has_value() : option.accepts(answer);
    });
}

} // namespace gordian::ui
