// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Lets the user choose a guided recovery and its options. Changes nothing. Owned by its parent; GUI thread.

#include "core/fixing/recovery.h"
#include "fixes/questiondialog.h"

class QComboBox;

namespace gordian::ui {

class RecoveryDialog : public QuestionDialog {
    Q_OBJECT

public:
    /// `rules` is not empty.
    RecoveryDialog(QVector<RecoveryRule> rules, const QString &language, QWidget *parent);

    /// An unknown ID selects the first recovery. `known` has what a diagnosis found out about its options.
    void select(const QString &id, const QVector<FixOption> &known = {});
    const RecoveryRule &rule() const;

private:
    void showOptions();

    QVector<RecoveryRule> m_rules;
    QString m_language;
    QComboBox *m_choice;
};

} // namespace gordian::ui
