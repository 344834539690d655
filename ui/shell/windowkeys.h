// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Keyboard behavior common to all pages: areas without a focus style get a ring; Enter presses the focused
// button; Alt shows the mnemonics, which are kept unique. Owned by the main window; GUI thread.

#include <QObject>

class QWidget;

namespace gordian::ui {

/// The last input in the window of `widget` was a click, so focus rings would only distract.
bool isUsingMouse(const QWidget &widget);

class WindowKeys : public QObject {
    Q_OBJECT

public:
    /// For `window` and the windows that it opens.
    explicit WindowKeys(QWidget &window);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QWidget *ownWidget(QObject *watched) const;
    void trackFocus(QObject *watched, const QEvent &event);
};

} // namespace gordian::ui
