// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Lets the user choose a guided recovery and its options. Changes nothing. Owned by its parent; GUI thread.

#include "core/fixing/recovery.h"

#include <QDialog>

class QComboBox;
class QVBoxLayout;

namespace gordian::ui {

class RecoveryDialog : public QDialog {
    Q_OBJECT

public:
    /// `rules` is not empty.
    RecoveryDialog(QVector<RecoveryRule> rules, QString language, QWidget *parent);

    /// An unknown ID selects the first recovery.
    void select(const QString &id);
    const RecoveryRule &rule() const;
    const Labels &options() const { return m_options; }

private:
    void showOptions();
    void validate();

    QVector<RecoveryRule> m_rules;
    QString m_language;
    Labels m_options;
    QComboBox *m_choice;
    QVBoxLayout *m_fields;
    QPushButton *m_preview = nullptr;
};

} // namespace gordian::ui
