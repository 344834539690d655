// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// A list beside the details of its current row. In a narrow window, the details replace the list until the
// user goes back. Owned by its parent; GUI thread.

#include <QWidget>

class QAbstractItemView;
class QPushButton;
class QVBoxLayout;

namespace gordian::ui {

class SplitView : public QWidget {
    Q_OBJECT

public:
    /// Takes `list` and `details`. `rows` is a part of the former, and `back` of the latter.
    SplitView(QWidget *list, QAbstractItemView *rows, QWidget *details, QPushButton *back, QWidget *parent);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void arrange();

    QWidget *m_list;
    QWidget *m_details;
    QPushButton *m_back;
    bool m_isOpen = false;
};

/// Appends a column to `body` that scrolls, for the details.
QVBoxLayout *addScrollingColumn(QVBoxLayout &body);

} // namespace gordian::ui
