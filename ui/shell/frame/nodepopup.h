// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The dropdown of the cluster button: the nodes with their health. Owned by the window frame; GUI thread.

#include "shared/nodemodel.h"

#include <QFrame>

class QAbstractItemView;
class QListView;

namespace gordian::ui {

class TextLabel;

class NodePopup : public QFrame {
    Q_OBJECT

public:
    explicit NodePopup(QWidget *parent);

    void setRows(const QVector<NodeRow> &rows);
    void showBelow(const QWidget &anchor);
    QAbstractItemView *nodeView() const; ///< its rows have NodeModel::IdRole

signals:
    void nodeSelected(const QString &node);
    void retryRequested(const QStringList &nodes);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void select(const QModelIndex &index);

    NodeModel *m_model;
    QListView *m_list;
    TextLabel *m_hint;
};

} // namespace gordian::ui
