// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A read-only table of the Overview page. It is as tall as its rows, up to a limit, and then scrolls. Owned
// by its parent; GUI thread.

#include "overview/cellpainter.h"

#include <QTableView>

namespace gordian::ui {

class OverviewTable : public QTableView {
    Q_OBJECT

public:
    explicit OverviewTable(int visibleRows, QWidget *parent = nullptr);

    void setContent(const TableContent &content);
    const TableContent &content() const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

signals:
    void rowOpened(const gordian::ui::TableRow &row); ///< by a click or Enter

protected:
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    class Model;
    class Delegate;
    class Header;

    QMargins padding(int column) const;
    qsizetype axisColumn() const; ///< -1: none
    void openRow(const QModelIndex &index);
    void measure();
    void fitColumns();

    int m_visibleRows;
    Model *m_model;
    CellPainter m_cells;
    QVector<int> m_widths; ///< that the columns need
};

} // namespace gordian::ui
