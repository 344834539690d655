// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Lists all shortcuts, read from the actions themselves so that it stays accurate. Non-modal. Owned by the
// main window; GUI thread.

#include <QDialog>
#include <QSet>

class QAction;
class QFormLayout;
class QMainWindow;
class QMenu;

namespace gordian::ui {

class ShortcutsPanel : public QDialog {
    Q_OBJECT

public:
    ShortcutsPanel(const QMenu &mainMenu, QMainWindow &window);

private:
    void addTitle(QFormLayout *form, const QString &text);
    void addActions(QFormLayout *form, const QList<QAction *> &actions);
    void addUnlisted(QFormLayout *form);
    void addBuiltInKey(QFormLayout *form, const QString &keys, const QString &what);

    QSet<QString> m_listed; ///< key and text: several lists have the same actions
};

} // namespace gordian::ui
