// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/secretpanel.h"

#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include "session/investigation.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

namespace gordian::ui {

SecretPanel::SecretPanel(Investigation &investigation, QWidget *parent)
    : QFrame(parent),
      m_investigation(investigation),
      m_title(new TextLabel(FontRole::Title, this)),
      m_words(makeMutedLabel(FontRole::Body, this)),
      m_refused(new TextLabel(FontRole::Body, this)),
      m_form(new QFormLayout),
      m_remember(new QCheckBox(this)),
      m_submit(new QPushButton(this)),
      m_decline(new QPushButton(this)),
      m_reusePassword(new QPushButton(this))
{
    setObjectName(QStringLiteral("secret"));
    buildUi();
    connect(&m_investigation.questions().secrets, &SecretQueue::frontChanged, this, &SecretPanel::refresh);
    connect(&m_investigation, &Investigation::caseReplaced, this, &SecretPanel::refresh);
    connect(m_submit, &QPushButton::clicked, this, &SecretPanel::answer);
    connect(m_reusePassword, &QPushButton::clicked, &m_investigation.questions().secrets,
            &SecretQueue::answerAsBefore);
    connect(m_decline, &QPushButton::clicked, this, &SecretPanel::decline);
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
    refresh();
}

void SecretPanel::buildUi()
{
    makeCard(this);
    m_refused->setObjectName(QStringLiteral("secretRefused"));
    m_refused->setHealthTone(Health::Failed);
    m_submit->setObjectName(QStringLiteral("answerSecret"));
    m_decline->setObjectName(QStringLiteral("declineSecret"));
    m_remember->setObjectName(QStringLiteral("rememberSecret"));
    m_reusePassword->setObjectName(QStringLiteral("sameSecret"));
    makeFlush(m_reusePassword);
    makePrimary(m_submit);
    m_form->setSpacing(kSpaceSm);
    m_form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    auto *buttons = rowLayout(kSpaceSm);
    buttons->addWidget(m_submit);
    buttons->addWidget(m_decline);
    buttons->addStretch();
    auto *column = columnLayout(this, kSpaceSm, {kSpaceLg, kSpaceLg, kSpaceLg, kSpaceLg});
    column->addWidget(m_title);
    column->addWidget(m_words);
    column->addWidget(m_refused);
    column->addLayout(m_form);
    column->addWidget(m_remember);
    column->addLayout(buttons);
    column->addWidget(m_reusePassword, 0, Qt::AlignLeft);
}

QString SecretPanel::heading(const SecretRequest &request) const
{
    const QString identity = safeText(request.identity);
    switch (request.kind) {
    case SecretKind::KeyPassphrase:
        return tr("Passphrase for key %1").arg(identity);
    case SecretKind::SudoPassword:
        return tr("sudo password for %1").arg(identity);
    case SecretKind::KeyboardInteractive:
        return tr("Prompt from %1").arg(safeText(request.hop.display()));
    case SecretKind::Password:
        break;
    }
    return tr("Password for %1").arg(identity);
}

QString SecretPanel::promptLabel(const SecretRequest &request, int prompt) const
{
    QString theirs = safeText(request.prompts.at(prompt).text.trimmed());
    if (request.kind == SecretKind::KeyboardInteractive && !theirs.isEmpty()) {
        return theirs;
    }
    return request.kind == SecretKind::KeyPassphrase ? tr("Passphrase") : tr("Password");
}

void SecretPanel::refresh()
{
    const SecretRequest *request = m_investigation.questions().secrets.front();
    setVisible(request != nullptr);
    if (!request) {
        clearFields();
        m_shown = 0;
        return;
    }
    if (request->number != m_shown) {
        showPrompt(*request);
    }
}

void SecretPanel::showPrompt(const SecretRequest &request)
{
    clearFields();
    m_shown = request.number;
    m_title->setText(heading(request));
    m_words->setText(safeText(request.title));
    m_words->setVisible(!request.title.isEmpty());
    m_refused->setVisible(request.attempt > 1);
    for (int prompt = 0; prompt < request.prompts.size(); ++prompt) {
        auto *field = new QLineEdit(this);
        field->setEchoMode(request.prompts.at(prompt).echo ? QLineEdit::Normal : QLineEdit::Password);
        field->setInputMethodHints(Qt::ImhSensitiveData | Qt::ImhNoPredictiveText | Qt::ImhNoAutoUppercase);
        auto *label = new TextLabel(FontRole::Body, this);
        label->setBuddy(field);
        connect(field, &QLineEdit::returnPressed, this, &SecretPanel::answer);
        m_form->addRow(label, field);
        field->show(); // at once: a page change in the same event moves the focus off a hidden field
        m_fields.append(field);
    }
    // A one-time code is worthless in a keyring.
    m_remember->setVisible(request.kind != SecretKind::KeyboardInteractive);
    m_remember->setChecked(false);
    retranslate();
    if (!m_fields.isEmpty()) {
        m_fields.first()->setFocus();
    }
}

void SecretPanel::clearFields()
{
    for (QLineEdit *field : std::as_const(m_fields)) {
        field->clear();
    }
    while (m_form->rowCount() > 0) {
        const QFormLayout::TakeRowResult row = m_form->takeRow(0);
        for (QLayoutItem *item : {row.labelItem, row.fieldItem}) {
            item->widget()->hide();
            item->widget()->deleteLater(); // the widget may still be inside its own key press handler
            delete item;
        }
    }
    m_fields.clear();
}

void SecretPanel::answer()
{
    QVector<Secret> answers;
    for (QLineEdit *field : std::as_const(m_fields)) {
        answers.append(Secret(field->text().toUtf8()));
        field->clear();
    }
    const bool keep = m_remember->isVisibleTo(this) && m_remember->isChecked();
    m_investigation.questions().secrets.answer(
        answers, keep ? SecretQueue::Keep::InKeyring : SecretQueue::Keep::InMemory);
}

void SecretPanel::decline()
{
    m_investigation.questions().secrets.decline();
}

void SecretPanel::retranslate()
{
    m_refused->setText(tr("Authentication failed. Try again."));
    m_remember->setText(tr("Save in s&ystem keyring"));
    m_remember->setAccessibleName(tr("Save in system keyring"));
    m_remember->setToolTip(tr("If not saved in the keyring, the password is kept only until Gordian exits. "
                              "It is never written to a file."));
    m_submit->setText(tr("&Log in"));
    m_submit->setAccessibleName(tr("Log in with these credentials"));
    m_decline->setText(tr("S&kip"));
    m_decline->setAccessibleName(tr("Skip: try without these credentials"));
    const QString before = safeText(m_investigation.questions().secrets.answeredBefore());
    // Omits the route; the tooltip has it.
    m_reusePassword->setText(
        tr("Sa&me as for %1").arg(before.section(u' ', 0, 0).replace(u'&', QLatin1String("&&"))));
    m_reusePassword->setAccessibleName(tr("Send the password for %1 to this node").arg(before));
    m_reusePassword->setToolTip(safeToolTip(m_reusePassword->accessibleName()));
    m_reusePassword->setVisible(!before.isEmpty());
    if (const SecretRequest *request = m_investigation.questions().secrets.front();
        request && request->number == m_shown) {
        m_title->setText(heading(*request));
        for (int prompt = 0; prompt < m_fields.size(); ++prompt) {
            const QString text = promptLabel(*request, prompt);
            static_cast<QLabel *>(m_form->labelForField(m_fields.at(prompt)))->setText(text);
            m_fields.at(prompt)->setAccessibleName(m_title->text() + QStringLiteral(": ") + text);
        }
    }
}

} // namespace gordian::ui
