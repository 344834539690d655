// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Configures the model, shows what is sent to it, and shows its answer as plain text. Owned by its parent;
// GUI thread; its arguments outlive it.

#include "assistant/secondopinion.h"
#include "session/secretstore.h"

#include <QDialog>

class QCheckBox;
class QLineEdit;
class QPlainTextEdit;

namespace gordian::ui {

class Language;
class TextLabel;

class OpinionDialog : public QDialog {
    Q_OBJECT

public:
    OpinionDialog(Investigation &investigation, ToolAccess access, SecretStore &keyring,
                  const Language &language, QWidget *parent);

signals:
    void answered();

private:
    void buildForm();
    void buildLayout();
    ModelSettings settings() const;
    void prepare();
    void preview();
    void send();
    void stop();
    void showAnswer(const ModelAnswer &answer);
    void setStatus(bool isRunning, const QString &text);

    Investigation &m_investigation;
    ToolAccess m_access;
    SecretStore &m_keyring;
    const Language &m_language;
    std::optional<AssistantBrief> m_brief; ///< empty while it is being prepared
    std::unique_ptr<SecondOpinion> m_opinion;
    QWidget *m_form;
    QLineEdit *m_endpoint;
    QLineEdit *m_model;
    QLineEdit *m_key;
    QLineEdit *m_question;
    QLineEdit *m_calls;
    QLineEdit *m_timeout;
    QCheckBox *m_anonymize;
    QCheckBox *m_applications;
    QPlainTextEdit *m_sent;
    QPlainTextEdit *m_answer;
    TextLabel *m_status;
    QPushButton *m_send;
    QPushButton *m_stop;
};

} // namespace gordian::ui
