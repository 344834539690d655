// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A suggested command with Copy, Run where possible, and what its output means. Hidden without a command.
// Owned by its parent; GUI thread.

#include "findings/detailrow.h"

#include <QFrame>

class QPushButton;

namespace gordian::ui {

class CommandText;
class TextLabel;

class CommandCard : public QFrame {
    Q_OBJECT

public:
    /// Primary: running the command is the main action of the page.
    enum class Emphasis { Normal, Primary };

    CommandCard(Emphasis emphasis, QWidget *parent);
    void setCommand(const SuggestedCommand &command);

signals:
    void activated(const gordian::ui::DetailLink &link);

private:
    Emphasis m_emphasis;
    SuggestedCommand m_command;
    CommandText *m_text;
    QPushButton *m_copy;
    QPushButton *m_run;
    QFrame *m_separator;
    TextLabel *m_meaning;
};

} // namespace gordian::ui
