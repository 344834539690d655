// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a recovery adds to the fix panel. Owned by the panel; GUI thread.

#include "fixes/run/fixrunpresenter.h"

#include <QWidget>

class QLineEdit;
class QPushButton;

namespace gordian::ui {

class TextLabel;

/// The role of each node, and the warnings.
QWidget *makeRecoveryHeader(const FixRunPreview &sheet, QWidget *parent);

/// Asks for the typed confirmation; visible only at the point of no return.
class ConfirmationBar : public QWidget {
    Q_OBJECT

public:
    ConfirmationBar(FixRunPresenter &presenter, QWidget *parent);

    void refresh();

private:
    FixRunPresenter &m_presenter;
    TextLabel *m_prompt;
    QLineEdit *m_typed;
    QPushButton *m_continue;
};

} // namespace gordian::ui
