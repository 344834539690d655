// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Inline editor for a host's connection: account, address, key, jump hosts. Owned by NodesPanel; GUI thread.

#include "core/node.h"

#include <QWidget>

#include <array>

class QLabel;
class QLineEdit;
class QPushButton;

namespace gordian::ui {

class TextLabel;

class NodeEditor : public QWidget {
    Q_OBJECT

public:
    explicit NodeEditor(QWidget *parent = nullptr);
    /// Shows the editor with the account text selected.
    void edit(const Node &node);

signals:
    void changed(const gordian::Node &node);
    void cancelled();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    enum Field { Account, Address, Key, Jumps, FieldCount };

    void retranslate();
    void accept();
    void reportProblem(Field field, const QString &text);
    QString typed(Field field) const;

    Node m_node;
    std::array<QLabel *, FieldCount> m_labels{};
    std::array<QLineEdit *, FieldCount> m_fields{};
    TextLabel *m_problem = nullptr;
    QPushButton *m_accept = nullptr;
    QPushButton *m_cancel = nullptr;
};

} // namespace gordian::ui
