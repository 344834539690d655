// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/opiniondialog.h"

#include "assistant/modelform.h"
#include "report/visibletext.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/onworker.h"
#include "shared/style/metrics.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

namespace gordian::ui {

OpinionDialog::OpinionDialog(Investigation &investigation, ToolAccess access, const QString &followUp,
                             SecretStore &keyring, const Language &language, QWidget *parent)
    : QDialog(parent),
      m_investigation(investigation),
      m_access(std::move(access)),
      m_language(language),
      m_earlier(followUp.isEmpty() ? QVector<ModelAnswer>() : modelConversation(investigation.currentCase())),
      m_form(new ModelForm(keyring, language, this)),
      m_request(new QWidget(this)),
      m_question(new QLineEdit(followUp, this)),
      m_anonymize(new QCheckBox(tr("Anonymize names and addresses"), this)),
      m_applications(new QCheckBox(tr("Share application logs and ConfigMaps"), this)),
      m_sent(new QPlainTextEdit(this)),
      m_status(new TextLabel(FontRole::Body, this)),
      m_settings(new QPushButton(tr("Settings"), this)),
      m_send(new QPushButton(tr("Send"), this)),
      m_stop(new QPushButton(tr("Stop"), this))
{
    constexpr QSize kSize(940, 600);
    setWindowTitle(tr("Second opinion"));
    buildRequest();
    buildLayout();
    orderTabsByLayout(*this);
    resize(kSize);
    m_form->setVisible(!m_form->isComplete());
    m_settings->setVisible(m_form->isComplete());
    connect(m_settings, &QPushButton::clicked, this, [this] {
        m_form->show();
        m_settings->hide();
    });
    connect(m_form, &ModelForm::changed, this, &OpinionDialog::preview);
    connect(m_question, &QLineEdit::textChanged, this, &OpinionDialog::preview);
    connect(m_anonymize, &QCheckBox::toggled, this, &OpinionDialog::prepare);
    connect(m_applications, &QCheckBox::toggled, this, &OpinionDialog::prepare);
    connect(m_send, &QPushButton::clicked, this, &OpinionDialog::send);
    connect(m_stop, &QPushButton::clicked, this, &OpinionDialog::stop);
    connect(this, &QDialog::rejected, this, &OpinionDialog::stop);
    connect(&investigation, &Investigation::caseReplaced, this, &QDialog::reject);
    prepare();
}

void OpinionDialog::buildRequest()
{
    auto *title = new TextLabel(FontRole::Medium, m_request);
    title->setText(m_earlier.isEmpty() ? tr("What you observe (optional)") : tr("Follow-up question"));
    m_question->setAccessibleName(title->text());
    m_anonymize->setChecked(true);
    auto *column = columnLayout(m_request, kSpaceXs);
    column->addWidget(title);
    column->addWidget(m_question);
    column->addWidget(m_anonymize, 0, Qt::AlignLeft);
    column->addWidget(m_applications, 0, Qt::AlignLeft);
}

void OpinionDialog::buildLayout()
{
    auto *title = new TextLabel(FontRole::Medium, this);
    title->setText(tr("Data sent to the model"));
    m_sent->setAccessibleName(title->text());
    useFont(m_sent, FontRole::Mono);
    m_sent->setReadOnly(true);
    auto *texts = columnLayout(kSpaceXs);
    texts->addWidget(m_request);
    texts->addSpacing(kSpaceSm);
    texts->addWidget(title);
    texts->addWidget(m_sent, 1);
    auto *body = rowLayout(kSpaceLg);
    body->addWidget(m_form);
    body->addLayout(texts, 1);
    auto *close = new QPushButton(tr("Close"), this);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    makePrimary(m_send);
    auto *footer = new QHBoxLayout;
    m_status->setMinimumWidth(1);
    footer->addWidget(m_status, 1);
    for (QPushButton *button : {m_settings, close, m_stop, m_send}) {
        button->setAutoDefault(false); // Enter in a field must not send anything
        footer->addWidget(button);
    }
    auto *column = columnLayout(this, kSpaceSm, {kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg});
    column->addLayout(body, 1);
    column->addLayout(footer);
}

void OpinionDialog::prepare()
{
    m_brief.reset();
    m_sent->clear();
    m_anonymize->setEnabled(false);
    m_applications->setEnabled(false);
    setStatus(false, tr("Preparing…"));
    const auto applications =
        m_applications->isChecked() ? ApplicationData::Shared : ApplicationData::Withheld;
    onWorker(this, briefJob(m_investigation, m_language.code(), m_anonymize->isChecked(), applications),
             [this](const Result<AssistantBrief> &brief) {
                 m_anonymize->setEnabled(true);
                 m_applications->setEnabled(true);
                 if (!brief) {
                     setStatus(false, m_language.phrases().error(brief.error()));
                     return;
                 }
                 m_brief = *brief;
                 m_brief->earlier = m_earlier;
                 preview();
             });
}

void OpinionDialog::preview()
{
    if (!m_brief) {
        return;
    }
    const ModelSettings settings = m_form->settings();
    m_opinion =
        std::make_unique<SecondOpinion>(m_investigation, m_access, settings, *m_brief, m_question->text());
    m_sent->setPlainText(visibleText(m_opinion->transcript()));
    setStatus(false,
              settings.isValid()
                  ? tr("This text and the results of the tool calls will be sent to %1 at %2.")
                        .arg(settings.model, settings.url().host())
                  : modelFailureText({ModelFailure::Reason::InvalidEndpoint}, m_language.phrases()));
}

void OpinionDialog::send()
{
    constexpr qsizetype kMaxCallLength = 120;
    preview();
    m_form->settings().save();
    setStatus(true, tr("Waiting for the model…"));
    SecondOpinion *opinion = m_opinion.get();
    connect(opinion, &SecondOpinion::transcriptChanged, this, [this] {
        m_sent->setPlainText(visibleText(m_opinion->transcript()));
        m_sent->moveCursor(QTextCursor::End);
    });
    connect(opinion, &SecondOpinion::toolCalled, this, [this](const QString &call) {
        setStatus(true, tr("The model calls %1").arg(visibleLine(call, kMaxCallLength)));
    });
    connect(opinion, &SecondOpinion::failed, this, [this](const ModelFailure &why) {
        setStatus(false, modelFailureText(why, m_language.phrases()));
    });
    connect(opinion, &SecondOpinion::answered, m_form, &ModelForm::saveKey);
    connect(opinion, &SecondOpinion::answered, this, &QDialog::accept);
    m_form->withKey(opinion, [opinion](const Secret &key) { opinion->start(key); });
}

void OpinionDialog::stop()
{
    // Deleting it also drops a pending answer of the keyring.
    if (const auto opinion = std::exchange(m_opinion, {})) {
        opinion->stop();
    }
    setStatus(false, modelFailureText({ModelFailure::Reason::Stopped}, m_language.phrases()));
}

void OpinionDialog::setStatus(bool isRunning, const QString &text)
{
    m_status->setText(text);
    m_form->setEnabled(!isRunning);
    m_request->setEnabled(!isRunning);
    m_stop->setVisible(isRunning);
    const bool hasQuestion = m_earlier.isEmpty() || !m_question->text().trimmed().isEmpty();
    m_send->setEnabled(!isRunning && m_brief && m_form->isComplete() && hasQuestion);
}

} // namespace gordian::ui
