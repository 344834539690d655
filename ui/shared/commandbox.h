// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Shows a command, with a button that copies what is shown. Owned by its parent; GUI thread.

#include <QFrame>

class QPushButton;

namespace gordian::ui {

class CommandText;

class CommandBox : public QFrame {
    Q_OBJECT

public:
    explicit CommandBox(QWidget *parent = nullptr);

    void setCommand(const QString &command);

public slots:
    void copy();

private:
    CommandText *m_text;
    QPushButton *m_copy;
};

} // namespace gordian::ui
