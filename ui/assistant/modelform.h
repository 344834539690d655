// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The settings of the model, starting with the saved ones. It connects only to list the models, when asked or
// when a server on this computer is chosen. Owned by its parent; GUI thread; its arguments outlive it.

#include "assistant/modelconnection.h"
#include "session/secretstore.h"

#include <QWidget>

class QComboBox;
class QLineEdit;
class QPushButton;

namespace gordian::ui {

class Language;
class TextLabel;

class ModelForm : public QWidget {
    Q_OBJECT

public:
    ModelForm(SecretStore &keyring, const Language &language, QWidget *parent);

    ModelSettings settings() const;
    bool isComplete() const;
    /// Passes the typed key, or else the saved one, if `context` still exists by then.
    void withKey(QObject *context, const std::function<void(const Secret &)> &use);
    /// Call it once the model has answered, so that a mistyped key does not replace a working one.
    void saveKey();

signals:
    void changed();

private:
    Secret typedKey() const;
    void build();
    void addField(QWidget *field, const QString &title);
    void showProvider();
    void listModels();
    void showModels(const std::expected<QStringList, ModelFailure> &models);

    SecretStore &m_keyring;
    const Language &m_language;
    std::unique_ptr<QObject> m_listing; ///< owns the request for the current endpoint
    QComboBox *m_provider;
    QLineEdit *m_endpoint;
    QLineEdit *m_key;
    QComboBox *m_model;
    QPushButton *m_list;
    TextLabel *m_listStatus;
    QLineEdit *m_calls;
    QLineEdit *m_timeout;
};

} // namespace gordian::ui
