// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Prompts for a password, passphrase or set of codes, once per identity. Input goes straight to the session
// and is cleared here. Hidden when no prompt is pending. Owned by the Connect page; GUI thread; the
// investigation outlives it.

#include "core/connection.h"

#include <QFrame>
#include <QVector>

class QCheckBox;
class QFormLayout;
class QLineEdit;
class QPushButton;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class TextLabel;

class SecretPanel : public QFrame {
    Q_OBJECT

public:
    SecretPanel(Investigation &investigation, QWidget *parent = nullptr);

private:
    void buildUi();
    void refresh();
    void retranslate();
    void showPrompt(const SecretRequest &request);
    void clearFields();
    void answer();
    void decline();
    QString heading(const SecretRequest &request) const;
    QString promptLabel(const SecretRequest &request, int prompt) const;

    Investigation &m_investigation;
    quint64 m_shown = 0; ///< number of the request being displayed
    TextLabel *m_title;
    TextLabel *m_words;
    TextLabel *m_refused;
    QFormLayout *m_form;
    QVector<QLineEdit *> m_fields;
    QCheckBox *m_remember;
    QPushButton *m_submit;
    QPushButton *m_decline;
    QPushButton *m_reusePassword; ///< reuses the password of another host
};

} // namespace gordian::ui
