// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The field for hosts: one line that grows with its text, and chips for what was parsed from it. Owned by its
// parent; GUI thread.

#include "core/node.h"

#include <QWidget>

class QPlainTextEdit;

namespace gordian::ui {

class Pill;

class HostField : public QWidget {
    Q_OBJECT

public:
    explicit HostField(QWidget *parent = nullptr);

    QPlainTextEdit *editor() const { return m_editor; }
    void showParsed(const QVector<Node> &nodes);
    void setInvalid(bool isInvalid);

signals:
    void enterPressed(Qt::KeyboardModifiers modifiers);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void fitLines();

    QPlainTextEdit *m_editor;
    Pill *m_count;
    Pill *m_user;
    Pill *m_jump;
    bool m_isInvalid = false;
};

} // namespace gordian::ui
