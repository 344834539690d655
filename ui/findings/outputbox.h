// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A box for the output of a command. Text that is pasted or dropped into the empty box is submitted at once;
// typed text with Ctrl+Enter. Owned by its parent; GUI thread.

#include <QPlainTextEdit>

namespace gordian::ui {

class OutputBox : public QPlainTextEdit {
    Q_OBJECT

public:
    explicit OutputBox(QWidget *parent);

    /// Submits the typed text and clears the box.
    void submit();
    QSize sizeHint() const override { return {200, 3 * fontMetrics().height()}; }
    QSize minimumSizeHint() const override { return sizeHint(); }

signals:
    void textSubmitted(const QString &text);
    void fileDropped(const QString &path);

protected:
    bool canInsertFromMimeData(const QMimeData *source) const override;
    void insertFromMimeData(const QMimeData *source) override;
    void keyPressEvent(QKeyEvent *event) override;
};

} // namespace gordian::ui
