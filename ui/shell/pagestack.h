// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Shows one of its pages. Unlike QStackedWidget it does not measure the others, so neither the first paint
// nor a resize waits for hidden text. Owned by the main window; GUI thread.

#include <QWidget>

namespace gordian::ui {

class PageStack : public QWidget {
public:
    explicit PageStack(QWidget *parent);

    /// Adds the page if it is new. Focus follows if it was on the previous page.
    void setCurrent(QWidget *page);

private:
    QWidget *m_current = nullptr;
};

} // namespace gordian::ui
