// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Asks what a person must decide before a fix or a recovery can be previewed. Changes nothing. Owned by its
// parent; GUI thread.

#include "core/fixing/options.h"

#include <QDialog>

class QVBoxLayout;

namespace gordian::ui {

class OptionFields;
class TextLabel;

class QuestionDialog : public QDialog {
    Q_OBJECT

public:
    QuestionDialog(const QString &title, const QString &language, QWidget *parent);

    /// `effect` is shown above the questions.
    void setQuestions(const QString &effect, const QVector<FixOption> &options);
    const Labels &answers() const;

protected:
    void addAtTop(QWidget *widget);

private:
    QVBoxLayout *m_column;
    TextLabel *m_effect;
    OptionFields *m_fields;
};

} // namespace gordian::ui
