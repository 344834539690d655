// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/modelform.h"

#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QComboBox>
#include <QIntValidator>
#include <QLineEdit>
#include <QPushButton>

namespace gordian::ui {

ModelForm::ModelForm(SecretStore &keyring, const Language &language, QWidget *parent)
    : QWidget(parent),
      m_keyring(keyring),
      m_language(language),
      m_provider(new QComboBox(this)),
      m_endpoint(new QLineEdit(this)),
      m_key(new QLineEdit(this)),
      m_model(new QComboBox(this)),
      m_list(new QPushButton(tr("List models"), this)),
      m_listStatus(makeMutedLabel(FontRole::Small, this)),
      m_calls(new QLineEdit(this)),
      m_timeout(new QLineEdit(this))
{
    build();
    const ModelSettings saved = ModelSettings::load();
    m_endpoint->setText(saved.endpoint);
    m_model->setEditText(saved.model);
    m_calls->setText(QString::number(saved.maxToolCalls));
    m_timeout->setText(QString::number(saved.timeoutSeconds));
    showProvider();
    connect(m_endpoint, &QLineEdit::textChanged, this, &ModelForm::showProvider);
    connect(m_list, &QPushButton::clicked, this, &ModelForm::listModels);
    connect(m_provider, &QComboBox::activated, this, [this] {
        m_endpoint->setText(m_provider->currentData().toString());
        m_model->clear();
        if (settings().isLoopback()) {
            listModels();
        }
    });
    for (QLineEdit *field : {m_endpoint, m_model->lineEdit(), m_calls, m_timeout}) {
        connect(field, &QLineEdit::textChanged, this, &ModelForm::changed);
    }
}

void ModelForm::build()
{
    constexpr int kWidth = 290;
    setFixedWidth(kWidth);
    QVBoxLayout *column = columnLayout(this, kSpaceXs);
    for (const ModelProvider &provider : modelProviders()) {
        m_provider->addItem(provider.name, provider.endpoint);
    }
    m_provider->addItem(tr("Other"));
    m_provider->setPlaceholderText(tr("Choose a server"));
    m_endpoint->setPlaceholderText(modelProviders().first().endpoint);
    m_key->setEchoMode(QLineEdit::Password);
    m_key->setPlaceholderText(tr("Empty: the saved key, if any"));
    m_model->setEditable(true);
    m_model->setInsertPolicy(QComboBox::NoInsert);
    m_model->setCompleter(nullptr); // it would extend the name of one model to that of another
    m_model->lineEdit()->setAccessibleName(tr("Model"));
    m_calls->setValidator(new QIntValidator(0, ModelSettings::kHighestLimit, this));
    m_timeout->setValidator(new QIntValidator(1, ModelSettings::kHighestLimit, this));
    m_list->setAutoDefault(false);
    addField(m_provider, tr("Server"));
    addField(m_endpoint, tr("Endpoint (OpenAI-compatible)"));
    addField(m_key, tr("API key (saved in the keyring)"));
    addField(m_model, tr("Model"));
    column->addWidget(m_list, 0, Qt::AlignLeft);
    column->addWidget(m_listStatus);
    addField(m_calls, tr("Maximum tool calls"));
    addField(m_timeout, tr("Timeout in seconds"));
    column->addStretch();
}

void ModelForm::addField(QWidget *field, const QString &title)
{
    auto *label = new TextLabel(FontRole::Medium, this);
    label->setText(title);
    label->setContentsMargins(0, layout()->isEmpty() ? 0 : kSpaceSm, 0, 0);
    field->setAccessibleName(title);
    layout()->addWidget(label);
    layout()->addWidget(field);
}

ModelSettings ModelForm::settings() const
{
    return {m_endpoint->text().trimmed(), m_model->currentText().trimmed(), m_calls->text().toInt(),
            m_timeout->text().toInt()};
}

bool ModelForm::isComplete() const
{
    return settings().isValid() && m_timeout->hasAcceptableInput();
}

Secret ModelForm::typedKey() const
{
    return Secret(m_key->text().trimmed().toUtf8());
}

void ModelForm::saveKey()
{
    if (const Secret key = typedKey(); !key.isEmpty()) {
        m_keyring.write(settings().keyName(), key);
    }
}

void ModelForm::withKey(QObject *context, const std::function<void(const Secret &)> &use)
{
    if (const Secret key = typedKey(); !key.isEmpty()) {
        use(key);
    } else {
        m_keyring.read(settings().keyName(), context,
                       [use](const std::optional<Secret> &saved) { use(saved.value_or(Secret())); });
    }
}

/// A key and a list belong to one endpoint.
void ModelForm::showProvider()
{
    const QString endpoint = settings().endpoint;
    const int known = m_provider->findData(endpoint);
    if (!endpoint.isEmpty() || m_provider->currentData().isValid()) {
        m_provider->setCurrentIndex(endpoint.isEmpty() || known >= 0 ? known : m_provider->count() - 1);
    }
    m_key->clear();
    m_listing.reset();
    m_listStatus->hide();
    m_list->setEnabled(settings().hasValidEndpoint());
}

void ModelForm::listModels()
{
    m_listStatus->setText(tr("Connecting…"));
    m_listStatus->show();
    m_listing = std::make_unique<QObject>();
    withKey(m_listing.get(), [this](const Secret &key) {
        auto *connection = new ModelConnection(settings(), key, m_listing.get());
        connection->listModels([this](const auto &models) { showModels(models); });
    });
}

void ModelForm::showModels(const std::expected<QStringList, ModelFailure> &models)
{
    if (!models) {
        m_listStatus->setText(modelFailureText(models.error(), m_language.phrases()));
        return;
    }
    const QString typed = settings().model;
    m_model->clear();
    m_model->addItems(*models);
    m_model->setCurrentIndex(int(models->indexOf(typed)));
    m_model->setEditText(typed.isEmpty() && models->size() == 1 ? models->first() : typed);
    m_listStatus->setText(tr("Models on the server: %1").arg(models->size()));
}

} // namespace gordian::ui
