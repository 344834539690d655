// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Shows a FixRunLog, dark in every theme like a terminal. Owned by the fix panel; GUI thread.

#include "fixes/run/fixrunlog.h"
#include "shared/panel.h"

class QPlainTextEdit;
class QPushButton;

namespace gordian::ui {

class TranscriptPanel : public Panel {
    Q_OBJECT
public:
    TranscriptPanel(const FixRunLog &log, QWidget *parent);
    void retranslate();

private:
    void append(const QString &text, FixRunLog::Kind kind);

    QPlainTextEdit *m_text;
    QPushButton *m_copy;
};

} // namespace gordian::ui
