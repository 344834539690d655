// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The gallery of demos, for Home and the main menu. Owned by its parent; GUI thread.

#include <QMenu>

namespace gordian::ui {

class DemoMenu : public QMenu {
    Q_OBJECT

public:
    explicit DemoMenu(QWidget *parent);

    void retranslate();

signals:
    void nodeRequested(); ///< the demo node, on which the fix works
    void caseRequested(const QString &path);
};

} // namespace gordian::ui
