// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The table of saved clusters. It is as tall as its rows; the page scrolls. Its actions() apply to the
// current row: the first one is the row's button, and all are in its menu. Owned by its parent; GUI thread.

#include "connect/clusterrows.h"

#include <QTableWidget>

namespace gordian::ui {

class ClusterTable : public QTableWidget {
    Q_OBJECT

public:
    explicit ClusterTable(QWidget *parent = nullptr);

    void setRows(const QVector<ClusterRow> &rows); ///< keeps the current cluster
    QString currentId() const { return m_rows.value(currentRow()).id; }
    ClusterCell cellAt(const QModelIndex &index) const;

protected:
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    QWidget *makeButtons(int row);
    void fitToContents();

    QVector<ClusterRow> m_rows;
};

} // namespace gordian::ui
