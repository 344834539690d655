// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A text box for pasted input. Owned by its parent; GUI thread.

#include <QMimeData>
#include <QPlainTextEdit>

namespace gordian::ui {

class TextBox : public QPlainTextEdit {
public:
    using QPlainTextEdit::QPlainTextEdit;

protected:
    // Qt 6.4 reads the first format of a clipboard that has none.
    void insertFromMimeData(const QMimeData *source) override
    {
        if (source != nullptr && !source->formats().isEmpty()) {
            QPlainTextEdit::insertFromMimeData(source);
        }
    }
};

} // namespace gordian::ui
