// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/opiniondialog.h"

#include "report/visibletext.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/onworker.h"
#include "shared/style/metrics.h"

#include <QCheckBox>
#include <QIntValidator>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

namespace gordian::ui {

using namespace Qt::StringLiterals;

OpinionDialog::OpinionDialog(Investigation &investigation, ToolAccess access, SecretStore &keyring,
                             const Language &language, QWidget *parent)
    : QDialog(parent),
      m_investigation(investigation),
      m_access(std::move(access)),
      m_keyring(keyring),
      m_language(language),
      m_form(new QWidget(this)),
      m_endpoint(new QLineEdit(this)),
      m_model(new QLineEdit(this)),
      m_key(new QLineEdit(this)),
      m_question(new QLineEdit(this)),
      m_calls(new QLineEdit(this)),
      m_timeout(new QLineEdit(this)),
      m_anonymize(new QCheckBox(tr("Anonymize names and addresses"), this)),
      m_applications(new QCheckBox(tr("Share application logs and ConfigMaps"), this)),
      m_sent(new QPlainTextEdit(this)),
      m_answer(new QPlainTextEdit(this)),
      m_status(new TextLabel(FontRole::Body, this)),
      m_send(new QPushButton(tr("Send"), this)),
      m_stop(new QPushButton(tr("Stop"), this))
{
    constexpr QSize kSize(940, 600);
    setWindowTitle(tr("Second opinion"));
    buildForm();
    buildLayout();
    orderTabsByLayout(*this);
    resize(kSize);
    connect(m_anonymize, &QCheckBox::toggled, this, &OpinionDialog::prepare);
    connect(m_applications, &QCheckBox::toggled, this, &OpinionDialog::prepare);
    connect(m_send, &QPushButton::clicked, this, &OpinionDialog::send);
    connect(m_stop, &QPushButton::clicked, this, &OpinionDialog::stop);
    connect(this, &QDialog::finished, this, &OpinionDialog::stop);
    connect(&investigation, &Investigation::caseReplaced, this, &QDialog::reject);
    if (const auto earlier = latestModelAnswer(investigation.currentCase())) {
        showAnswer(*earlier);
    }
    prepare();
}

void OpinionDialog::buildForm()
{
    constexpr int kWidth = 290;
    auto *column = columnLayout(m_form, kSpaceXs);
    const auto addField = [&](QLineEdit *field, const QString &title, const QString &value,
                              const QString &hint = {}) {
        auto *label = new TextLabel(FontRole::Medium, m_form);
        label->setText(title);
        field->setAccessibleName(title);
        field->setText(value);
        field->setPlaceholderText(hint);
        column->addWidget(label);
        column->addWidget(field);
        column->addSpacing(kSpaceSm);
        connect(field, &QLineEdit::textChanged, this, &OpinionDialog::preview);
    };
    const ModelSettings saved = ModelSettings::load();
    addField(m_endpoint, tr("Endpoint (OpenAI-compatible)"), saved.endpoint, u"http://localhost:11434/v1"_s);
    addField(m_model, tr("Model"), saved.model);
    addField(m_key, tr("API key (saved in the keyring)"), {}, tr("Empty: the saved key, if any"));
    addField(m_question, tr("What you observe (optional)"), {});
    addField(m_calls, tr("Maximum tool calls"), QString::number(saved.maxToolCalls));
    addField(m_timeout, tr("Timeout in seconds"), QString::number(saved.timeoutSeconds));
    m_calls->setValidator(new QIntValidator(0, ModelSettings::kHighestLimit, this));
    m_timeout->setValidator(new QIntValidator(1, ModelSettings::kHighestLimit, this));
    // A key belongs to one endpoint.
    connect(m_endpoint, &QLineEdit::textChanged, m_key, &QLineEdit::clear);
    m_key->setEchoMode(QLineEdit::Password);
    m_anonymize->setChecked(true);
    column->addWidget(m_anonymize);
    column->addWidget(m_applications);
    column->addStretch();
    m_form->setFixedWidth(kWidth);
}

void OpinionDialog::buildLayout()
{
    auto *title = new TextLabel(FontRole::Medium, this);
    title->setText(tr("Data sent to the model"));
    m_sent->setAccessibleName(title->text());
    m_answer->setAccessibleName(tr("Answer of the model"));
    m_answer->hide();
    useFont(m_sent, FontRole::Mono);
    m_sent->setReadOnly(true);
    m_answer->setReadOnly(true);
    auto *texts = columnLayout(kSpaceXs);
    texts->addWidget(m_answer, 2);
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
    for (QPushButton *button : {close, m_stop, m_send}) {
        button->setAutoDefault(false); // Enter in a field must not send anything
        footer->addWidget(button);
    }
    auto *column = columnLayout(this, kSpaceSm, {kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg});
    column->addLayout(body, 1);
    column->addLayout(footer);
}

ModelSettings OpinionDialog::settings() const
{
    return {m_endpoint->text().trimmed(), m_model->text().trimmed(), m_calls->text().toInt(),
            m_timeout->text().toInt()};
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
                 preview();
             });
}

void OpinionDialog::preview()
{
    if (!m_brief) {
        return;
    }
    m_opinion =
        std::make_unique<SecondOpinion>(m_investigation, m_access, settings(), *m_brief, m_question->text());
    m_sent->setPlainText(visibleText(m_opinion->transcript()));
    setStatus(false,
              settings().isValid()
                  ? tr("This text and the results of the read-only tool calls will be sent to %1.")
                        .arg(settings().url().host())
                  : modelFailureText({ModelFailure::Reason::InvalidEndpoint}, m_language.phrases()));
}

void OpinionDialog::send()
{
    constexpr qsizetype kMaxCallLength = 120;
    preview();
    settings().save();
    m_answer->hide();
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
    connect(opinion, &SecondOpinion::answered, this, &OpinionDialog::showAnswer);
    connect(opinion, &SecondOpinion::answered, this, &OpinionDialog::answered);
    if (const Secret key(m_key->text().trimmed().toUtf8()); !key.isEmpty()) {
        m_keyring.write(settings().keyName(), key);
        opinion->start(key);
    } else {
        m_keyring.read(settings().keyName(), opinion, [opinion](const std::optional<Secret> &saved) {
            opinion->start(saved.value_or(Secret()));
        });
    }
}

void OpinionDialog::stop()
{
    // Deleting it also drops a pending answer of the keyring.
    if (const auto opinion = std::exchange(m_opinion, {})) {
        opinion->stop();
    }
    setStatus(false, modelFailureText({ModelFailure::Reason::Stopped}, m_language.phrases()));
}

void OpinionDialog::showAnswer(const ModelAnswer &answer)
{
    m_answer->setPlainText(modelAnswerText(answer, m_language.phrases()));
    m_answer->show();
    setStatus(false, tr("The report now includes this suggestion."));
}

void OpinionDialog::setStatus(bool isRunning, const QString &text)
{
    m_status->setText(text);
    m_form->setEnabled(!isRunning);
    m_stop->setVisible(isRunning);
    m_send->setEnabled(!isRunning && m_brief && settings().isValid() && m_timeout->hasAcceptableInput());
}

} // namespace gordian::ui
