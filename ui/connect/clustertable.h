// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The table of saved clusters. It is as tall as its rows; the page scrolls. Its actions() apply to the
// current row: the first one is the row's button, and all are in its menu. Owned by its parent; GUI thread.

#include "connect/clusterrows.h"
#include "shared/rowtable.h"

namespace gordian::ui {

class ClusterTable : public RowTable {
    Q_OBJECT

public:
    explicit ClusterTable(QWidget *parent = nullptr);

    void setRows(const QVector<ClusterRow> &rows); ///< keeps the current cluster
    QString currentId() const { return m_rows.value(currentIndex().row()).id; }
    ClusterCell cellAt(const QModelIndex &index) const;

signals:
    void rowFocused(const QPoint &center); ///< in the viewport

protected:
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void makeCurrent(int row) { setCurrentIndex(model()->index(row, 0)); }
    QWidget *makeButtons(int row);
    void fitToContents();

    QVector<ClusterRow> m_rows;
};

} // namespace gordian::ui
