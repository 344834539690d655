// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Host actions for every host list: the same context menu and shortcuts in the top bar, on Connect and on
// Collect. Actions added to the list view also appear in its menu. Owned by that view; GUI thread; the
// investigation outlives it.

#include <QObject>

class QAbstractItemView;
class QAction;
class QKeySequence;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class NodeActions : public QObject {
    Q_OBJECT

public:
    /// The rows of `view` have NodeModel::IdRole.
    NodeActions(Investigation &investigation, QAbstractItemView &view);

    QString node() const; ///< the id of the target node

signals:
    void findingsRequested(const QString &node);
    void diagnosisRequested(const QStringList &nodes);
    void editRequested(const QString &node);
    void terminalRequested(const QString &node);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QAction *add(const char *name, const QKeySequence &key);
    void refresh();
    void showMenu(const QPoint &at);
    void copyAddress() const;

    Investigation &m_investigation;
    QAbstractItemView &m_view;
    QAction *m_findings;
    QAction *m_diagnose;
    QAction *m_terminal;
    QAction *m_copy;
    QAction *m_edit;
    QAction *m_remove;
};

} // namespace gordian::ui
