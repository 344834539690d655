// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A panel with one table, or with the reason why it is empty. The table is as tall as its rows, up to a
// limit, and then scrolls. Owned by its page; GUI thread.

#include "overview/cellpainter.h"
#include "shared/panel.h"
#include "shared/rowtable.h"

namespace gordian::ui {

class TablePanel : public Panel {
    Q_OBJECT

public:
    /// `name` is the table's object name.
    TablePanel(const QString &name, int visibleRows, QWidget *parent);

    void setContent(const TableContent &content);
    const TableContent &content() const { return m_content; }
    RowTable *table() const { return m_table; }
    /// Adds an area below the table, and returns it to be shown or hidden.
    QWidget *addFooter(QLayout *content);

signals:
    void rowOpened(const gordian::ui::TableRow &row); ///< by a click or Enter
    void actionChosen(const gordian::ui::TableRow &row); ///< the same in the action column

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    class Delegate;
    class Header;

    QMargins padding(int column) const;
    void openRow(const QModelIndex &index);
    void measure();

    int m_visibleRows;
    TableContent m_content;
    CellPainter m_cells;
    RowTable *m_table;
    TextLabel *m_placeholder;
};

} // namespace gordian::ui
